using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Methods.Rounds;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Nodes.Engines.Timing;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Terms;
using Gossip.Runs.Building;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Sdp;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Runs.Families.Graphs;

/// <summary>An experiment of nodes that gossip on a graph, made ready.</summary>
internal sealed class GossipSetup : Setup
{
    private const string Measured = "time,gradients,exchanges,relative_squared_distance,mean_squared_distance,suboptimality,consensus_distance,bound,loss,accuracy,test_loss,test_accuracy,simulated_time,bytes";

    private readonly RunDefinition? _definition;
    private readonly ClusterPace? _pace;
    private readonly Lazy<Forecast?> _forecast;

    private GossipSetup(Experiment experiment, GraphParts parts, RunDefinition? definition, RoundRunDefinition? rounds)
        : base(experiment, ColumnsOf(experiment), parts.Problem.Measures)
    {
        (Problem problem, TimeVaryingGraph schedule) = (parts.Problem, parts.Schedule);
        KnowsOptimum = Problems.KnowsOptimum(experiment, problem);
        (Problem, Schedule, Points, Chi1, Plans) = (problem, schedule, parts.Points, parts.Chi1, parts.Optimal?.Plans ?? []);
        Machines = SimulatedMachines.Of(experiment, parts.Graphs, schedule, problem.Dimension);
        Awaited = AwaitedNodes.Of(experiment, Machines);
        Machines = Awaited?.Present ?? Machines;
        _pace = parts.Pace;
        if (_pace is not null && definition!.Method.TakesGradients) Machines = Machines with { TimesGradients = true, Spans = TimingOf(_pace).Spans() };
        (_definition, Rounds) = (definition is not null && Machines.ChangesEvents ? definition with { Machines = Machines } : definition, rounds);
        using StateVectors start = StartState();
        Theory = Theories.Of(this, start);
        _forecast = new(() => Forecasts.Beside(this));
        Warnings = [.. parts.Notes(rounds?.Notes ?? [], Theories.Warnings(this), ClipAdvice.Note(experiment, problem))];
    }

    /// <summary>What the file says of the method.</summary>
    internal GossipOptions Options => (GossipOptions)Experiment.Method;

    /// <summary>What the nodes minimise.</summary>
    public Problem Problem { get; }

    /// <summary>Who talks to whom, how often, and when.</summary>
    public TimeVaryingGraph Schedule { get; }

    /// <summary>Method, objectives, schedule and clocks, where the method has events.</summary>
    public RunDefinition Definition => _definition ?? throw new InvalidOperationException("a method in rounds has no clocks");

    /// <summary>Method, objectives and weights, where the method runs in rounds; null where it has events.</summary>
    public RoundRunDefinition? Rounds { get; }

    /// <summary>The machines that the run is imagined on.</summary>
    public Machines Machines { get; }

    /// <summary>The busiest node of these machines; null where the method runs in rounds or takes no gradients.</summary>
    public BusiestNode? Busiest => _definition is { Method.TakesGradients: true } ? BusiestNode.Of(Machines.Loads(Schedule)) : null;

    /// <inheritdoc/>
    internal override double? BusiestLoad(Summary run)
    {
        if (Rounds is null) return Machines.Loads(Schedule).Max();
        int steps = Rounds.Method.Rounds[^1].Count(step => step.Kind == StepKind.Gossip);
        return steps == 0 ? null
            : Load.BusiestInStep(Rounds.Weights, _ => steps, edge => Machines.ExchangeTimes.IsDefault ? 1 : Machines.ExchangeTimes[edge]);
    }

    /// <summary>The time that it would take there, from the start on.</summary>
    public TimingModel Wall() => _pace is not null ? new ClusterTimingModel(TimingOf(_pace), Experiment.Links.GradientSeconds)
        : Awaited is not null ? Awaited.Clock(Definition)
        : Rounds is null ? new EventTimingModel(Definition, Machines) : new RoundTimingModel(Rounds, Machines);

    /// <summary>The absences that the run waits for, and that <see cref="Machines"/> therefore lacks; null for none.</summary>
    internal AwaitedNodes? Awaited { get; }

    /// <summary>Recorded events, where they are replayed.</summary>
    internal RecordedClocks? Recorded => _definition?.Recorded;

    internal override RunDefinition? OnClocks => _definition;

