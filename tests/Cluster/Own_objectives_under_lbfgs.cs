using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Objectives;

namespace Gossip.Cluster.Tests;

/// <summary><c>lbfgs</c> on the objectives of a C# caller, in one process, among members and in a pool.</summary>
public sealed class Own_objectives_under_lbfgs
{
    private const int Nodes = 4;

    /// <summary>The nodes' centres 0 to 3 lie symmetrically around this point.</summary>
    private const double Best = 1.5;

    private static readonly Experiment s_experiment = Experiment.Parse(
        $"{{ problem: {{ loss: process, command: given }}, graph: ring:{Nodes}, method: lbfgs }}",
        "given.yaml"
    );

    [Theory]
    [InlineData(0, "reached a local minimum .* with about")]
    [InlineData(0.01, "reached the minimum .* with at most")]
    [InlineData(1000, "reached a local minimum .* with about")]
    public void Have_a_global_minimum_only_by_a_true_mu(double mu, string outcome)
    {
        TrainingResult run = Train(node => new Cup(node) { Mu = mu });

        run.Summary.Outcome.ShouldMatch(outcome);
        run.Parameters.ShouldAllBe(x => Math.Abs(x - Best) < 1e-3);
    }

    [Theory]
    [InlineData(Fault.Sign, "the loss changes -1 times as much as its gradient says")]
    [InlineData(Fault.UpsideDown, "the loss falls without a bound")]
    [InlineData(Fault.Shift, "times as much as its gradient says")]
    [InlineData(Fault.Forgotten, "the loss depends on coordinates in which its gradient is always 0")]
    public void Fail_with_a_wrong_gradient_or_sign(Fault fault, string words) =>
        Should.Throw<RunFailedException>(() => Train(node => new Cup(node) { Fault = fault })).Message.ShouldContain(words);

    [Theory]
    [InlineData(Fault.Noise, "Objectives[0] has gradients that differ between draws")]
    [InlineData(Fault.NoValues, "Objectives[0] has no finite value at the start")]
    public void Are_refused_without_exact_gradients_and_values(Fault fault, string words) =>
        Should.Throw<InputException>(() => Train(node => new Cup(node) { Fault = fault })).Message.ShouldContain(words);

    [Fact]
    public void May_fail_beyond_their_minimum() =>
        Train(node => new Cup(node) { Limit = Best + 0.01 }).Parameters.ShouldAllBe(x => Math.Abs(x - Best) < 1e-3);

    [Fact]
    public void Reach_no_minimum_outside_their_domain()
    {
        TrainingResult run = Train(node => new Cup(node) { Limit = 1 });

        run.Summary.StopReason.ShouldBe(StopReason.Stalled);
        run.Summary.Fit!.Passes.ShouldBeLessThan(200);
        run.Warnings.ShouldContain(warning => warning.Contains("the code fails or gives no finite number"));
    }

    [Fact]
    public void Call_a_saddle_no_minimum()
    {
        TrainingResult run = Train(_ => new Saddle());

        run.Summary.Outcome.ShouldStartWith("reached a stationary point");
        run.Warnings.ShouldContain(warning => warning.Contains("may be a saddle point"));
    }

    [Fact]
    public Task Give_all_members_the_same_minimum() => World.With(1, async world =>
        {
            Process[] members = [.. Enumerable.Range(0, Nodes).Select(Start)];

            await world.ShouldAllEndWell(members);

            members[0].Model.ShouldAllBe(x => Math.Abs(x - Best) < 1e-5);
            foreach (Process member in members)
                member.Model.ShouldBe(members[0].Model);

            Process Start(int node) =>
                world.Start(
                    s_experiment,
                    new()
                    {
                        Name = $"p{node}",
                        Nodes = [node],
                        Objectives = [new Cup(node)],
                        Folder = "out",
                    }
                );
        });

