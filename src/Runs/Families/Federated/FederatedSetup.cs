using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Constraints;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Messages;
using Gossip.Nodes.Cluster.Server;
using Gossip.Nodes.Engines.Federated;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Problems;
using Gossip.Objectives.Programs;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Features.Robustness;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Runs.Families.Federated;

/// <summary>An experiment of clients and servers, made ready: clients and their times are known, and weights are found.</summary>
internal sealed class FederatedSetup : Setup
{
    private const string Measured = "time,rounds,updates,loss,accuracy,gradients,relative_squared_distance,mean_squared_distance,suboptimality,test_loss,test_accuracy,consensus_distance,bytes";

    /// <summary>Longer models are not written to the summary.</summary>
    private const int MostNumbers = 10_000;

    private readonly bool _isWhole;

    private FederatedSetup(Experiment experiment, Problem problem, Federation federation, double[]? point, bool isWhole, IReadOnlyList<string> notes) : base(experiment, ColumnsOf(experiment, federation), problem.Measures)
    {
        (Problem, Federation, Point, _isWhole) = (problem, federation, point, isWhole);
        KnowsOptimum = Problems.KnowsOptimum(experiment, problem);
        Warnings =
        [
            .. experiment.Choices, .. notes, .. problem.Notes, .. WarningsOf(), .. Terms.Notes(experiment),
            .. Disclosure.Notes(experiment), .. ClipAdvice.Note(experiment, problem), .. Liars.Notes(experiment, federation.Graph),
        ];
    }

    /// <summary>What the clients minimise together.</summary>
    public Problem Problem { get; }

    /// <summary>Method, objectives, times and weights.</summary>
    public Federation Federation { get; }

    /// <summary>The server's first model; null for the origin.</summary>
    public double[]? Point { get; }

    /// <inheritdoc/>
    public override bool KnowsOptimum { get; }

    /// <inheritdoc/>
    public override IReadOnlyList<string> Warnings { get; }

    /// <inheritdoc/>
    public override Fingerprint Fingerprint => FingerprintOf();

    /// <inheritdoc/>
    internal override IReadOnlyList<string>? Classes => Problem.Features is { Classes: { Count: > 0 } known } ? known : null;

    /// <inheritdoc/>
    internal override Problem Data => Problem;

    /// <inheritdoc/>
    internal override IEnumerable<int> UnheardNodes => Federation.ShutOut;

    /// <inheritdoc/>
    internal override double StepSize => Federation.Method is { Local: { Optimizer: Sgd } local, Protocol: null, KeepsLatestModels: false, Server: PlainServer, ServerRate: var η } && (η == 1 || local.Steps == 1) ? η * local.Rate : double.NaN;

    /// <inheritdoc/>
    internal override RunWords Words => new("time", KnowsOptimum ? "error" : "loss", "updates", "client");

    /// <inheritdoc/>
    internal override int Nodes => Federation.Clients;

    /// <inheritdoc/>
    internal override int Dimension => Problem.Dimension;

    /// <inheritdoc/>
    internal override ReadOnlyMemory<byte> Digest => Live().Digest;

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    public static new FederatedSetup Of(Experiment experiment, SetupOptions? options = null) => Of(experiment, options, null);

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="options">Who is told what takes long, and what ends it.</param>
    /// <param name="own">
    /// A process's clients, given how many there are in all: the objectives of the others are <see cref="RemoteObjective"/>, and their data read
    /// only where something that all must know has to be computed from them. Null asks for all.
    /// </param>
    public static FederatedSetup Of(Experiment experiment, SetupOptions? options, Func<int, IReadOnlyList<int>>? own)
    {
        SupportTable.RequireAnywhere(experiment);
        options ??= new();
        options.Begin("reading the data");
        GraphFile? network = experiment.Graph.Specs.Count > 0 ? Networks.Graphs(experiment)[0] : null;
        Problem problem = (own is null ? null : Part(experiment, network?.Graph, own, options))
            ?? Read(experiment, network?.Graph, options, own);
        try
        {
            return Of(experiment, options, own, network, problem);
        }
        catch
        {
            problem.Release();
            throw;
        }
    }

