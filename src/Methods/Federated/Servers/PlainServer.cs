using Gossip.Core;

namespace Gossip.Methods.Federated.Servers;

/// <summary>x ← x + ηD.</summary>
[Choice("plain", "adds server-step-size times the aggregated update")]
internal sealed record PlainServer : ServerOptimizer
{
    /// <inheritdoc/>
    protected override int Rows => 0;

    /// <inheritdoc/>
    protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows) => Vectors.Add(rate, displacement, model);
}
