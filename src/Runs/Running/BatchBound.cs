using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Running;

/// <summary>The largest step size that an experiment's batches bear, next to the one it has.</summary>
/// <param name="Batch">Rows of a batch.</param>
/// <param name="Rate">The largest step size at which batches are stable at every node by itself.</param>
/// <param name="IsExact">Whether it is exact; else larger ones may be stable too.</param>
internal sealed record BatchBound(int Batch, double Rate, bool IsExact)
{
    /// <summary>The bound of a problem's batches; null where gradients are exact, or nothing is known of single rows.</summary>
    public static BatchBound? Of(Problem problem) => problem.StableRate is ({ } rate, { } isExact)
        ? new(problem.Objectives.OfType<Minibatch>().First().Batch, rate, isExact)
        : null;

    /// <summary>Whether a method's given step size is above. Defaults never are.</summary>
    public bool IsBelow(GossipOptions method) => method.StepSize > Rate;

    /// <inheritdoc/>
    public override string ToString() => $"{(IsExact ? "" : "at least ")}{NumberFormat.Number(Rate)} for batches of {Batch} {(Batch == 1 ? "row" : "rows")}";

    /// <summary>What may help a run that diverged, in brackets: the largest stable step, unless it was smaller already.</summary>
    /// <param name="problem">What it minimised.</param>
    /// <param name="step">The step size that it had.</param>
    /// <param name="otherwise">What may help where batches are not the cause.</param>
    public static string Advice(Problem problem, double step, string otherwise) =>
        Of(problem) is not { } bound || !(step > bound.Rate) ? otherwise
        : problem.Nodes == 1 ? $" (the largest stable step size is {bound})"
        : $" (the largest stable step size of a single node is {bound}; nodes that average may bear more)";
}
