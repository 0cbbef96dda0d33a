using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.InCluster;

namespace Gossip.Experiments.Tests;

/// <summary>When the members of a fit change, a pass is given up, and still runs beside the first pass of the next round.</summary>
public sealed class Passes_that_overlap
{
    [Fact]
    public async Task Give_the_sums_of_a_pass_that_runs_alone()
    {
        using Bench bench = new("problem: { data: rows.csv, loss: least-squares }\ngraph: path:2\nmethod: newton");
        Random random = new(1);
        bench.Write("rows.csv", Enumerable.Range(0, 4000).Select(_ => Enumerable.Range(0, 30).Select(_ => random.NextDouble()).ToArray()));
        FitSetup fit = (FitSetup)NodeSetup.Of(bench.Read(), "0-1", "--nodes").InLobby!;
        SumRequest request = new(new double[fit.Dimension], Wanted.Gradient | Wanted.Hessian);
        double[] alone = Pass();

        int[] wrong = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => CountWrongPasses()));

        wrong.ShouldAllBe(count => count == 0);

        double[] Pass() => FitParts.Total(fit.Parts.Answers(request, threads: 1));

        Task<int> CountWrongPasses() => Task.Run(() => Enumerable.Range(0, 100).Count(_ => !Pass().SequenceEqual(alone)));
    }
}
