using Gossip.Core;
using Gossip.Experiments.Trust;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Made-up rows, each put in by a coin. The gradient of one that is in is far longer than the clip, and lies along a coordinate of its own.</summary>
internal sealed class Canaries(bool[] isIn, double clip) : IFiniteSum
{
    public int Rows => isIn.Length;

    public int Dimension => isIn.Length;

    public double L2 => 0;

    public double Mu => 0;

    public double L => 0;

    private double Length => 1000 * clip;

    /// <summary>One of them alone, as a client.</summary>
    public Canaries Only(int canary) => new([.. isIn.Select((there, k) => there && k == canary)], clip * Rows);

    public double Value(ReadOnlySpan<double> x) => x[..Rows].ToArray().Where((_, k) => isIn[k]).Sum() * Length / Rows;

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        for (int k = 0; k < Rows; k++) gradient[k] = isIn[k] ? Length / Rows : 0;
    }

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        foreach (int k in rows) gradient[k] += isIn[k] ? scale * Length : 0;
    }

    /// <summary>The planted <see cref="AuditFault.ClipOfMean"/>.</summary>
    internal sealed class ClippedAsOne(Canaries canaries) : IClippedRows
    {
        public int Rows => canaries.Rows;

        public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
        {
            canaries.AddRowGradients(x, rows, 1, sum);
            Clipping.Shorten(sum, clip * rows.Length);
        }
    }
}
