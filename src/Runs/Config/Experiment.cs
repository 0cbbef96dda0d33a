using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods.Online;
using Gossip.Methods.Trust;
using Gossip.Objectives;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Stored;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments;

/// <summary>An experiment: everything that decides a run, as one file says it (docs/reference/experiment.yaml has every key).</summary>
public sealed record Experiment
{
    private const long MostBytes = 10_000_000;

    private static readonly JsonSerializerOptions s_keyNames = new() { PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private static readonly ConditionalWeakTable<ScheduleShape, IReadOnlyList<double>> s_factors = [];

    /// <summary>The run's name, and the name of its folder under <c>runs/</c>.</summary>
    [Key("the name of the run; default: the file's name without .yaml. Output goes to runs/<name>", Scope = KeyScope.None)]
    public string Name { get; init; } = null!;

    /// <summary>What the run is for, which chooses the defaults of other keys.</summary>
    [Key("chooses the defaults (docs/reference/defaults.md): for a model of new rows, for R's estimates, or for the objective exactly "
        + "as written. Formulas, cox and newton without a penalty imply estimates; synthetic problems and programs imply paper",
        Words = "predictions | estimates | paper")]
    public string Purpose { get; init; } = Purposes.Predictions;

    /// <summary>The root of all randomness.</summary>
    [Key("the seed of random graphs, splits, minibatches and clocks")]
    public ulong Seed { get; init; } = 1;

    /// <summary>The folder that relative paths of the file start from.</summary>
    [Key("the base of relative paths in this file, itself relative to this file", Scope = KeyScope.None)]
    public string Folder { get; init; } = ".";

    /// <summary>Files with choices of their own.</summary>
    [Key("files that add methods, losses and other choices: .NET libraries (.dll) or C# files (.cs), which run with your rights (docs/how-to/plug-ins.md)")]
    public IReadOnlyList<string>? Plugins { get; init; }

    /// <summary>By which method.</summary>
    [Key("the method: on a graph (docs/methods), with a server (docs/how-to/federated.md) or online (docs/how-to/online.md). Networks without one have other defaults, also for graph, batch and bits (docs/how-to/neural-networks.md). A list of online learners compares them on one live stream")]
    public MethodOptions Method { get; init; } = new Dadao();

    /// <summary>What is minimised.</summary>
    [Key("the objective and its data")]
    public required ProblemSettings Problem { get; init; }

    /// <summary>Several models by their names, as they stand in the file; null for one.</summary>
    [Key("for newton and lbfgs: several models of the same tables, each with a name and its keys of problem, such as { crude: { formula: died ~ treated } }. Each gets a folder (docs/how-to/formulas.md)")]
    public object? Models { get; init; }

    /// <summary>An experiment for each of the <see cref="Models"/>; empty without that key.</summary>
    internal IReadOnlyList<Experiment> EachModel { get; init; } = [];

    /// <summary>What only some nodes know.</summary>
    [Key("constraints that only some nodes know (docs/how-to/constraints.md)", Scope = KeyScope.Member)]
    public LocalSettings Local { get; init; } = new();

    /// <summary>Who exchanges with whom.</summary>
    [Key("the communication graph. With online learners, each node is one, with its part of the rows (problem.split)",
        Word = "spec", Scope = KeyScope.Member)]
    public GraphSettings Graph { get; init; } = new();

    /// <summary>How often.</summary>
    [Key("the exchange rates of the edges", Name = "edge-rates", Word = "kind", Not = typeof(ServerOptions))]
    public RateSettings Rates { get; init; } = new();

    /// <summary>By whom, where the method has a server.</summary>
    [Key("the clients of a server; weights also applies to the nodes of a graph", Word = "count", Not = typeof(LearnerOptions))]
    public ClientSettings Clients { get; init; } = new();

    /// <summary>From where.</summary>
    [Key("the starting point", Word = "kind")]
    public StartSettings Start { get; init; } = new();

    /// <summary>On what.</summary>
    [Key("the runtime. In virtual time, all runtimes compute the same bits", Word = "kind", Scope = KeyScope.None)]
    public RuntimeSettings Runtime { get; init; } = new();

    /// <summary>On how many actors.</summary>
    [Key("options of runtime: actors", Scope = KeyScope.None)]
    public ActorSettings Actors { get; init; } = new();

    /// <summary>What messages go through before they leave; null where they travel as they are.</summary>
    [Key("the compression of messages; default: none (docs/how-to/run-an-experiment.md)")]
    public MessageTransform? Messages { get; init; }

    /// <summary>In how many bits nodes exchange.</summary>
    [Key("compressed (docs/methods/compression.md), clipped or secure exchanges", Not = typeof(LearnerOptions))]
    public ExchangeSettings Exchange { get; init; } = new();

    /// <summary>What is kept private; null for nothing.</summary>
    [Key("differential privacy; default: none (docs/how-to/privacy.md)")]
    public PrivacySettings? Privacy { get; init; }

    /// <summary>Among whom, where that is a cluster.</summary>
    [Key("options of a cluster in real time", Scope = KeyScope.None)]
    public ClusterSettings Cluster { get; init; } = new();

    /// <summary>What the nodes are imagined to run on.</summary>
    [Key("simulated nodes; all keys but speed, overlap and attack require virtual time (sequential, actors)")]
    public NodeSettings Nodes { get; init; } = new();

    /// <summary>What their messages take.</summary>
    [Key("simulated links; a real cluster accepts them only with timing: cluster. Times are in gradients on a node of speed 1", Not = typeof(LearnerOptions))]
    public LinkSettings Links { get; init; } = new();

    /// <summary>Recorded events to be replayed instead of random ones.</summary>
    [Key("replay the events of a file instead of random ones", Word = "file", For = typeof(EventOptions), Scope = KeyScope.Member)]
    public ReplaySettings ReplayEvents { get; init; } = new();

    /// <summary>Until when.</summary>
    [Key("a run ends when it reaches the first of these limits. Any measure can be one, such as accuracy: 0.9 or gradients: 10000. If only error or time is given, the other does not apply. A replay without both ends with its last event", Scope = KeyScope.End)]
    public StopSettings Stop { get; init; } = new();

    /// <summary>What is kept.</summary>
    [Key("the output in addition to the summary", Scope = KeyScope.End)]
    public RecordSettings Record { get; init; } = new();

    /// <summary>When checkpoints are saved.</summary>
    [Key("checkpoints, to resume an interrupted run", Scope = KeyScope.None)]
    public CheckpointSettings Checkpoint { get; init; } = new();

    /// <summary>The document it was read from: places for messages, and the resolved text.</summary>
    internal Document Source { get; init; } = null!;

    /// <summary>What code for all families may know of the method.</summary>
    internal MethodProfile Profile => MethodProfile.Of(Method);

    /// <summary>Recorded events: an events.csv, or null.</summary>
    public string? Clocks => ReplayEvents.File;

    /// <summary>What <see cref="NetworkDefaults"/> has filled in.</summary>
    internal IReadOnlyList<Change> Defaults { get; init; } = [];

    /// <summary>The document without these <see cref="Defaults"/>; null where it has none, or further keys have been filled in.</summary>
    internal Document? BeforeDefaults { get; init; }

    /// <summary>What was chosen for the user, a sentence each.</summary>
    internal IReadOnlyList<string> Choices { get; init; } = [];

    /// <summary>How the run is audited; null for not at all.</summary>
    internal AuditOptions? Audit { get; init; }

    /// <summary>Whether other processes run the nodes. This one then opens no device, and computes on the CPU.</summary>
    internal bool OnlyMeasures { get; init; }

    /// <summary>Has another process find the value of a key by trials on the GPUs, and returns its answer; null where none does.</summary>
    internal Func<Experiment, string, string[]>? Trials { get; init; }

    /// <summary>What <c>problem.device: auto</c> stands for in this run; null before it is set up.</summary>
    internal Objectives.Programs.AutoChoice? Auto { get; init; }

    /// <summary>What a member of a pool has kept from its earlier nodes.</summary>
    internal Objectives.Contracts.KeptParts Kept { get; init; } = Objectives.Contracts.KeptParts.None;

    /// <summary>Collects the notes of the devices that are opened for the experiment; null where nobody asks for them apart.</summary>
    internal System.Collections.Concurrent.ConcurrentBag<string>? DeviceNotes { get; init; }

    /// <summary>What the program that hosts this process brings.</summary>
    internal GivenParts Given { get; init; } = new();

    /// <summary>Whether gradients are clipped row by row, and noisy.</summary>
    internal bool ProtectsRows => Privacy?.IsOfRows == true;

    /// <summary>Whether nobody can compute its noise.</summary>
    internal bool HasSecretNoise => Privacy is not null && (Runtime.IsReal || Privacy.Generator == PrivacySettings.System);

    /// <summary>Whether no row may decide which features and classes the model has.</summary>
    internal bool DeclaresLevels => Privacy is { Levels: not null } || (HasSecretNoise && !Privacy!.LevelsFromRows);

    /// <summary>How the columns of files are understood, with the levels of a private run.</summary>
    internal ColumnOptions ColumnKeys =>
        DeclaresLevels ? Problem.Table.Declaring(Privacy!.Levels ?? new Dictionary<string, IReadOnlyList<string>>()) : Problem.Table;

    /// <summary>Whether DADAO measures its constants as it runs.</summary>
    internal bool IsAdaptive => Method is Dadao { IsAdaptive: true };

    /// <summary>Whether <c>constants: auto</c> stands for adaptive ones, as far as the keys tell.</summary>
    internal bool IsAdaptiveByAuto { get; init; }

    /// <summary>The name of the constants that DADAO runs with; null for other methods.</summary>
    internal string? Constants => Method is Dadao dadao ? $"{dadao.Constants ?? DadaoConstantSet.Paper}".ToLowerInvariant() : null;

    /// <summary>Lies and their clipping; null for none.</summary>
    internal Distrust? Distrust => Nodes.Attack is null && Exchange.Radius is null ? null : new(Nodes.Attack, Exchange.Radius ?? double.PositiveInfinity);

    /// <summary>Whether anything is said of machines that only virtual time has.</summary>
    internal bool HasSimulatedMachines => Nodes.IsSimulated || (Links != new LinkSettings() && !Links.PredictsSeconds);

    /// <summary>Whether the method counts a node by its gradients, and the run corrects that for unequal speeds.</summary>
    internal bool CorrectsSpeed => (Nodes.SpeedCorrection ?? CorrectsSpeedByDefault) && Profile.CountsGradients;

    internal bool CorrectsSpeedByDefault => Runtime.IsReal || Links.PredictsSeconds;

    /// <summary>Whether the run is a service, which predicts and learns on request until it is stopped.</summary>
    internal bool Serves => Problem.Stream is { IsServed: true };

    /// <summary>Whether nodes exchange while they compute; else the busiest node sets the pace.</summary>
    public bool Overlaps => Nodes.Overlap ?? OverlapsByDefault;

    internal bool OverlapsByDefault => !Profile.IsOnGraph || Links.PredictsSeconds || Rates.Plan?.Objective != Sdp.RateObjective.Time;

    /// <summary>Reads an experiment file. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="path">The file.</param>
    /// <param name="changes">What <c>--set</c> was given: <c>key.path=value</c>.</param>
    public static Experiment Read(string path, IEnumerable<string>? changes = null) => Read(path, (changes ?? []).Select(Change.OfOption));

    /// <summary>The same with changes that are known by other options than <c>--set</c>.</summary>
    internal static Experiment Read(string path, IEnumerable<Change> changes) => Parse(TextOf(path, "an experiment file"), path, changes);

    /// <summary>Reads an experiment from its text, as if it stood in the file <paramref name="path"/>.</summary>
    public static Experiment Parse(string text, string path, IEnumerable<string>? changes = null) => Parse(text, path, (changes ?? []).Select(Change.OfOption));

    /// <summary>The same with changes that are known by other options than <c>--set</c>.</summary>
    internal static Experiment Parse(string text, string path, IEnumerable<Change> changes)
    {
        Document document = Document.Parse(text, path, changes);
        if (document.Given.Children.ContainsKey("experiment") && !document.Given.Children.ContainsKey("problem")) throw InputException.At(path, "a sweep", "an experiment; 'gossip sweep' runs sweeps");
        return Of(document, path);
    }

    /// <summary>
    /// Builds an experiment from an object with the keys of a file, such as <c>new { problem = new { data = "rows.csv", loss = "logistic" }, graph = "ring:8" }</c>.
    /// A property <c>stepSize</c> is the key <c>step-size</c>; dictionaries give their keys as they are. Relative paths start at the current folder.
    /// </summary>
    /// <exception cref="InputException">A key is wrong, or the keys do not go together.</exception>
    public static Experiment From(object keys) => Parse(JsonSerializer.Serialize(keys, s_keyNames), "experiment");

    /// <summary>The text of a file that should be <paramref name="expected"/>.</summary>
    internal static string TextOf(string path, string expected) => InputFile.Text(path, expected, MostBytes);

    /// <summary>The experiment of a document, as if it stood in the file <paramref name="path"/>.</summary>
    internal static Experiment Of(Document document, string path)
    {
        Experiment read = ExperimentReader.Read(document, path);
        read.Source.AsRead = read;
        return read;
    }

    /// <summary>The same on actors, if it is for a cluster.</summary>
    internal Experiment InOneProcess() => this with { Runtime = Runtime.Kind == RuntimeSettings.Cluster ? new(RuntimeSettings.Actors) : Runtime, Exchange = Exchange with { Secure = null } };

    /// <summary>The same with a key that was left open.</summary>
    internal Experiment With(string key, object value) =>
        Of(Source.With([Source.Default(key, value)]), Source.Name) with
        {
            Record = Record, Choices = Choices, Defaults = Defaults, Audit = Audit, OnlyMeasures = OnlyMeasures, Trials = Trials,
            Auto = Auto, Kept = Kept, DeviceNotes = DeviceNotes, Given = Given,
        };

    /// <summary>The experiment that its keys give with one more change. The defaults of a network follow from the changed keys.</summary>
    internal Experiment With(Change change) => Of((BeforeDefaults ?? Source).With([change]), Source.Name);

    /// <summary>The experiment that its keys give with the defaults of a stored run.</summary>
    internal Experiment Keeping(IReadOnlyDictionary<string, string> defaults) =>
        Of((BeforeDefaults ?? Source).Keeping(defaults), Source.Name);

    /// <summary>
    /// Everything that decides the numbers of a run, key by key: two experiments with equal settings, on equal data, give
    /// the same bits. What it is called, where it lies and what executes it are left out; plug-ins stand there by their contents.
    /// </summary>
    public IReadOnlyDictionary<string, string> Settings()
    {
        SortedDictionary<string, string> values = Source.Values();
        foreach (string key in values.Keys.ToList())
            if (Source.Declared.ScopeOf(key) == KeyScope.None || key is PluginKey.Name) values.Remove(key);
        // A run that began with adaptive constants goes on under auto.
        if (IsAdaptiveByAuto) values["method.constants"] = "adaptive";
        // no fingerprint has the files of a schedule
        foreach ((string key, string value) in values.Where(pair => pair.Key.Contains(".shape.", StringComparison.Ordinal) && File.Exists(Locate(pair.Value))).ToList())
            values[$"{key}.sha256"] = Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(InputFile.Bytes(Locate(value), "a file")));
        if (Source.Plugins.Count > 0) values[PluginKey.Name] = string.Join(", ", Source.Plugins.Select(plugin => plugin.Hash).Distinct().Order(StringComparer.Ordinal));
        return values;
    }

