using System.Runtime.InteropServices;
using Gossip.Torch;
using TorchSharp;

namespace Gossip.Peers;

/// <summary>How good a <see cref="TrainingModule"/> is on some rows, in evaluation mode.</summary>
/// <param name="Loss">The mean loss, with the l2 penalty of the rows.</param>
/// <param name="Accuracy">The share of rows that are classified rightly; NaN for a module that returns losses.</param>
/// <param name="Confusion">The rows by known and predicted class, row-major; empty without classes, and for more than a report shows.</param>
internal sealed record ModuleScore(double Loss, double Accuracy, double[] Confusion)
{
    private const int MostClasses = 100;

    /// <summary>Scores a module. Rows on another device visit the module's, part by part.</summary>
    public static ModuleScore Of(TrainingModule module, TorchRows rows, CancellationToken stop)
    {
        double[] confusion = NoConfusion(rows);
        (double loss, double right) = (0, rows is TorchObjective ? 0 : double.NaN);
        rows.Look(module.Evaluating(), Add);
        return new(loss / rows.Rows + Penalty(module, rows.L2), right / rows.Rows, confusion);

        void Add(torch.Tensor outputs, torch.Tensor targets)
        {
            stop.ThrowIfCancellationRequested();
            loss += rows.Sum(outputs, targets).item<float>();
            if (rows is not TorchObjective)
                return;
            foreach ((long known, long predicted) in Numbers(targets).Zip(Numbers(outputs.argmax(1))))
            {
                right += known == predicted ? 1 : 0;
                if (confusion.Length > 0)
                    confusion[known * rows.Network.Classes + predicted]++;
            }
        }
    }

    /// <summary>A <see cref="Confusion"/> that has counted no rows.</summary>
    public static double[] NoConfusion(TorchRows rows) =>
        new double[rows is TorchObjective { Classes: <= MostClasses and var classes } ? classes * classes : 0];

    private static double Penalty(TrainingModule module, double l2)
    {
        using DisposeScope scope = torch.NewDisposeScope();
        return l2 == 0 ? 0 : l2 / 2 * module.Weights.dot(module.Weights).item<float>();
    }

    private static long[] Numbers(torch.Tensor classes) => MemoryMarshal.Cast<byte, long>(classes.cpu().bytes).ToArray();
}