    /// <summary>x₀ of each node; null for the origin.</summary>
    public double[][]? Points { get; }

    internal override double[][] UsualStarts => Options.Is(Traits.Dual) ? BaselineProblems.OwnOptima(Problem) : base.UsualStarts;

    /// <summary>The χ₁ that entered the method.</summary>
    public double Chi1 { get; }

    /// <inheritdoc/>
    public override IReadOnlyList<Plan> Plans { get; }

    /// <inheritdoc/>
    public override bool KnowsOptimum { get; }

    /// <summary>What is proven about the run.</summary>
    public Theory Theory { get; }

    /// <summary>What its method's matrices predict, where that can be had beside the run; computed at first use.</summary>
    public Forecast? Forecast => Predicts ? _forecast.Value : null;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Warnings { get; }

    /// <inheritdoc/>
    public override Fingerprint Fingerprint
    {
        get
        {
            using StateVectors start = StartState();
            Fingerprint whole = Fingerprint.Of(this, start);
            return Experiment is { HasSecretNoise: true, Start.Kind: StartSettings.Gradient } ? whole with { Start = "" } : whole;
        }
    }

    /// <inheritdoc/>
    internal override IReadOnlyList<string>? Classes => Problem.Scored.Features is { Classes: { Count: > 0 } known } ? known : null;

    /// <inheritdoc/>
    internal override Problem Data => Problem;

    /// <inheritdoc/>
    internal override RunWords Words => new("time", KnowsOptimum ? "error" : "loss", "events", "node");

    /// <inheritdoc/>
    internal override int Nodes => Schedule.Nodes;

    /// <inheritdoc/>
    internal override int Dimension => Problem.Dimension;

    /// <inheritdoc/>
    internal override RatedGraph? Drawn => Schedule.Shown;

    /// <inheritdoc/>
    internal override ReadOnlyMemory<byte> Digest => Experiment.Runtime.IsVirtualCluster
        ? ClusterDigest.OfVirtual(Experiment, Schedule, Problem)
        : ClusterDigest.Of(Experiment, Schedule.Graphs[0], Problem);

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    public static new GossipSetup Of(Experiment experiment, SetupOptions? options = null)
    {
        SupportTable.RequireAnywhere(experiment);
        if (experiment.Profile.IsOfPeers) throw experiment.Refusal("method.name", "a method with plain steps, such as ad-psgd: peers have no matrices to analyse");
        options ??= new();
        // Only fixed constants can be predicted.
        if (options.OnlyPredicts && experiment.Method is Dadao { IsAdaptive: true } adaptive)
            experiment = experiment with { Method = adaptive with { Constants = DadaoConstantSet.Tuned } };
        GraphParts parts = GraphParts.Of(experiment, options);
        try
        {
            return Of(parts.Experiment, options, parts);
        }
        catch
        {
            parts.Problem.Release();
            throw;
        }
    }

    private static GossipSetup Of(Experiment experiment, SetupOptions options, GraphParts parts)
    {
        (Problem problem, TimeVaryingGraph schedule) = (parts.Problem, parts.Schedule);
        if (options.OnlyPredicts && parts.Account is null) Forecasts.Require(experiment, problem, schedule);
        if (Problems.KnowsOptimum(experiment, problem)) options.Begin("computing the optimum");
        if (experiment.Method is RoundOptions)
            return new(experiment, parts, null, RoundMethods.Of(experiment, problem.Curvature, parts.Objectives, schedule)) { Predicts = options.Predicts, Account = parts.Account };
        RunDefinition definition = new()
        {
            Method = parts.Method(),
            Objectives = parts.Objectives,
            Schedule = schedule,
            Seed = experiment.Seed,
            Outbox = experiment.Outbox,
            Recorded = experiment.Clocks is { } file ? EventFile.ReadClocks(experiment.Locate(file), schedule) : null,
        };
        return new(experiment, parts, definition, null) { Predicts = options.Predicts, Account = parts.Account };
    }

    /// <summary>μ/2 times the predicted squared distance. The rate knows no bias, nor the fast first stages of a falling μ.</summary>
    internal override (double First, double Least)? PredictExcess(double time)
    {
        if (Options.Is(Traits.Biased) || Options is Dadao { FallingMu: true }) return null;
        if (Forecast is not { Converges: true } forecast) return null;
        double[] start = Padding.Copy(Points?[0] ?? new double[Dimension]);
        double squaredDistance = start.Zip(Problem.Optimum.Point, (x, best) => (x - best) * (x - best)).Sum();
        return (Problem.Value(start) - Problem.Optimum.Value, Problem.Mu / 2 * squaredDistance * Math.Exp(-forecast.Rates.Rate * time));
    }