    /// <summary>The file as it was understood, to stand in another folder.</summary>
    public string ResolvedFor(string folder)
    {
        Source.Root.Fill("folder", Path.GetRelativePath(folder, Folder).Replace('\\', '/'));
        return Source.ResolvedFor(folder) + StoredFile.EndOf(this);
    }

    /// <summary>Where a key of a section stands, for messages.</summary>
    public string Place(string section, string key)
    {
        if (Source.PlaceOf($"{section}.{key}") is var typed && typed == $"--set {section}.{key}") return typed;
        string place = Source.Root.Place(section);
        // a section that --set made is known by the key that it was made for
        int made = place.IndexOf($" {section}.", StringComparison.Ordinal);
        return $"{(made < 0 ? place : place[..(made + 1 + section.Length)])}.{key}";
    }

    /// <summary>The mistake at a key, such as <c>privacy.delta</c>.</summary>
    internal InputException Refusal(string key, string expected) => InputException.At(Source.PlaceOf(key), Source.Found(key), expected);

    /// <summary>The same with the seed that its random numbers follow from.</summary>
    internal Outbox? Outbox => Profile.IsInRounds && Exchange.Coder is { } coder ? new(new CodedMessages(coder), Seed) : Messages is null ? null : new(Messages, Seed);

    /// <summary>How exchanges, or a server's models and updates, are compressed; null for not at all.</summary>
    internal Compression? Compression => Exchange.Coder is { } coder ? new(coder, Seed) : null;

