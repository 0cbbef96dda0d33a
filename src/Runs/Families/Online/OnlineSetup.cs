using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Data.Preparation;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Nodes;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.VirtualTime;
using Gossip.Nodes.Engines.Events;
using Gossip.Nodes.Engines.Online;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Models;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Sdp;
using Gossip.Topology;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// An experiment of one learner or of learners on a graph, made ready: rows read, theory's constants known, comparators found. Only lines that
/// have yet to come can still be wrong.
/// </summary>
internal sealed class OnlineSetup : Setup
{
    private const long UsualRounds = 2000;

    /// <summary>Without a domain, a short part may have no best point. Its search then takes about so many times longer.</summary>
    private const double SlownessWithoutDomain = 40;

    private const string OfOne = "round,loss,regret,regret_hindsight,dynamic_regret,bound,linear_regret,path_bound,gradient_variance,gradient_variation",
        OfMany = "time,rounds,loss,regret,regret_min,regret_max,regret_without_gossip,dynamic_regret,dynamic_regret_without_gossip,consensus_distance,exchanges,bytes_sent";

    private const string Spared = "regret is not measured: finding the best fixed point would take longer than the learning; record.comparators: 1 finds it";

    private const string Recounted =
        "each pass counts the new rows again, which may harm the model of start.from; problem.stream.passes: 1 counts them once";

    private readonly TableReader? _table;
    private readonly ObjectiveProgram? _program;
    private readonly ModelStart? _model;

    private OnlineSetup(
        Experiment experiment, LossStream stream, TableReader? table, ObjectiveProgram? program, LearnerGraph? graph,
        SetupOptions? comparing, PrivacyAccount? account, ISites? sites, NodeTables? tables)
        : base(experiment, graph is null ? OfOne : OfMany)
    {
        (Stream, Graph, _table, _program) = (stream, graph, table, program);
        Rounds = stream.Length ?? experiment.Stop.Rounds;
        Account = account;
        Tables = tables;
        double? noisy = account?.Settings.Clip * (1 + Math.Sqrt(stream.Dimension) * (account is null ? null : sites?.Max("noise", Sigma) ?? Sigma()) / experiment.Problem.Stream!.Batches.Min());
        Facts = new(experiment, stream, table, program?.Objectives[0], Rounds) { PrivateGradientBound = noisy, Sites = sites };
        Method = OnlineMethods.Of(experiment, Facts);
        _model = ModelStart.Of(experiment);
        Start = StartOf(experiment, _model);
        if (table is not null) _model?.RequireTexts(table.Features);
        if (LiveDefaults.LearnsFile(experiment))
            Method = FileDefaults.LiveLearner(experiment, table!, tables?.Merge ?? Merge.Alone, Start, sites);
        if (Method is GrowingMethod growing && account is null && table is not null)
            Method = FileDefaults.Fitted(growing, experiment, table);
        if (Method is GrowingMethod box) FileDefaults.Record(box, experiment.Source.Derived);
        if (experiment.Stop.Rounds is null && Rounds is { } rounds) experiment.Source.Derived.Add("stop.rounds", rounds);
        bool isSweptByRegret = experiment.Record.Measures.Any(measure => measure is "regret" or "dynamic-regret");
        bool isUnasked = experiment.Record.ComparedWith is null && !isSweptByRegret;
        double allowance = SideWork.Allowance / (Method is TableMethod ? SlownessWithoutDomain : 1);
        SparesComparators = table is not null && isUnasked
            && PointSearch.Work(stream.Dimension, (Rounds ?? 0) * Nodes * experiment.Problem.Stream!.Batches.Average()) > allowance;
        if (Method is TableMethod && SparesComparators && stream is JointStream nodes)
            Stream = new JointStream(nodes.Parts) { IsMeasured = false };
        Comparators = comparing is null ? Comparators.None : ComparatorsOf(comparing);
        Warnings =
        [
            .. experiment.Choices, .. FileDefaults.Notes(experiment),
            .. SparesComparators && comparing is not null ? [Spared] : Array.Empty<string>(),
            .. _model is not null && Method is TableMethod && Rounds > 1.5 * RoundsOfPass ? [Recounted] : Array.Empty<string>(),
            .. _model?.Notes ?? [], .. table?.Notes ?? [],
            .. program is null ? [] : ProgramProblems.Notes(experiment, program), .. graph?.Notes ?? [],
            .. Disclosure.Notes(experiment, Facts.FromRows),
        ];
        FirstGradient = stream is LiveStream ? [] : AskFirstGradient();

        double Sigma() => account.Opened.Max(node => account[node].Sigma);
    }