    /// <summary>The state at time 0.</summary>
    public StateVectors StartState() => Rounds is null ? StartStates() : RoundState.Start(Rounds, Points);

    /// <summary>A runtime of the experiment's kind at time 0, within this process.</summary>
    public IRuntime Runtime()
    {
        ActorOptions actors = new(Experiment.Runtime.Threads ?? 0, Experiment.Actors.NodesPerActor ?? 0);
        return (Rounds, Experiment.Runtime.Kind) switch
        {
            (null, RuntimeSettings.Actors) => new ActorRuntime(Definition, StartStates(), actors),
            (null, _) => new SequentialRuntime(Definition, StartStates()),
            ({ } rounds, RuntimeSettings.Actors) => new ActorRounds(rounds, RoundState.Start(rounds, Points), actors),
            ({ } rounds, _) => new SequentialRounds(rounds, RoundState.Start(rounds, Points)),
        };
    }

    /// <inheritdoc/>
    internal override Runnable Begin(IProcesses? processes = null) => new GossipRun(this, processes?.Start(Digest, Connect) ?? Runtime());

    /// <inheritdoc/>
    internal override ClusterMeter Meter() => new GossipMeter(this);

    /// <inheritdoc/>
    public override void Dispose()
    {
        Problem.Release();
        base.Dispose();
    }

    /// <inheritdoc/>
    internal override void WriteModel(RunFolder folder, ReadOnlySpan<double> x) => WriteReported(folder, Reported(x));

    /// <summary>The problem of the pooled rows of some nodes, with the terms that they know.</summary>
    internal Problem PartOf(IReadOnlyList<int> nodes)
    {
        IObjective[] own = [.. nodes.Select(node => Problem.Objectives[node])], pooled = WeightedRows.Pooled(own);
        return new(pooled, pooled == own ? Problem.Mu : null, pooled == own ? Problem.L : null)
        {
            TestSet = Problem.TestSet,
            Term = Intersection.Of(nodes.Select(node => (Definition.Objectives[node] as Composite)?.Term)),
        };
    }

    /// <summary>The model of a mean of some nodes' estimates, or of all; see <see cref="Problem.Snap"/>. Length d.</summary>
    internal double[] Reported(ReadOnlySpan<double> mean, IReadOnlyList<int>? nodes = null) => Reported(nodes is null || Problem.Term is null ? Problem : PartOf(nodes), mean);

    /// <summary>The mean estimate of the honest ones among some nodes, or among all.</summary>
    internal double[] MeanOf(StateVectors state, IReadOnlyList<int>? nodes = null) => state.Mean([.. Enumerable.Range(0, state.Nodes).Where(k => Experiment.Nodes.Attack?.Has(nodes?[k] ?? k) != true)]);

    /// <summary>Writes the files of the last state of some nodes, or of all.</summary>
    internal void Leave(RunFolder folder, StateVectors state, IReadOnlyList<int>? nodes = null)
    {
        if (Experiment.Record.State == true) folder.Write(RunFolder.State, text => StateFile.Write(text, state, Schedule.Union, nodes));
        WriteReported(folder, Reported(MeanOf(state, nodes), nodes));
        Dispatch.Of(Problem, Schedule.Graphs[0].Graph, state, nodes)?.Write(folder);
    }

    /// <inheritdoc/>
    internal override RunDescription Description => new GraphDescription(this);

