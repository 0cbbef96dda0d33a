using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>A rule that keeps whole vectors beside the model, all zero before the first round.</summary>
public abstract record ServerOptimizer : ServerRule
{
    /// <summary>How many vectors it keeps.</summary>
    protected abstract int Rows { get; }

    /// <inheritdoc/>
    public override IServerStep Start(double rate, ReadOnlySpan<double> model, int dimension) => new AtWork(this, rate, model.Length);

    /// <summary>Takes a round's displacement into the model. Allocates nothing.</summary>
    /// <param name="rate">η_g.</param>
    /// <param name="displacement">D, padded.</param>
    /// <param name="model">x, padded.</param>
    /// <param name="rows">What it keeps, row after row, each as long as x.</param>
    protected abstract void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows);

    private sealed class AtWork(ServerOptimizer rule, double rate, int length) : IServerStep
    {
        private readonly AlignedBuffer _rows = new((long)rule.Rows * length);

        private Span<double> Rows => _rows.Slice(0, rule.Rows * length);

        public void Take(Span<double> displacement, Span<double> model)
        {
            // schedules are played without a model
            if (length > 0) rule.Step(rate, displacement, model, Rows);
        }

        public void Save(BinaryWriter to) => to.Write(MemoryMarshal.AsBytes(Rows));

        public void Load(BinaryReader from) => from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Rows));

        public void Dispose() => _rows.Dispose();
    }
}