    /// <summary>What the file says of the method.</summary>
    public LearnerOptions Options => (LearnerOptions)Experiment.Method;

    /// <summary>What is met; by the nodes of a graph together.</summary>
    public LossStream Stream { get; private set; }

    /// <summary>Who shares what with whom; null where one learner is alone.</summary>
    public LearnerGraph? Graph { get; }

    /// <summary>D, G, L.</summary>
    public OnlineFacts Facts { get; }

    /// <summary>Who meets it.</summary>
    public OnlineMethod Method { get; }

    /// <summary>x₁; empty for the domain's centre.</summary>
    public double[] Start { get; }

    /// <summary>T; null where nothing ends the run but the stream.</summary>
    public long? Rounds { get; }

    /// <summary>With whom the learner is compared.</summary>
    public Comparators Comparators { get; private set; }

    /// <summary>Whether regret and its bound are left out, since nobody has asked for them, and they are costly.</summary>
    public bool SparesComparators { get; }

    /// <summary>What dynamic regret is measured against, in words.</summary>
    public string ComparedWith =>
        Experiment.Record.ComparatorFile is { } file ? $"against the points of {file}"
        : Stream.Environment is not null ? "in expectation, against the minimiser of each round's expected loss"
        : SparesComparators ? "not measured"
        : $"against the best point of each of {Comparators.Sequence.Count} parts";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Warnings { get; }

    /// <inheritdoc/>
    public override Fingerprint Fingerprint => FingerprintOf();

    /// <inheritdoc/>
    internal override double? BusiestLoad(Summary run) => Graph is null ? null
        : Experiment.Profile.MixesInStep ? Topology.Load.BusiestInStep(Graph.Schedule, each => run.Communications / run.Time / each, _ => 1)
        : Graph.Schedule.Graphs.Max(rated => Topology.Load.Busiest(rated));

    /// <inheritdoc/>
    internal override double[] FirstGradient { get; }

    /// <inheritdoc/>
    internal override FeatureMap? Features => _table?.Features;

    /// <inheritdoc/>
    public override IReadOnlyList<Plan> Plans => Graph?.Plans ?? [];

    /// <inheritdoc/>
    internal override RunWords Words => new("round", "loss", "rounds", "node");

    /// <inheritdoc/>
    internal override int Nodes => Graph?.Schedule.Nodes ?? 1;

    /// <inheritdoc/>
    internal override int Dimension => Stream.Dimension;

    /// <inheritdoc/>
    internal override RatedGraph? Drawn => Graph?.Schedule.Graphs[0];

    /// <inheritdoc/>
    internal override ReadOnlyMemory<byte> Digest => ClusterDigest.OfLearners(Experiment, Graph!.Schedule, Dimension, Rounds, Facts.Diameter, Features);

    /// <summary>The rows that are here; null for other losses.</summary>
    public TableReader? Table => _table;

    /// <summary>The tables of the nodes, where each has its own file; else null.</summary>
    public NodeTables? Tables { get; }

    /// <summary>The rounds of a node in which all nodes take as many rows as their files have; null for other streams.</summary>
    public double? RoundsOfPass => (Tables?.Rows ?? _table?.Table.Rows) / (Nodes * Experiment.Problem.Stream!.Batches.Average());

    /// <summary>Whether predictions.csv is written.</summary>
    public bool WritesPredictions => Stream is RowStream && (Experiment.Record.Predictions ?? Stream is LiveStream);

    /// <inheritdoc/>
    internal override double Every => Experiment.Record.EveryRounds is { } every ? every : Rounds is { } T ? Math.Max(1, Math.Ceiling(T / 500.0)) : 100;

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    public static new OnlineSetup Of(Experiment experiment, SetupOptions? options = null) => Of(experiment, options, compares: true);

