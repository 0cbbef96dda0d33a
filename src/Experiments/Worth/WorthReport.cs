using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Worth;

/// <summary>What each node of a run is worth.</summary>
/// <param name="Name">The run's name.</param>
/// <param name="ValidationLoss">V, with all nodes.</param>
/// <param name="ValidationRows">How many rows V is the mean of.</param>
/// <param name="L2">The weight of the quadratic term.</param>
/// <param name="Hypergradient">dV/d ln l2.</param>
/// <param name="Exchanges">Those of the further run.</param>
/// <param name="Nodes">The nodes, in the order of the graph.</param>
/// <param name="Notes">What a reader should know, a sentence each.</param>
internal sealed record WorthReport(
    string Name, double ValidationLoss, int ValidationRows, double L2, double Hypergradient, long Exchanges, IReadOnlyList<NodeWorth> Nodes,
    IReadOnlyList<string> Notes)
{
    /// <summary>Changes of V below this share are not worth an action, and those above the second always are.</summary>
    private const double Small = 0.02, Large = 0.05;

    /// <summary>
    /// The nodes that raise V by 5 %, or by 2 % and far more than the others differ: by six median absolute deviations (four standard ones).
    /// Worths sum to zero, so a sign alone says little.
    /// </summary>
    public IReadOnlyList<string> Harmful
    {
        get
        {
            double median = Median(Nodes.Select(node => node.Worth)), limit = median - 6 * Median(Nodes.Select(node => Math.Abs(node.Worth - median)));
            return [.. Nodes.Where(node => !IsRough && node.Best < -(node.Worth < limit ? Small : Large) * Math.Abs(ValidationLoss)).Select(node => node.Node)];
        }
    }

    /// <summary>Whether the numbers are a network's estimates alone, which are too rough to call a node harmful.</summary>
    public bool IsRough { get; init; }

    /// <summary>Notes that may quote validation rows. They are for whoever runs it, and stand in no file.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> PrivateNotes { get; init; } = [];

    /// <summary>The result in a sentence or two.</summary>
    public string Outcome => $"Node {Nodes.MaxBy(node => node.Best)!.Node} helps most. " + Harmful switch
    {
        [] when IsRough => "For a network, only --retrain tells whether a node harms.",
        [] => "No node stands out as harmful.",
        [var one] => $"Node {one} makes the model worse: check its rows.",
        var several => $"Nodes {WordList.Of(several)} make the model worse: check their rows.",
    };

    /// <summary>Whether another l2 would do better, in a sentence.</summary>
    public string Advice => L2 == 0 ? "The run has no problem.l2; a sweep shows whether one helps."
        : Math.Abs(Hypergradient) < Small / 10 * Math.Abs(ValidationLoss) ? $"Small changes of problem.l2 = {Key.Text(L2)} hardly matter."
        : $"A {(Hypergradient > 0 ? "smaller" : "larger")} problem.l2 than {Key.Text(L2)} would do better: a tenth {(Hypergradient > 0 ? "less" : "more")} changes the loss by about {Percent(-0.1 * Math.Abs(Hypergradient))}.";

    /// <summary>A change of V as a share of it, such as +1.25 %.</summary>
    public string Percent(double change) => InPercent(change).ToString("+0.00;-0.00;0.00", CultureInfo.InvariantCulture) + " %";

    /// <summary>The number of <see cref="Percent"/>.</summary>
    internal double InPercent(double change) => 100 * (LossAfter(change) - ValidationLoss) / Math.Abs(ValidationLoss);

    /// <summary>The nodes as lines of cells, the most helpful first, below a line of heads.</summary>
    public IEnumerable<string[]> Table() => Nodes.OrderByDescending(node => node.Worth)
        .Select(node => (string[])[node.Node, $"{node.Rows}", NumberFormat.Number(LossAfter(node.Worth)), Percent(node.Worth), Percent(node.Retrained ?? 0)])
        .Prepend(["node", "rows", "loss without it", "change", "by retraining"]).Select(cells => Nodes[0].Retrained is null ? cells[..^1] : cells);

    /// <summary>As one JSON object, without single rows.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, Summary.Options);

    /// <summary>An estimate of first order can overshoot zero, which a positive loss cannot.</summary>
    internal double LossAfter(double change) => ValidationLoss > 0 ? Math.Max(0, ValidationLoss + change) : ValidationLoss + change;

    private static double Median(IEnumerable<double> values) => MathNet.Numerics.Statistics.Statistics.Median(values);
}
