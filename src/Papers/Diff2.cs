using Gossip.Core;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Objectives;

namespace Gossip.Papers;

/// <summary>
/// Private differences of gradients (Murata and Suzuki, <i>DIFF2</i>, ICML 2023). With means over the rows of each client, weighted by pᵢ:
/// <code>
/// r mod T = 0:  v ← mean shorten(∇φ(x_r), C₁) + C₁σ₁z
/// else:         v ← v + mean shorten(∇φ(x_r) − ∇φ(x_r−1), c) + cσ₂z,  c = C₂|x_r − x_r−1|,  σ₂² = σ₁²T/(u − 1)
/// x ← x − η(v + l2·x)
/// </code>
/// C₁ is <c>privacy.clip</c>, and σ₁ = σ max pᵢ/mᵢ with σ of the account. Without privacy there is neither C₁ nor noise.
/// </summary>
[Choice("diff2", "a trusted server adds noise to clipped differences of gradients; with privacy (Murata and Suzuki, 2023)")]
internal sealed record Diff2(
    [Key("the rounds from one whole gradient to the next; 1 is private gradient descent", Least = 1)] int Every = 10,
    [Key("the largest length of a row's difference of gradients, in lengths of the last step; default 1 with privacy, else none", Above = 0, Most = 1e12, Without = "every: 1")] double? DifferenceClip = null,
    [Key("the authors' u: whole gradients spend about 1/u of the privacy", Above = 1, Without = "every: 1")] double Split = 1.25,
    [Key("replaced: epsilon covers one changed row, as in the paper | removed: one row that is there or not, as in other runs, with half the noise", Words = "replaced | removed")] string Row = "replaced") : Protocol
{
    /// <inheritdoc/>
    public override bool SendsGradients => true;

    /// <inheritdoc/>
    public override bool IsPrivate => true;

    /// <summary>σ₂²/σ₁².</summary>
    private double Louder => Every / (Split - 1);

    /// <inheritdoc/>
    public override double Releases(long rounds)
    {
        long restarts = (rounds + Every - 1) / Every;
        return (Row == "replaced" ? 4 : 1) * (restarts + (rounds - restarts) / Louder);
    }

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(FedAvg method, ProtocolFacts facts)
    {
        if (method.Sampling is not (null or SamplingKind.All)) yield return new("method.sampling", "all: diff2 adds up the differences of all clients");
        if (method.Weights is not UnbiasedWeights) yield return new("method.aggregation-weights", "unbiased: the noise of diff2 is made for clients.weights");
    }

    /// <inheritdoc/>
    public override ProtocolRun Start(ProtocolFacts facts) => new AtWork(this, facts);

    private sealed class AtWork : ProtocolRun
    {
        private readonly Diff2 _rule;
        private readonly double[] _v, _before;
        private readonly double[][] _row;
        private readonly double _σ1;

        public AtWork(Diff2 rule, ProtocolFacts facts) : base(facts)
        {
            (_rule, _v, _before, _row) = (rule, Keep(facts.Length), Keep(facts.Length), [.. facts.Objectives.Select(_ => new double[facts.Length])]);
            _σ1 = (facts.Privacy?.Sigma ?? 0) * facts.Importance.Select((p, i) => p / facts.Rows(i).Rows).Max();
        }

        private bool Restarts => Round % _rule.Every == 0;

        public override void Gradient(int client, ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            (IFiniteSum f, double[] g, double c) = (Facts.Rows(client), _row[client], Clip(x));
            gradient.Clear();
            for (int r = 0; r < f.Rows; r++)
            {
                Array.Clear(g);
                f.AddRowGradients(x, [r], 1, g);
                if (!Restarts) f.AddRowGradients(_before, [r], -1, g);
                Clipping.Add(g, c, gradient);
            }
            Vectors.Scale(1.0 / f.Rows, gradient);
        }

        public override void Close(ReadOnlySpan<double> x, Span<double> displacement)
        {
            (double η, IFiniteSum f) = (Facts.Local.Rate, Facts.Rows(0));
            if (Restarts) Array.Clear(_v);
            else FurtherGradients += Facts.Clients;
            Vectors.Add(-1 / η, displacement, _v);
            Facts.Privacy?.Secret!.Add(Round, Clip(x) * _σ1 * (Restarts ? 1 : Math.Sqrt(_rule.Louder)), _v.AsSpan(0, f.Dimension));
            x.CopyTo(_before);
            bool isSpent = _rule.Releases(Round + 1) > Facts.Privacy?.Limit;
            for (int k = 0; k < _v.Length; k++) displacement[k] = isSpent ? 0 : -η * (_v[k] + f.L2 * x[k]);
        }

        private double Clip(ReadOnlySpan<double> x) =>
            (Restarts ? Facts.Privacy?.Clip : (_rule.DifferenceClip ?? (Facts.Privacy is null ? null : 1)) * Math.Sqrt(Vectors.SquaredDistance(x, _before))) ?? double.PositiveInfinity;
    }
}
