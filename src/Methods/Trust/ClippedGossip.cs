using Gossip.Core;

namespace Gossip.Methods.Trust;

/// <summary>
/// What a node hears of its neighbours, and takes of it: xᵢ ← xᵢ + Σⱼ wᵢⱼ shorten(xⱼ − xᵢ, τ) (He, Karimireddy and Jaggi, 2022).
/// Vectors are padded. For one thread; it allocates only when a node has more neighbours than any before.
/// </summary>
/// <param name="distrust">The lies and τ.</param>
/// <param name="dimension">d.</param>
internal sealed class ClippedGossip(Distrust distrust, int dimension)
{
    private readonly HonestDifferences _honest = new(dimension);
    private readonly List<(int Sender, double Weight)> _heard = [];
    private readonly List<double[]> _differences = [];

    /// <summary>Replaces the sender's message less the receiver's by what the sender says of it. In a pair, a liar sees only these two.</summary>
    public void Tell(int sender, int receiver, Span<double> difference)
    {
        if (distrust.Lies(sender) && !distrust.Lies(receiver)) distrust.Attack!.Tell(difference[..dimension], _honest.Begin(withReceiver: true).Add(difference), receiver);
    }

    /// <summary>Shortens one difference to a fixed τ, if there is one.</summary>
    public void Clip(Span<double> difference)
    {
        if (double.IsFinite(distrust.Clip)) Clipping.Shorten(difference, distrust.Clip);
    }

    /// <summary>Collects the true message of one neighbour of a round.</summary>
    public void Hear(int sender, double weight, ReadOnlySpan<double> theirs, ReadOnlySpan<double> own)
    {
        if (_heard.Count == _differences.Count) _differences.Add(new double[own.Length]);
        Vectors.Combine(theirs, -1, own, _differences[_heard.Count]);
        _heard.Add((sender, weight));
    }

    /// <summary>Adds the weighted differences that were collected, as the liars tell them and clipped.</summary>
    public void AddTo(int receiver, Span<double> sum)
    {
        _honest.Begin(withReceiver: true);
        for (int k = 0; k < _heard.Count; k++)
            if (distrust.Attack?.Has(_heard[k].Sender) == false) _honest.Add(_differences[k]);
        double longest = 0, second = 0;
        for (int k = 0; k < _heard.Count; k++)
        {
            if (distrust.Lies(_heard[k].Sender) && !distrust.Lies(receiver)) distrust.Attack!.Tell(_differences[k].AsSpan(0, dimension), _honest, receiver);
            double length = double.MinNumber(Vectors.Norm(_differences[k]), double.MaxValue);
            (longest, second) = (Math.Max(longest, length), Math.Max(second, Math.Min(longest, length)));
        }
        double τ = !double.IsNaN(distrust.Clip) ? distrust.Clip : _heard.Count > 1 ? second : longest;
        for (int k = 0; k < _heard.Count; k++)
        {
            if (double.IsFinite(τ)) Clipping.Shorten(_differences[k], τ);
            Vectors.Add(_heard[k].Weight, _differences[k], sum);
        }
        _heard.Clear();
    }
}
