using System.Runtime.InteropServices;
using System.Text.Json;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Runs.Results;

namespace Gossip.Runs.Running;

/// <summary>How a family of methods trains at one member of a run. <see cref="Setup.OutcomeOf"/> reads its result.</summary>
internal interface IMemberRun : IDisposable
{
    /// <summary>What all members must agree on beside the experiment, such as the names of the features.</summary>
    IEnumerable<string> MustMatch { get; }

    /// <inheritdoc cref="IMember.HasRunClocks"/>
    bool HasRunClocks => false;

    /// <inheritdoc cref="IMember.Train"/>
    Task<byte[]> Train(SumRound round, Quorum quorum, bool ends);

    /// <summary>Keeps the state of now for the next start, since the run goes on without some nodes, or has ended without them.</summary>
    void KeepWholeState(IReadOnlyList<int> givenUp) { }

    /// <summary>Keeps the clocks still, where the method has clocks.</summary>
    void Pause(string why) { }

    /// <summary>Lets the clocks run while nobody measures, but not beyond the end that they have. A returning member is held by its neighbours.</summary>
    void Resume() { }
}

/// <summary>What a member offers to its <see cref="IMemberRun"/>.</summary>
internal interface IMemberContext
{
    /// <summary>What the member's hosts show to visitors.</summary>
    MemberState State { get; }

    /// <summary>The sums over the members; known before the training.</summary>
    SumLane Lane { get; }

    /// <summary>The host of the nodes, for methods that have one; known before the training.</summary>
    ProcessHost Host { get; }

    /// <summary>The machine, with its clock.</summary>
    Platform Platform { get; }

    /// <summary>Whether the member wants a result; else it runs beyond <c>stop</c>.</summary>
    bool Ends { get; }

    /// <summary>Whether <c>gossip cluster</c> has started the member. The columns of its measurements are then those of its file.</summary>
    bool WithParent { get; }

    /// <summary>Carries open sums through changes of the members; null where such a change discards them.</summary>
    Carryover? Carryover { get; }

    /// <summary>The output folder; null for none.</summary>
    RunFolder? Folder { get; }

    /// <summary>Whether the files in <see cref="Folder"/> are those of an earlier start of this run.</summary>
    bool Continues { get; }

    /// <summary>How the process holds its nodes.</summary>
    Ownership Ownership { get; }

    /// <summary>Where a member of a pool keeps its progress, under the names of <see cref="PoolParts"/>; null keeps none.</summary>
    Nodes.Cluster.Node.PoolState? Kept { get; }

    /// <summary>An output folder that all members share, in the place of <see cref="Folder"/>; null for none.</summary>
    ISharedOutput? SharedOutput { get; }

    /// <summary>The member's file with some ending in its folder of checkpoints; null without such a folder.</summary>
    string? CheckpointFile(string ending);

    /// <summary>Takes the output folder over. A run calls this when it trains, and when no mistake in the input can end it any more.</summary>
    void BeginOutput();

    /// <summary>Says a line that stays.</summary>
    void Notice(string line);

    /// <summary>Says what the member is doing now.</summary>
    void Progress(string line);

    /// <summary>Shows a measurement to the program that hosts the member, with the d numbers of its model or with none.</summary>
    void Show(Row row, double[] model);
}

/// <summary>What the output folder of a pool hears while the pool trains.</summary>
internal interface ISharedOutput
{
    /// <summary>The member trains, so the folder can be taken over.</summary>
    void Begin(Setup setup);

    /// <summary>The measurements up to some time, as the lines of a table.</summary>
    void Show(double time, Func<IEnumerable<string>> lines);
}

/// <summary>A result as members send and store it: its facts as one line of JSON, then the bytes of its model.</summary>
internal static class AgreedResult
{
    public static byte[] Pack<T>(T facts, ReadOnlySpan<byte> model) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(facts, Folds.Json), (byte)'\n', .. model];

    /// <summary>The model of a result that has it as plain numbers, as that of a fit does.</summary>
    public static double[] NumbersOf(byte[] bytes) =>
        [.. MemoryMarshal.Cast<byte, double>(bytes.AsSpan(Array.IndexOf(bytes, (byte)'\n') + 1))];

    public static T Unpack<T>(byte[] bytes, out ReadOnlySpan<byte> model)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        model = bytes.AsSpan(end + 1);
        return JsonSerializer.Deserialize<T>(bytes.AsSpan(0, end), Folds.Json)!;
    }
}
