using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments.Settings;
using Gossip.Methods;
using Gossip.Methods.Online.Learners;
using Gossip.Methods.Peers;
using Gossip.Objectives;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Inspection;

/// <summary>An experiment file for somebody's data, with a comment on every line that they may want to change.</summary>
/// <param name="Data">A data file, or a folder with one for each node, as the experiment file names it.</param>
/// <param name="Target">The column to predict; null for the usual one.</param>
/// <param name="Network">
/// A graph such as ring:8, <c>server:8</c> for a server with 8 clients, or <c>pool</c> for as many nodes as suit a pool of machines.
/// Empty for an online learner that learns alone.
/// </param>
/// <param name="Time">When the run stops at the latest.</param>
internal sealed record FirstExperiment(string Data, string? Target, string Network, double Time)
{
    /// <summary>What a network with a server begins with.</summary>
    public const string Server = FirstMethod.Server;

    /// <summary>The limit of a run that ends by itself, where nobody has chosen a time.</summary>
    private const double UsualLimit = 20_000;

    private static readonly JsonSerializerOptions s_plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The name of a method of any family; null for the one that suits the data and the network.</summary>
    public string? Method { get; init; }

    /// <summary>
    /// Keys that the file gets, as for <c>--set</c>: <c>problem.loss=softmax</c>. They also decide how the data are read.
    /// </summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>Whether nobody has chosen <see cref="Time"/>.</summary>
    internal bool HasUsualTime { get; init; }

    /// <summary>What the model is for; null lets the rows decide.</summary>
    internal ModelUse? Purpose { get; init; }

    /// <summary>Whether the file is run at once. That run checks it, and nobody reads the notes on its purpose.</summary>
    internal bool IsRunAtOnce { get; init; }

    /// <summary>Whether the file is for a pool, also once its network has been chosen.</summary>
    internal bool IsForPool
    {
        get => field || Network == FirstPool.Network;
        private init;
    }

    private bool IsPrivate => Parsed.Any(change => change.IsWithin("privacy"));

    private Change[] Parsed => [.. Changes.Select(Change.OfOption)];

    /// <summary>The file, which is read and checked as a run does. Its folder is that of <paramref name="path"/>, where it will be written.</summary>
    /// <exception cref="InputException">
    /// The data are wrong, or they allow two readings. The message then has the <see cref="Changes"/> for each.
    /// </exception>
    public string Text(string path, ReadOptions reading)
    {
        FirstProblem problem = Describe(path, reading);
        return problem.Question is { Evident: null } open ? throw open.Refusal(Data, change => change) : Write(problem, path, reading).Text;
    }

    /// <summary>The files of the training rows, which are not read.</summary>
    internal DataSource FindFiles(string path) => FirstProblem.FindFiles(Data, path, Parsed);

    /// <summary>Reads the rows of all sites.</summary>
    internal FirstProblem Describe(string path, ReadOptions reading) =>
        new(Data, Target, path, Parsed, reading, FirstMethod.HasPoisson(Method, Network));

