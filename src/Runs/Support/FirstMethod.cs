using System.Globalization;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Fits;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Methods.Peers;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config.Yaml;
using Gossip.Topology;
using Line = (string Text, string Why);

namespace Gossip.Runs.Support;

/// <summary>
/// The lines of a first experiment that depend on its method. All methods get one problem, whose optimum is the model of the pooled rows.
/// Somebody who needs estimates gets R's instead, for its tests and intervals.
/// </summary>
/// <param name="L2">The line after the loss: <c>problem.l2</c>, or the model of a network. A stream has none.</param>
/// <param name="OfProblem">Further lines of <c>problem</c>.</param>
/// <param name="OfRun">The lines after the graph or the clients.</param>
internal sealed record FirstMethod(Line L2, Line[] OfProblem, Line[] OfRun)
{
    /// <summary>What a network with a server begins with.</summary>
    public const string Server = "server:";

    /// <summary>The loss of a neural network.</summary>
    public const string Torch = "torch";

    /// <summary>What is said of a method that averages or learns something else than the optimum of the problem.</summary>
    public const string FarAim = "does not aim at the fit of all rows; 'gossip new' without --method writes that fit";

    /// <summary>Among more nodes, one that is slow or away would too often hold up a sum.</summary>
    private const int MostForSums = 100;

    /// <summary>From so many nodes on, a ring needs twice the exchanges of the exponential graph, and soon far more.</summary>
    private const int LeastForExponential = 16;

    /// <summary>A learner passes over a small table until it has played so many rounds.</summary>
    private const int LeastRounds = 20_000;

    /// <summary>On a table with hardly more rows than columns, <c>sea-omd</c> predicts new rows best after about so many passes.</summary>
    private const int PassesOfWideTables = 2;

    /// <summary>The radius of a learner's ball: in deviations of a numeric target, and for classes.</summary>
    private const double RadiusOfNumbers = 3,
        RadiusOfClasses = 10;

    private static readonly Line s_free = ("  free-intercept: true", "leaves it out of l2, so that the target's zero does not matter");

    private static readonly Line s_centred = (s_free.Text, "centres a numeric target, so that its zero does not matter");

    private static readonly Line s_weights = ("clients: { weights: samples }", "every row counts the same, as in one pooled table");

    private static readonly Line s_privacy = (
        "# privacy: { epsilon: 3 }",
        "hides each row; needs public scales and a short run (docs/how-to/privacy.md)"
    );

    private static readonly Line s_model = ("  model: mlp", "a small neural network");

    private static readonly Line s_latestModels = (
        "method: { name: async-fedavg, combine: latest-models }",
        "waits for no client, and settles at the optimum of all rows"
    );

    private static readonly Line s_whiten = ("  whiten: true", "trains on decorrelated columns, mostly faster; the model stays the same");

    private static readonly Line s_single = ("  dtype: float32", "most GPUs are at least 32 times faster than in float64");

    /// <summary>What the graph means to the method.</summary>
    public string OfGraph { get; private init; } = "who exchanges with whom; 'gossip graph' draws it";

    /// <summary>Whether the model is for estimates and tests, as R's: then it has only complete rows, and all of them.</summary>
    public bool IsForInference { get; private init; }

    /// <summary>Whether nobody has named a method, and the chosen one gives standard errors.</summary>
    public bool SuitsEstimates { get; private init; }

    /// <summary>Whether the method is a fit, which alone has reference levels.</summary>
    public bool IsFit => Fit is not null;

    /// <summary>That fit; null for another method.</summary>
    private FitOptions? Fit { get; init; }

    private bool SparesWhitening { get; init; }

    /// <summary>How often a learner passes over the rows; null where they do not come as a stream.</summary>
    public long? Passes { get; private init; }

    /// <summary>The value of Huber's <c>delta</c>; null for another loss, and for its default.</summary>
    public string? Delta { get; private init; }

    /// <summary>The value of a learner's <c>count-unit</c>; null for its default.</summary>
    public string? CountUnit { get; init; }

    /// <summary>Whether the clients of a server differ in speed, as a named method may expect.</summary>
    public bool HasUnevenClients { get; private init; }

