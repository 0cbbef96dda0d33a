namespace Gossip.Nodes.Studies;

/// <summary>What a member says of itself whenever the study is not training.</summary>
/// <param name="Name">The member.</param>
internal sealed record Attendance(string Name)
{
    /// <summary>The topic that it waits for; null while it works, or is ready.</summary>
    public string? Topic { get; init; }

    /// <summary>A hash of its <c>stop</c>, its measures and its features; null until its nodes are ready to train.</summary>
    public string? Terms { get; init; }

    /// <summary>Whether it wants a result, so that the study has to end.</summary>
    public bool WantsResult { get; init; }

    /// <summary>Whether it has waited long enough for those that are missing.</summary>
    public bool IsImpatient { get; init; }

    /// <summary>Why it is about to leave, without any value of its rows; null while it stays.</summary>
    public string? Trouble { get; init; }

    /// <summary>The members that it knows to have written the result.</summary>
    public IReadOnlyList<string>? Written { get; init; }
}