    /// <summary>Bytes of a message of so many numbers, without headers.</summary>
    internal long BytesOf(int dimension) => Exchange.Coder?.Bytes(dimension) ?? Outbox.Bytes(Outbox, dimension);

    /// <summary>How step sizes rise and fall; null where they are constant.</summary>
    internal StepSchedule? StepSchedule => Scheduled?.Shape is { } shape && Stop.Time is { } end ? new(end, 0, 0) { Factors = FactorsOf(shape) } : Scheduled?.Over(Stop.Time);

    /// <summary>The largest χ₁χ₂ of the rates that a method on a graph converges with.</summary>
    internal double LargestChiProduct => Profile.LargestChiProduct / (Exchange.RateFactor * Exchange.RateFactor);

    internal IScheduled? Scheduled => Profile.Scheduled;

    /// <summary>The factors of a shape, whose file is read once.</summary>
    private IReadOnlyList<double> FactorsOf(ScheduleShape shape) => s_factors.GetValue(shape, _ => shape.Factors(Locate));

    /// <summary>Why a run cannot end with a column although it may have it; null where it can.</summary>
    internal string? WhyNoEnd(Column column) => column.Name switch
    {
        "consensus_distance" when Profile.HasServer && Graph.Specs.Count == 0 => "the server has the only model",
        "epsilon" when Privacy is null => "the run has no privacy section",
        "gradients" when Profile.Is(Traits.Averages) => $"{Method.Name} computes none",
        _ => null,
    };

