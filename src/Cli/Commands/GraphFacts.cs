using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip graph</c> prints. λ₂, χ₁, χ₂ and resistances are those of the rates given; T is free of their scale.</summary>
internal sealed record GraphFacts
{
    private static readonly JsonSerializerOptions Options = new() { WriteIndented = true, NewLine = "\n", PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public required string Graph { get; init; }
    public required int Nodes { get; init; }
    /// <summary>What the nodes are called, in the order of their numbers; left out where they have no names.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string[]? Names { get; init; }
    public required int Edges { get; init; }
    public required int MinDegree { get; init; }
    public required double MeanDegree { get; init; }
    public required int MaxDegree { get; init; }
    public required double TotalRate { get; init; }
    public required double Lambda2 { get; init; }
    /// <summary>No graph with as many nodes and these degrees has more at this rate; only for regular graphs with equal rates.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Lambda2Bound { get; init; }
    public required double Chi1 { get; init; }
    public required double Chi2 { get; init; }
    public required bool Chi2IsExact { get; init; }
    public required double MinResistance { get; init; }
    public required double MaxResistance { get; init; }

    /// <summary>√(χ₁χ₂) at unit total rate: communications are proportional to it.</summary>
    public required double T { get; init; }

    /// <summary>The same with equal rates.</summary>
    public required double TUniform { get; init; }

    /// <summary>The total rate at which χ₁χ₂ = ½ in these proportions: less diverges.</summary>
    public required double SmallestTotalRate { get; init; }

    /// <summary>B at that total rate: the time that the busiest node spends on exchanges for each gradient.</summary>
    public required double BusiestNode { get; init; }

    /// <summary>Which node that is, and what exchanges take.</summary>
    [JsonIgnore]
    public string Busiest { get; init; } = "";

    /// <summary>The rounds whose union the graph is; left out for a plain graph.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RoundFacts? Rounds { get; init; }

    public static GraphFacts Of(RatedGraph rated, (ImmutableArray<double> Times, string Words) exchanges)
    {
        double[] load = Load.Of(rated, exchanges.Times);
        Graph graph = rated.Graph;
        Spectrum spectrum = Spectrum.Of(rated);
        double[] resistances = EffectiveResistances.Of(rated);
        int[] degrees = [.. Enumerable.Range(0, graph.Nodes).Select(graph.Degree)];
        double t = Math.Sqrt(spectrum.Chi1 * spectrum.Chi2) * rated.TotalRate;
        bool areEqual = rated.Rates.All(rate => rate == rated.Rates[0]);
        return new()
        {
            Graph = graph.Name,
            Nodes = graph.Nodes,
            Names = graph.Names.IsEmpty ? null : [.. graph.Names],
            Edges = graph.Edges.Length,
            MinDegree = degrees.Min(),
            MeanDegree = degrees.Average(),
            MaxDegree = degrees.Max(),
            TotalRate = rated.TotalRate,
            Lambda2 = spectrum.Lambda2,
            Lambda2Bound = areEqual && degrees.Min() == degrees.Max() && degrees[0] > 1 ? rated.Rates[0] * DegreeBound.Lambda2(graph.Nodes, degrees[0]) : null,
            Chi1 = spectrum.Chi1,
            Chi2 = spectrum.Chi2,
            Chi2IsExact = spectrum.Chi2IsExact,
            MinResistance = resistances.Min(),
            MaxResistance = resistances.Max(),
            T = t,
            TUniform = areEqual ? t : UniformT(graph),
            SmallestTotalRate = t / Math.Sqrt(RateValidator.Kappa),
            BusiestNode = load.Max() * Math.Sqrt(spectrum.Chi1 * spectrum.Chi2 / RateValidator.Kappa),
            Busiest = $"node {graph.NameOf(Runs.Results.BusiestNode.Of(load).Node)}; {exchanges.Words}",
        };
    }

    public string ToJson() => JsonSerializer.Serialize(this, Options);

    public string ToText() => new FactTable()
        .Line("graph", $"{Graph}: {Nodes} nodes, {Edges} {(Edges == 1 ? "edge" : "edges")}")
        .Line("degrees", $"{MinDegree} to {MaxDegree}, mean {Number(MeanDegree)}")
        .Line("total rate", $"{Number(TotalRate)} exchanges per unit of time")
        .Line("λ₂", Number(Lambda2) + (Lambda2Bound is { } most ? $"; at most {Number(most)} on any graph of this size and degree" : ""))
        .Line("χ₁ = 1/λ₂", Number(Chi1))
        .Line("χ₂", Number(Chi2) + (Chi2IsExact ? "" : " (an upper bound)"))
        .Line("resistances", $"{Number(MinResistance)} to {Number(MaxResistance)}")
        .Line("T = √(χ₁χ₂)", $"{Number(T)} at unit total rate, {Number(TUniform)} with equal rates")
        .Line("smallest rate", $"{Number(SmallestTotalRate)} exchanges per unit of time, in these proportions; lower rates are not proven")
        .Line("busiest node", $"load B = {Number(BusiestNode)} (time on exchanges over time on gradients) at the smallest rate, {Busiest}")
        .ToString() + (Rounds is null ? "" : $"\n{Rounds}");

    private static string Number(double value) => FactTable.Number(value);

    private static double UniformT(Graph graph)
    {
        Spectrum uniform = Spectrum.Of(RatedGraph.Uniform(graph));
        return Math.Sqrt(uniform.Chi1 * uniform.Chi2);
    }
}