    /// <summary>Reads and checks all that an experiment names. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="options">Who is told what takes long, and what ends it.</param>
    /// <param name="compares">Whether comparators are looked for; a process of a cluster leaves that to whoever measures.</param>
    public static OnlineSetup Of(Experiment experiment, SetupOptions? options, bool compares)
    {
        experiment = FileDefaults.Applied(experiment);
        StreamSettings s = experiment.Problem.Stream!;
        SupportTable.RequireAnywhere(experiment);
        if (s.IsSynthetic && experiment.Record.Comparators is { } many) throw InputException.At(experiment.Place("record", "comparators"), $"{many}", "a file, or none: the best points of synthetic losses are known");
        options ??= new();
        LearnerGraph? graph = LearnerGraph.Of(experiment, options);
        NodeTables? own = NodeTables.Read(experiment, graph?.Schedule.Graphs[0].Graph, options);
        TableReader? table = own?.Together ?? (s.File is null ? null : Read(experiment, s, options.Reading));
        if (!LiveDefaults.LearnsFile(experiment)) table = DeviceChoice.For(experiment, table, options.Sites?.Own);
        ObjectiveProgram? program = s.Program is null ? null : ProgramProblems.ForLearners(experiment, graph?.Schedule.Nodes ?? 1, options);
        LossStream stream = own is null ? StreamOf(experiment, s, table, program, graph, options) : StreamOf(experiment, s, own, table!);
        try
        {
            PrivacyAccount? account = PrivacyAccount.Of(experiment, graph?.Schedule.Nodes ?? 1, options);
            for (int node = 0; node < account?.Nodes; node++)
                if (own?.IsPart != true || own.ByNode[node] is not null) new Protection(experiment, account, options).Online(RowsOf(stream, node), node, own?.ByNode[node]!.Rows ?? (table?.Table.Rows ?? 0) / account.Nodes);
            ISites? sites = own is { AsksSites: true } ? options.Sites : null;
            return new(experiment, stream, table, program, graph, compares ? options : null, account, sites, own);
        }
        catch
        {
            stream.Dispose();
            throw;
        }
    }

    /// <summary>A run before its first round.</summary>
    public OnlineRun Run(Action<double>? played) => new(Stream, FirstLearner(), new(Method.Domain, Stream.Dimension, Comparators))
    {
        TellsMiddle = Options.Optimism == Expectation.MiddleGradient,
        Played = played,
    };

    /// <inheritdoc/>
    internal override Runnable Begin(IProcesses? processes = null) => Graph is null ? new LearnerRun(this)
        : new NetworkRun(this, Network(processes is null ? null : (definition, state) => processes.Start(Digest, (lanes, end, stop) => ClusterRuntime.Connect(definition, state, lanes, end, stop: stop))));

    /// <inheritdoc/>
    internal override bool LacksComparators => _program is not null && Experiment.Record.Comparators is not null && Comparators.Fixed is null;

    /// <inheritdoc/>
    internal override void Compare(SetupOptions options)
    {
        // from now on nodes look at each other's losses
        if (Stream is JointStream { IsMeasured: false } nodes) Stream = new JointStream(nodes.Parts);
        Comparators = ComparatorsOf(options);
    }

    /// <inheritdoc/>
    internal override ClusterMeter Meter() => new LearnerMeter(this);

    /// <summary>Writes what was learned of rows, or of a program's losses; nothing where a rotation has mixed their features.</summary>
    internal override void WriteModel(RunFolder folder, ReadOnlySpan<double> x)
    {
        if (_program is not null) folder.WriteModel(new Problem(_program.Objectives), x);
        if (ModelOf(x) is var (loss, features, weights)) folder.WriteModel(loss, features, weights);
    }

    /// <inheritdoc/>
    internal override TrainedModel? LinearModel(ReadOnlySpan<double> x) =>
        ModelOf(x) is var (loss, features, weights) ? TrainedModel.Of(loss, features, weights) : null;

    /// <summary>The model of a point, with the weights of the start that the rows of a file could not change.</summary>
    private (RowsLoss Loss, FeatureMap Features, double[] Weights)? ModelOf(ReadOnlySpan<double> x)
    {
        if (OfRows() is not var (loss, features)) return null;
        double[] weights = x[..Dimension].ToArray();
        if (_model is not null && _table is not null)
            (features, weights) = _model.WithUnusedWeights(features, weights);
        return (loss, features, weights);
    }