    /// <summary>Whether a run takes a measure: for its file, its method, its end or its privacy.</summary>
    internal bool Records(string measure) => NodeScore.Together(measure).Any(Names);

    private bool Names(string measure) =>
        Record.Measures.Contains(measure) || Method.Measures.Contains(measure) || Stop.Asks(measure.Replace('-', '_')) || measure == "epsilon" && Privacy is not null;

    /// <summary>How the columns of files are understood, with what only fits admit.</summary>
    internal ColumnOptions TableOptions => ColumnKeys with
    {
        Cluster = (Method as Methods.Fits.NewtonOptions)?.Cluster,
        IsOfFit = Profile.IsFit,
        Given = Given.Rows,
        RowWeights = Problem.RowWeights,
        AdmitsNoFeatures = Profile.IsFit && Problem.Bias,
        AdmitsProportions = Problem is { OfRows: LogisticLoss, RowWeights: not null },
    };

    /// <summary>The files of the training rows that a path stands for.</summary>
    internal DataSource FindData(string path) =>
        DataSource.Find(Locate(path), Problem.Table).Without(Problem.Test is { } test ? Locate(test) : null);

    /// <summary>Throws <see cref="InputException"/> where a run is to end with a number that it does not have, or to record it.</summary>
    internal void RequireMeasures(Row start)
    {
        if (Source.Root.Child("record").Has("measures") && Measure.All.FirstOrDefault(measure => Record.Measures.Contains(measure.Name) && double.IsNaN(start[Column.Of(measure).Name])) is { } missing)
            throw InputException.At(Place("record", "measures"), $"'{missing.Name}'", missing.Needs ?? "measures of this problem: accuracy is for classifiers, r2 for regressions, epsilon for private runs");
        // regressions have no accuracy, and quadratics no rows
        string[] ofTests = Problem.OfRows is { Labels: not (Labels.Signs or Labels.Classes) } ? ["test_loss"] : Problem.IsOfNodes ? [] : ["test_loss", "test_accuracy"];
        foreach ((string name, double goal) in Stop.Goals ?? [])
            if (double.IsNaN(start[name]))
                throw InputException.At(Place("stop", Column.Of(name).Key), goal.ToString(System.Globalization.CultureInfo.InvariantCulture), ofTests.Contains(name) && double.IsNaN(start["test_loss"])
                    ? "test rows: problem.test, such as 0.2"
                    : $"a measure of this run: {string.Join(", ", start.Columns.Names.Where(has => !double.IsNaN(start[has])).Select(Column.Of).Where(column => column.IsGoal && WhyNoEnd(column) is null).Select(column => column.Key))}, or another that suits the problem (gossip list measures)");
    }

    /// <summary>A path of the file, made absolute.</summary>
    public string Locate(string path) => Path.GetFullPath(UserPath.Combine(Folder, path));
}
