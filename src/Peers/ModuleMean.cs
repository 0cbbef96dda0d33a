using Gossip.Torch;
using TorchSharp;

namespace Gossip.Peers;

/// <summary>The mean of modules, formed on a device.</summary>
internal static class ModuleMean
{
    private static readonly Scalar s_minus = -1;

    /// <summary>Gives <paramref name="mean"/> the mean weights and statistics of some modules, and returns (1/n) Σ|xᵢ − x̄|² of the weights.</summary>
    public static double Take(TrainingModule mean, IReadOnlyList<TrainingModule> all)
    {
        Libtorch.StayOnThisThread();
        using IDisposable noGradients = torch.no_grad();
        Take(mean.Weights, all.Select(module => module.Weights));
        for (int k = 0; k < mean.Statistics.Length; k++)
            Take(mean.Statistics[k].Tensor, all.Select(module => module.Statistics[k].Tensor));
        return all.Average(module => SquaredDistance(mean.Weights, module.Weights));
    }

    /// <summary>A running mean. Numbers that are equal everywhere stay as they are, also the infinities of a mask.</summary>
    private static void Take(torch.Tensor mean, IEnumerable<torch.Tensor> all)
    {
        foreach ((int k, torch.Tensor each) in all.Index())
        {
            using DisposeScope scope = torch.NewDisposeScope();
            using Scalar share = 1.0 / (k + 1);
            torch.Tensor here = each.to(mean.device);
            if (k == 0)
                mean.copy_(here);
            else
                mean.add_(here.add(mean, s_minus).masked_fill_(here.eq(mean), Sums.Zero), share);
        }
    }

    private static double SquaredDistance(torch.Tensor mean, torch.Tensor x)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        torch.Tensor difference = x.to(mean.device).add(mean, s_minus);
        return difference.dot(difference).item<float>();
    }
}