    /// <summary>The loss and the features of a stream of rows; null for other streams, and where a rotation has mixed the features.</summary>
    private (RowsLoss Loss, FeatureMap Features)? OfRows() => Experiment.Problem.Stream is { OfRows: { } loss, FeatureRotation: 0 }
        && (_table?.Features ?? (Stream is LiveStream live ? live.Map(live.Classes?.Names ?? []) : null)) is { } features ? (loss, features) : null;

    /// <inheritdoc/>
    internal override RunDescription Description => new OnlineDescription(this);

    /// <summary>A network before its first round, on a runtime that it disposes of in the end; the experiment's own where it is null.</summary>
    public LearnerNetwork Network(Func<RunDefinition, NodeStates, IRuntime>? run = null)
    {
        (JointStream streams, OnlineMethod method) = ((JointStream)Stream, Method);
        if (!Graph!.IsOnClocks) return new OnlineNetwork(Graph.Schedule.Graphs[0].Graph, streams, method, Graph.Mixing, Comparators, Start, Experiment.Outbox) { SharesDeviation = Options.Deviation == Deviation.Shared, Given = Graph.Schedule.Rounds };
        RuntimeSettings runtime = Experiment.Runtime;
        return new PoissonNetwork(SimulatedMachines.OfLearners(Experiment, Graph.Schedule.Graphs[0].Graph, streams.Length), Graph.Schedule, streams, method, Graph.Mixing, Comparators, Experiment.Seed, Start,
            runtime.Kind == RuntimeSettings.Actors ? new ActorOptions(runtime.Threads ?? 0, Experiment.Actors.NodesPerActor ?? 0) : null, run, Experiment.Outbox);
    }

    /// <summary>The nodes of one process of a cluster before their first round.</summary>
    public HostedLearners Share(IReadOnlyList<int> own) =>
        HostedLearners.Of(own, (JointStream)Stream, Method, Graph!.Mixing, Start, Experiment.Runtime.IsReal);

    /// <summary>Copies of all nodes of a cluster in real time, to measure.</summary>
    public LearnerMirror Watch() => new((JointStream)Stream, Method, Comparators, Start);

    /// <inheritdoc/>
    public override void Dispose()
    {
        Stream.Dispose();
        base.Dispose();
    }

    /// <summary>Nobody knows the sizes of live features in advance, so a box that grows follows them. Noise would hide no row from that.</summary>
    private IOnlineLearner FirstLearner() => Stream is LiveStream live && Method is GrowingMethod && Account is null
        ? new LiveRowLearner(live, Experiment.Problem.Stream!.OfRows!.Labels, Experiment.Problem.Bias, Options, Start)
        : Method.StartOn(Stream, Start);

    /// <summary>How often a node has used its most used row after so many rounds.</summary>
    public double Uses(int node, long rounds) => RowsOf(Stream, node).Uses(rounds);

    private static RowStream RowsOf(LossStream stream, int node) => (RowStream)((stream as JointStream)?.Parts[node] ?? stream);

    private static LossStream StreamOf(Experiment experiment, StreamSettings s, TableReader? table, ObjectiveProgram? program, LearnerGraph? graph, SetupOptions options)
    {
        if (s.IsLive) return Live(experiment, options);
        long rounds = experiment.Stop.Rounds ?? UsualRounds;
        if (program is not null) return graph is null ? program.Stream(0, rounds) : new JointStream([.. Enumerable.Range(0, graph.Schedule.Nodes).Select(i => program.Stream(i, rounds))]) { IsMeasured = options.ComparesLater ? experiment.Record.ComparatorFile is not null : experiment.Record.ComparedWith is not null };
        if (graph is null) return table is null ? Synthetic(experiment, s) : Rows(experiment, s, table, table.Table);
        int n = graph.Schedule.Nodes;
        if (table is null) return new JointStream([.. Enumerable.Range(0, n).Select(i => Synthetic(experiment, s, i, n))]);
        IReadOnlyList<Table> parts = Problems.SplitOf(experiment).Over(table.Table, n, experiment.Seed);
        return new JointStream([.. parts.Select((part, i) => Rows(experiment, s, table, part, i, n))]);
    }

