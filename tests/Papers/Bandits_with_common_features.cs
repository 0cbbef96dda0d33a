using Gossip.Core;
using Gossip.Experiments.Running;

namespace Gossip.Papers.Tests;

/// <summary>What the nodes learn and count. <see cref="The_claims_of_the_papers"/> compares their regret with another simulation.</summary>
public sealed class Bandits_with_common_features : IDisposable
{
    private readonly Bench _bench = new(
        """
        problem: { loss: least-squares, data: tasks }
        graph: path:3
        method: { name: multitask-bandits, rank: 3, noise: 0.001 }
        stop: { time: 60 }
        record: { every: 30, state: true }
        """
    );

    public Bandits_with_common_features() => WriteTasks([1, 1, 1, 1, 1, 1, 1]);

    [Fact]
    public void Each_node_finds_its_own_weights_and_then_loses_nothing()
    {
        Summary run = _bench.Run();
        foreach ((int task, double[] x) in _bench.Estimates().Index())
            x.ShouldBe(Weights(task), 0.002);
        double[] regret = _bench.Column("metrics.csv", "bandit_regret");
        regret[1].ShouldBeGreaterThan(0);
        regret[2].ShouldBe(regret[1], 0.01);
        regret[2].ShouldBe(State("regret_1").Average(row => row[0]), 1e-9);
        _bench.Run("runtime=actors").Digest.ShouldBe(run.Digest);
    }

    [Fact]
    public void The_units_of_features_and_rewards_change_no_play()
    {
        _bench.Run("method.noise=0.5");
        double regret = _bench.Column("metrics.csv", "bandit_regret")[^1];
        WriteTasks([1e4, 1e-3, 1, 20, 1e-2, 1, 1000]);
        _bench.Run("method.noise=500");
        _bench.Column("metrics.csv", "bandit_regret")[^1].ShouldBe(1000 * regret, 1e-3);
    }

    [Fact]
    public void Gossip_keeps_the_sum_of_the_residuals()
    {
        _bench.Run();
        for (int k = 0; k < 6; k++)
            State("sums_2").Average(row => row[k]).ShouldBe(State("residuals_2").Sum(row => row[k]), 1e-8);
    }

    [Theory]
    [InlineData("method.rank=7", "method.rank.*the 6 features")]
    [InlineData("problem.l2=0.1", "problem.l2.*method.noise")]
    [InlineData("problem.batch=4", "problem.batch")]
    [InlineData("problem.loss=rastrigin", "problem.loss.*least-squares")]
    public void Bad_input_is_refused_with_its_cure(string change, string message) =>
        Should.Throw<InputException>(() => _bench.Run(change)).Message.ShouldMatch(message);

    public void Dispose() => _bench.Dispose();

    private static double[] Weights(int task) => [0, 1 - task * 0.7, 0, 0.5, -0.3 - task, 0];

    /// <summary>Each column is multiplied by its unit.</summary>
    private void WriteTasks(double[] units)
    {
        for (int task = 0; task < 3; task++)
        {
            double[] weights = Weights(task);
            var arms = Enumerable.Range(1 + 180 * task, 180).Select(k => Two_layer_networks.Normal(k * k)).Chunk(6);
            var rows = arms.Select(arm => arm.Append(arm.Zip(weights, (a, w) => a * w).Sum()));
            _bench.Write($"tasks/{task}.csv", rows.Select(row => row.Zip(units, (value, unit) => value * unit).ToArray()));
        }
    }

    private IEnumerable<double[]> State(string row) =>
        File.ReadLines(_bench["out/state.csv"])
            .Select(line => line.Split(',', 4))
            .Where(cells => cells[2] == row)
            .Select(cells => Reference.Numbers(cells[3]));
}
