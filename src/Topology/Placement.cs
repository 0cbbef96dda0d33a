using System.Collections.Immutable;

namespace Gossip.Topology;

/// <summary>Places for the nodes that have none.</summary>
internal static class Placement
{
    private const int Rounds = 200;

    /// <summary>The places of a graph that has some; a node without one stands in the middle of its neighbours.</summary>
    public static ImmutableArray<Place> Of(Graph graph)
    {
        bool isOnEarth = graph.Places.Any(place => place.IsKnown && place.IsOnEarth);
        Place middle = Mean([.. graph.Places.Where(Counts)]);
        Place[] places = [.. graph.Places.Select(place => Counts(place) ? place : middle)];
        int[] free = [.. Enumerable.Range(0, graph.Nodes).Where(node => !Counts(graph.Places[node]) && graph.Degree(node) > 0)];
        for (int round = 0; round < Rounds; round++)
            foreach (int node in free) places[node] = Mean([.. graph.NeighboursOf(node).ToArray().Select(next => places[next.Node])]);
        return [.. places];

        bool Counts(Place place) => place.IsKnown && place.IsOnEarth == isOnEarth;
        Place Mean(Place[] some) => new(some.Average(place => place.X), some.Average(place => place.Y), isOnEarth);
    }
}
