using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Sdp.FirstOrder;
using Gossip.Topology;

namespace Gossip.Sdp.Saddle;

/// <summary>
/// The dual of λ₂ as Z = XXᵀ, without eigenvectors. X is a memory after a filter that lets slow modes grow, and the memory follows X
/// slowly: <see cref="Multipliers"/> for matrices.
/// </summary>
internal sealed unsafe class ModeCloud
{
    private readonly Graph _graph;
    private readonly LaneBlock[] _memory, _x;
    private readonly float[][] _forms;
    private readonly double[] _traces;

    public ModeCloud(Graph graph, int blocks)
    {
        (_graph, _traces, Forms) = (graph, new double[blocks], new double[graph.Edges.Length]);
        (_memory, _x) = (Blocks(), Blocks());
        _forms = [.. _x.Select(_ => new float[Forms.Length])];
        Draws draws = new CounterStream(0, RandomStreamId.Solver, 7).From();
        foreach (LaneBlock block in _memory)
        {
            for (int i = 0; i < graph.Nodes; i++)
                foreach (ref float x in block[i]) x = (float)(draws.Uniform() - 0.5);
            block.Centre();
        }

        LaneBlock[] Blocks() => [.. _traces.Select(_ => new LaneBlock(graph.Nodes))];
    }

    /// <summary>At least so many blocks; more on dense graphs, where Z needs about as many rows as a node has neighbours.</summary>
    public static int BlocksFor(Graph graph, int least) => Math.Clamp((int)Math.Ceiling(3.0 * graph.Edges.Length / graph.Nodes / Lanes.Count), least, 16);

    /// <summary>eᵀZe/Tr Z by edge.</summary>
    public double[] Forms { get; }

    /// <summary>ρ = ⟨Z, Λ⟩/Tr Z, at least λ₂.</summary>
    public double Quotient { get; private set; }

    /// <summary>Finds X for the rates that the source has, and moves the memory by a share of the way to it.</summary>
    public void Follow(IGreenSource source, double[] rates, double power, double share)
    {
        for (int b = 0; b < _x.Length; b++) _x[b].CopyFrom(_memory[b]);
        source.Filter(_x, Quotient, power);
        Measure();
        Quotient = Reals.Dot(rates, Forms);
        if (!(Quotient > 0)) throw new ArithmeticException("the slow modes are not finite");
        float unit = (float)(share * Math.Sqrt(_graph.Nodes / _traces.Sum()));
        for (int b = 0; b < _x.Length; b++)
        {
            Lanes* memory = _memory[b].P, x = _x[b].P;
            for (int i = 0; i < _graph.Nodes; i++) memory[i] = ((float)(1 - share) * memory[i]).Plus(unit, x[i]);
        }
    }

    /// <summary>
    /// Pulls the ends of every edge together whose form is above its limit; the memory stays. Near the optimum this hardly changes the
    /// quotient, so a few edges that are too long cost the bound nearly nothing.
    /// </summary>
    public void Shorten(double[] limits)
    {
        double trace = _traces.Sum();
        for (int e = 0; e < limits.Length; e++)
        {
            if (Forms[e] <= limits[e]) continue;
            (int i, int j) = _graph.Edges[e];
            double form = 0;
            foreach (LaneBlock block in _x) form += Form(block.P, i, j);
            float pull = (float)(0.5 * Math.Max(0, 1 - Math.Sqrt(Math.Max(0, limits[e]) * trace / (form + 1e-30))));
            foreach (LaneBlock block in _x)
            {
                Lanes difference = block.P[i] - block.P[j];
                block.P[i] = block.P[i].Plus(-pull, difference);
                block.P[j] = block.P[j].Plus(pull, difference);
            }
        }
        Measure();
    }

    /// <summary>Rows z with Σ zzᵀ = Z of this trace.</summary>
    public ImmutableArray<ImmutableArray<double>> Rows(double trace)
    {
        ImmutableArray<ImmutableArray<double>> rows =
            [.. from block in _x from lane in Enumerable.Range(0, Lanes.Count) select Enumerable.Range(0, _graph.Nodes).Select(i => (double)block[i][lane]).ToImmutableArray()];
        return DualRounding.Scaled(rows, trace / DualRounding.Trace(rows));
    }

    private static float Form(Lanes* x, int i, int j)
    {
        Lanes difference = x[i] - x[j];
        return default(Lanes).Plus(difference, difference).Sum();
    }

    private void Measure()
    {
        Parallel.For(0, _x.Length, Measure);
        double unit = 1 / _traces.Sum();
        Array.Clear(Forms);
        foreach (float[] forms in _forms)
            for (int e = 0; e < forms.Length; e++) Forms[e] += unit * forms[e];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Measure(int b)
    {
        _traces[b] = _x[b].Centre();
        Lanes* x = _x[b].P;
        for (int e = 0; e < Forms.Length; e++) _forms[b][e] = Form(x, _graph.Edges[e].I, _graph.Edges[e].J);
    }
}