    /// <summary>The streams of nodes that each have their own table. Nobody measures regret against rows that are at another process.</summary>
    private static JointStream StreamOf(Experiment experiment, StreamSettings s, NodeTables tables, TableReader together)
    {
        TableStream?[] here = [.. tables.ByNode.Select((part, node) => part is null ? null : Rows(experiment, s, together, part, node, tables.ByNode.Count, tables.Rows))];
        TableStream any = here.OfType<TableStream>().First();
        return new([.. here.Select(stream => stream ?? (LossStream)new RemoteStream(any.Dimension, any.Length))]) { IsMeasured = !tables.IsPart };
    }

    private static TableReader Read(Experiment experiment, StreamSettings s, ReadOptions reading)
    {
        string path = experiment.Locate(s.File!);
        if (!File.Exists(path) && Gossip.Data.Formats.LentTable.At(path) is null)
            throw InputException.At(
                experiment.Place("problem", "stream.file"), $"'{s.File}', which is not a file in {experiment.Folder}", "a file of rows");
        ProblemSettings problem = experiment.Problem;
        TableReader table =
            TableReader.Read(path, s.OfRows!, experiment.ColumnKeys, problem.Standardise, problem.Bias, problem.Scale, reading);
        if (experiment is { Privacy: null, Problem.Bias: true } && s.OfRows!.FollowsShifts)
        {
            bool suitsMean = StartingPoints.AreAtMean(experiment) && experiment.Method is SeaOmd { Map: Distance.Diagonal };
            IEnumerable<string> notes = suitsMean ? [] : Intercept.OfFarTargets([table.Table], 0, isStartFar: true);
            table = experiment.Problem.FreeIntercept == true ? table.Centred() : table with { Notes = [.. table.Notes, .. notes] };
        }
        return table.Smoothness > 0 ? table : throw Problems.NothingToLearn(experiment.Place("problem", "stream.file"));
    }

    /// <summary>The rows of one learner. All nodes of a graph have as many rounds; who has fewer rows goes through them more often.</summary>
    private static TableStream Rows(Experiment experiment, StreamSettings s, TableReader table, Table part, int node = 0, int nodes = 1, long? allRows = null) => new(part, table.Loss, new()
    {
        Rounds = experiment.Stop.Rounds ?? Math.Max(1, (allRows ?? table.Table.Rows) * s.Passes * s.Batches.Count / s.Batches.Sum(m => (long)m) / nodes),
        Passes = s.Passes,
        IsShuffled = s.Order == "random",
        Batches = s.Batches,
        LabelPeriods = s.LabelShiftPeriods,
        Turns = s.FeatureRotation,
        Seed = experiment.Seed,
        Node = node,
        Device = table.OnDevice(part, s.OfRows!, node),
    });

    /// <summary>The lines that a live stream's settings name.</summary>
    internal static LineSource LinesOf(StreamSettings s, Action<string>? told) =>
        StreamSettings.PortOf(s.Input!) is { } port
            ? new SocketLines(port, told)
            : new TextLines("standard input", InputFile.OpenText(Console.OpenStandardInput(), "standard input"));

    private static LiveStream Live(Experiment experiment, SetupOptions options)
    {
        LineOptions lines = LiveLines.OptionsOf(experiment, ModelStart.Of(experiment));
        return new(options.Lines ?? LinesOf(experiment.Problem.Stream!, options.Log), LiveLines.LossOf(experiment, lines), lines);
    }

    private static LossStream Synthetic(Experiment experiment, StreamSettings s, int node = 0, int nodes = 1)
    {
        long rounds = experiment.Stop.Rounds ?? UsualRounds;
        if (!s.Drift.IsPool) return Synthetic(experiment, s, rounds, node, nodes);
        if (s.Passes > rounds) throw InputException.At(experiment.Place("problem", "stream.passes"), $"{s.Passes}", $"at most {rounds}, the number of rounds");
        return new RandomOrderStream(Synthetic(experiment, s, (rounds + s.Passes - 1) / s.Passes, node, nodes), rounds);
    }

