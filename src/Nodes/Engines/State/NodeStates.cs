using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;

namespace Gossip.Nodes;

/// <summary>The rows of all nodes of a run, each as of its node's own last event.</summary>
public sealed unsafe class NodeStates : StateVectors
{
    private readonly IReadOnlyList<IObjective>? _duals;

    private NodeStates(LinearKernel kernel, int nodes, IReadOnlyList<IObjective>? duals)
        : base(kernel.Method.Rows, kernel.Method.Estimate, kernel.Dimension, kernel.Stride, nodes) => (Kernel, _duals) = (kernel, duals);

    /// <summary>The method compiled for this dimension.</summary>
    internal LinearKernel Kernel { get; set; }

    /// <summary>The gradients under way; null where gradients take no time.</summary>
    internal StartedGradients? Started { get; set; }

    /// <summary>Whether nodes may end a slice with steps that their devices have yet to take.</summary>
    internal bool MayOweSteps { get; set; }

    /// <summary>The factor of each node's steps; null where they have none.</summary>
    internal double[]? Weights { get; set; }

    /// <summary>
    /// The start of a run at time 0: rows = s ⊗ x₀, or with <paramref name="warm"/> rows = s ⊗ x₀ + u ⊗ ∇f(x₀).
    /// </summary>
    /// <param name="method">The method.</param>
    /// <param name="objectives">Node i's objective.</param>
    /// <param name="points">x₀ of each node, each of length d; zero for all when null.</param>
    /// <param name="warm">Whether every node takes one gradient first.</param>
    public static NodeStates Start(
        LinearMethod method, IReadOnlyList<IObjective> objectives, IReadOnlyList<double[]>? points = null, bool warm = false)
    {
        int d = objectives[0].Dimension;
        if (points is not null && (points.Count != objectives.Count || points.Any(p => p.Length != d)))
            throw new ArgumentException($"a start needs {objectives.Count} points of length {d}");
        NodeStates state = new(new LinearKernel(method, d), objectives.Count, method.IsDual ? objectives : null);
        double[] x = LongVectors.New(Padding.Of(d)), gradient = warm ? LongVectors.New(x.Length) : [];
        for (int i = 0; i < state.Nodes; i++)
        {
            points?[i].CopyTo(x, 0);
            if (warm) objectives[i].Gradient(x, PrivateGradient.Again(objectives[i], 0), gradient);
            for (int r = 0; r < state.RowCount; r++)
            {
                Span<double> row = new(state.Rows(i) + r * state.Stride, d);
                double s = warm ? method.WarmStart[r] : method.ColdStart[r], u = warm ? method.WarmStartGradient[r] : 0;
                for (int c = 0; c < d; c++) row[c] = s * x[c] + (warm ? u * gradient[c] : 0);
            }
        }
        return state;
    }

    /// <summary>Takes over the rows, times and gradient counts that a cluster has reported with all rows, one report for each node.</summary>
    internal void TakeOver(IReadOnlyList<NodeReport> reports)
    {
        for (int i = 0; i < Nodes; i++) Put(i, reports[i].Rows, reports[i].Time, reports[i].Gradients);
    }

    /// <summary>The state that a cluster has reported with all rows, one report for each node.</summary>
    internal static NodeStates Of(LinearMethod method, IReadOnlyList<IObjective> objectives, IReadOnlyList<NodeReport> reports)
    {
        NodeStates state = new(new LinearKernel(method, objectives[0].Dimension), objectives.Count, method.IsDual ? objectives : null);
        state.TakeOver(reports);
        return state;
    }

    /// <summary>The start of some nodes whose rows are given, R rows of length d one after another.</summary>
    internal static NodeStates Of(LinearMethod method, int dimension, IReadOnlyList<double[]> rows)
    {
        NodeStates state = new(new LinearKernel(method, dimension), rows.Count, null);
        for (int i = 0; i < rows.Count; i++) state.Put(i, rows[i], 0, 0);
        return state;
    }

    /// <summary>Makes room for what the method keeps of the edges of some clocks, before a run.</summary>
    internal NodeStates On(ClockTable clocks)
    {
        if (Kernel.Method.Compression is not null) References ??= new(clocks, Nodes, Dimension);
        return this;
    }

    /// <summary>A copy in which every node has flowed on to one common time, no earlier than any node's own.</summary>
    public NodeStates At(double time)
    {
        NodeStates copy = Copy();
        double* entries = stackalloc double[8 * Kernel.Method.Flow.Pattern.Length + 8];
        entries = (double*)(((nint)entries + 63) & ~63);
        for (int i = 0; i < Nodes; i++)
        {
            int stage = Kernel.Method.Stages.Count(earlier => earlier.End <= Times[i]);
            for (; Kernel.EndOf(stage) < time; stage++)
            {
                Kernel.EndStage(stage, copy.Rows(i), copy.Times[i]);
                copy.Times[i] = Kernel.EndOf(stage);
            }
            LinearKernel kernel = Kernel.OfStage(stage);
            kernel.Method.Flow.Evaluate(Vector512.Create(time - copy.Times[i]), entries);
            kernel.Flow(copy.Rows(i), entries, null);
            copy.Times[i] = time;
        }
        return copy;
    }

    /// <summary>An independent copy of rows, times and counts.</summary>
    public NodeStates Copy()
    {
        NodeStates copy = new(Kernel, Nodes, _duals);
        CopyTo(copy);
        return copy;
    }

    /// <inheritdoc/>
    public override void Estimate(int node, Span<double> x)
    {
        base.Estimate(node, x);
        if (_duals is null) return;
        double[] at = new double[Padding.Of(Dimension)], gradient = new double[at.Length];
        x[..Dimension].CopyTo(at);
        _duals[node].Gradient(at, 0, gradient);
        gradient.AsSpan(0, Dimension).CopyTo(x);
    }
}
