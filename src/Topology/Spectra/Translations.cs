using Gossip.Core;

namespace Gossip.Topology.Spectra;

/// <summary>
/// A graph that looks the same from every node: its nodes are the elements of ℤ_a × ℤ_b × …, numbered row by row, and each is joined to those that lie some
/// steps s away, all edges at one rate λ (rings, tori, exponential graphs). Λ then has the eigenvalues
/// <code>
/// ℓ(k) = λ Σ_s w_s(k)      w_s(k) = 1 − cos 2π(k₁s₁/a + k₂s₂/b + …)      R_s = (2/n) Σ_(k≠0) w_s(k)/ℓ(k)
/// </code>
/// so that all a spectrum has to say takes one pass over n times as many numbers as a node has neighbours.
/// </summary>
internal sealed class Translations
{
    /// <summary>Nodes from which on it is looked for; fewer are solved like any graph.</summary>
    private const int Large = 20_000;

    private readonly int[] _sides;
    private readonly int[][] _steps;
    private readonly int _nodes;
    private readonly double _rate;

    private Translations(RatedGraph rated, int[] sides)
    {
        (_sides, _nodes, _rate) = (sides, rated.Graph.Nodes, rated.Rates[0]);
        _steps = new int[rated.Graph.Degree(0)][];
        for (int s = 0; s < _steps.Length; s++) _steps[s] = Place(rated.Graph.NeighboursOf(0)[s].Node);
    }

    /// <summary>The symmetry of a large connected graph; null where it has none of this kind.</summary>
    public static Translations? Of(RatedGraph rated)
    {
        if (rated.Graph.Nodes <= Large || rated.Rates.AsSpan().IndexOfAnyExcept(rated.Rates[0]) >= 0) return null;
        return Try([rated.Graph.Nodes]) ?? Try(SidesOfTorus(rated.Graph));

        Translations? Try(int[] sides) => new Translations(rated, sides) is var found && found.Holds(rated.Graph) ? found : null;
    }

    /// <summary>λ₂ with its vector, and χ₂.</summary>
    public Spectrum Spectrum()
    {
        (double least, int[] slowest, double[] resistances) = Measure();
        double[] vector = new double[_nodes];
        for (int i = 0; i < _nodes; i++) vector[i] = Math.Cos(2 * Math.PI * Turns(slowest, Place(i)));
        Reals.Scale(1 / Math.Sqrt(Reals.Dot(vector, vector)), vector);
        return new(least, 0, vector, resistances.Max() / 2, true);
    }

    /// <summary>R_e by edge number.</summary>
    public double[] Resistances(Graph graph)
    {
        double[] resistances = Measure().Resistances, all = new double[graph.Edges.Length], byNode = new double[_nodes];
        for (int s = 0; s < resistances.Length; s++) byNode[graph.NeighboursOf(0)[s].Node] = resistances[s];
        for (int e = 0; e < all.Length; e++) all[e] = byNode[Difference(graph.Edges[e].I, graph.Edges[e].J)];
        return all;
    }

    /// <summary>The least ℓ(k) and its k, and R_s.</summary>
    private (double Lambda2, int[] Slowest, double[] Resistances) Measure()
    {
        double[] seen = new double[_steps.Length], resistances = new double[_steps.Length];
        double least = double.PositiveInfinity;
        int[] slowest = [];
        for (int k = 1; k < _nodes; k++)
        {
            int[] wave = Place(k);
            double sum = 0;
            for (int s = 0; s < seen.Length; s++)
            {
                double half = Math.Sin(Math.PI * Turns(wave, _steps[s]));
                sum += seen[s] = 2 * half * half;
            }
            for (int s = 0; s < seen.Length; s++) resistances[s] += seen[s] / sum;
            if (sum < least) (least, slowest) = (sum, wave);
        }
        Reals.Scale(2 / (_nodes * _rate), resistances);
        return (_rate * least, slowest, resistances);
    }

    /// <summary>Σ kⱼsⱼ/sideⱼ, without its whole turns where these would cost digits.</summary>
    private double Turns(int[] wave, int[] step)
    {
        double turns = 0;
        for (int j = 0; j < _sides.Length; j++) turns += (double)((long)wave[j] * step[j] % _sides[j]) / _sides[j];
        return turns;
    }

    /// <summary>Whether every edge is one of the steps: as many as there are, no node can lack one.</summary>
    private bool Holds(Graph graph)
    {
        if (graph.Edges.Length * 2L != (long)_nodes * _steps.Length) return false;
        bool[] isStep = new bool[_nodes];
        foreach (Neighbour neighbour in graph.NeighboursOf(0)) isStep[neighbour.Node] = true;
        foreach (Neighbour neighbour in graph.NeighboursOf(0))
            if (!isStep[Difference(neighbour.Node, 0)]) return false;
        foreach (Edge edge in graph.Edges)
            if (!isStep[Difference(edge.I, edge.J)]) return false;
        return true;
    }

    /// <summary>The number of the node that lies from node 0 as <paramref name="to"/> lies from <paramref name="from"/>.</summary>
    private int Difference(int from, int to)
    {
        int number = 0, stride = 1;
        for (int j = _sides.Length - 1; j >= 0; j--)
        {
            int side = _sides[j], step = to % side - from % side;
            number += stride * (step < 0 ? step + side : step);
            (from, to, stride) = (from / side, to / side, stride * side);
        }
        return number;
    }

    private int[] Place(int node)
    {
        int[] place = new int[_sides.Length];
        for (int j = _sides.Length - 1; j >= 0; j--) (node, place[j]) = (node / _sides[j], node % _sides[j]);
        return place;
    }

    /// <summary>Of a torus the neighbours of node 0 are t and t(side − 1) for each stride t: from 1 on, the next neighbour is the next stride.</summary>
    private static int[] SidesOfTorus(Graph graph)
    {
        List<int> sides = [];
        int stride = 1;
        foreach (Neighbour neighbour in graph.NeighboursOf(0))
        {
            if (neighbour.Node % stride != 0) return [graph.Nodes];
            if (neighbour.Node == stride) continue;
            sides.Insert(0, neighbour.Node / stride + 1);
            stride *= sides[0];
        }
        return stride == graph.Nodes ? [.. sides] : [graph.Nodes];
    }
}
