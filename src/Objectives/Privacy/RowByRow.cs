using System.Buffers;
using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Privacy;

/// <summary>Clips any finite sum, with a whole gradient for each row.</summary>
/// <param name="f">The sum.</param>
internal sealed class RowByRow(IFiniteSum f) : IClippedRows
{
    /// <inheritdoc/>
    public int Rows => f.Rows;

    /// <summary>The rows of an objective, by its own faster way where it has one; null where it has no rows.</summary>
    public static IClippedRows? Of(IObjective objective) => (DeviceObjective.Behind(objective) ?? WeightedRows.Split(Minibatch.WholeOf(objective)).Plain) switch
    {
        IClippedRows own => own.Rows > 0 ? own : null,
        IFiniteSum sum => new RowByRow(sum),
        _ => null,
    };

    /// <inheritdoc/>
    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        double[] room = ArrayPool<double>.Shared.Rent(sum.Length);
        Span<double> one = room.AsSpan(0, sum.Length);
        for (int k = 0; k < rows.Length; k++)
        {
            one.Clear();
            f.AddRowGradients(x, rows.Slice(k, 1), 1, one);
            Clipping.Add(one, clip, sum);
        }
        ArrayPool<double>.Shared.Return(room);
    }
}
