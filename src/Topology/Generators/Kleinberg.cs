using Gossip.Core;

namespace Gossip.Topology.Generators;

/// <summary>Distances are counted in steps on the grid. A link that is there already is not drawn again.</summary>
[Choice("kleinberg", "a grid with one more link from each node, drawn in proportion to distance^-r (Kleinberg, 2000)")]
internal sealed class Kleinberg : GraphGenerator
{
    public override IReadOnlyList<string> Examples => ["kleinberg:4x4,r=2", "kleinberg:8x8,r=2"];

    public override (int Nodes, IEnumerable<Edge> Edges) Build(GraphArguments given)
    {
        int side = given.Square(), across = 2 * side - 1;
        double r = given.Number("r", 100, usual: 2, zero: true), sum = 0;
        Capacity.Require((long)across * across, GraphFile.NumbersEach, given.Place);
        // all moves that some node can make; one that leaves the grid is drawn again
        double[] upTo = new double[across * across];
        for (int move = 0; move < upTo.Length; move++)
            upTo[move] = sum += Math.Abs(move / across - side + 1) + Math.Abs(move % across - side + 1) is > 0 and var steps ? Math.Pow(steps, -r) : 0;
        (int n, IEnumerable<Edge> grid) = Grid.Of([side, side], wrap: false);
        HashSet<Edge> edges = [.. grid];
        Draws draws = new CounterStream(given.Seed, RandomStreamId.Graph).From();
        for (int node = 0; node < n;)
        {
            int found = Array.BinarySearch(upTo, sum * draws.Uniform()), move = found < 0 ? ~found : found;
            int row = node / side + move / across - side + 1, column = node % side + move % across - side + 1;
            if (Math.Min(row, column) >= 0 && Math.Max(row, column) < side && row * side + column != node) edges.Add(Edge.Between(node++, row * side + column));
        }
        return (n, edges);
    }
}
