using Gossip.Objectives;
using Gossip.Objectives.Losses;
using TorchSharp;
using Formula = System.Func<TorchSharp.torch.Tensor, TorchSharp.torch.Tensor, TorchSharp.torch.Tensor>;

namespace Gossip.Torch.LinearLosses;

/// <summary>A built-in loss φ(t; b) for tensors. Predictions t and targets b are [m, C]; softmax has its classes as indicators.</summary>
/// <param name="Value">φ, whose sum over the outputs is a row's loss.</param>
/// <param name="Slope">φ′.</param>
/// <param name="Curvature">The diagonal of φ″.</param>
internal sealed record LossFormulas(Formula Value, Formula Slope, Formula Curvature)
{
    /// <summary>The formulas of a loss; null for a loss of a plug-in.</summary>
    public static LossFormulas? Of(RowsLoss loss) =>
        loss switch
        {
            SquareLoss or MultiOutputLoss => new(
                (t, b) => (t - b).square(),
                (t, b) => (t - b).Times(2),
                (t, _) => torch.ones_like(t).Times(2)
            ),
            LogisticLoss => new(
                (t, b) => -torch.nn.functional.logsigmoid(b * t),
                (t, b) => -b * (-b * t).sigmoid(),
                (t, _) => t.sigmoid() * (-t).sigmoid()
            ),
            SoftmaxLoss => new((t, b) => -b * t.log_softmax(1), (t, b) => t.softmax(1) - b, (t, _) => Variance(t.softmax(1))),
            Poisson => new((t, b) => t.exp() - b * t, (t, b) => t.exp() - b, (t, _) => t.exp()),
            SquaredHinge => new(
                (t, b) => Shortfall(t, b).square(),
                (t, b) => (b * Shortfall(t, b)).Times(-2),
                (t, b) => Shortfall(t, b).sign().Times(2)
            ),
            Huber { Delta: var δ } => new(
                (t, b) => Clamp(t - b, δ) * (t - b - Clamp(t - b, δ).Times(0.5)),
                (t, b) => Clamp(t - b, δ),
                (t, b) => Clamp(t - b, δ).eq(t - b).to(t.dtype)
            ),
            _ => null,
        };

    /// <summary>The logistic loss of a proportion y, whose target is 2y − 1.</summary>
    public static LossFormulas OfProportions { get; } =
        new(
            (t, b) => -(Share(b) * torch.nn.functional.logsigmoid(t)).Plus(Share(-b) * torch.nn.functional.logsigmoid(-t)),
            (t, b) => Share(-b) * t.sigmoid() - Share(b) * (-t).sigmoid(),
            (t, _) => t.sigmoid() * (-t).sigmoid()
        );

    /// <summary>(1 + b)/2.</summary>
    public static torch.Tensor Share(torch.Tensor b) => b.add(Sums.One, Sums.One).Times(0.5);

    private static torch.Tensor Variance(torch.Tensor p) => p - p * p;

    /// <summary>max(0, 1 − bt).</summary>
    private static torch.Tensor Shortfall(torch.Tensor t, torch.Tensor b) => (-b * t).add(Sums.One, Sums.One).relu();

    private static torch.Tensor Clamp(torch.Tensor r, double δ)
    {
        using Scalar least = -δ;
        using Scalar most = δ;
        return r.clamp(least, most);
    }
}