    /// <summary>
    /// The file for a problem whose question, if it has one, takes the evident answer; and what was decided, a sentence each.
    /// </summary>
    internal (string Text, string[] Decisions) Write(FirstProblem problem, string path, ReadOptions reading)
    {
        if (Network == FirstPool.Network)
            return InPool(problem.Source.PerNode ? problem.Source.Files.Count : FirstPool.FewestNodes).Write(problem, path, reading);
        // the lines have these already
        Change[] changes = [.. Parsed.Where(change => !FirstProblem.IsOfLoss(change) && change.Path != "problem.drop")];
        Experiment draft = Draft(
            problem,
            path,
            [.. changes.Where(change => FirstProblem.IsOfRows(change) || change.IsWithin("graph") || change.IsWithin("clients.count"))]
        );
        MethodOptions? asked = FirstMethod.Find(Method);
        string loss = asked is PeerMethod ? FirstMethod.Torch : problem.Loss;
        PreparedTables tables = DataInspection.Read(draft, IsRunAtOnce ? reading with { Advises = false } : reading);
        FirstMethod method = MethodFor(draft, tables, asked);
        FirstPurpose purpose = Purpose is { } given ? new(given) : FirstPurpose.Usual(problem, tables, method);
        FirstPool? pool = PoolOf(problem, tables, method, purpose);
        FirstExperiment placed = pool is null ? this : InPool(pool.Nodes);
        if (IsForPool)
            method = placed.MethodFor(draft, tables, asked).InPool();
        // Synchronous rounds cannot move.
        if (IsForPool && method.Passes is not null)
            changes = [Change.OfOption("method.schedule=asynchronous"), .. changes];
        bool hasEstimates = loss != FirstMethod.Torch && method.Passes is null;
        method = For(purpose.Use, method, hasEstimates, problem, tables);
        if (!IsPrivate)
            method = method.InUnitOf(tables, loss);
        // Adaptive constants do not go with all keys, such as privacy or a penalty.
        Experiment plain = Experiment.Parse(TextOf(method), path);
        if (IsRunAtOnce && plain.HasSecretNoise)
            throw plain.Refusal("privacy", "none, or an experiment for 'gossip run': here the rows choose the loss and the columns");
        if (IsForPool)
            SupportTable.Require(plain, RunsOn.Pool);
        method = Tuned(method, plain, loss, tables);
        bool needsCheck = !IsRunAtOnce && (asked is not null || Changes.Count > 0 || Purpose is not null);
        if (needsCheck || method.Passes is not null)
            method = Tried(method, Experiment.Parse(TextOf(method), path), reading);
        IEnumerable<string> ofPurpose = hasEstimates && !IsRunAtOnce ? purpose.Notes(problem) : [];
        string?[] others = [NoteOfDelta(loss), pool?.Note, IsRunAtOnce ? null : CostlyGraph.Note(plain)];
        return (TextOf(method), [.. problem.Decisions(loss), .. tables.Differences, .. ofPurpose, .. others.OfType<string>()]);

        string TextOf(FirstMethod chosen)
        {
            List<(string, string)> lines = placed.Lines(path, problem, loss, chosen, asked);
            string keys = CommentedLines.Text(changes.Length == 0 ? lines : CommentedLines.Changed(lines, path, changes));
            return $"# Run it with: {(IsForPool ? FirstPool.Command(path) : $"gossip run {path}")}\n{keys}";
        }
    }

    /// <summary>What a user must know of a private Huber loss without a <c>delta</c>; else null.</summary>
    private string? NoteOfDelta(string loss) =>
        IsPrivate && loss == "huber" && !Parsed.Any(change => change.Path.EndsWith(".delta", StringComparison.Ordinal))
            ? FirstUnit.NoteOfPrivacy
            : null;

    /// <summary>The lines of a method for a purpose.</summary>
    private FirstMethod For(ModelUse use, FirstMethod method, bool hasEstimates, FirstProblem problem, PreparedTables tables)
    {
        if (use == ModelUse.Predictions)
            return Method is null ? method.ForPredictions(tables.Nodes.Sum(table => (long)table.Rows)) : method;
        string cause = problem.Loss == FirstMethod.Torch ? "another loss: a network" : $"no --method: {Method}";
        return hasEstimates
            ? method.ForInference()
            : throw InputException.At("--purpose", "'estimates'", $"predictions, or {cause} gives no estimates");
    }

    /// <summary>The lines of a method with the keys that suit <paramref name="plain"/>, the experiment without them.</summary>
    private FirstMethod Tuned(FirstMethod method, Experiment plain, string loss, PreparedTables tables)
    {
        bool learnsCounts = loss == "poisson" && method.Passes is not null && !IsPrivate;
        if (learnsCounts && LiveDefaults.TakesCountUnit(plain))
            method = method with { CountUnit = FirstUnit.CountUnitOf(tables) };
        else if (learnsCounts)
            FirstUnit.RequirePlainCounts(tables);
        if (plain.IsAdaptive)
            method = method.Measuring(tables, HasUsualTime ? UsualLimit : Time, plain.Problem.IsSingle);
        if (AdaptiveRules.WouldHeedSeparation(plain))
            method = method with { OfRun = [.. method.OfRun, ("start: { far-levels: true }", "in case a level separates the classes")] };
        // In one pass, new rows count as much as those that a start has learned.
        if (plain is { Method: SeaOmd, Problem.Stream: not null, Start.IsModel: true }) method = method.InPasses(1);
        return method;
    }

