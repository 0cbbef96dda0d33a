namespace Gossip.Objectives.Programs;

/// <summary>What the launcher of a cluster asks of a process that owns a GPU.</summary>
internal enum DeviceRequest
{
    /// <summary>Which device <c>auto</c> stands for.</summary>
    ChooseDevice,

    /// <summary>The step size that an experiment leaves open.</summary>
    SearchStep,

    /// <summary>Work of a network on some rows, which travel with the request.</summary>
    Network,

    /// <summary>An operation of the user's program.</summary>
    Program,

    /// <summary>The score of a linear classifier on rows that the process holds.</summary>
    Score,
}

/// <summary>The processes that own the GPUs, as the launcher of a cluster sees them. The launcher itself opens no device.</summary>
internal interface IDeviceProcesses : IDisposable
{
    /// <summary>Sends a request, and reads its answer. The process's errors are thrown here.</summary>
    /// <param name="request">The kind of request.</param>
    /// <param name="node">A node, whose own process is asked if it lives.</param>
    /// <param name="write">Writes the request. It is called again if a process dies before it answers.</param>
    /// <param name="read">Reads the answer.</param>
    T Ask<T>(DeviceRequest request, int node, Action<BinaryWriter> write, Func<BinaryReader, T> read);

    /// <summary>The same as <see cref="Ask"/> where only the node's own process can answer; null while that does not live.</summary>
    T? AskOwner<T>(DeviceRequest request, int node, Action<BinaryWriter> write, Func<BinaryReader, T?> read)
        where T : class;

    /// <summary>Frees the GPUs for the nodes' processes, and returns the variable by which these offer their services.</summary>
    KeyValuePair<string, string> HandOver();
}
