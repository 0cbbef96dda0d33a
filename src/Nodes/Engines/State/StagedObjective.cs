using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.State;

/// <summary>
/// A node's objective in virtual time, where the constants are measured. It preconditions the gradients, and notes their steepest secant.
/// After one that cuts the stage short, it answers zero until the stage has ended, so that no row overflows meanwhile.
/// </summary>
internal sealed class StagedObjective(IObjective plain, Adaptation adaptation) : IObjective, IStatefulObjective
{
    private readonly SecantMeter _secants = new(plain.Dimension, adaptation.Whitening);

    public IObjective Plain => plain;

    /// <summary>The present stage; null before the first.</summary>
    public AdaptiveStage? Stage { get; private set; }

    /// <summary>The largest steepness in this stage.</summary>
    public double Steepest { get; private set; }

    public int Dimension => plain.Dimension;

    public double Mu => plain.Mu;

    public double L => plain.L;

    public int MemoryLength => 1 + StageNumbers.Count + _secants.Memory.Sum(vector => vector.Length);

    /// <summary>The objective that a runtime takes the gradients of a method from.</summary>
    public static IObjective Of(IObjective objective, LinearMethod method) =>
        method.Adaptation is { } adaptation && objective is not StagedObjective ? new StagedObjective(objective, adaptation) : objective;

    /// <summary>The objective that the user gave.</summary>
    public static IObjective PlainOf(IObjective objective) => (objective as StagedObjective)?.Plain ?? objective;

    public double Value(ReadOnlySpan<double> x) => plain.Value(x);

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        if (!Stage!.IsCutBy(Steepest))
        {
            _secants.Differentiate(plain, x, draw, gradient, mayOverflow: true);
            Steepest = Math.Max(Steepest, Stage.SteepnessOf(_secants.Take(x, gradient)));
        }
        if (Stage.IsCutBy(Steepest))
            gradient.Clear();
    }

    /// <summary>
    /// The preconditioned gradient at a common point, padded, and the <see cref="Adaptation.Tally"/> there. The next secant begins there.
    /// </summary>
    /// <param name="x">The point, padded.</param>
    /// <param name="mayOverflow">Whether the point has yet to be accepted.</param>
    /// <param name="scales">The scales of the coordinates so far.</param>
    public (double[] Gradient, double[] Tally) MeasureAt(double[] x, bool mayOverflow, double[] scales)
    {
        double[] gradient = LongVectors.New(x.Length);
        _secants.Differentiate(plain, x, 0, gradient, mayOverflow);
        _secants.Take(x, gradient);
        return (gradient, adaptation.Tally(Adaptation.ValueOf(plain, x), gradient, _secants.PlainGradient, scales));
    }

    public void Begin(AdaptiveStage stage)
    {
        Stage = stage;
        Steepest = 0;
    }

    /// <summary>Writes all that it remembers but the stage, which the nodes have in common.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(Steepest);
        foreach (double[] vector in _secants.Memory)
            to.Write(MemoryMarshal.AsBytes(vector.AsSpan()));
    }

    /// <summary>Reads that again. <paramref name="stageOf"/> gives the stage, which earlier checkpoints have after the secant.</summary>
    public void Load(BinaryReader from, Func<BinaryReader, AdaptiveStage?> stageOf)
    {
        Steepest = from.ReadDouble();
        Stage = stageOf(from);
        foreach (double[] vector in _secants.Memory)
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(vector.AsSpan()));
    }

    public void Save(Span<double> memory)
    {
        memory[0] = Steepest;
        StageNumbers.ToArray(Stage).CopyTo(memory[1..]);
        memory = memory[(1 + StageNumbers.Count)..];
        foreach (double[] vector in _secants.Memory)
        {
            vector.CopyTo(memory);
            memory = memory[vector.Length..];
        }
    }

    public void Load(ReadOnlySpan<double> memory)
    {
        Steepest = memory[0];
        Stage = StageNumbers.Of(memory[1..]);
        memory = memory[(1 + StageNumbers.Count)..];
        foreach (double[] vector in _secants.Memory)
        {
            memory[..vector.Length].CopyTo(vector);
            memory = memory[vector.Length..];
        }
    }
}
