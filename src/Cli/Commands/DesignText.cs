using System.Globalization;
using Gossip.Experiments.Designs;
using Gossip.Runs.Drawing;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip design</c> prints for people.</summary>
internal static class DesignText
{
    private const int MostNamed = 8;

    /// <summary>Beyond this factor from the bound, most of the gap is usually the bound's.</summary>
    private const double Loose = 1.1;

    public static string Of(DesignQuestion question, LinkDesign design, DesignFacts facts, IEnumerable<string> files)
    {
        (DesignProblem problem, Graph graph) = (question.Problem, design.Plan.Program.Graph);
        bool isMore = problem.Objective == RateObjective.Connectivity;
        FactTable table = new FactTable()
            .Line("designed", $"{facts.Links} links of {Display.Count(facts.Candidates)}{(problem.Candidates.Model is null ? "" : " pairs")}, at most {facts.MaxDegree} at a node{Price(problem, facts)}")
            .Line("times", TimeOptions.Words(design.Plan.Program.Costs.Min(), design.Plan.Program.Costs.Max(), question.Source));
        if (!problem.Own.IsEmpty) table.Line("added", Named(graph, graph.Edges.Except(problem.Own))).Line("removed", Named(graph, problem.Own.Except(graph.Edges)));
        string rates = design.Plan.Termination == Termination.Fastest ? "at rates that were chosen by their seconds" : facts.Gap < 1e-4 ? "at the best rates" : $"within {Percent(facts.Gap)} of the best rates";
        table.Line(DesignFiles.NameOf(problem.Objective), problem.Objective switch
        {
            RateObjective.Time => $"spends {Number(facts.Value)} times as long on exchanges as on gradients, {rates}",
            RateObjective.Communications => $"all exchanges of a unit of time take as long as {Number(facts.Value)} gradients, {rates}",
            _ => $"{Number(facts.Value)} at unit total cost, {rates}",
        });
        table.Line("bound", $"{Number(facts.Bound)}: no choice of links, with any rates, has {(isMore ? "more" : "less")}{(facts.AllLinks is { } all ? $"; building all {Display.Count(facts.Candidates)} links gives {Number(all)}" : "")}");
        if (Math.Max(facts.Value / facts.Bound, facts.Bound / facts.Value) > Loose) table.Line("", "the bound is loose: it does not know the limits on links");
        foreach ((int k, DesignFacts.Other other) in facts.Beside.Index())
            table.Line(k == 0 ? "beside it" : "", $"{other.Name} {Number(other.Value)} with {other.Links} links: the design has {Percent(Math.Abs(facts.Value / other.Value - 1))} {(facts.Value > other.Value * (1 + 1e-4) ? "more" : "less")}");
        if (facts.UnitSeconds is { } unit)
            table.Line("unit of time", string.Join("; ", facts.Beside.Select(other => $"{other.Name} {TimeOptions.Text(other.UnitSeconds!.Value)}").Prepend($"{TimeOptions.Text(unit)} on a cluster")))
                .Line("", TimeOptions.Assumptions(question.Gradient is not null));
        table.Line("search", design.Tried > 0 ? $"exact: the best of all {Display.Count(design.Tried)} networks with {(design.Fewest < problem.Links ? $"{design.Fewest} to " : "")}{problem.Links} links"
            : problem.Nodes > LinkDesigner.MostSearched ? $"none: drawn with --seed {facts.Seed}"
            : $"--steps {facts.Steps} --seed {facts.Seed}; more steps may find better links");
        return table.Line("written", string.Join(", ", files.DefaultIfEmpty("nothing; --out FILE writes the links"))).ToString();
    }

    private static string Price(DesignProblem problem, DesignFacts facts) => facts.Price is not { } price ? ""
        : problem.Candidates.Model is null ? $", price {FactTable.Number(price)}"
        : $", {(problem.Kept.IsEmpty ? "" : "the new ones ")}{Display.Number(price)}{(problem.Candidates.Graph.Places[0].IsOnEarth ? " km" : "")} long";

    private static string Named(Graph graph, IEnumerable<Edge> links) => links.ToArray() switch
    {
        [] => "none",
        { Length: > MostNamed } many => $"{many.Length} links",
        var few => string.Join(", ", few.Select(link => $"{graph.NameOf(link.I)} - {graph.NameOf(link.J)}")),
    };

    private static string Number(double value) => value.ToString(value is >= 1e4 and < 1e12 ? "0" : "G4", CultureInfo.InvariantCulture);

    private static string Percent(double share) => string.Create(CultureInfo.InvariantCulture, $"{Math.Round(100 * share, share < 0.1 ? 2 : 0)} %");
}
