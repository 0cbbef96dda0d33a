using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Models;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Runs.Running;

/// <summary>
/// An experiment made ready: data read, graph built, rates checked, optimum found. All that can be wrong with a user's input has been told
/// by then, and nothing has been written. Whatever differs by kind of run is said here; all that uses it is the same for all kinds.
/// </summary>
internal abstract class Setup : IDisposable
{
    private protected Setup(Experiment experiment, string columns, IReadOnlyList<Measure>? own = null)
    {
        Experiment = experiment;
        Measures = [.. Measure.All.Where(measure => experiment.Records(measure.Name)), .. own ?? []];
        Columns = new(columns.Split(',').Union(Measures.Select(measure => Column.Of(measure).Name)));
    }

    /// <summary>The experiment; a network's with the step size that was found for it.</summary>
    public Experiment Experiment { get; private set; }

    /// <summary>What is measured.</summary>
    public Columns Columns { get; }

    /// <summary>What is measured because somebody asked for it.</summary>
    public IReadOnlyList<Measure> Measures { get; }

    /// <summary>What the user should know before trusting the numbers, a sentence each.</summary>
    public abstract IReadOnlyList<string> Warnings { get; }

    /// <summary>What the run computes on, in hashes. Each call computes them, which can take a gradient of every node.</summary>
    public abstract Fingerprint Fingerprint { get; }

    /// <summary>The identity of a run in this one process; computed at first use.</summary>
    internal RunIdentity Identity => field ??= new([.. IdentityParts.OfInputs(Experiment, new()), .. IdentityParts.OfBuilt(this, Data)]);

    /// <summary>The first gradient of a stream that a program serves, which tells whether it still has the same data; else empty.</summary>
    internal virtual double[] FirstGradient => [];

    /// <summary>The plans behind optimal rates, one for each different graph; none for other rates.</summary>
    public virtual IReadOnlyList<Plan> Plans => [];

    /// <summary>Whether the run is measured against the exact optimum.</summary>
    public virtual bool KnowsOptimum => false;

    /// <summary>Whether the method has a target of its own, which a run that ends by its time has missed.</summary>
    public virtual bool HasTolerance => false;

    /// <summary>That tolerance where the user gives none, in standard errors; null for other runs.</summary>
    internal virtual double? UsualTolerance => null;

    /// <summary>The labels of the classes that a model tells; null where there are none, or their labels are not known.</summary>
    internal virtual IReadOnlyList<string>? Classes => null;

    /// <summary>How the columns of its table become features; null without a table.</summary>
    internal virtual Objectives.Models.FeatureMap? Features => Data?.Features;

    /// <summary>What the nodes minimise; null for online learners.</summary>
    internal virtual Problem? Data => null;

    /// <summary>Frees the nodes' rows, when a process of a cluster gives them up.</summary>
    internal virtual void FreeRows() => Data?.FreeRows(Experiment.Kept);

    /// <summary>Where the models would start without <c>start.from</c>.</summary>
    internal virtual double[][] UsualStarts => [Data?.Start?[0] ?? new double[Dimension]];

    /// <summary>The run of a method with Poisson clocks on a graph; null for other methods.</summary>
    internal virtual Gossip.Nodes.RunDefinition? OnClocks => null;

    /// <summary>Whether a program of the user writes a model.pt at the end.</summary>
    internal virtual bool SavesTorchState => Data?.Objectives[0] is Objectives.Programs.ProgramObjective { IsOfTorch: true };

    /// <summary>The nodes whose data hardly reach the model.</summary>
    internal virtual IEnumerable<int> UnheardNodes => [];

    /// <summary>The size of a safe gradient step on a graph: 1/L, or the method's where L is not known.</summary>
    internal double PlainStep => double.IsFinite(Data!.L) ? 1 / Data.L : Experiment.Profile.StepSize ?? 0;

    /// <summary>See <see cref="Snapshot.StepSize"/>.</summary>
    internal virtual double StepSize => Experiment.Profile.StepSize ?? double.NaN;

    /// <summary>How people speak of it.</summary>
    internal abstract RunWords Words { get; }

    /// <summary>Nodes, clients or learners.</summary>
    internal abstract int Nodes { get; }

    /// <summary>d.</summary>
    internal abstract int Dimension { get; }

    /// <summary>The graph with the rates it runs at; null where there is none to draw.</summary>
    internal virtual RatedGraph? Drawn => null;

    /// <summary>The time that the busiest node of a run spends on exchanges in a unit of time; null where that is not known.</summary>
    internal virtual double? BusiestLoad(Summary run) => null;

    /// <summary>Time between two measurements.</summary>
    internal virtual double Every => Experiment.Record.Every;

    /// <summary>What processes of a cluster agree on.</summary>
    internal virtual ReadOnlyMemory<byte> Digest => throw NotMeasured();

    /// <summary>Its privacy; null for none.</summary>
    internal PrivacyAccount? Account { get; init; }

    /// <summary>The nodes that do not attack.</summary>
    internal int[] Honest => field ??= Liars.Honest(Experiment, Nodes);

    /// <summary>Whether a prediction is wanted beside the run.</summary>
    internal bool Predicts { get; set; } = true;

    /// <summary>Where it runs; null where nothing is written.</summary>
    internal RunFolder? Folder { get; set; }

    /// <summary>The id of the study of which this process is one site; null where it has the rows of all nodes.</summary>
    internal string? Study { get; set; }

    /// <summary>What its report says of the pool that it has run in.</summary>
    internal IReadOnlyList<ReportEntry> PoolFacts { get; set; } = [];

