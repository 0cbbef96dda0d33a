namespace Gossip.Core;

/// <summary>Who looks on while files are read, which may take long.</summary>
/// <param name="Told">Told in words how far it is.</param>
/// <param name="Stop">Ends it with an <see cref="OperationCanceledException"/>.</param>
public sealed record ReadOptions(Action<string>? Told = null, CancellationToken Stop = default)
{
    /// <summary>Whether rows are examined for advice, such as a missing intercept. That takes a small fit.</summary>
    public bool Advises { get; init; } = true;

    /// <summary>Whether the rows are also summed for a report and for a stored run, and not only for the model.</summary>
    internal bool Describes { get; init; } = true;

    /// <summary>Keeps parsed tables for later readings; null parses them each time.</summary>
    internal ReadCache? Cache { get; init; }

    /// <summary>Sees the files of tables before they are read, and throws if they cannot fit into the memory.</summary>
    internal Action<IReadOnlyList<string>>? Admit { get; init; }

    /// <summary>The same for rows that stay in their files. It sees the bytes of those that this process keeps.</summary>
    internal Action<long>? AdmitRows { get; init; }
}
