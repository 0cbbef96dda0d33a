using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>
/// Nesterov's momentum for asynchronous clients (Liu et al., "Asynchronous local-SGD training for language modeling", 2024):
/// <code>
/// every round:   s += D,  x += ηD
/// every N-th:    b ← βb + s,  s ← 0,  x += ηβb
/// </code>
/// </summary>
/// <param name="Every">N.</param>
/// <param name="Beta">β.</param>
[Choice("delayed-nesterov", "Nesterov's momentum that changes rarely, for asynchronous clients (Liu et al., 2024)")]
internal sealed record DelayedNesterov(
    [Key("rounds with updates between two steps of momentum: as many as the slowest client takes", Least = 1)] int Every = 4,
    [Key("the decay of the direction per step of momentum", Least = 0, Below = 1)] double Beta = 0.5) : ServerOptimizer
{
    /// <inheritdoc/>
    public override double UsualRate => 0.7;

    /// <inheritdoc/>
    public override double Lasting => Every / (1 - Beta);

    /// <inheritdoc/>
    public override MomentumLimit Limit => new(Beta, LooksAhead: true, Every);

    /// <summary>b, s, and one that begins with the count of rounds.</summary>
    protected override int Rows => 3;

    /// <inheritdoc/>
    protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
    {
        Span<double> b = rows[..model.Length], s = rows.Slice(model.Length, model.Length);
        Vectors.Add(1, displacement, s);
        Vectors.Add(rate, displacement, model);
        if (++rows[2 * model.Length] % Every != 0) return;
        Vectors.Combine(s, Beta, b, b);
        s.Clear();
        Vectors.Add(rate * Beta, b, model);
    }
}
