using Gossip.Objectives;

namespace Gossip.Methods.Federated.Optimizers;

/// <summary>Rows on a device that can take several steps there, with one upload and one download of the model.</summary>
internal interface IStepsOnDevice
{
    /// <summary>Whether the device takes the steps of this optimizer.</summary>
    bool Takes(LocalOptimizer optimizer);

    /// <summary>Takes the steps of a plan.</summary>
    /// <param name="plan">The steps.</param>
    /// <param name="batches">Draws each step's rows; null takes all rows.</param>
    /// <param name="x">The model, padded, which is changed.</param>
    /// <param name="state">The optimizer's rows, which are changed; empty where they begin at zero and are forgotten.</param>
    /// <param name="mean">Takes the mean of the objective's own gradients; empty where nobody needs it.</param>
    void Take(StepPlan plan, Minibatch? batches, Span<double> x, Span<double> state, Span<double> mean);
}