    /// <summary>The lines of DADAO with adaptive constants and their goal, in the place of those with fixed constants.</summary>
    /// <param name="tables">The rows.</param>
    /// <param name="limit">The time at which the run stops at the latest.</param>
    /// <param name="isSingle">Whether the run computes in float32, as on a GPU, whose rounding floor is higher.</param>
    public FirstMethod Measuring(PreparedTables tables, double limit, bool isSingle)
    {
        // A large classifier for predictions stops where ForPredictions stops lbfgs: at 1/8√N, of a first excess loss of up to 10.
        // Without the whole Gram matrix, a flat direction could hide behind so coarse a goal.
        bool isCoarse =
            !IsForInference
            && tables.Features.Classes.Count > 0
            && CoefficientsOf(tables) > FitOptions.MostForNewton
            && WhiteningOf(tables) is [var only]
            && only == s_whiten;
        double rows = tables.Nodes.Sum(table => (long)table.Rows);
        double digits =
            isSingle ? 6
            : isCoarse ? Math.Ceiling(Math.Log10(80 * Math.Sqrt(rows)))
            : 9;
        Line method = ("method: { name: dadao, constants: auto }", "finds its own step sizes; all nodes meet only at the end of a stage");
        Line stop = (
            string.Create(CultureInfo.InvariantCulture, $"stop: {{ excess-loss: 1.0e-{digits}, at-once: true, time: {limit} }}"),
            "ends when this fraction of the first excess loss is left; the time is only a limit"
        );
        return this with { OfProblem = [.. OfProblem, .. SparesWhitening ? [] : WhiteningOf(tables)], OfRun = [s_weights, method, stop] };
    }

    /// <summary>The intercept of a loss that has one, and the further lines of <c>problem</c>.</summary>
    public IEnumerable<Line> OfModel(string loss) =>
        loss is Torch or "cox" ? OfProblem.Except([s_free]) : OfProblem.Prepend(("  bias: true", "adds an intercept"));

    /// <summary>The same with another number of passes.</summary>
    public FirstMethod InPasses(int passes) => this with { Passes = passes };

    /// <summary>The same with the keys that follow the unit of the target.</summary>
    public FirstMethod InUnitOf(PreparedTables tables, string loss)
    {
        if (loss != "poisson")
            return loss == "huber" ? this with { Delta = FirstUnit.DeltaOf(tables) } : this;
        FirstMethod penalised = IsForInference ? this : this with { L2 = FirstUnit.L2OfCounts(tables) };
        if (!IsForInference && FirstUnit.SwampsWhitening(tables))
            penalised = penalised with { OfProblem = [.. OfProblem.Except([s_whiten])], SparesWhitening = true };
        return Fit is not null && FirstUnit.ToleranceOfCounts(tables) is { } factor
            ? penalised.WithTolerance(factor * Fit.Tolerance, "0.0e+0")
            : penalised;
    }

    /// <summary>The same for a pool, whose machines set the clients' pace, and which cannot be private.</summary>
    public FirstMethod InPool() => this with { HasUnevenClients = false, OfRun = [.. OfRun.Where(line => line != s_privacy)] };

    /// <summary>The network of somebody who names none. It is empty for a learner of one file, which learns alone.</summary>
    public static string UsualNetwork(string? method, int nodes, bool hasFilePerNode = false) =>
        Find(method) switch
        {
            ServerOptions => $"{Server}{nodes}",
            LearnerOptions when !hasFilePerNode => "",
            _ when nodes < 3 => $"complete:{nodes}",
            _ when nodes < LeastForExponential => $"ring:{nodes}",
            _ => $"exponential:{nodes}",
        };

    /// <summary>Whether a method finds its own steps for the Poisson loss, which has no smoothness.</summary>
    public static bool HasPoisson(string? method, string network) =>
        Find(method) switch
        {
            null => !HasServer(network),
            var named => named is FitOptions or Dadao or SeaOmd,
        };