    private static SyntheticStream Synthetic(Experiment experiment, StreamSettings s, long rounds, int node, int nodes) => new(new()
    {
        Loss = s.Synthetic,
        Drift = s.Drift,
        Dimension = s.Dimension,
        Sigma = s.Sigma,
        Rounds = rounds,
        Seed = experiment.Seed,
        Batches = s.Batches,
        Node = node,
        Nodes = nodes,
        Heterogeneity = s.Heterogeneity,
    });

    private double[] StartOf(Experiment experiment, ModelStart? model)
    {
        bool isUsual = experiment.Start.From == StartSettings.Auto;
        if (isUsual && _program is null || experiment.Start.From == StartSettings.Origin) return [];
        int d = Stream.Dimension;
        double[] start = isUsual ? _program!.Start : model?.For(OfRows()?.Features) ?? StartingPoints.Of(experiment, d), padded = new double[Padding.Of(d)];
        start.CopyTo(padded, 0);
        double outside = Method.Domain.Violation(padded, d);
        return outside <= 1e-9 ? padded
            : throw InputException.At(experiment.Source.Root.Place("start"), $"a point that is {NumberFormat.Number(outside)} outside the domain", $"one inside {Catalogue.NameOf(Method.Domain)}");
    }

    private Comparators ComparatorsOf(SetupOptions options)
    {
        if (Stream is LiveStream && Experiment.Record.ComparedWith is { } beside) throw InputException.At(Experiment.Place("record", "comparators"), $"'{beside}' for a live stream", "no comparators: the rounds of a live stream are unknown");
        if (Rounds is not { } T || Stream is LiveStream) return Comparators.None;
        IReadOnlyList<double[]> given = Experiment.Record.ComparatorFile is { } file ? ComparatorFile.Read(Experiment, file, Method.Domain, Stream.Dimension, T) : [];
        // nobody knows whether a program's losses are convex, and looking for their best points takes many questions
        if (SparesComparators || _program is not null && (Experiment.Record.Comparators is null || options.ComparesLater)) return new(null, given, T);
        // the nodes' expected losses are one
        if (Stream.Environment is not null) return new(Comparators.Expected(Stream is JointStream joint ? joint.Parts[0] : Stream, Method.Domain, T), given, T);
        PointSearch search = new(Stream, Method.Domain, T, options);
        return given.Count > 0 ? search.Beside(given) : search.OfParts((int)Math.Min(T, Experiment.Record.Comparators ?? 10));
    }

    private Fingerprint FingerprintOf()
    {
        byte[] data = Stream is LiveStream ? [] : SHA256.HashData(MemoryMarshal.AsBytes<double>(Comparators.Fixed ?? FirstGradient));
        if (Method is TableMethod) data = HashOf(_table!.Table);
        if (Experiment.Record.ComparatorFile is not null) data = SHA256.HashData([.. data, .. MemoryMarshal.AsBytes<double>([.. Comparators.Sequence.SelectMany(point => point)])]);
        return new(Convert.ToHexStringLower(data), Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes<double>(Start))), Graph is null ? "" : Fingerprint.Of(Graph.Schedule), "");
    }

    private static byte[] HashOf(Table rows)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Func<int, ReadOnlySpan<double>> entriesOf = rows.EntryReader();
        for (int row = 0; row < rows.Rows; row++) hash.AppendData(MemoryMarshal.AsBytes(entriesOf(row)));
        if (rows.Sparse is { } sparse)
        {
            hash.AppendData(MemoryMarshal.AsBytes<int>(sparse.Starts));
            hash.AppendData(MemoryMarshal.AsBytes<int>(sparse.Columns));
        }
        hash.AppendData(MemoryMarshal.AsBytes<double>(rows.Targets));
        return hash.GetHashAndReset();
    }

    private double[] AskFirstGradient()
    {
        // a process of a cluster has no comparators either, and leaves other nodes' data alone
        if (_program is null || Comparators == Comparators.None) return [];
        double[] x = new double[Padding.Of(Stream.Dimension)], gradient = new double[x.Length];
        _program.Start.CopyTo(x, 0);
        Stream.TryReturn(1);
        Stream.Gradient(x, gradient);
        Stream.TryReturn(0);
        return gradient;
    }
}
