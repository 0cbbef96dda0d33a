using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Optimizers;
using TorchSharp;

namespace Gossip.Torch.Devices;

/// <summary>The built-in <see cref="LocalOptimizer"/>s for flat tensors, with the same formulas and the same rows of state.</summary>
internal static class OptimizerOnDevice
{
    public static bool Knows(LocalOptimizer optimizer) => optimizer is Sgd or Momentum or Adam or AdamW or DiffGrad;

    /// <summary>Takes step number t, from 1 on, along g. It changes x and the rows.</summary>
    public static void Step(LocalOptimizer optimizer, double η, int t, torch.Tensor x, torch.Tensor g, torch.Tensor[] rows)
    {
        switch (optimizer)
        {
            case Sgd:
                x.Add(-η, g);
                break;
            case Momentum momentum:
                x.Add(-η, rows[0].Scale(momentum.Beta).Add(1, g));
                break;
            case Adam adam:
                Adaptive(adam.Beta1, adam.Beta2, adam.Epsilon, null);
                break;
            case AdamW adam:
                x.Scale(Math.Max(0, 1 - η * adam.WeightDecay));
                Adaptive(adam.Beta1, adam.Beta2, adam.Epsilon, null);
                break;
            case DiffGrad adam:
                Adaptive(adam.Beta1, adam.Beta2, adam.Epsilon, (rows[2] - g).abs_().sigmoid_());
                rows[2].copy_(g);
                break;
        }

        void Adaptive(double β1, double β2, double ε, torch.Tensor? friction)
        {
            using Scalar share = 1 - β2;
            using Scalar floor = ε;
            using Scalar size = -η / (1 - Math.Pow(β1, t));
            torch.Tensor m = rows[0].Scale(β1).Add(1 - β1, g);
            torch.Tensor v = rows[1].Scale(β2).addcmul_(g, g, share);
            torch.Tensor root = v.Times(1 / (1 - Math.Pow(β2, t))).sqrt_().add_(floor, Sums.One);
            x.addcdiv_(friction is null ? m : friction * m, root, size);
        }
    }
}