    [Fact]
    public Task Reach_their_minimum_in_a_pool_that_loses_a_machine() => World.Each(30, async world =>
        {
            world.CableOf = (_, _) => new(Delay: 0.1);
            Process[] machines = [.. Enumerable.Range(0, 3).Select(Start)];
            await machines[0].Measures(2 + world.Random.Next(8));
            Process lost = machines[world.Random.Next(3)];

            lost.Kill();

            Process[] others = [.. machines.Except([lost])];
            await world.ShouldAllEndWell(others);
            others[0].Model.ShouldAllBe(x => Math.Abs(x - Best) < 1e-5);
            File.ReadAllText(others[0]["out/summary.json"]).ShouldContain("reached a local minimum");

            Process Start(int machine) =>
                world.Start(
                    s_experiment,
                    new()
                    {
                        Name = $"p{machine}",
                        AnyNodes = true,
                        MostNodes = 2,
                        ObjectiveOf = node => new Cup(node),
                        Folder = "out",
                    }
                );
        });

    [Fact]
    public Task Have_a_stored_result_only_while_their_code_is_the_same() => World.With(1, async world =>
        {
            await world.ShouldAllEndWell(Start("p0", shift: 0));
            Process same = Start("p1", shift: 0);
            await world.ShouldAllEndWell(same);

            Process other = Start("p2", shift: 1);

            (await world.Codes(other)).ShouldBe([2]);
            other.Said.ShouldContain("the code gives other answers");
            same.Said.ShouldContain("this is a stored result");

            Process Start(string name, int shift) =>
                world.Start(
                    s_experiment,
                    new()
                    {
                        Name = name,
                        AnyNodes = true,
                        ObjectiveOf = node => new Cup(node + shift),
                        Folder = Path.Combine(world.Folder, "shared"),
                    }
                );
        });

    private static TrainingResult Train(Func<int, IObjective> of) =>
        Trainer.Run(s_experiment, new() { Objectives = [.. Enumerable.Range(0, Nodes).Select(of)] });

    public enum Fault
    {
        None,
        Sign,
        UpsideDown,
        Shift,
        Forgotten,
        Noise,
        NoValues,
    }

    /// <summary>Σₖ cosh(xₖ − centre)/(1 + k)², which throws where a coordinate is above a limit.</summary>
    private sealed class Cup(double centre) : IObjective
    {
        public Fault Fault { get; init; }

        public double Limit { get; init; } = double.PositiveInfinity;

        public int Dimension => 8;

        public double Mu { get; init; }

        public double L => double.PositiveInfinity;

        public double Value(ReadOnlySpan<double> x)
        {
            double sum = 0;
            for (int k = 0; k < Dimension; k++)
                sum += x[k] <= Limit ? Math.Cosh(x[k] - centre) / (1 + k) / (1 + k) : throw new ArithmeticException("outside the domain");
            return Fault == Fault.NoValues ? double.NaN
                : Fault == Fault.UpsideDown ? -sum
                : sum;
        }

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            for (int k = 0; k < Dimension; k++)
                gradient[k] = (Fault is Fault.Sign or Fault.UpsideDown ? -1 : 1) * Math.Sinh(x[k] - centre) / (1 + k) / (1 + k);
            gradient[0] += Fault switch
            {
                Fault.Shift => 0.01,
                Fault.Forgotten => -gradient[0],
                Fault.Noise => Math.Sin(draw),
                _ => 0,
            };
        }
    }

    /// <summary>(x₀x₁ − 1)² + (x₂ − 1)², whose first two coordinates have no gradient at 0.</summary>
    private sealed class Saddle : IObjective
    {
        public int Dimension => 3;

        public double Mu => 0;

        public double L => double.PositiveInfinity;

        public double Value(ReadOnlySpan<double> x) => Math.Pow(x[0] * x[1] - 1, 2) + Math.Pow(x[2] - 1, 2);

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            gradient[0] = 2 * (x[0] * x[1] - 1) * x[1];
            gradient[1] = 2 * (x[0] * x[1] - 1) * x[0];
            gradient[2] = 2 * (x[2] - 1);
        }
    }
}