    /// <summary>The method of a name, with its defaults; null for no name.</summary>
    public static MethodOptions? Find(string? name)
    {
        if (name is null)
            return null;
        IReadOnlyList<Entry> methods = Catalogue.Of<MethodOptions>();
        string usual = MethodNames.Usual(name);
        return (MethodOptions?)methods.FirstOrDefault(entry => entry.Name == usual)?.Make(_ => null)
            ?? throw InputException.At(
                "--method",
                $"'{name}'",
                $"a name of 'gossip list methods'{Nearest.Hint(name, methods.Select(entry => entry.Name))}"
            );
    }

    /// <summary>Lines with which the data can be read.</summary>
    public static FirstMethod Draft(string loss, string network, double time) =>
        loss == Torch ? OfNeuralNetwork(time: null)
        : HasServer(network) ? WithRounds(1, time)
        : WithClocks(1, "", time);

    /// <summary>A neural network, for which a run chooses the method, its steps and, without a time, its length.</summary>
    public static FirstMethod OfNeuralNetwork(double? time) =>
        new(s_model, [], time is { } end ? [(Stop(end), "the run chooses its method and steps (docs/how-to/neural-networks.md)")] : []);

    /// <summary>The same for keys that only fits have.</summary>
    public static FirstMethod DraftOfFit(double time) => WithSums(1, "newton", "", time);

    /// <summary>The lines of a method.</summary>
    /// <param name="draft">An experiment with the user's problem.</param>
    /// <param name="tables">Its rows.</param>
    /// <param name="network">The graph or the server.</param>
    /// <param name="time">When the run stops at the latest.</param>
    /// <param name="asked">The named method; null for the one that suits.</param>
    /// <param name="countsOnRounds">Whether the user has keys that may need a server's rounds.</param>
    public static FirstMethod For(
        Experiment draft,
        PreparedTables tables,
        string network,
        double time,
        MethodOptions? asked,
        bool countsOnRounds
    )
    {
        long rows = tables.Nodes.Sum(table => (long)table.Rows);
        // Fits need exact sums.
        bool hasChoice = !draft.Profile.IsFit && asked is not FitOptions;
        bool addsSingle = hasChoice && draft.Problem is { Type: null, Device: not (null or "cpu") };
        FirstMethod method =
            asked is not null ? Of(asked, draft.Problem.Loss, rows, tables, network, time)
            : !HasServer(network) ? OnGraph(draft, rows, tables, time, isSingle: addsSingle || draft.Problem.IsSingle)
            : countsOnRounds ? WithRounds(rows, time)
            : WithServer(rows, tables, time);
        if (draft.Problem.Loss == Torch || asked is PeerMethod)
            return method with { L2 = s_model, OfProblem = [], OfRun = [.. method.OfRun.Except([s_weights])] };
        return addsSingle ? method with { OfProblem = [.. method.OfProblem, s_single] } : method;
    }

    private static FirstMethod OnGraph(Experiment draft, long rows, PreparedTables tables, double time, bool isSingle)
    {
        if (isSingle)
            return WithClocks(rows, "float32", time);
        GraphFile[] graphs =
        [
            .. draft.Graph.Specs.Select(spec => GraphSpec.Resolve(spec, draft.Seed, draft.Folder, "--network", draft.Graph.Reading)),
        ];
        if (graphs is not [{ Rounds: null }] || tables.Nodes.Count > MostForSums)
            return WithClocks(rows, tables.Nodes.Count > MostForSums ? "many nodes" : "a graph that changes", time);
        long coefficients = CoefficientsOf(tables);
        string name = FitOptions.NameFor(coefficients);
        string why =
            name == "newton"
                ? $"{coefficients} coefficients are few enough for Hessians: about ten passes, with standard errors"
                : $"{coefficients} coefficients are too many for Hessians: it sends only gradients";
        FirstMethod fit = WithSums(rows, name, why, time).Whitened(name, draft.Problem.Loss, rows, tables);
        return fit with { SuitsEstimates = name == "newton" };
    }

