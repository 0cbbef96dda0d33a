using Gossip.Runs.Running;

namespace Gossip.Torch.Tests;

/// <summary>Tests that read this process's counters, and therefore run alone.</summary>
[Collection(nameof(Alone))]
public abstract class OnTheStandIn : IDisposable
{
    protected OnTheStandIn()
    {
        StandIn.SkipIfMissing();
        Libtorch.Failure.ShouldBeNull();
        Lab = new();
    }

    private protected Lab Lab { get; }

    public void Dispose()
    {
        (StandIn.Counters.Capacity, StandIn.Counters.Noise, StandIn.Counters.Generators) = (1L << 60, 0, 0);
        StandIn.Counters.Zeros = 0;
        StandIn.Counters.ProductMicroseconds = 0;
        StandIn.Counters.Hung = 0;
        Lab.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>The model and the summary of an experiment on a device.</summary>
    private protected (double[] Model, Setup Setup) Train(string yaml, string device, params string[] changes)
    {
        Experiments.Experiment experiment = Experiments.Experiment.Parse(
            Paper.Of(yaml),
            Lab["experiment.yaml"],
            [$"problem.device={device}", .. changes]
        );
        using Setup setup = Runs.Running.Setup.Of(experiment, new() { Predicts = false });
        using Runnable run = setup.Begin();
        run.Advance(run.End);
        return ([.. run.Result], setup);
    }

    private protected static double Difference(double[] found, double[] expected) =>
        Made.Distance(found, expected) / Made.Distance(expected, new double[expected.Length]);

    [CollectionDefinition(nameof(Alone), DisableParallelization = true)]
    public sealed class Alone;
}
