using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods.Rounds;
using Gossip.Methods.Trust;
using Gossip.Objectives.Terms;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Rounds;

/// <summary>Runs the parts of rounds for some nodes. Allocates nothing.</summary>
internal sealed unsafe class RoundWorker(RoundEngine engine, int[] nodes) : IDisposable
{
    private readonly AlignedBuffer _memory = new(3L * Math.Max(engine.MessageSize, engine.Padded));
    private readonly RuledNode _ruled = new(engine);
    private readonly ClippedGossip? _clipped = engine.Distrust is { } distrust ? new(distrust, engine.State.Dimension) : null;

    private double* Taken => _memory.Pointer;

    private double* Vectors => _memory.Pointer + Math.Max(engine.MessageSize, engine.Padded);

    /// <summary>Runs the part that the engine stands at.</summary>
    public void Run()
    {
        RoundProgram.Round round = engine.Steps;
        int first = engine.Part == 0 ? 0 : round.Sends[engine.Part - 1];
        bool receives = engine.Part > 0, averages = receives && round.Steps[first].Kind == StepKind.Average;
        Laplacian? weights = receives && !averages ? engine.Weights : null;
        foreach (int node in nodes)
        {
            double* rows = engine.State.Rows(node);
            int s = first;
            if (receives)
            {
                RoundProgram.Step step = round.Steps[s++];
                if (weights is not null) Differences(node, weights, step.Messages * engine.Padded);
                if (step.ReadsSent) new Span<double>(engine.Incoming(node), engine.Padded).CopyTo(new(Vectors + engine.Padded, engine.Padded));
                step.Kernel.Change(rows, (double*)step.Factors, averages ? engine.Mean : Vectors);
            }
            for (; s < round.Steps.Length && round.Steps[s].Kind is StepKind.Gradient or StepKind.Local; s++)
            {
                if (round.Steps[s].Kind == StepKind.Local) _ruled.Take(node, s, weights);
                else Gradient(node, rows, round.Steps[s]);
            }
            if (s == round.Steps.Length)
            {
                if (engine.Objectives[node] is Composite composite) composite.Term.Prox(new(rows, engine.Padded), engine.ProximalStep * engine.StepFactor * engine.ShareOf(node));
                engine.State.Times[node] = engine.Round + 1;
                continue;
            }
            round.Steps[s].Kernel.Take(rows, (double*)round.Steps[s].Factors, engine.Outgoing(node));
            engine.Finish(node, round.Steps[s].Messages);
        }
    }

    public void Dispose()
    {
        _memory.Dispose();
        _ruled.Dispose();
    }

    /// <summary>v = ∇f(q) where q is what the step takes.</summary>
    private void Gradient(int node, double* rows, in RoundProgram.Step step)
    {
        step.Kernel.Take(rows, (double*)step.Factors, Taken);
        engine.Objectives[node].Gradient(new(Taken, engine.Padded), engine.State.Gradients[node]++, new(Vectors, engine.Padded));
        if (engine.StepFactor * engine.ShareOf(node) is not 1 and var s) Methods.Vectors.Scale(s, new(Vectors, engine.Padded));
        step.Kernel.Change(rows, (double*)step.Factors, Vectors);
    }

    /// <summary>v = Σⱼ wᵢⱼ (mᵢ − mⱼ), neighbours in ascending order.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Differences(int node, Laplacian weights, int length)
    {
        ReadOnlySpan<int> neighbours = weights.Columns(node);
        ReadOnlySpan<double> rates = weights.Rates(node);
        double share = engine.ShareOf(node);
        double* own = engine.Incoming(node), v = Vectors;
        new Span<double>(v, length).Clear();
        if (_clipped is not null)
        {
            for (int at = 0, each = engine.Padded; at < length; at += each)
            {
                for (int n = 0; n < neighbours.Length; n++) _clipped.Hear(neighbours[n], -share * rates[n], new(engine.Incoming(neighbours[n]) + at, each), new(own + at, each));
                _clipped.AddTo(node, new(v + at, each));
            }
            return;
        }
        for (int n = 0; n < neighbours.Length; n++)
        {
            double* other = engine.Incoming(neighbours[n]);
            Vector512<double> weight = Vector512.Create(share * rates[n]);
            for (int k = 0; k < length; k += Padding.Lanes)
                Vector512.FusedMultiplyAdd(weight, Vector512.LoadAligned(own + k) - Vector512.LoadAligned(other + k), Vector512.LoadAligned(v + k)).StoreAligned(v + k);
        }
    }
}
