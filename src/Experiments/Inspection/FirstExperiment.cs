using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Fits;
using Gossip.Methods.Online;
using Gossip.Methods.Peers;
using Gossip.Objectives;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Resolving;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Inspection;

/// <summary>
/// An experiment file for somebody's data. It has only the keys that say what they have asked for. The defaults are those of any file,
/// and stand in comments.
/// </summary>
/// <param name="Data">A data file, or a folder with one for each node, as the experiment file names it.</param>
/// <param name="Target">The column to predict; null for the usual one.</param>
/// <param name="Network">
/// A graph such as ring:8, <c>server:8</c> for a server with 8 clients, or <c>pool</c> for as many nodes as suit a pool of machines.
/// Empty for none.
/// </param>
/// <param name="Time">When the run stops at the latest; null leaves that open.</param>
internal sealed record FirstExperiment(string Data, string? Target, string Network = "", double? Time = null)
{
    /// <summary>What a network with a server begins with.</summary>
    public const string Server = "server:";

    private const string Place = "gossip new";

    /// <summary>The name of a method of any family; null for the one that suits the data and the network.</summary>
    public string? Method { get; init; }

    /// <summary>Keys that the file gets, as for <c>--set</c>: <c>problem.loss=softmax</c>.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The value of the key <c>purpose</c>; null leaves it open.</summary>
    public string? Purpose { get; init; }

    public bool IsForPool => Network == FirstPool.Network;

    private MethodOptions? Asked => Find(Method);

    private bool Learns => MethodDefaults.Is<LearnerOptions>(Asked?.Name);

    /// <summary>The method of a name, with its defaults; null for no name.</summary>
    public static MethodOptions? Find(string? name)
    {
        if (name is null)
            return null;
        IReadOnlyList<Entry> methods = Catalogue.Of<MethodOptions>();
        string hint = Nearest.Hint(name, methods.Select(entry => entry.Name));
        return (MethodOptions?)methods.FirstOrDefault(entry => entry.Name == MethodNames.Usual(name))?.Make(_ => null)
            ?? throw InputException.At("--method", $"'{name}'", $"a name of 'gossip list methods'{hint}");
    }

    /// <summary>The name of the method that some changes give as a word; null for none.</summary>
    public static string? MethodIn(IEnumerable<Change> changes)
    {
        return Given("method.name") ?? (Given("method") is { } word && !word.Contains('{') ? word : null);

        string? Given(string key) => changes.Where(change => change.Path == key).Select(change => change.Value.Trim()).LastOrDefault();
    }

    /// <summary>The text of the file, whose folder is that of <paramref name="path"/>.</summary>
    public string Text(string path, ReadOptions reading) => Write(path, new(reading)).Text;

    /// <summary>The text of the file, its experiment, and what the user should know, a sentence each.</summary>
    /// <exception cref="InputException">The data or the keys are wrong. If the data are ambiguous, the survey has the question.</exception>
    public (string Text, Experiment Experiment, string[] Notes) Write(string path, Survey survey)
    {
        List<string> notes = [];
        Draft draft = Drafted(path, survey, notes);
        Experiment experiment = draft.Read();
        if (IsForPool)
            SupportTable.Require(experiment, RunsOn.Pool);
        if (Learns || experiment.Problem.Network is null)
            experiment = Tried(draft, experiment, notes);
        return (TextOf(draft, experiment), experiment, [.. notes.Append(CostlyGraph.Note(experiment)).OfType<string>()]);
    }

    /// <summary>The experiment for a run that follows at once and checks it, and what gives the text of its file.</summary>
    public (Experiment Experiment, Func<string> Text) ForRun(string path, Survey survey)
    {
        Draft draft = Drafted(path, survey, []);
        Experiment experiment = draft.Read();
        if (experiment.HasSecretNoise)
            throw experiment.Refusal("privacy", "none, or an experiment for 'gossip run': here the rows choose the loss and the columns");
        if (Learns)
            experiment = Tried(draft, experiment, []);
        return (experiment, () => TextOf(draft, experiment));
    }

    private Draft Drafted(string path, Survey survey, List<string> notes)
    {
        Draft draft = new(path, survey, [.. Changes.Select(Change.OfOption).Select(InSectionOfLoss)]);
        DataSource source = AddData(draft, notes);
        AddMethod(draft, source);
        if (IsForPool)
            notes.AddRange(AddPool(draft, source));
        AddLayout(draft, source);
        return draft;
    }

