using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.State;

/// <summary>Ends the stages of a run in virtual time. It adds in the order of the nodes, so all runtimes get the same bits.</summary>
/// <param name="objectives">The nodes' objectives, each a <see cref="StagedObjective"/>.</param>
/// <param name="adaptation">The method's adaptation.</param>
internal sealed class VirtualStages(IReadOnlyList<IObjective> objectives, Adaptation adaptation)
{
    private readonly StagedObjective[] _nodes = [.. objectives.Cast<StagedObjective>()];

    /// <summary>The first point of the present stage, padded.</summary>
    private double[] _anchor = new double[Padding.Of(objectives[0].Dimension)];

    /// <summary>The present stage; null before the first.</summary>
    public AdaptiveStage? Stage => _nodes[0].Stage;

    /// <summary>The gradients that the ends of stages have taken.</summary>
    public long Gradients { get; private set; }

    /// <summary>The vectors that their sums would send, up and down a spanning tree.</summary>
    public long VectorsSent { get; private set; }

    private double Steepest => _nodes.Max(node => node.Steepest);

    /// <summary>Whether the stage ends at a time.</summary>
    public bool IsDue(double time) => Stage is not { } stage || time >= stage.End || stage.IsCutBy(Steepest);

    /// <summary>Whether the values show that the nodes' mean is no worse than the first point of the stage.</summary>
    public bool HasKeptItsLoss(NodeStates state)
    {
        double[] x = Padding.Copy(state.Mean());
        return _nodes.Average(node => Adaptation.ValueOf(node.Plain, x)) <= Stage!.Value;
    }

    /// <summary>Ends the stage, and puts the rows and the constants of the next one in place.</summary>
    public void Advance(NodeStates state, double time)
    {
        (double[] x, double[] momentum) = Means(state, time);
        Sums at = SumAt(x, mayOverflow: Stage is not null);
        AdaptiveStage next;
        if (Stage is { } stage)
        {
            Sums? start = stage.IsClearlyAbove(at.Pooled) ? null : SumAt(_anchor, mayOverflow: false);
            PooledPoint first = start?.Pooled ?? adaptation.Remembered(_anchor, stage);
            (next, bool isUndone) = stage.Next(first, at.Pooled, adaptation.Turned(momentum), Steepest, time);
            at = isUndone ? start! : at;
        }
        else
        {
            next = AdaptiveStage.First(at.Pooled, time);
        }
        _anchor = at.X;
        foreach (StagedObjective node in _nodes)
            node.Begin(next);
        state.Kernel = state.Kernel.For(next);
        Restart(state, at, next.HasMomentum ? momentum : new double[x.Length], time);
    }

    public void Save(BinaryWriter to)
    {
        to.Write(Gradients);
        to.Write(VectorsSent);
        to.Write(MemoryMarshal.AsBytes(_anchor.AsSpan()));
        foreach (StagedObjective node in _nodes)
            to.Write(MemoryMarshal.AsBytes(node.Beside([]).AsSpan()));
    }

    public void Load(BinaryReader from, NodeStates state)
    {
        Gradients = from.ReadInt64();
        VectorsSent = from.ReadInt64();
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_anchor.AsSpan()));
        double[] memory = new double[_nodes[0].MemoryLength];
        foreach (StagedObjective node in _nodes)
        {
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(memory.AsSpan()));
            node.Load(memory);
        }
        if (Stage is { } stage)
            state.Kernel = state.Kernel.For(stage);
    }

    /// <summary>The means of x and of x̃ − x, padded.</summary>
    private (double[] X, double[] Momentum) Means(NodeStates state, double time)
    {
        using NodeStates now = state.At(time);
        double[] momentum = new double[_anchor.Length];
        for (int i = 0; i < now.Nodes; i++)
            foreach ((int r, double weight) in state.Kernel.Method.Rest!.Lead.Index().Where(each => each.Item != 0))
            {
                ReadOnlySpan<double> row = now.Row(i, r);
                for (int c = 0; c < row.Length; c++)
                    momentum[c] += weight / now.Nodes * row[c];
            }
        VectorsSent += 4L * (_nodes.Length - 1);
        return (Padding.Copy(now.Mean()), momentum);
    }

    private Sums SumAt(double[] x, bool mayOverflow)
    {
        double[][] gradients = Array.ConvertAll(_nodes, node => node.GradientAt(x, mayOverflow));
        double[] mean = new double[x.Length];
        double[] tally = new double[Padding.Of(Adaptation.TallyLength)];
        foreach ((StagedObjective node, double[] gradient) in _nodes.Zip(gradients))
        {
            Vectors.Add(1.0 / _nodes.Length, gradient, mean);
            Vectors.Add(1.0 / _nodes.Length, Padding.Copy(adaptation.Tally(Adaptation.ValueOf(node.Plain, x), gradient)), tally);
        }
        foreach (double[] gradient in gradients)
            Vectors.Add(-1, mean, gradient);
        Gradients += _nodes.Length;
        VectorsSent += 2L * (_nodes.Length - 1);
        return new(x, adaptation.Pooled(x, mean, tally), gradients);
    }

    private static void Restart(NodeStates state, Sums at, double[] momentum, double time)
    {
        LinearMethod method = state.Kernel.Method;
        RestState rest = method.Rest!;
        int d = state.Dimension;
        double[] message = rest.MessageAt(method, at.X, momentum);
        for (int i = 0; i < state.Nodes; i++)
        {
            double[] numbers = new double[state.NumbersOf(i)];
            for (int r = 0; r < state.RowCount; r++)
            for (int c = 0; c < d; c++)
                numbers[r * d + c] = rest.Point[r] * at.X[c] + rest.Deviation[r] * at.Deviations[i][c] + rest.Push[r] * momentum[c];
            // The references of compressed exchanges follow the rows.
            for (int first = state.RowCount * d; first < numbers.Length; first += message.Length)
                message.CopyTo(numbers, first);
            state.Put(i, numbers, time, state.GradientsOf(i));
            if (state.Started is { } started)
                at.X.CopyTo(started.PointOf(i));
        }
    }

    /// <summary>A common point, its sums, and how far each node's gradient there is from the mean.</summary>
    private sealed record Sums(double[] X, PooledPoint Pooled, double[][] Deviations);
}
