using Gossip.Core;

namespace Gossip.Papers.Tests;

public sealed class Adversarial_learning : IDisposable
{
    private readonly Bench _bench = new($$"""
        problem: { data: '{{Repository.Data("trust", "data_cancer.csv")}}', client-column: client, target: label, loss: logistic, l2: 0.1 }
        method: { name: fedavg, local: { steps: 3, step-size: 0.3 } }
        clients: { weights: uniform }
        stop: { rounds: 5 }
        record: { state: true, measures: [attacked-accuracy] }
        """);

    [Fact]
    public void Meets_the_reference_of_signed_steps()
    {
        foreach (Dictionary<string, string> row in Reference.Rows("papers", "adversarial.csv"))
        {
            _bench.Run($"problem.perturbation={{ kind: adversarial, radius: {row["eps"]}, step-size: {row["alpha"]}, steps: {row["J"]} }}", $"stop.rounds={row["round"]}");
            _bench.Estimates()[0].ShouldBe([.. Enumerable.Range(1, 6).Select(k => Reference.Number(row[$"x{k}"]))], 1e-12);
        }
    }

    [Theory]
    [InlineData("inf")]
    [InlineData("2")]
    public void Counts_the_rows_that_no_input_within_the_radius_turns(string norm)
    {
        _bench.Run($"problem.perturbation={{ kind: adversarial, radius: 0.3, norm: {norm} }}", "problem.bias=true");
        double[] x = _bench.Estimates()[0];
        double lost = 0.3 * (norm == "2" ? Math.Sqrt(x[..6].Sum(w => w * w)) : x[..6].Sum(Math.Abs));
        double expected = Reference.Rows("trust", "data_cancer.csv").GroupBy(row => row["client"])
            .Average(rows => rows.Average(row => Reference.Number(row["label"]) * (x[6] + Enumerable.Range(0, 6).Sum(k => x[k] * Reference.Number(row[$"x{k + 1}"]))) > lost ? 1.0 : 0));
        _bench.Column("metrics.csv", "attacked_accuracy")[^1].ShouldBe(expected, 1e-9);
    }

    /// <summary>Softmax of two classes is the logistic model of the difference of its rows, which moves twice as fast.</summary>
    [Theory]
    [InlineData("inf")]
    [InlineData("2")]
    public void Steps_of_a_network_find_the_closed_form(string norm)
    {
        string[] both = [$"problem.perturbation={{ kind: adversarial, radius: 0.2, norm: {norm} }}", "problem.l2=0.5", "stop.rounds=25", "method.local.steps=1"];
        _bench.Run([.. both, "problem.bias=true", "method.local.step-size=0.6"]);
        (double loss, double accuracy) = (_bench.Column("metrics.csv", "loss")[^1], _bench.Column("metrics.csv", "attacked_accuracy")[^1]);
        _bench.Run([.. both, "problem.loss=torch", "problem.model=softmax", "problem.dtype=float64", "problem.l2=1"]);
        _bench.Column("metrics.csv", "loss")[^1].ShouldBe(loss, 1e-6);
        _bench.Column("metrics.csv", "attacked_accuracy")[^1].ShouldBe(accuracy, 0.002);
    }

    [Fact]
    public void Refuses_a_loss_that_it_cannot_attack() =>
        Should.Throw<InputException>(() => _bench.Run("problem.perturbation=adversarial", "problem.loss=least-squares")).Message.ShouldContain("logistic");

    public void Dispose() => _bench.Dispose();
}