    private static FederatedSetup Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? own, GraphFile? network, Problem problem)
    {
        Graph? graph = network?.Graph;
        if (own is null) Problems.RequireEnd(experiment, problem);
        problem = problem.With(Terms.Common(experiment, problem.Features, problem.Dimension));
        IReadOnlyList<double>? importance = Clients.Importance(experiment, problem);
        Func<long, double[]?>? detour = Clients.Reweigh(experiment, ref importance);
        if (importance is not null) problem = problem.Weighted(importance);
        problem = Whitenings.For(experiment, problem, problem.Nodes, options, () => Read(experiment, graph, options));
        ClientDurations times = Clients.Times(experiment, problem.Nodes);
        FederatedMethod method = FederatedMethods.Of(experiment, problem.Nodes, times, graph) with { Detour = detour, Term = problem.Term };
        method = method with { Server = method.Server.ForProblem(problem, experiment.Seed) };
        double horizon = experiment.Stop.Time ?? StopSettings.Default.Time!.Value;
        Federation federation = Federation.ForHorizon(method, problem.Objectives, times, horizon, experiment.Seed, importance, graph, options.Shares("estimating participation", horizon));
        if (own is null && !options.OnlyPredicts) federation.RequireRoomForTable();
        if (experiment.Method is ServerOptions { ServerRate: null, Server.SlowsWhenStale: true })
            method = method with { ServerRate = method.ServerRate * Overlap.Bearable(federation.ExpectedOverlap()) };
        bool isRandom = times.IsRandom || method.Trigger is CohortTrigger { Sampling.Kind: not SamplingKind.All } || (method.Trigger as BufferTrigger)?.Concurrency < problem.Nodes;
        double left = experiment.Record.AverageFrom ?? (isRandom ? 0.02 : 2.0 / 3);
        federation = experiment.Stop is { Time: null, Goals: { } goals } && goals.TryGetValue("rounds", out double rounds)
            ? federation with { AverageFrom = Math.Max(1, (long)(left * rounds + 1e-9)) }
            : federation with { Averaged = new(left, horizon, method, times, federation.Importance, experiment.Seed, graph) };
        double[]? point = StartingPoints.OfServer(experiment, problem);
        federation = federation with { Outbox = experiment.Outbox, Compression = experiment.Compression, Method = method with { Local = LocalUpdates.Of(experiment, problem, federation, point, options.Sites), Distrust = experiment.Distrust } };
        RecordDefaults(experiment, federation.Method);
        federation = federation with { Method = Protocols.In(experiment, federation) };
        if (own is null && !options.OnlyPredicts && experiment.Stop.Goals?.ContainsKey("rounds") != true)
            experiment = SideWork.Limited(experiment, problem, Enumerable.Range(0, times.Clients).Average(c => federation.Method.Local.StepsOf(c) / times.Mean(c)));
        PrivacyAccount? account = PrivacyAccount.Of(experiment, problem.Nodes, options);
        if (account is not null) federation = new Protection(experiment, account, options).WithServer(federation);
        federation = federation with { Objectives = Whitenings.ObjectivesOf(federation.Objectives, problem.Curvature) };
        problem = Liars.Without(experiment, problem);
        if (own is null) options.Begin("computing the optimum");
        FederatedSetup setup = new(experiment, problem, federation, point, isWhole: own is null, network?.Notes ?? [])
        {
            Account = account,
        };
        if (own is not null) return setup;
        if (setup.KnowsOptimum) _ = problem.Optimum;
        return setup;
    }

    private static void RecordDefaults(Experiment experiment, FederatedMethod method)
    {
        (ServerOptions options, Config.Yaml.DerivedValues derived) = ((ServerOptions)experiment.Method, experiment.Source.Derived);
        if (options.Local.Rate is null) derived.Add("method.local.step-size", method.Local.Rate);
        if (options.Local.Correction is { PullsHarder: true, Pull: null }) derived.Add("method.local.proximal", method.Local.Correction.Proximal);
        if (options is { ServerRate: null, Server.SlowsWhenStale: true }) derived.Add("method.server-step-size", method.ServerRate);
    }

    /// <inheritdoc/>
    internal override Runnable Begin(IProcesses? processes = null)
    {
        FederationState state = FederationState.Start(Federation, Point);
        return new FederatedRun(this, Experiment.Runtime.Kind == RuntimeSettings.Actors
            ? new ActorFederation(Federation, state, new(Experiment.Runtime.Threads ?? 0, Experiment.Actors.NodesPerActor ?? 0))
            : new SequentialFederation(Federation, state));
    }

    /// <inheritdoc/>
    internal override ClusterMeter Meter() => Federation.Graph is null ? new FederatedMeter(this) : new NeighbourhoodMeter(this);

    /// <inheritdoc/>
    public override void Dispose()
    {
        Problem.Release();
        base.Dispose();
    }

    /// <inheritdoc/>
    internal override void WriteModel(RunFolder folder, ReadOnlySpan<double> x) => WriteReported(folder, Reported(Problem, x));

    /// <inheritdoc/>
    internal override RunDescription Description => new FederatedDescription(this);

    /// <summary>Long enough for a few rounds, since momentum acts only there.</summary>
    internal override double TrialTime => Math.Max(4, StepSearch.Gradients / Federation.Method.Local.Steps)
        * Math.Max(Federation.Times.Nominal.Max(), (Federation.Method.Trigger as TimerTrigger)?.Interval ?? 0);

    /// <summary>What measures a server's model, or the mean of many: by F in any case.</summary>
    internal Recorder Measuring(Problem problem) => new(this, problem, Theory.None) { IsScored = true, IsOfMean = true };

    /// <summary>Writes the servers' models; <paramref name="problem"/> is that of the clients that take part, where some do not.</summary>
    internal void Leave(FederationState state, RunFolder folder, Problem? problem = null)
    {
        if (Experiment.Record.State == true) folder.Write(RunFolder.State, text => ServerFile.Write(text, state, Federation.Graph));
        WriteReported(folder, Reported(problem ?? Problem, state.MeanModel()));
    }

    /// <summary>Adds to a summary what all runs with servers have, for the mean of their models and the problem of the clients that take part.</summary>
    internal Summary Add(Summary summary, Outcome run, ModelMetrics score, Problem problem, Func<double[]> model) => summary with
    {
        Edges = Federation.Graph?.Edges.Length ?? Federation.Clients,
        Events = run.Last.Count("updates"),
        Mu = Problem.Mu,
        L = Problem.L,
        OptimumResidual = KnowsOptimum ? Problem.Optimum.Residual : double.NaN,
        Rounds = run.Last.Count("rounds"),
        Updates = run.Last.Count("updates"),
        R2 = Summary.Known(score.R2),
        TestR2 = Summary.Known(score.TestR2),
        ConfusionMatrix = score.Confusion,
        Sparsity = Problem.Term is null ? null : Sparsity.Of(Coefficient.Of(Problem, Reported(problem, model()))),
        SlowdownCauses = Terms.Shortfall(Experiment, summary).ToArray() is [_, ..] unfinished ? [.. summary.SlowdownCauses ?? [], .. unfinished] : summary.SlowdownCauses,
    };

    /// <summary>The same, and what only the servers' whole state tells.</summary>
    internal Summary Add(Summary summary, Outcome run, FederationState state, ModelMetrics score, Problem? problem = null)
    {
        double[] surrogate = Federation.RealisedSurrogate(state);
        long rounds = run.Last.Count("rounds"), updates = run.Last.Count("updates");
        summary = Add(summary, run, score, problem ?? Problem, state.MeanModel);
        return summary with
        {
            BytesSent = run.BytesSent ?? BytesSent(state, rounds, updates),
            Advice = summary.Advice ?? LatestModelsAdvice.OfRareClient(this, run, state.Server),
            EffectiveClientWeights = surrogate,
            Staleness = Federation.Graph is null ? StalenessFacts.Of(state.Server) : null,
            // the weights of a detour that is over leave no bias
            SurrogateOptimumDistance = Federation.Method.Detour is { } detour && detour(rounds - 1) is null ? null : Summary.Known(SurrogateDistance(surrogate)),
            AveragedModel = Dimension <= MostNumbers ? state.MeanOverRounds() : null,
            MeanRounds = state.Server.Averaged,
            SlowdownCauses = Federation.Method.Aggregator is { } rule && state.Server.SkippedRounds is > 0 and var skipped
                ? [$"{skipped} of {rounds} rounds changed nothing: they had fewer than the {rule.Quorum} updates that the aggregator needs"] : summary.SlowdownCauses,
        };
    }

    /// <summary>Updates go to one server or to every neighbour; models go back, or to the neighbours every round.</summary>
    internal long BytesSent(FederationState state, long rounds, long updates)
    {
        (long sent, long models) = Federation.Graph is { } graph ? (state.Deliveries - updates, 2L * graph.Edges.Length * rounds) : (updates, updates);
        return sent * UpdateBytes + models * ModelBytes + sizeof(double) * (state.Protocol?.FurtherNumbers ?? 0);
    }

    /// <summary>How many gradients a unit of time lasts on simulated links: a local round of duration 1, and its share of the slowest client's messages.</summary>
    internal double Unit => Federation.Method.Local.Steps * Federation.Method.Local.GradientsEach + (Experiment.Links.Delay(ModelBytes) + Experiment.Links.Delay(UpdateBytes)) / Federation.Times.Nominal.Max();

    private long UpdateBytes => Experiment.BytesOf(Dimension) + FurtherBytes;

    private long ModelBytes => (Federation.Compression?.Coder.Bytes(Dimension) ?? Outbox.Bytes(null, Dimension)) + FurtherBytes;

    /// <summary>Controls, or a batch's size and noise, go each way as they are.</summary>
    private long FurtherBytes => Outbox.Bytes(null, Federation.Method.Local.Correction.HasControls ? Dimension : Federation.Method.Local.Growth is null ? 0 : 1);

    private static string ColumnsOf(Experiment experiment, Federation federation) =>
        Measured + (experiment.HasSimulatedMachines ? ",simulated_time" : "") + (federation.Method is { Local.Growth: not null } or { Protocol.Protocol.ChoosesBatches: true } ? ",batch" : "");

    /// <summary>What the processes of a cluster in real time agree on.</summary>
    public LiveFederation Live() => new()
    {
        Federation = Federation,
        Start = Point,
        IsSecure = Experiment.Exchange.Secure == true,
        IsMeasured = Experiment.Clients.IsMeasured,
        Digest = ClusterDigest.OfFederated(Experiment, Federation, Problem.Features),
    };

    /// <summary>|x̃* − x*| for the optimum x̃* of Σ q̃ᵢ fᵢ; NaN where it is not known.</summary>
    public double SurrogateDistance(IReadOnlyList<double> weights)
    {
        if (!KnowsOptimum || Federation.Method.Aggregator is not null || Experiment.Nodes.Attack is not null || !weights.Any(q => q > 0)) return double.NaN;
        // the same function but for rounding has the same optimum
        if (Surrogate.Bias(weights, Federation.Importance) < 1e-14) return 0;
        double[] there = Problem.Weighted(weights).Optimum.Point;
        return Math.Sqrt(Running.Recorder.SquaredDistance(there, Problem.Optimum.Point));
    }

    /// <summary>The problem as it is known to a process with some of the clients; null where that takes the data of all.</summary>
    private static Problem? Part(Experiment experiment, Graph? graph, Func<int, IReadOnlyList<int>> own, SetupOptions options)
    {
        if ((experiment.Clients.Count ?? graph?.Nodes) is not { } n || n != (graph?.Nodes ?? n)) return null;
        IReadOnlyList<int> mine = own(n);
        LocalOptions local = ((ServerOptions)experiment.Method).Local;
        Problem part;
        if (!experiment.Clients.CountsRows && !local.NeedsAll) part = Problems.BuildFor(experiment, n, mine, needsConstants: local.Rate is null, options);
        else if (Problems.Gathered(experiment, n, needsConstants: local.Rate is null, options) is { } gathered) part = gathered;
        else return null;
        // a client that the set-up went on without never sends an update, so any number of rows will do for it
        IObjective[] all = [.. Enumerable.Range(0, n).Select(client => new RemoteObjective(part.Dimension) { Rows = part.RowsByNode?.GetValueOrDefault(client, part.RowsByNode.Values.Min()) })];
        foreach ((int k, int client) in mine.Index()) all[client] = part.Objectives[k];
        return new(all, part.Mu, part.L, curvature: part.Curvature)
        {
            Start = StartingPoints.Common(part.Start) is { } start ? [.. all.Select(_ => start)] : null,
            Notes = part.Notes,
            Features = part.Features,
            OfRows = part.OfRows,
            TestSet = part.TestSet,
        };
    }

    private static Problem Read(Experiment experiment, Graph? graph, SetupOptions options, Func<int, IReadOnlyList<int>>? own = null)
    {
        int? count = experiment.Clients.Count ?? graph?.Nodes;
        if (graph is not null && count != graph.Nodes) throw InputException.At(experiment.Place("clients", "count"), $"{count}", $"{graph.Nodes}, the number of nodes");
        bool isWhole = experiment.Problem.Program is not null || experiment.Given.Rows is not null || experiment.Problem.ClientColumn is null && experiment.Problem.Loss != "quadratic" && !DataSource.Find(experiment.Locate(experiment.Problem.Data)).PerNode;
        if (isWhole && count is null)
            throw InputException.At(experiment.Place("clients", "count"), "nothing", experiment.Problem.Program is null ? "the number of clients that share the data, or problem.client-column" : "the number of clients");
        IReadOnlyList<int>? mine = count is { } all ? own?.Invoke(all) : null;
        Problem problem = EarlierTasks.Before(Problems.Build(experiment, isWhole ? count : null, options, mine), experiment, options);
        return count is null || count == problem.Nodes
            ? problem
            : throw InputException.At(experiment.Place("clients", "count"), $"{count}", $"{problem.Nodes}, as in the data");
    }

    private IEnumerable<string> WarningsOf()
    {
        foreach (string note in Whitenings.Notes(Experiment)) yield return note;
        foreach (string note in _isWhole && KnowsOptimum ? Problems.OptimumNotes(Problem) : []) yield return note;
        if (_isWhole && Experiment.Stop.Error is not null && !KnowsOptimum && Experiment.Source.Root.Has("stop"))
            yield return "the optimum is not computed (record.optimum): stop.error has no effect";
        if (Federation.Method.Local is { Steps: 1, KeepsState: false, Optimizer: { IsNormalised: true } optimizer })
            yield return $"{Catalogue.NameOf(optimizer)} restarts in every local round, and its first step uses only gradient signs; set {(Federation.Method.KeepsLatestModels ? "" : "local.state: keep, or ")}more local.steps";
        if (Experiment.HasSimulatedMachines && (Federation.Times.IsRandom || Federation.Method.Trigger is not CohortTrigger { Sampling.Kind: SamplingKind.All }))
            yield return "simulated_time is an estimate: links stretch all local rounds as much as the slowest, and do not change who arrives first";
        if (Theories.LongMessages(Experiment, Dimension) is { } longer) yield return longer;
        if (Liars.NoteOnWeights(Federation.Method.Aggregator, Federation.Importance, Federation.Method.MostUpdates(Nodes)) is { } cut) yield return cut;
        if (LocalUpdates.NoteOnSteps(Experiment, Problem) is { } divided) yield return divided;
        if (LatestModelsAdvice.OfSample(Experiment, Federation) is { } sampled) yield return sampled;
        if (MomentumCheck.Note(Experiment, Federation, Problem.L) is { } unstable) yield return unstable;
        if (OvershootCheck.Note(Experiment, Federation, Problem.L) is { } tooLong) yield return tooLong;
        if (_isWhole && Experiment.Exchange.Secure == true && Federation.Method.MostUpdates(Nodes) is var n)
            yield return $"in each round of secure aggregation, a client needs about {SecureAggregation.Overhead(n)} bytes for keys, "
                + $"and {SecureAggregation.Threshold(n)} of {n} must stay";
        if (Experiment is { Clients.IsMeasured: true, Profile.HasAsynchronousRounds: true })
        {
            if (Federation.Method is { Weights: IdenticalWeights } or { Trigger: BufferTrigger { StalenessExponent: > 0 } })
                yield return "these weights favour fast clients: round times are measured, so the bias is known only afterwards (effective_client_weights)";
            yield break;
        }
        if (Federation.ShutOut.ToArray() is [_, ..] shutOut)
            yield return $"method.max-staleness drops more than three quarters of the updates of {(shutOut.Length == 1 ? "client" : "clients")} {NodeList.Text(shutOut)}, whose data weigh less or nothing; raise the limit, or lower method.concurrency";
        double[] expected = Federation.ExpectedSurrogate();
        double bias = Surrogate.Bias(expected, Federation.Importance);
        if (bias < 1e-6) yield break;
        int worst = Enumerable.Range(0, expected.Length).MaxBy(i => Math.Abs(expected[i] - Federation.Importance[i]));
        string far = SurrogateDistance(expected) is >= 0 and var distance ? $", whose optimum is {NumberFormat.Number(distance)} from the true one" : "";
        yield return $"these weights minimise another function{far}: client {worst} has weight {NumberFormat.Number(expected[worst])} instead of {NumberFormat.Number(Federation.Importance[worst])}";
    }

    private Fingerprint FingerprintOf()
    {
        double[] x = new double[Padding.Of(Problem.Dimension)];
        Point?.CopyTo(x, 0);
        return new(Fingerprint.DataOf(Problem, Point), Hex(SHA256.HashData(MemoryMarshal.AsBytes(x.AsSpan()))), "", Hex(SHA256.HashData(MemoryMarshal.AsBytes<double>([.. Federation.Times.Nominal]))));
    }

    private static string Hex(byte[] hash) => Convert.ToHexStringLower(hash);
}
