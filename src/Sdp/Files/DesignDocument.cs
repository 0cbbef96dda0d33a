using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Sdp.Design;
using Gossip.Sdp.Proof;
using Gossip.Topology;

namespace Gossip.Sdp.Files;

/// <summary>A <see cref="DesignProof"/> as it stands in a plan's JSON. The candidates are listed, or they are all pairs with a rule for their times.</summary>
internal sealed record DesignDocument
{
    public sealed record Link(int I, int J, double? Time = null, double? Price = null);

    public required int Links { get; init; }
    public required int Degree { get; init; }
    public double? Price { get; init; }
    public required Link[] Kept { get; init; }
    public Link[]? Candidates { get; init; }
    public ExchangeTimes? AllPairs { get; init; }
    public bool? OnEarth { get; init; }
    public required double[][] Places { get; init; }
    public required double Bound { get; init; }
    public required double Alpha { get; init; }
    public required double[] W { get; init; }
    public required double[][] Z { get; init; }

    public static DesignDocument Of(DesignProof proof)
    {
        (DesignProblem problem, Candidates all) = (proof.Problem, proof.Problem.Candidates);
        return new()
        {
            Links = problem.Links,
            Degree = problem.Degree,
            Price = double.IsFinite(problem.Price) ? problem.Price : null,
            Kept = [.. problem.Kept.Select(link => new Link(link.I, link.J))],
            Candidates = all.Model is null ? [.. all.All.Select(link => new Link(link.I, link.J, all.Time(link), all.HasPrices ? all.Price(link) : null))] : null,
            AllPairs = all.Model,
            OnEarth = all.Model is not null && all.Graph.Places is [{ IsOnEarth: true }, ..] ? true : null,
            Places = all.Model is null ? [] : [.. all.Graph.Places.Select(place => (double[])[place.X, place.Y])],
            Bound = proof.Bound,
            Alpha = proof.Alpha,
            W = [.. proof.W],
            Z = [.. proof.Z.Select(row => row.ToArray())],
        };
    }

    /// <summary>The proof for the plan of a program; <paramref name="name"/> stands for the file in messages.</summary>
    public DesignProof ToProof(RateProgram program, string name)
    {
        int n = program.Graph.Nodes;
        Require(W.Length == (program.Objective == RateObjective.Time ? n : 0), "w", "a number for each node, for the objective time only");
        Require(Z.All(row => row?.Length == n), "z", $"rows of {n} numbers");
        Require(Places.Length == 0 || (Places.Length == n && Places.All(place => place?.Length == 2)), "places", "two numbers for each node, or none");
        Require(Kept.All(link => link is not null), "kept", "links");
        Require(Candidates is null ? AllPairs is { Gradient: null or > 0, Exchange: > 0, Distance: null or > 0 } && n <= 100_000 : AllPairs is null && Candidates.All(link => link is { Time: > 0, Price: null or >= 0 }),
            "candidates", "links with times above 0, or all_pairs");
        Link[] sorted = [.. (Candidates ?? []).OrderBy(link => Edge.Between(link.I, link.J))];
        Graph graph = new(n, sorted.Select(link => new Edge(link.I, link.J))) { Places = [.. Places.Select(place => new Place(place[0], place[1], OnEarth == true))] };
        Candidates all = AllPairs is not null ? new(graph, AllPairs) : new(graph, [.. sorted.Select(link => link.Time!.Value)], [.. sorted.Select(link => link.Price ?? 0)]);
        Require(all.Count > 0, "candidates", "at least one");
        DesignProblem problem = new(all, Links, Degree, program.Objective) { Price = Price ?? double.PositiveInfinity, Kept = [.. Kept.Select(link => Edge.Between(link.I, link.J))] };
        return new(problem, [.. W], [.. Z.Select(row => row.ToImmutableArray())], Alpha) { Bound = Bound };

        void Require(bool holds, string key, string expected)
        {
            if (!holds) throw InputException.At($"{name}, design.{key}", "other numbers", expected);
        }
    }
}
