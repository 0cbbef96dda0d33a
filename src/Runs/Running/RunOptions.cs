using Gossip.Core;
using Gossip.Experiments.Processes;
using Gossip.Objectives.Streams;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Running;

/// <summary>What surrounds a run without changing its numbers.</summary>
public sealed record RunOptions
{
    /// <summary>The output folder.</summary>
    public required string Folder { get; init; }

    /// <summary>Whether to go on from the checkpoint in the folder.</summary>
    public bool Resume { get; init; }

    /// <summary>Whether a result in the folder is deleted once this run has its own. Otherwise it moves to <c>earlier</c>.</summary>
    public bool Replace { get; init; }

    /// <summary>Whether what the method's matrices predict is wanted beside the run; many small runs do without.</summary>
    public bool Predicts { get; init; } = true;

    /// <summary>Whether a network is compared with one process where <c>record.one-process</c> does not say, and a private run with a plain one; that takes as long as the run.</summary>
    public bool Compares { get; init; }

    /// <summary>The lines of a live stream; null where they are what the experiment names.</summary>
    public LineSource? Lines { get; init; }

    /// <summary>The secret noise of each node, so that a test can give two runs the same; null takes it from the system.</summary>
    internal Func<int, Noise>? SecretNoise { get; init; }

    /// <summary>The parsed tables, where a comparison after the run needs them again.</summary>
    internal Core.ReadCache? Parsed { get; init; }

    /// <summary>Told when a run in virtual time has written its files, while its state still exists.</summary>
    internal Action<Setup, Runnable, Outcome, Summary>? Ended { get; init; }

    /// <summary>Told now and then, several times a second.</summary>
    public Action<Progress>? Progress { get; init; }

    /// <summary>Told in words what takes long before it begins.</summary>
    public Action<string>? Planning { get; init; }

    /// <summary>Told once in words: what the user should know while it runs.</summary>
    public Action<string>? Notice { get; init; }

    /// <summary>How processes of a cluster are started; needed for experiments whose runtime is a cluster.</summary>
    public ClusterLaunch? Cluster { get; init; }

    /// <summary>Ends the run with a checkpoint.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>Ends what an interrupted run is still busy with: what it computes, or writes when its state is saved.</summary>
    public CancellationToken Late { get; init; }

    /// <summary>The time between two checkpoints of an experiment without <c>checkpoint.every</c>.</summary>
    internal TimeSpan CheckpointPause { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Takes the finished result that the run moves aside; null where that is kept in any case.</summary>
    internal EarlierResult? Earlier { get; init; }

    /// <summary>Whether the model lacks the rows of nodes that nobody has excluded, which fails the run.</summary>
    internal bool IsPartial { get; init; }

    /// <summary>Whether the run in the folder has been copied aside, so that the new one may remove it.</summary>
    internal bool HasKeptCopy { get; init; }
}
