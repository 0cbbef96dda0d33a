using Gossip.Core;

namespace Gossip.Methods.Federated.Optimizers;

/// <summary>The program that serves the clients' objectives takes the steps of a local round itself.</summary>
[Choice("program", "the steps of your own program (loss: process)")]
internal sealed record ProgramOptimizer : LocalOptimizer
{
    /// <inheritdoc/>
    public override int Rows => StateRows;

    /// <summary>The vectors of the program's state that a client keeps.</summary>
    internal int StateRows { get; init; }

    /// <summary>Not to be asked for.</summary>
    public override void Step(double rate, int step, Span<double> x, ReadOnlySpan<double> g, Span<double> rows) =>
        throw new InvalidOperationException("the program takes all steps of a local round at once");
}