    /// <summary>When a pool moved nodes; empty for other runs.</summary>
    internal IReadOnlyList<Drawing.Interruption> Moves { get; set; } = [];

    /// <summary>Told once in words: what the user should know while it runs.</summary>
    internal Action<string>? Notice { get; set; }

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    public static Setup Of(Experiment experiment, SetupOptions? options = null)
    {
        ReadCache? surveyed = options?.Parsed is null ? experiment.Source?.Survey.TakeParsed() : null;
        options = surveyed is null ? options : (options ?? new()) with { Parsed = surveyed };
        experiment = AutoDevice.Before(experiment, options);
        Setup setup = Tuning.IsNeeded(experiment)
            ? Tuning.Of(experiment, options ?? new(), AsGiven)
            : AsGiven(AutoDevice.ForProcesses(experiment), options);
        Resolving.TargetUnits.Require(experiment);
        setup.Experiment = AutoDevice.After(setup.Experiment);
        surveyed?.Clear();
        experiment.Source?.Derived.Add(setup.Features);
        return setup;
    }

    /// <summary>The same of an experiment that leaves nothing open.</summary>
    internal static Setup AsGiven(Experiment experiment, SetupOptions? options) => FamilyList.Of(experiment).InOneProcess(experiment, options);

    /// <summary>See <see cref="Problem.Snap"/>. That takes a gradient without noise, and a convex set. Other models are only moved into their set.</summary>
    internal void Snap(Problem problem, Span<double> x)
    {
        if (Experiment.Privacy is null && Terms.AreConvex(Experiment)) problem.Snap(x, PlainStep);
        else problem.Term?.Prox(x, 0);
    }

    /// <summary>The model that is reported for a mean of models; see <see cref="Snap"/>. Length d.</summary>
    internal double[] Reported(Problem problem, ReadOnlySpan<double> mean)
    {
        if (problem.Term is null) return LongVectors.Copy(mean[..Dimension]);
        double[] x = Padding.Copy(mean[..Dimension]);
        Snap(problem, x);
        return x[..Dimension];
    }

    /// <summary>Writes a reported model, and its coefficients where the problem has a term.</summary>
    internal void WriteReported(RunFolder folder, double[] x)
    {
        folder.WriteModel(Data!.Scored, x);
        if (Data.Term is not null) folder.Write(RunFolder.Coefficients, Coefficient.Writer(Coefficient.Of(Data, x), each => each));
    }

    /// <summary>A node's name in its graph or its data, or else its number.</summary>
    internal string NameOf(int node) => Drawn?.Graph is { Names.IsEmpty: false } graph ? graph.NameOf(node) : Data?.Owners?[node] ?? $"{node}";

    /// <summary>What runs, at time 0: within this process, or on others.</summary>
    internal abstract Runnable Begin(IProcesses? processes = null);

    /// <summary>Whether whom the run is compared with has yet to be found, when the run is done.</summary>
    internal virtual bool LacksComparators => false;

    /// <summary>Finds them; a run that begins then is measured against them.</summary>
    internal virtual void Compare(SetupOptions options)
    {
    }

    /// <summary>What measures it on a cluster in real time.</summary>
    internal virtual ClusterMeter Meter() => throw NotMeasured();

    /// <summary>Its training at one site of a study.</summary>
    internal virtual IMemberRun AsMember(IMemberContext site) => throw new NotSupportedException();

    /// <summary>What the run came to, from the result that its sites have agreed on.</summary>
    internal virtual Outcome OutcomeOf(byte[] result) => throw new NotSupportedException();

    /// <summary>The names of the sites or nodes whose rows such a result lacks.</summary>
    internal virtual IReadOnlyList<string> LackingIn(byte[] result) => throw new NotSupportedException();

    /// <summary>Writes all files of such a result, and has them on the disk before the other sites hear of that.</summary>
    internal virtual Summary Conclude(byte[] result, RunFolder folder, RunOptions options)
    {
        Summary summary = RunOutput.ConcludeAgreed(this, OutcomeOf(result), folder, options);
        RunExports.Write(Experiment.Record, folder);
        folder.FlushToDisk();
        return summary;
    }

    /// <summary>The sentences and pictures of its report.</summary>
    internal abstract RunDescription Description { get; }

    /// <summary>How long a trial of a step size runs.</summary>
    internal virtual double TrialTime => StepSearch.Gradients;

    /// <summary>Parameters as a linear model of a table's columns; null for other models.</summary>
    internal virtual TrainedModel? LinearModel(ReadOnlySpan<double> x) =>
        Data?.Scored is { OfRows: { } loss, Features: { } features } ? TrainedModel.Of(loss, features, x[..Dimension]) : null;

    /// <summary>The first excess loss, and the least that is predicted for a time; null where nothing tells that cheaply.</summary>
    internal virtual (double First, double Least)? PredictExcess(double time) => null;

    /// <summary>The coefficients of a model x, without intercepts.</summary>
    internal virtual Coefficient[] CoefficientsOf(double[] x) => Coefficient.Of(Data!, x);

    /// <summary>Writes a model by the names of its parameters, where it is a network.</summary>
    internal virtual void WriteModel(RunFolder folder, ReadOnlySpan<double> x)
    {
    }

    /// <inheritdoc/>
    public virtual void Dispose() => GC.SuppressFinalize(this);

    private InputException NotMeasured() =>
        Experiment.Refusal("method.name", $"a method that keeps running: the processes of {Experiment.Method.Name} measure and write the model themselves");
}
