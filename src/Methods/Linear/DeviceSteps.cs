using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Objectives;

namespace Gossip.Methods.Linear;

/// <summary>A node's objective as something that takes local steps on its device.</summary>
internal sealed class DeviceSteps(IStepsOnDevice rows, Minibatch? batches)
{
    /// <summary>Null where the objective is on the CPU, is wrapped by a feature such as privacy, or the device lacks the optimizer.</summary>
    public static DeviceSteps? Of(IObjective objective, LocalOptimizer optimizer) =>
        ((objective as Minibatch)?.Full ?? objective) is IStepsOnDevice rows && rows.Takes(optimizer)
            ? new(rows, objective as Minibatch)
            : null;

    /// <summary>The same on a graph, where a gradient event must be a plain step of the first row, and nothing may happen between events.</summary>
    public static DeviceSteps? Of(IObjective objective, LinearMethod method)
    {
        int[] all = [.. Enumerable.Range(0, method.Rows.Length)];
        bool isPlain =
            method is { Flow: NoFlow, IsDual: false, Stages.IsEmpty: true }
            && all.All(r => method.Estimate[r] == (r == 0 ? 1 : 0) && (r == 0 || method.GradientGain[r] == 0))
            && all.All(r => all.All(c => method.GradientMatrix[r, c] == (r == c ? 1 : 0)));
        return isPlain ? Of(objective, new Sgd()) : null;
    }

    /// <summary>The step size of such a method at a time.</summary>
    public static double RateOf(LinearMethod method, double time) => -method.GradientGain[0] * (method.Schedule?.At(time) ?? 1);

    /// <summary>See <see cref="IStepsOnDevice.Take"/>.</summary>
    public void Take(StepPlan plan, Span<double> x, Span<double> state = default, Span<double> mean = default) =>
        rows.Take(plan, batches, x, state, mean);
}