    /// <summary>Sets the experiment of some lines up, which checks it. A learner gets the number of passes that proves best.</summary>
    private FirstMethod Tried(FirstMethod method, Experiment written, ReadOptions reading)
    {
        // Only a run that has no time needs its optimum to be checked.
        if (written.Stop.Time is not null && !method.IsFit)
            written = written with { Record = written.Record with { Optimum = RecordSettings.Never } };
        using Setup setup = SetupOf(written, reading);
        return !IsPrivate && PassTrial.Best(setup) is { } passes ? method.InPasses(passes) : method;
    }

    /// <summary>Sets up a file that is not written yet, so a missing step size is told in the words of the command.</summary>
    private Setup SetupOf(Experiment written, ReadOptions reading)
    {
        try
        {
            return Setup.Of(written, new() { Predicts = false, Parsed = reading.Cache });
        }
        catch (InputException error) when (error.MissingStep is { } key && written.Problem.Loss == "poisson")
        {
            throw InputException.At(
                Method is null ? "--network" : "--method",
                $"'{Method ?? Network}', which has no default step size for the Poisson loss",
                $"a graph such as --network ring:8 without --method, or your own step size by --set {key}=NUMBER"
            );
        }
    }

    /// <summary>The lines of the named method, or of the one that suits the rows, the network and the user's keys.</summary>
    private FirstMethod MethodFor(Experiment draft, PreparedTables tables, MethodOptions? asked)
    {
        if (asked is null && draft.Problem.Loss == FirstMethod.Torch)
            return FirstMethod.OfNeuralNetwork(HasUsualTime ? null : Time);
        string[] ofRounds = ["method", "privacy", "exchange", "messages", "nodes", "clients", "stop.rounds"];
        bool countsOnRounds = Parsed.Any(change => change.Path != "clients.count" && ofRounds.Any(change.IsWithin));
        return FirstMethod.For(draft, tables, Network, Time, asked, countsOnRounds);
    }

    /// <summary>The same for a pool of so many nodes.</summary>
    private FirstExperiment InPool(int nodes) =>
        this with
        {
            Network = FirstMethod.UsualNetwork(Method, nodes, hasFilePerNode: true),
            IsForPool = true,
        };

    /// <summary>The nodes of a pool; null for another file, and where the user's keys give the nodes.</summary>
    private FirstPool? PoolOf(FirstProblem problem, PreparedTables tables, FirstMethod method, FirstPurpose purpose)
    {
        string[] ofNodes = ["graph", "clients.count", "problem.client-column"];
        // Peers are not dealt, so further nodes would gain nothing.
        if (!IsForPool || FirstMethod.Find(Method) is PeerMethod || Parsed.Any(change => ofNodes.Any(change.IsWithin)))
            return null;
        // A file for estimates also trains on the rows that the draft has held out.
        bool takesAll = purpose.Use == ModelUse.Estimates && problem.Test is null && !Parsed.Any(change => change.IsWithin("problem.test"));
        return problem.Source.PerNode ? FirstPool.OfFiles(tables.Nodes.Count) : FirstPool.Of(tables, method.IsFit, takesAll);
    }

    /// <summary>
    /// An experiment with which the rows can be prepared. The method and l2 follow from these rows, which do not depend on them.
    /// </summary>
    private Experiment Draft(FirstProblem problem, string path, Change[] changes)
    {
        FirstExperiment onNetwork =
            Network == ""
                ? this with
                {
                    Network = FirstMethod.UsualNetwork(null, problem.Source.PerNode ? problem.Source.Files.Count : 2),
                }
                : this;
        try
        {
            return With(FirstMethod.Draft(problem.Loss, Network, Time));
        }
        catch (InputException)
            when (Changes.Count > 0 && problem.Loss != FirstMethod.Torch && !Network.StartsWith(Server, StringComparison.Ordinal))
        {
            // only fits have some losses and keys
            return With(FirstMethod.DraftOfFit(Time));
        }

        Experiment With(FirstMethod method) =>
            Experiment.Parse(CommentedLines.Text(onNetwork.Lines(path, problem, problem.Loss, method)), path, changes);
    }