    private string TextOf(Draft draft, Experiment experiment)
    {
        string command = IsForPool ? FirstPool.Command(draft.Path) : $"gossip run {draft.Path}";
        return $"# Run it with: {command.ReplaceLineEndings(" ")}\n{draft.Text}{FirstText.OfDefaults(experiment)}";
    }

    /// <summary>Sets the experiment up, which checks it. A learner gets the number of passes that proves best.</summary>
    private Experiment Tried(Draft draft, Experiment written, List<string> notes)
    {
        // Only a run that has no time needs its optimum to be checked.
        bool needsOptimum = written.Stop.Time is null || IsFit(written) || Learns;
        Experiment quick = needsOptimum ? written : written with { Record = written.Record with { Optimum = RecordSettings.Never } };
        using Setup setup = Setup.Of(quick, new() { Predicts = false });
        notes.AddRange(setup.Warnings);
        if (written.Privacy is not null || PassTrial.Best(setup) is not { } passes)
            return written;
        draft.Add(FirstLearner.Passes, $"{passes}");
        return draft.Read();
    }

    private static bool IsFit(Experiment experiment) => MethodDefaults.Is<FitOptions>(experiment.Method.Name);

    private Change InSectionOfLoss(Change change) =>
        change.Path == "problem.loss" && Learns ? change with { Path = "problem.stream.loss" } : change;

    /// <summary>Adds the data, their target, and the test files that stand beside them.</summary>
    private DataSource AddData(Draft draft, List<string> notes)
    {
        string key = Learns ? "problem.stream.file" : "problem.data";
        if (LentTable.At(Data) is not null)
        {
            draft.Add(key, YamlText.Flow(Data));
            return DataSource.Find(Data);
        }
        Change[] ofRows = [.. draft.Given.Where(change => change.IsWithin("problem") && !change.IsWithin("problem.stream"))];
        Experiment keys = ExperimentReader.Bind(Document.Parse("", draft.Path, [new("problem.data", "x", Place), .. ofRows]), draft.Path);
        (DataSource source, string data, string? test) = TestFiles.Find(Data, keys, draft.Gives("problem.test"));
        draft.Add(key, YamlText.Flow(data));
        if (Target is not null)
            draft.Add("problem.target", YamlText.Flow(Target));
        if (test is not null && LacksTarget(source, keys.FindData(test), keys.Problem.Table) is { } target)
        {
            if (source.TestFiles.Count > 0)
                throw InputException.At(test, $"no column {target}", "rows without a target outside the folder of the sites");
            notes.Add($"{test} has no target, and is left out; gossip score predicts its rows");
        }
        else if (test is not null && !Learns)
            draft.Add("problem.test", YamlText.Flow(test));
        return source;
    }

    /// <summary>The name of the target, if test files lack it as those of a competition do; else null.</summary>
    private string? LacksTarget(DataSource training, DataSource test, ColumnOptions options)
    {
        options = options with { Target = Target is null ? options.Target : new([Target]) };
        RawData first = DataFile.ReadRaw(training.Files[0], options);
        string? target = ColumnRoles.Of(first, options, []).Targets is [var column, ..] ? first.FeatureOf(column) : null;
        return DataFile.ReadRaw(test.Files[0], options with { Target = null }).Names?.Contains(target) == false ? target : null;
    }

    /// <summary>Adds the purpose, the method and the network.</summary>
    private void AddMethod(Draft draft, DataSource source)
    {
        if (Purpose is not null)
            draft.Add(Purposes.Key, Purpose);
        if (Asked is { } asked)
            draft.Add("method", asked.Name);
        if (Asked is PeerMethod)
            draft.Add("problem.loss", ProblemOptions.Network);
        bool hasServer = Network.StartsWith(Server, StringComparison.Ordinal);
        if (hasServer && Asked is not null && !MethodDefaults.Is<ServerOptions>(Asked.Name))
            throw InputException.At("--network", $"'{Network}'", $"a graph such as ring:8: {Asked.Name} has no server");
        if (hasServer && (Network != Server || !source.PerNode))
            draft.Add("clients.count", Network[Server.Length..]);
        else if (Network is not ("" or Server or FirstPool.Network))
            draft.Add("graph", YamlText.Flow(Network));
        else if (Learns && (source.PerNode || IsForPool))
            draft.Add("graph", MethodDefaults.GraphOf(source.PerNode ? source.Files.Count : FirstPool.FewestNodes));
        // These methods have keys without a default.
        if (Asked is FedBuff)
            draft.Add("method.buffer", $"{Math.Max(1, ClientsOf(source) / 2)}");
        if (Asked is FedFix)
            draft.Add("method.interval", "0.5");
    }

