using System.Globalization;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Topology;
using Line = (string Text, string Why);

namespace Gossip.Experiments.Tools.Inspection;

/// <summary>The lines of a first experiment that depend on its method. They aim at the model that the pooled rows would give.</summary>
/// <param name="L2">The line of <c>problem.l2</c>.</param>
/// <param name="OfProblem">Further lines of <c>problem</c>.</param>
/// <param name="OfRun">The lines after the graph or the clients.</param>
internal sealed record FirstMethod(Line L2, Line[] OfProblem, Line[] OfRun)
{
    /// <summary>Among more nodes, one that is slow or away would too often hold up a sum.</summary>
    private const int MostForSums = 100;

    private static readonly Line s_weights = ("clients: { weights: samples }", "every row counts the same, as in one pooled table");

    private static readonly Line s_privacy = (
        "# privacy: { epsilon: 3 }",
        "hides each row; keep the run short then (docs/how-to/privacy.md)"
    );

    /// <summary>Lines with which the data can be read.</summary>
    public static FirstMethod Draft(string network, double time) => HasServer(network) ? WithServer(1, time) : WithClocks(1, "", time);

    public static FirstMethod For(Experiment draft, PreparedTables tables, string network, double time)
    {
        long rows = tables.Nodes.Sum(table => (long)table.Rows);
        if (HasServer(network))
            return WithServer(rows, time);
        GraphFile[] graphs =
        [
            .. draft.Graph.Specs.Select(spec => GraphSpec.Resolve(spec, draft.Seed, draft.Folder, "--network", draft.Graph.Reading)),
        ];
        if (graphs is not [{ Rounds: null }] || tables.Nodes.Count > MostForSums)
            return WithClocks(rows, tables.Nodes.Count > MostForSums ? "many nodes" : "a graph that changes", time);
        long coefficients = (long)tables.Features.Width * (tables.Classes > 2 ? tables.Classes : 1);
        string name = FitOptions.NameFor(coefficients);
        string why =
            name == "newton"
                ? $"{coefficients} coefficients are few enough for Hessians: about ten passes, with standard errors"
                : $"{coefficients} coefficients are too many for Hessians: it sends only gradients";
        return new(
            L2Of(rows),
            [
                ("  free-intercept: true", "leaves it out of l2"),
                ("  # reference: first", "with l2: 0 and without test, this gives R's glm"),
            ],
            [s_weights, ($"method: {name}", why), (Stop(time), "the most passes over the rows; the fit ends by itself at the optimum")]
        );
    }

    private static bool HasServer(string network) => network.StartsWith(FirstExperiment.Server, StringComparison.Ordinal);

    private static FirstMethod WithServer(long rows, double time) =>
        new(L2Of(rows), [], [("method: fedavg", "'gossip list methods' shows the others"), s_privacy, (Stop(time), "a round takes 1")]);

    private static FirstMethod WithClocks(long rows, string why, double time) =>
        new(
            L2Of(rows),
            [],
            [
                s_weights,
                ("method: { name: dadao, constants: tuned, falling-mu: true }", $"suits {why}, since no node waits for the others"),
                s_privacy,
                (Stop(time), "every node takes about one gradient in a time of 1"),
            ]
        );

    private static Line L2Of(long rows) =>
        (
            string.Create(CultureInfo.InvariantCulture, $"  l2: {1.0 / rows:0.0#####e+0}"),
            $"1/N for {rows} training rows, as scikit-learn's C = 1; 0 for no penalty"
        );

    private static string Stop(double time) => string.Create(CultureInfo.InvariantCulture, $"stop: {{ time: {time} }}");
}
