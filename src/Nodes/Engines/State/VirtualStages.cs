using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.State;

/// <summary>
/// Takes the sums of each <see cref="StageEnd"/> in virtual time. It adds in the order of the nodes, so all runtimes get the same bits.
/// </summary>
/// <param name="objectives">The nodes' objectives, each a <see cref="StagedObjective"/>.</param>
/// <param name="adaptation">The method's adaptation.</param>
internal sealed class VirtualStages(IReadOnlyList<IObjective> objectives, Adaptation adaptation)
{
    /// <summary>Begins what is saved since checkpoint 5. Earlier ones begin with a count, which is never negative.</summary>
    private const long NamedLayout = -5;

    private readonly StagedObjective[] _nodes = [.. objectives.Cast<StagedObjective>()];

    /// <summary>The first point of the present stage, padded.</summary>
    private double[] _anchor = new double[Padding.Of(objectives[0].Dimension)];

    /// <summary>The <see cref="PooledPoint.Scales"/> there.</summary>
    private double[] _scales = new double[objectives[0].Dimension];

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
        StageEnd end = new(adaptation, Stage)
        {
            Mean = x,
            Momentum = momentum,
            Secant = Steepest,
            Fallback = _anchor,
        };
        Dictionary<StagePoint, double[][]> deviations = [];
        while (end.Awaited is { } point)
            deviations[point] = Sum(end, point == StagePoint.Mean ? x : _anchor);
        (AdaptiveStage next, StagePoint first, _scales) = end.Decide(time);
        if (first == StagePoint.Mean)
            _anchor = x;
        foreach (StagedObjective node in _nodes)
            node.Begin(next);
        state.Kernel = state.Kernel.For(next);
        Restart(state, deviations[first], next.HasMomentum ? momentum : new double[x.Length], time);
    }

    public void Save(BinaryWriter to)
    {
        to.Write(NamedLayout);
        StageNumbers.Write(to, Stage);
        to.Write(MemoryMarshal.AsBytes(_scales.AsSpan()));
        to.Write(Gradients);
        to.Write(VectorsSent);
        to.Write(MemoryMarshal.AsBytes(_anchor.AsSpan()));
        foreach (StagedObjective node in _nodes)
            node.Save(to);
    }

    public void Load(BinaryReader from, NodeStates state)
    {
        Func<BinaryReader, AdaptiveStage?> stageOf = StageNumbers.ReadUnnamed;
        long first = from.ReadInt64();
        if (first == NamedLayout)
        {
            AdaptiveStage? common = StageNumbers.Read(from);
            stageOf = _ => common;
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_scales.AsSpan()));
        }
        Gradients = first == NamedLayout ? from.ReadInt64() : first;
        VectorsSent = from.ReadInt64();
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_anchor.AsSpan()));
        foreach (StagedObjective node in _nodes)
            node.Load(from, stageOf);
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

    /// <summary>Gives the end of a stage its sums at a point. Returns how far each node's gradient there is from the mean.</summary>
    private double[][] Sum(StageEnd end, double[] x)
    {
        double[][] gradients = new double[_nodes.Length][];
        double[] mean = new double[x.Length];
        int length = adaptation.TallyLength(_scales.Length);
        double[] tallies = new double[Padding.Of(length)];
        foreach ((int i, StagedObjective node) in _nodes.Index())
        {
            (gradients[i], double[] tally) = node.MeasureAt(x, end.MayOverflow, _scales);
            Vectors.Add(1.0 / _nodes.Length, gradients[i], mean);
            Vectors.Add(1.0 / _nodes.Length, Padding.Copy(tally), tallies);
        }
        foreach (double[] gradient in gradients)
            Vectors.Add(-1, mean, gradient);
        Gradients += _nodes.Length;
        VectorsSent += 2L * (_nodes.Length - 1) * (1 + adaptation.TallyVectors);
        end.Take(mean, tallies.AsMemory(0, length));
        return gradients;
    }

    /// <summary>Puts all nodes at the first point of the stage.</summary>
    private void Restart(NodeStates state, double[][] deviations, double[] momentum, double time)
    {
        LinearMethod method = state.Kernel.Method;
        RestState rest = method.Rest!;
        int d = state.Dimension;
        double[] message = rest.MessageAt(method, _anchor, momentum);
        for (int i = 0; i < state.Nodes; i++)
        {
            double[] numbers = new double[state.NumbersOf(i)];
            for (int r = 0; r < state.RowCount; r++)
            for (int c = 0; c < d; c++)
                numbers[r * d + c] = rest.Point[r] * _anchor[c] + rest.Deviation[r] * deviations[i][c] + rest.Push[r] * momentum[c];
            // The references of compressed exchanges follow the rows.
            for (int first = state.RowCount * d; first < numbers.Length; first += message.Length)
                message.CopyTo(numbers, first);
            state.Put(i, numbers, time, state.GradientsOf(i));
            if (state.Started is { } started)
                _anchor.CopyTo(started.PointOf(i));
        }
    }
}
