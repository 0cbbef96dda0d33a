using Gossip.Core;
using Gossip.Methods.Federated.Optimizers;

namespace Gossip.Methods.Federated;

/// <summary>What a client does with the model it receives: K steps of an optimizer on its own objective.</summary>
public sealed record LocalUpdate
{
    /// <summary>K, or the most of any client where <see cref="StepsEach"/> says it of each.</summary>
    public int Steps { get; init; } = 1;

    /// <summary>Kᵢ; null where all clients take as many steps.</summary>
    public IReadOnlyList<int>? StepsEach { get; init; }

    /// <summary>How many steps a client takes in a local round.</summary>
    public int StepsOf(int client) => StepsEach?[client] ?? Steps;

    /// <summary>η_l, the step size.</summary>
    public required double Rate { get; init; }

    /// <summary>The factor on η_l, taken when a client receives its model; null for constant steps.</summary>
    public StepSchedule? Schedule { get; init; }

    /// <summary>η_l in a local round that begins at a time, and usually lasts so long.</summary>
    public double RateAt(double time, double duration) => Rate * (Schedule?.Over(time, duration) ?? 1);

    /// <summary>s, the share of the way to its optimum that a local round goes on a parabola of curvature <paramref name="l"/>; 1 where that is not known.</summary>
    internal double Share(double l) => Optimizer is Sgd && Rate * l < 1 ? 1 - Math.Pow(1 - Rate * l, Steps) : 1;

    /// <summary>How batches grow; null where they do not. Only for minibatches and cohorts of one server, in virtual time.</summary>
    public BatchGrowth? Growth { get; init; }

    /// <summary>How a gradient becomes a step.</summary>
    public LocalOptimizer Optimizer { get; init; } = new Sgd();

    /// <summary>Whether the optimizer's state stays with the client; else it begins at zero in every local round.</summary>
    public bool KeepsState { get; init; }

    /// <summary>What keeps a client near the model it received.</summary>
    public LocalCorrection Correction { get; init; } = LocalCorrection.None;

    /// <summary>How many gradients a step takes.</summary>
    public int GradientsEach => Correction.GradientsEach * Optimizer.GradientsEach;

    /// <summary>Longer gradients are shortened to this norm.</summary>
    public double Clip { get; init; } = double.PositiveInfinity;

    /// <summary>Numbers that a client keeps from one local round to the next: its correction's controls and ĝ, its optimizer's rows, and how many steps these have seen.</summary>
    /// <param name="length">The padded length of a model.</param>
    public int MemoryLength(int length) => (Correction.HasControls ? 2 * length : 0) + (Correction.Remembers ? length : 0) + (KeepsState ? Optimizer.Rows * length + Padding.Lanes : 0);
}
