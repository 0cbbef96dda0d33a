using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Experiments.Designs;
using Gossip.Sdp;
using Gossip.Sdp.Design;
using Gossip.Topology;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip design --json</c> prints. What is not known is left out.</summary>
internal sealed record DesignFacts
{
    private static readonly JsonSerializerOptions Json = new() { WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    public sealed record Link(int I, int J, double Rate, double Time);

    public sealed record Other(string Name, int Links, double Value, double? UnitSeconds);

    public required string Objective { get; init; }
    public required int Nodes { get; init; }
    public required string[]? Names { get; init; }
    public required long Candidates { get; init; }
    public required int Links { get; init; }
    public required int MaxDegree { get; init; }
    public required double? Price { get; init; }

    /// <summary>B, Σ ℓλ, λ₂ or n Tr Λ⁺, by objective.</summary>
    public required double Value { get; init; }

    /// <summary>B at χ₁χ₂ = ½, whatever the objective.</summary>
    public required double BusiestNode { get; init; }

    /// <summary>How far other rates on these links could be better, relatively.</summary>
    public required double Gap { get; init; }

    /// <summary>What no choice of links can pass.</summary>
    public required double Bound { get; init; }
    public required double? AllLinks { get; init; }
    public required Other[] Beside { get; init; }
    public required long Steps { get; init; }
    public required ulong Seed { get; init; }
    public required long? SetsTried { get; init; }
    public required IReadOnlyList<DesignCurve.Point>? Curve { get; init; }

    /// <summary>The links that today's network lacks, and those that it loses, as pairs of numbers.</summary>
    public required int[][]? Added { get; init; }
    public required int[][]? Removed { get; init; }
    public required Link[] Edges { get; init; }

    /// <summary>The predicted seconds of a unit of time on a cluster.</summary>
    public required double? UnitSeconds { get; init; }

    public static DesignFacts Of(DesignProblem problem, LinkDesign design, DesignOptions options, DesignCurve? curve)
    {
        (Plan plan, Graph graph) = (design.Plan, design.Plan.Program.Graph);
        return new()
        {
            Objective = problem.Objective.ToString().ToLowerInvariant(),
            Nodes = graph.Nodes,
            Names = graph.Names.IsEmpty ? null : [.. graph.Names],
            Candidates = problem.Candidates.Count,
            Links = graph.Edges.Length,
            MaxDegree = Enumerable.Range(0, graph.Nodes).Max(graph.Degree),
            Price = problem.Candidates.HasPrices ? problem.PriceOf(graph.Edges) : null,
            Value = plan.Value,
            BusiestNode = Load.Busiest(plan.AtKappa, plan.Program.Costs),
            UnitSeconds = options.Timing?.Of(plan),
            Gap = plan.Gap,
            Bound = plan.Design!.Bound,
            AllLinks = design.All?.Value,
            Beside = [.. design.Rivals.Select(rival => new Other(rival.Name, rival.Rated.Rates.Length, rival.Value, options.Timing?.UnitOf(rival.Rated, [.. rival.Rated.Graph.Edges.Select(problem.Candidates.Time)])))],
            Steps = options.Steps,
            Seed = options.Seed,
            SetsTried = design.Tried > 0 ? design.Tried : null,
            Curve = curve?.Points,
            Added = problem.Own.IsEmpty ? null : [.. graph.Edges.Except(problem.Own).Select(link => (int[])[link.I, link.J])],
            Removed = problem.Own.IsEmpty ? null : [.. problem.Own.Except(graph.Edges).Select(link => (int[])[link.I, link.J])],
            Edges = [.. graph.Edges.Select((link, e) => new Link(link.I, link.J, plan.Rated.Rates[e], plan.Program.Costs[e]))],
        };
    }

    public string ToJson() => JsonSerializer.Serialize(this, Json);
}