    private static FirstMethod Of(MethodOptions method, string? loss, long rows, PreparedTables tables, string network, double time)
    {
        int nodes = HasServer(network) && int.TryParse(network[Server.Length..], out int clients) ? clients : tables.Nodes.Count;
        const string OfTime = "every node takes about one gradient in a time of 1";
        if (HasServer(network) && method is not ServerOptions)
            throw InputException.At("--network", $"'{network}'", $"a graph such as ring:{nodes}: {method.Name} has no server");
        if (!HasServer(network) && method is ServerOptions { Trigger: BufferTrigger })
            throw InputException.At("--network", $"'{network}'", $"{Server}{nodes}: {method.Name} needs one server");
        bool hasOtherAim = method is GossipOptions own && (own.Is(Traits.Averages) || own.Is(Traits.ChangesProblem));
        string keys = hasOtherAim ? FarAim : $"'gossip list {method.Name}' shows its keys";
        Line named = (
            method switch
            {
                AsyncFedAvg => s_latestModels.Text,
                FedBuff => $"method: {{ name: fedbuff, buffer: {Math.Max(1, nodes / 2)} }}",
                FedFix => "method: { name: fedfix, interval: 0.5 }",
                _ => $"method: {method.Name}",
            },
            keys
        );
        return method switch
        {
            FitOptions => WithSums(rows, method.Name, keys, time).Whitened(method.Name, loss, rows, tables),
            Dadao => WithClocks(rows, "any graph", time),
            LearnerOptions => OfLearner(method, loss, keys, rows, tables, isAlone: network == ""),
            PeerMethod => new(s_model, [], [named, (Stop(time), OfTime)]),
            ServerOptions => new(
                FirstUnit.L2Of(rows),
                method is AsyncFedAvg ? [s_free, .. WhiteningOf(tables)] : [s_free],
                [named, (Stop(time), "a local round of the slowest client takes 1")]
            )
            {
                HasUnevenClients = true,
            },
            GossipOptions onGraph when onGraph.Is(Traits.Averages) => new(
                FirstUnit.L2Of(rows),
                [s_free],
                [named, (Stop(time), "the nodes average their own optima")]
            ),
            _ => new(FirstUnit.L2Of(rows), [s_free], [s_weights, named, (Stop(time), OfTime)]),
        };
    }

