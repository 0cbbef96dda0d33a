namespace Gossip.Objectives.Contracts;

/// <summary>The other processes of a run, as a process sees them that builds its own nodes from its own data.</summary>
internal interface ISites
{
    /// <summary>The nodes of this process.</summary>
    IReadOnlyList<int> Own { get; }

    /// <summary>The file that a site gave on its command line; null where the experiment names the data.</summary>
    string? OwnData { get; }

    /// <summary>Whether the process came by an invitation: then its one data file is its own, and is not split.</summary>
    bool IsInvited { get; }

    /// <summary>Whether the process is one of several replicas, which leave the files of other nodes to their hosts.</summary>
    bool IsReplica => false;

    /// <summary>Whether later members may take nodes over, as in a pool. They need its answers, even if it has all nodes now.</summary>
    bool NodesMove => false;

    /// <summary>The name of an invited site; else null.</summary>
    string? OwnName => null;

    /// <summary>The fewest rows that a sum of this process may rest on.</summary>
    int LeastRows => 1;

    /// <summary>The hashes of the process's files.</summary>
    Core.FileHashes Hashes => new();

    /// <summary>Whether the processes hide their sums from each other behind masks.</summary>
    bool IsMasked { get; }

    /// <summary>What all nodes that take part say on a topic, by node. Waits for the other processes, which must ask the same.</summary>
    /// <param name="topic">The topic; a run settles each once.</param>
    /// <param name="own">What one of this process's nodes says.</param>
    /// <param name="misfits">
    /// The nodes that do not fit the others, each with the reason. A topic with this check describes rows, so a restarted process must
    /// say the same again.
    /// </param>
    /// <param name="isSame">Whether a settled share says the same as a node says now; null where they must be equal.</param>
    /// <param name="total">What the processes then add up behind masks. It comes first in the result, as the share of node −1.</param>
    /// <param name="kept">What all processes store and return in the place of the shares, such as their total; null for the shares.</param>
    IReadOnlyList<NodeShare<T>> Gather<T>(
        string topic,
        Func<int, T> own,
        Func<IReadOnlyList<NodeShare<T>>, IEnumerable<(string Site, string Why)>>? misfits = null,
        Func<NodeShare<T>, bool>? isSame = null,
        MaskedTotal<T>? total = null,
        Func<IReadOnlyList<NodeShare<T>>, IEnumerable<NodeShare<T>>>? kept = null
    );

    /// <summary>The maximum over all processes.</summary>
    double Max(string topic, Func<double> own)
    {
        Lazy<double> once = new(own);
        return Gather(topic, _ => once.Value).Max(share => share.Value);
    }

    /// <summary>The minimum over all processes.</summary>
    double Min(string topic, Func<double> own) => -Max(topic, () => -own());
}

/// <summary>Computes a total of all processes by masked sums. All processes must take the same sums, of the same lengths.</summary>
/// <param name="shares">What the nodes have said openly.</param>
/// <param name="sum">Adds this process's numbers to those of the others.</param>
internal delegate Task<T> MaskedTotal<T>(IReadOnlyList<NodeShare<T>> shares, Func<double[], Task<double[]>> sum);
