using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Topology;
using Gossip.Topology.Generators;
using Gossip.Topology.Spectra;

namespace Gossip.Experiments.Listing;

/// <summary>An example of a graph family, with seed 1, and the numbers that <c>gossip graph</c> shows for it.</summary>
internal sealed class GraphSample
{
    /// <summary>The names of <see cref="Numbers"/>.</summary>
    public static readonly string[] Columns = ["nodes", "degree", "λ₂", "T", "B"];

    private GraphSample(string text)
    {
        File = GraphSpec.Resolve(text, 1, Environment.CurrentDirectory);
        RatedGraph rated = File.Rates is { } own ? new(Graph, own) : RatedGraph.Uniform(Graph, Graph.Edges.Length);
        Spectrum spectrum = Spectrum.Of(rated);
        double root = Math.Sqrt(spectrum.Chi1 * spectrum.Chi2), busiest = Load.Busiest(rated, new ExchangeTimes().Of(File)) * root / Math.Sqrt(RateValidator.Kappa);
        double degree = File.Rounds?.Degree ?? Enumerable.Range(0, Graph.Nodes).Max(Graph.Degree);
        // rounded first: 31.25 must not depend on the last bit
        Numbers = [.. ((double[])[Graph.Nodes, degree, spectrum.Lambda2, root * rated.TotalRate, busiest]).Select(value => Display.Number(Math.Round(value, 8)))];
    }

    public GraphFile File { get; }

    public Graph Graph => File.Graph;

    public string[] Numbers { get; }

    /// <summary>All families with their examples: fixed graphs, then rounds with given weights.</summary>
    public static (Entry Family, GraphSample[] Samples)[] All() => [.. Catalogue.Of<GraphGenerator>()
        .Select(family => (family, Samples: ((GraphGenerator)family.Make(_ => null)).Examples.Select(text => new GraphSample(text)).ToArray()))
        .OrderBy(each => each.Samples is [{ File.Rounds: not null }, ..])];
}
