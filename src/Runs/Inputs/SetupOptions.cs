using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Streams;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Inputs;

/// <summary>What surrounds the making of a <see cref="GossipSetup"/> without changing it.</summary>
internal sealed record SetupOptions
{
    /// <summary>The folder of the run that goes on or is run again: its plans need not be found a second time.</summary>
    public RunFolder? Folder { get; init; }

    /// <summary>Problems that are shared with other runs; null where there are none.</summary>
    public SharedProblems? Problems { get; init; }

    /// <summary>The problem, where it has been read before.</summary>
    internal Problem? Problem { get; init; }

    /// <summary>The tables that the command has parsed before; null where it reads them once.</summary>
    internal ReadCache? Parsed { get; init; }

    /// <inheritdoc cref="ReadOptions.Admit"/>
    internal Action<IReadOnlyList<string>>? AdmitFiles { get; init; }

    /// <summary>Sees what the nodes of a process need before they are allocated, and throws if that cannot fit into the memory.</summary>
    internal Action<Inputs.MemoryNeed>? AdmitNodes { get; init; }

    /// <summary>The other processes, of a process that builds its own nodes from its own data; null where there are none to ask.</summary>
    internal ISites? Sites { get; init; }

    /// <summary>What the site lets leave; null where there is no site.</summary>
    internal SiteGuards? Guards { get; init; }

    /// <summary>The tasks that wait for this one, by their paths.</summary>
    internal IReadOnlyList<string> Later { get; init; } = [];

    /// <summary>Whether what the method's matrices predict is wanted beside the run; many small runs do without.</summary>
    public bool Predicts { get; init; } = true;

    /// <summary>Whether nothing but a prediction is wanted: where there can be none, that is told before the optimum is looked for.</summary>
    public bool OnlyPredicts { get; init; }

    /// <summary>Whether comparators that take longer to find than the run takes are left for <see cref="Setup.Compare"/>.</summary>
    internal bool ComparesLater { get; init; }

    /// <summary>Where a process in real time counts its releases; null elsewhere.</summary>
    public Ledger? Ledger { get; init; }

    /// <summary>See <see cref="ReadOptions.Advises"/>.</summary>
    public bool Advises { get; init; } = true;

    /// <summary>The secret of its cluster, from which a server derives noise; null for a random one.</summary>
    public string? Secret { get; init; }

    /// <summary>See <see cref="RunOptions.SecretNoise"/>.</summary>
    internal Func<int, Noise>? SecretNoise { get; init; }

    /// <summary>The lines of a live stream; null where they are what the experiment names.</summary>
    public LineSource? Lines { get; init; }

    /// <summary>Whether the caller can send requests to a service.</summary>
    internal bool SendsRequests { get; init; }

    /// <inheritdoc cref="ReadOptions.Describes"/>
    internal bool Describes { get; init; } = true;

    /// <summary>Told what takes long.</summary>
    public Action<string>? Told { get; init; }

    /// <summary>Told every line that a program of the user says, with the name of whose it is in front.</summary>
    public Action<string>? Log { get; init; }

    /// <summary>Ends it with an <see cref="OperationCanceledException"/>.</summary>
    public CancellationToken Stop { get; init; }

    /// <summary>Tells what comes next, unless it is to end here.</summary>
    internal void Begin(string phase)
    {
        Stop.ThrowIfCancellationRequested();
        Told?.Invoke(phase);
    }

    /// <summary>What tells, a few times a second, how much of a whole a phase has done.</summary>
    internal Action<double> Shares(string phase, double whole)
    {
        long told = 0;
        return done =>
        {
            if (Environment.TickCount64 - told < 100) return;
            told = Environment.TickCount64;
            Begin(string.Create(CultureInfo.InvariantCulture, $"{phase}, {done / whole:P0}"));
        };
    }

    /// <summary>Who looks on while data are read.</summary>
    internal ReadOptions Reading =>
        new(Told, Stop)
        {
            Advises = Advises,
            Describes = Describes,
            Cache = Parsed,
            Admit = AdmitFiles,
            AdmitRows = AdmitNodes is { } admit ? bytes => admit(new(bytes)) : null,
        };
}