    /// <summary>Adds to a summary what only nodes on a graph have.</summary>
    internal Summary Add(Summary summary, Outcome run, ModelMetrics score, IReadOnlyList<double> nodeErrors, StateVectors? state, IReadOnlyList<int>? nodes = null)
    {
        string[] slow = run.Reason is StopReason.Diverged or StopReason.LostQuorum ? [] : Aside.Try(() => SlowdownAnalysis.Of(this, run, summary.ConvergenceRate, nodeErrors).ToArray(), _ => []);
        Dispatch? dispatch = state is null ? null : Dispatch.Of(Problem, Schedule.Graphs[0].Graph, state, nodes);
        slow = [.. slow, .. Terms.Shortfall(Experiment, summary), .. dispatch?.Shortfall() ?? [], .. Theories.FasterKeys(Experiment, summary.Time)];
        BusiestNode? busiest = run.Cluster is null ? Busiest : run.Busiest;
        return summary with
        {
            BusiestNode = busiest?.Load,
            BusiestNodeId = busiest?.Node,
            Edges = Schedule.Union.Edges.Length,
            ProvenRate = Summary.Known(Theory.Rate),
            ForecastRate = Summary.Known(Forecast?.Rates.Rate ?? double.NaN),
            SlowdownCauses = slow.Length > 0 ? slow : null,
            Mu = Problem.Mu,
            L = Problem.L,
            Chi1 = Schedule.Chi1,
            Chi2 = Schedule.Chi2,
            TotalRate = Schedule.Graphs.Max(g => g.TotalRate),
            OptimumResidual = KnowsOptimum ? Problem.Optimum.Residual : double.NaN,
            Loss = Summary.Known(score.Loss),
            Accuracy = Summary.Known(score.Accuracy),
            R2 = Summary.Known(score.R2),
            TestR2 = Summary.Known(score.TestR2),
            ConfusionMatrix = score.Confusion,
            TestLoss = Summary.Known(score.TestLoss),
            TestAccuracy = Summary.Known(score.TestAccuracy),
            NodeErrors = nodeErrors,
            Sparsity = state is null || Problem.Term is null ? null : Sparsity.Of(Coefficient.Of(Problem, Reported(MeanOf(state, nodes), nodes))),
            Dispatch = dispatch,
        };
    }

    private static string ColumnsOf(Experiment experiment) => Measured
        + (experiment.Links.PredictsSeconds ? ",simulated_seconds" : "")
        + (experiment.IsAdaptive ? $",{Columns.ExcessLoss}" : "");

    private OrderedTiming TimingOf(ClusterPace pace) =>
        new(Schedule.Graphs[0], Machines.Latency.Select(latency => latency * Experiment.Links.GradientSeconds), pace, Experiment.Seed);

    /// <summary>A runtime at time 0 whose nodes live in the processes at the given lanes.</summary>
    private IClusterRuntime Connect(IReadOnlyList<PeerAddress> lanes, TransportOptions options, CancellationToken stop) => Rounds is { } rounds
        ? ClusterRounds.Connect(rounds, RoundState.Start(rounds, Points), lanes, options, stop: stop)
        : ClusterRuntime.Connect(Definition, StartStates(), lanes, options, stop: stop);

    /// <summary>The state of a run at time 0.</summary>
    internal NodeStates StartStates() => NodeStates.Start(Definition.Method, Definition.Objectives, Points, Experiment.Start.Kind == StartSettings.Gradient);

    /// <summary>The experiment's method, for objectives of the given constants and a graph of the given χ₁ and χ₂.</summary>
    internal static LinearMethod Method(Experiment experiment, Curvature curvature, double chi1, Func<double> chi2)
    {
        (EventOptions options, GossipFacts facts) = ((EventOptions)experiment.Method, new(experiment, curvature, chi1, chi2));
        LinearMethod method = experiment.Exchange.Coder is { } coder ? options.Build(facts, coder.Omega) with { Compression = experiment.Compression } : options.Build(facts);
        bool isSingle = experiment.Problem.IsSingle || experiment.Messages is not null || curvature.IsSingle;
        double mu = curvature.Mu > 0 ? curvature.Mu : 0;
        if (method.Adaptation is { } adaptation)
        {
            adaptation = adaptation with { IsMuGuessed = experiment.Problem.AssumesMu, LeastScales = curvature.LeastScales };
            method = method with { Adaptation = adaptation with { Mu = mu, Whitening = curvature.Whitening, IsSingle = isSingle } };
        }
        facts.RecordStep(options is Methods.Linear.GossipSgd sgd ? sgd.Damping : 1);
        // A cold start leaves DADAO's other rows at 0, and these would pull x back there.
        if (method.Rest is not null && (experiment.Start.IsModel || StartingPoints.AreAtMean(experiment))) method = method with { ColdStart = method.WarmStart };
        return method.Checked() with { Schedule = experiment.StepSchedule ?? method.Schedule, Distrust = experiment.Distrust };
    }
}
