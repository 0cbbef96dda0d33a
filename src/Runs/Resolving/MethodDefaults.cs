using System.Globalization;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Methods.Fits;

namespace Gossip.Runs.Resolving;

/// <summary>Chooses the method by the shape of a file, and gives it nodes where the file has none.</summary>
internal static class MethodDefaults
{
    private const string Key = "method.name";

    /// <summary>One table is cut into so many nodes, which cores and the machines of a pool can share.</summary>
    private const int UsualNodes = 8;

    /// <summary>From so many nodes on, a ring needs twice the exchanges of the exponential graph, and soon far more.</summary>
    private const int LeastForExponential = 16;

    /// <summary>On a smaller table, the Hessians of all rows take less time than the start of a run.</summary>
    private const long LeastNumbersForSample = 1 << 21;

    /// <summary>Beyond so many products in a Hessian of softmax, <c>lbfgs</c> is several times as fast.</summary>
    private const double MostWorkOfClasses = 1e9;

    public static Default Learner { get; } = new(Key, "sea-omd", "learns from each row as it comes");

    /// <summary>The methods that may suit, the best one first. Each comes with the keys that it cannot do without.</summary>
    public static IEnumerable<Default[]> Candidates(Givens given, string? loss)
    {
        if (given.IsStream)
            return
            [
                [Learner],
            ];
        if (given.IsNetwork || (loss is not null && !Purpose.IsLinear(loss)))
            return
            [
                [],
            ];
        if (given.Method is { } named)
            return [Is<ServerOptions>(named) ? Clients(given, loss) : Graph(given, loss)];
        if (!given.Has("graph") && (given.Has("clients.count") || given.Word("clients") is not null || given.Has("clients.round-times")))
            return WithServer(given, loss);
        Func<Default[]> fit = () => [.. Fit(given, loss), .. Graph(given, loss)];
        Func<Default[]> dadao = () => [new(Key, "dadao", "its nodes seldom wait for each other"), .. Graph(given, loss)];
        // With a regulariser, DADAO has fixed constants, and these need an l2.
        bool lacksMu = given.Has("problem.regulariser") && !given.Has("problem.l2");
        Func<Default[]>[] order = given.Has("graph") && !given.IsForEstimates && !lacksMu ? [dadao, fit] : [fit, dadao];
        return order.Select(candidate => candidate());
    }

    /// <summary>The graph of so many nodes that needs few exchanges.</summary>
    public static string GraphOf(int nodes) =>
        nodes < 3 ? $"complete:{nodes}"
        : nodes < LeastForExponential ? $"ring:{nodes}"
        : $"exponential:{nodes}";

    /// <summary>Whether a name is that of a method of some family.</summary>
    public static bool Is<TFamily>(string? method)
        where TFamily : class => Catalogue.Of<TFamily>().Any(entry => entry.Name == method);

    private static IEnumerable<Default[]> WithServer(Givens given, string? loss)
    {
        Default[] clients = Clients(given, loss);
        // The rounds of an asynchronous server are single updates.
        if (!given.Has("stop.rounds"))
            yield return [new(Key, "async-fedavg", "waits for no client"), RunDefaults.LatestModels, .. clients];
        yield return [new(Key, "fedavg", "other keys need rounds"), .. clients];
    }

    private static Default[] Fit(Givens given, string? loss)
    {
        if (given.IsOfSites && !given.IsForEstimates)
            return [new(Key, "lbfgs", "sites send only gradients, and no Hessian")];
        long coefficients = given.Has("problem.formula") ? 0 : given.Facts?.CoefficientsOf(loss) ?? 0;
        long rows = coefficients == 0 ? 0 : given.Facts!.Rows;
        bool isCostly = loss == "softmax" && (double)rows * coefficients * coefficients > MostWorkOfClasses;
        if (given.IsForEstimates ? coefficients <= FitOptions.MostForNewton : FitOptions.NameFor(coefficients) == "newton" && !isCostly)
            return [new(Key, "newton", "the exact model of all rows, in about ten passes"), .. OfSample(given, loss, rows, coefficients)];
        Default lbfgs = new(Key, "lbfgs", $"about {coefficients} coefficients are too many for Hessians");
        // A weak penalty has a flat optimum, and whoever compares penalties needs each one's own.
        if (given.IsForEstimates || loss == "poisson" || (given.Has("problem.l2") && !given.Has("problem.regulariser")))
            return [lbfgs];
        // A distance of t standard errors costs t²/2N of the mean loss. That is 1/8√N here, while N test rows have an error of 1/√N.
        string tolerance = (Math.Pow(given.Facts!.Rows, 0.25) / 2).ToString("0.#", CultureInfo.InvariantCulture);
        return [lbfgs, new("method.tolerance", tolerance, "no finer a goal than test rows could show")];
    }

    /// <summary>The keys with which <c>newton</c> takes its Hessian from a sample of a long table.</summary>
    private static Default[] OfSample(Givens given, string? loss, long rows, long coefficients)
    {
        bool isLong = rows * coefficients >= LeastNumbersForSample && Pilot.Pays(rows, coefficients, loss == "least-squares");
        bool isPenalised = !double.TryParse(given.Word("problem.l2"), CultureInfo.InvariantCulture, out double l2) || l2 > 0;
        bool isSmooth = !given.Has("problem.regulariser") && !given.Has("problem.domain");
        bool wantsErrors = given.IsForEstimates || given.Has("method.standard-errors") || given.Has("method.cluster");
        if (!isLong || !isPenalised || !isSmooth || wantsErrors || loss is "multi-output-least-squares" or "cox")
            return [];
        return
        [
            new("method.standard-errors", "none", "predictions need none, so a sample of the rows gives the curvature"),
            new("method.tolerance", "0.01", "a hundredth of a standard error"),
        ];
    }

    private static Default[] Graph(Givens given, string? loss)
    {
        if (given.Has("graph.spec") || given.Has("graph.schedule") || given.IsOfSites || given.IsList("graph"))
            return [];
        string key = given.Has("graph") ? "graph.spec" : "graph";
        return CountedNodes(given) is { } nodes
            ? [new(key, GraphOf(nodes), "a node for each file or client")]
            : [new(key, GraphOf(NodesOfOneTable(given, loss)), "the rows are split over these nodes")];
    }

    private static Default[] Clients(Givens given, string? loss) =>
        given.Has("graph") || given.Word("clients") is not null || given.Has("clients.count") || given.Files is null || given.HasOwnNodes
            ? []
            : [new("clients.count", $"{NodesOfOneTable(given, loss)}", "the rows are split over these clients")];

    private static int? CountedNodes(Givens given) =>
        !given.HasOwnNodes ? null
        : given.Files is { PerNode: true } files ? files.Files.Count
        : given.Facts?.Clients;

    /// <summary>
    /// Each node needs a row, also after some were held out or dropped. Cox's model and clusters keep many rows together.
    /// A node answers with a number for each coefficient, which must not outweigh its rows.
    /// </summary>
    private static int NodesOfOneTable(Givens given, string? loss) =>
        loss == "cox" || given.Has("method.cluster") || given.Facts is { Rows: < 10 * UsualNodes } ? 2
        : given.Facts is { Width: > 1000 } facts && facts.Entries < 10 * UsualNodes * facts.Width ? 2
        : UsualNodes;
}