    private List<(string, string)> Lines(string path, FirstProblem problem, string loss, FirstMethod method, MethodOptions? asked = null)
    {
        DataSource source = problem.Source;
        bool isStream = method.Passes is not null;
        bool isSparse = source.Files.Any(DataFile.IsSparse);
        // New rows may have gaps where the training rows have none. A private model must not contain the means that fill them.
        bool expectsGaps = problem.HasGaps || !(method.IsForInference || isSparse || IsPrivate);
        string unit =
            method.Delta is not null ? $" delta: {method.Delta},"
            : method.CountUnit is not null ? $" count-unit: {method.CountUnit},"
            : "";
        (string, string)[] ofDelta =
            method.Delta is null || isStream
                ? []
                : [($"  delta: {method.Delta}", "the median distance of the targets from their median; larger errors pull no harder")];
        (string, string) test = problem.Test is { } held
            ? ($"  test: {Quoted(held)}", "test rows, which no node trains on")
            : (method.IsForInference ? "  # test: 0.2" : "  test: 0.2", "share of rows held out to test the model");
        string[] unfit = problem.Dropped;
        string targets = problem.TargetNames is [var only] ? Quoted(only) : $"[{string.Join(", ", problem.TargetNames.Select(Quoted))}]";
        IEnumerable<string> flaws = problem.Flaws.Select(each => $"{Quoted(each.Column)} {each.Flaw}");
        return
        [
            ($"name: {Quoted(Path.GetFileNameWithoutExtension(path))}", "results go to runs/<name>"),
            ("problem:", ""),
            isStream
                ? (
                    $"  stream: {{ file: {Quoted(problem.Data)}, loss: {Quoted(loss)},{unit} order: random, passes: {method.Passes} }}",
                    "one row in each round"
                )
                : ($"  data: {Quoted(problem.Data)}", source.PerNode ? "one file for each node" : "its rows are split over the nodes"),
            .. problem.TargetNames.Count == 0 ? [] : ((string, string)[])[($"  target: {targets}", problem.TargetValues)],
            .. isStream ? [] : ((string, string)[])[($"  loss: {Quoted(loss)}", "'gossip list losses' shows the others"), method.L2],
            .. ofDelta,
            IsPrivate && !isStream ? ("  # deviations: { age: 15 }", "public sizes of the features; means centres them")
            : IsPrivate ? ("  # scale: 10", "a public size of the features")
            : isSparse ? ("  # standardise: true", "would give every feature deviation 1, also the rarest")
            : ("  standardise: true", "gives every feature mean 0 and deviation 1"),
            .. method.OfModel(loss),
            .. unfit.Length == 0 ? [] : ((string, string)[])[($"  drop: [{string.Join(", ", unfit.Select(Quoted))}]", string.Join("; ", flaws))],
            .. problem.Dates is [] ? [] : ((string, string)[])[("  dates: days", $"numbers of days for {WordList.Of(problem.Dates)}")],
            .. !expectsGaps
                ? []
                : ((string, string)[])
                    [
                        IsPrivate ? ("  missing: drop", "only complete rows, since a private model must not contain means")
                        : method.IsForInference && !problem.HasUnmeasured
                            ? ("  missing: drop", "only complete rows, as in R; mean, median or indicator fills gaps")
                        : asked is SeaOmd ? ("  missing: indicator", "the learner knows a gap for what it is; or mean, drop")
                        : ("  missing: mean", "fills gaps; or median, indicator, drop"),
                    ],
            .. source.PerNode || isStream || IsForPool ? [] : ((string, string)[])[
                ("  # split: { kind: dirichlet, alpha: 0.5 }", "gives every node another mix of rows"),
                ("  # client-column: site", "or each node has the rows of one hospital or site, which this column names")],
            .. isStream ? [] : ((string, string)[])[test],
            .. Network == "" ? [] : ((string, string)[])[Network.StartsWith(Server, StringComparison.Ordinal)
                ? method.HasUnevenClients ? ($"clients: {{ count: {Network[Server.Length..]}, weights: samples, round-times: F50 }}", "every row counts the same; the fastest client takes half the time of the slowest")
                    : ($"clients: {{ count: {Network[Server.Length..]}, weights: samples }}", "each trains on its own rows, and every row counts the same")
                : ($"graph: {Quoted(Network)}", method.OfGraph)],
            .. method.OfRun,
        ];
    }

    /// <summary>A word as YAML takes it: with quotes where it could be something else.</summary>
    internal static string Quoted(string word) =>
        word.Length > 0
        && char.IsLetter(word[0])
        && word.All(c => char.IsLetterOrDigit(c) || c is '_' or '-' or '.' or '/' or ':')
        && !word.EndsWith(':')
        && word is not ("true" or "false" or "null" or "yes" or "no" or "on" or "off")
            ? word
            : JsonSerializer.Serialize(word, s_plain);
}