    /// <summary><c>sea-omd</c> needs no domain. Other learners get a ball in the units of the target.</summary>
    private static FirstMethod OfLearner(MethodOptions method, string? loss, string keys, long rows, PreparedTables tables, bool isAlone)
    {
        ColumnSums targets = ColumnSums.Of(tables.Nodes.SelectMany(table => table.Targets));
        double radius =
            tables.Features.Classes.Count > 0 ? RadiusOfClasses : RadiusOfNumbers * (targets.Squares > 0 ? targets.Deviation : 1);
        radius = double.Parse(radius.ToString("G2", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture);
        Line plain = isAlone
            ? ($"method: {method.Name}", keys)
            : ($"method: {{ name: {method.Name}, optimism: average }}", "expects the mean of recent gradients, which has less noise");
        Line[] named =
            method is SeaOmd
                ? [plain]
                :
                [
                    ("method:", ""),
                    ($"  name: {method.Name}", keys),
                    ($"  domain: {{ ball: {Key.Text(radius)} }}", "the greatest length of the coefficients"),
                ];
        // sea-omd has its own mean for probabilities. This one would make a sparse row cost all columns.
        bool needsMean = isAlone && (method is not SeaOmd || loss is not ("logistic" or "softmax") && tables.Nodes[0].Sparse is null);
        Line[] averaged = needsMean ? [("record: { average-from: 0.5 }", "the model is the mean of the later half of its points")] : [];
        long passes = (LeastRounds + rows - 1) / rows;
        // Without a ball or a penalty, only an early stop keeps a learner from overfitting. A single one then tries its passes.
        if (method is SeaOmd)
            passes = Math.Min(passes, Math.Max(isAlone ? PassesOfWideTables : 1, rows / tables.Features.Width));
        return new(default, [s_centred], [.. named, .. averaged]) { Passes = passes };
    }

    private static FirstMethod WithSums(long rows, string name, string why, double time) =>
        new(
            FirstUnit.L2Of(rows),
            [s_free],
            [s_weights, ($"method: {name}", why), (Stop(time), "the most passes over the rows; the fit ends by itself at the optimum")]
        )
        {
            OfGraph = "a fit is the same on any edges; they matter for 'gossip new --method dadao'",
            Fit = (FitOptions?)Find(name),
        };

    /// <summary>The same with whitening, where it spares <c>lbfgs</c> more passes than its Gram matrix costs.</summary>
    private FirstMethod Whitened(string name, string? loss, long rows, PreparedTables tables) =>
        name == "lbfgs"
        && loss != "cox"
        && tables.Nodes[0].Sparse is null
        && tables.Features.Width <= Math.Min(rows, FullWhitening.MostColumns)
            ? this with
            {
                OfProblem = [.. OfProblem, s_whiten],
            }
            : this;

    /// <summary>
    /// The same with no finer a goal for <c>lbfgs</c> than test rows can show. A distance of t standard errors costs t²/2N of the mean
    /// loss. With t = N^¼/2 that is 1/8√N, while even N test rows leave an error of about 1/√N.
    /// </summary>
    public FirstMethod ForPredictions(long rows) => Fit is LbfgsOptions ? WithTolerance(Math.Pow(rows, 0.25) / 2, "0.#") : this;

    /// <summary>The same fit with another tolerance, which is written in a format.</summary>
    private FirstMethod WithTolerance(double tolerance, string format)
    {
        string text = $"method: {{ name: {Fit!.Name}, tolerance: {tolerance.ToString(format, CultureInfo.InvariantCulture)} }}";
        return this with
        {
            Fit = Fit with { Tolerance = tolerance },
            OfRun = Array.ConvertAll(OfRun, line => line.Text.StartsWith("method:", StringComparison.Ordinal) ? (text, line.Why) : line),
        };
    }

    /// <summary>The same with R's problem. A penalty biases the estimates, so it admits no p-values.</summary>
    public FirstMethod ForInference() =>
        this with
        {
            L2 = ("  l2: 0", "no penalty, as in R's glm; one above 0 shrinks the coefficients, and no p-values are shown"),
            OfProblem = IsFit
                ? [.. OfProblem, ("  reference: first", "the levels of a text column are compared with its first")]
                : OfProblem,
            IsForInference = true,
        };

    private static long CoefficientsOf(PreparedTables tables) => (long)tables.Features.Width * (tables.Classes > 2 ? tables.Classes : 1);

    private static bool HasServer(string network) => network.StartsWith(Server, StringComparison.Ordinal);

    private static FirstMethod WithServer(long rows, PreparedTables tables, double time) =>
        new(FirstUnit.L2Of(rows), [s_free, .. WhiteningOf(tables)], [s_latestModels, s_privacy, (Stop(time), "a local round takes 1")]);

    /// <summary>Plain FedAvg, for somebody whose own keys may count on its rounds.</summary>
    private static FirstMethod WithRounds(long rows, double time) =>
        new(
            FirstUnit.L2Of(rows),
            [s_free],
            [("method: fedavg", "'gossip list methods' shows the others"), s_privacy, (Stop(time), "a round takes 1")]
        );

    private static FirstMethod WithClocks(long rows, string why, double time) =>
        new(
            FirstUnit.L2Of(rows),
            [s_free],
            [
                s_weights,
                ("method: { name: dadao, constants: auto }", $"suits {why}, since its nodes seldom wait for each other"),
                s_privacy,
                (Stop(time), "every node takes up to about one gradient in a time of 1"),
            ]
        );

    private static Line[] WhiteningOf(PreparedTables tables)
    {
        Line scaling = (s_whiten.Text, "trains on columns of one scale, whatever their units; the model stays the same");
        if (tables.Features.Width > FullWhitening.MostColumns)
            return [scaling];
        return
            tables.Nodes[0].Sparse is null || FullWhitening.IsCheap([.. tables.Nodes.Select(node => node.Sparse!)], tables.Features.Width)
            ? [s_whiten]
            : [scaling, ("  decorrelate: false", "true takes costlier steps, and far fewer if the columns are correlated")];
    }

    private static string Stop(double time) => string.Create(CultureInfo.InvariantCulture, $"stop: {{ time: {time} }}");
}