    private int ClientsOf(DataSource source) =>
        Network.StartsWith(Server, StringComparison.Ordinal) && int.TryParse(Network[Server.Length..], out int clients) ? clients
        : source.PerNode ? source.Files.Count
        : FirstPool.FewestNodes;

    /// <summary>Adds the nodes of a pool, and what follows from all rows, so that a member reads only those of its nodes.</summary>
    private IEnumerable<string> AddPool(Draft draft, DataSource source)
    {
        // Synchronous rounds cannot move.
        if (Learns)
            draft.Add("method.schedule", "asynchronous");
        // Fits need float64, in which most GPUs are at least 32 times slower.
        if (Asked is null && draft.Read().Problem is { Network: null, Type: null, Device: not (null or "cpu") })
            draft.Add("method", "dadao");
        Experiment plain = draft.Read();
        foreach (Default each in plain.Source.Defaults ?? [])
            if (
                each.Key
                is "problem.loss"
                    or "method.name"
                    or "method.tolerance"
                    or "method.standard-errors"
                    or "method.combine"
                    or Purposes.Key
            )
                draft.Add(each.Key, each.Value);
        // Peers are not dealt, so further nodes would gain nothing.
        if (plain.Method is PeerMethod || ((string[])["graph", "clients.count", "problem.client-column"]).Any(draft.Gives))
            return [];
        FirstPool pool = source.PerNode ? FirstPool.OfFiles(source.Files.Count) : FirstPool.Of(draft.Facts!, plain, IsFit(plain));
        (string key, string nodes) = MethodDefaults.Is<ServerOptions>(plain.Method.Name)
            ? ("clients.count", $"{pool.Nodes}")
            : ("graph", MethodDefaults.GraphOf(pool.Nodes));
        draft.Add(key, nodes);
        return [pool.Note];
    }

    /// <summary>Adds the keys that follow from the method: those of a stream or a GPU, and the end.</summary>
    private void AddLayout(Draft draft, DataSource source)
    {
        Experiment plain = draft.Read();
        if (plain.Problem.Stream is not null)
        {
            bool isSparse = draft.Facts is { } facts && SparseRows.Suit(facts.Rows, (int)facts.Width, facts.Entries);
            foreach ((string key, string value) in FirstLearner.Keys(plain, draft.Facts, isSparse))
                draft.Add(key, value);
            return;
        }
        if (FileKind.OfName(source.Files[0]) == FileKind.Zipped && draft.Facts is { HasTestArrays: true })
            draft.Add("problem.test", YamlText.Flow(plain.Problem.Data));
        if (plain.Problem is { Network: { Module: null }, Classes: null } && draft.Facts is { Loss.Loss: "least-squares" } amounts)
            throw InputException.At(
                Data,
                $"{amounts.Loss.Values} in the target",
                "classes for a first network; or a problem.module of yours"
            );
        if (!IsFit(plain) && plain.Problem is { Network: null, Type: null, Device: not (null or "cpu") })
            draft.Add("problem.dtype", "float32");
        if (Time is not { } limit)
            return;
        // A time alone would replace the method's own goal.
        foreach (Default each in draft.Read().Source.Defaults ?? [])
            if (each.Key.StartsWith("stop.", StringComparison.Ordinal) || each.Key == "start.far-levels")
                draft.Add(each.Key, each.Value);
        draft.Add("stop.time", Key.Text(limit));
    }

    /// <summary>The keys of the file so far. The user's own come last, and win.</summary>
    private sealed record Draft(string Path, Survey Survey, Change[] Given)
    {
        private readonly List<Change> _added = [];
        private Experiment? _read;

        public string Text => FirstText.OfKeys([.. _added, .. Given], Path);

        /// <summary>The facts of the rows; null for private ones.</summary>
        public TableFacts? Facts
        {
            get
            {
                Document file = Parse();
                return new Givens(file, Path, Runs.Resolving.Purpose.Of(file)).Facts;
            }
        }

        public void Add(string key, string value)
        {
            _added.Add(new(key, value, Place));
            _read = null;
        }

        public bool Gives(string key) => Given.Any(change => change.IsWithin(key));

        public Experiment Read() => _read ??= Experiment.Of(Parse(), Path);

        private Document Parse()
        {
            Document file = Document.Parse("", Path, [.. _added, .. Given]);
            file.Survey = Survey;
            return file;
        }
    }
}
