using Gossip.Core;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Papers.Tests;

public sealed class Bilevel_methods : IDisposable
{
    private readonly Bench _bench = new("problem: { loss: least-squares }\ngraph: ring:16\nrecord: { state: true, every: 500 }");

    /// <summary>A greater penalty would leave lv-hba less bias, but it takes as many times more rounds.</summary>
    [Theory]
    [InlineData("linear", "linear-learned-40", "{ name: bo-rep, upper-step-size: 0.005, period: 4 }", 1, 2500, 0.03)]
    [InlineData("logistic", "logistic-learned-20", "{ name: bo-rep, upper-step-size: 0.005, period: 4 }", 0.1, 2000, 0.03)]
    [InlineData("linear", "linear-learned-40", "lv-hba", 0, 1500, 0.012)]
    [InlineData("logistic", "logistic-learned-20", "{ name: lv-hba, penalty: 2 }", 0, 2000, 0.04)]
    public void Find_the_weight_that_validates_best(string data, string best, string method, double l2, int rounds, double within)
    {
        Run(data, $"method={method}", $"problem.l2={l2}", $"stop.time={rounds}");
        (_bench.Column("metrics.csv", "learned_l2")[0], _bench.Column("metrics.csv", "learned_l2")[^1]).ShouldBe((l2, State("l2")[0]));
        (State("l2")[0] / Reference.Number(Reference.Rows("papers", "hypergradient.csv").Single(row => row["loss"] == best)["l2"])).ShouldBe(1, within);
    }

    /// <summary>Exact Newton solutions put the best weight at 4e-5. A model needs some 100,000 rounds to follow it there.</summary>
    [Fact]
    public void Bo_rep_does_not_run_ahead_of_its_model()
    {
        _bench.Run($"problem={{ data: {Repository.PathOf("examples/data/breast_cancer.csv")}, loss: logistic, l2: 0.1, standardise: true, bias: true, test: 0.2 }}", "graph=ring:8", "method=bo-rep", "stop.time=2000");
        State("l2")[0].ShouldBeInRange(4e-5, 0.01);
    }

    [Fact]
    public void Bo_rep_follows_the_true_hypergradient()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "hypergradient.csv").Where(row => row["loss"] == "linear"))
        {
            Run("linear", "method={ name: bo-rep, beta: 0, warm-start: 199 }", $"problem.l2={row["l2"]}", "stop.time=200");
            (State("momentum")[0] / Reference.Number(row["hypergradient"])).ShouldBe(1, 1e-7);
        }
    }

    [Theory]
    [InlineData("bo-rep")]
    [InlineData("lv-hba")]
    public void Have_the_same_bits_on_actors(string method)
    {
        string[] changes = [$"method={method}", "problem.l2=0.1", "stop.time=40"];
        Run("linear", changes);
        double[][] sequential = _bench.Estimates();
        Run("linear", [.. changes, "runtime=actors"]);
        _bench.Estimates().ShouldBe(sequential);
    }

    [Theory]
    [InlineData("problem.batch=4", "exact gradients")]
    [InlineData("problem.l2=0", "above 0")]
    public void Refuse_what_they_cannot_do(string change, string cure) =>
        Should.Throw<InputException>(() => Run("linear", "method=bo-rep", "problem.l2=1", "stop.time=2", change)).Message.ShouldContain(cure);

    [Fact]
    public void A_sweep_has_the_weight_and_does_not_take_a_loss_for_an_error()
    {
        Sweep sweep = Sweep.Parse(Paper.Of($"experiment:\n  problem: {{ data: {Repository.Data("linear_n16_s0")}, l2: 0.1 }}\n"
            + $"  graph: ring:16\n  stop: {{ time: 4 }}\nsweep: {{ method: [extra, bo-rep] }}"), _bench["sweep.yaml"]);
        SweepRunner.Run(sweep, new() { Folder = _bench["out"] }).Outcome.ShouldContain("measure: loss");
        Reference.Rows(_bench["out"], "results.csv").Last()["learned_l2"].ShouldBe("0.1");
        File.ReadAllText(_bench["out/report.html"]).ShouldContain("its loss: ");
    }

    [Theory]
    [InlineData("bo-rep", "not the learned weight")]
    [InlineData("lv-hba", "check it with a sweep over problem.l2")]
    public void Say_beside_their_result_how_to_read_it(string method, string ending)
    {
        Run("linear", $"method={method}", "problem.l2=0.1", "stop.time=40");
        string outcome = Experiments.Running.Summary.FromJson(File.ReadAllText(_bench["out/summary.json"])).Outcome;
        outcome.ShouldContain($"learned-l2 {NumberFormat.Number(State("l2")[0])}; the loss has the initial problem.l2");
        outcome.ShouldEndWith(ending);
    }

    [Fact]
    public void A_choice_in_the_wrong_place_is_told_its_own() =>
        Should.Throw<InputException>(() => Run("linear", "method=frugal")).Message.ShouldEndWith("frugal belongs in method.local.optimizer");

    public void Dispose() => _bench.Dispose();

    private void Run(string data, params string[] changes) =>
        _bench.Run([$"problem.data={Repository.Data($"{data}_n16_s0")}", $"problem.loss={(data == "linear" ? "least-squares" : data)}", .. changes]);

    private double[] State(string row) => Reference.Numbers(File.ReadLines(_bench["out/state.csv"]).Select(line => line.Split(',', 4)).First(cells => cells[2] == row)[3]);
}
