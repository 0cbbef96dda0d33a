using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Papers.Curricula;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Running;
using static Gossip.Tests.Reference;

namespace Gossip.Papers.Tests;

/// <summary>AdAdaGrad, curricula and DIFF2.</summary>
public sealed class Protocols_of_servers : IDisposable
{
    private static readonly string s_cancer = $"problem={{ loss: logistic, l2: 0.1, standardise: true, data: '{Path.Combine(Repository.Root, "examples", "data", "breast_cancer.csv")}' }}";
    private static readonly int[] s_stream = [.. Rows("papers", "rows.csv").Select(row => (int)Number(row["row"]))];

    private readonly Bench _bench = new($$"""
        problem: { loss: logistic, data: '{{Repository.Data("trust", "data_cancer.csv")}}', client-column: client, target: label, l2: 0.1 }
        method: { name: fedavg, local: { step-size: 0.5 } }
        stop: { time: 10 }
        record: { state: true }
        """);

    [Fact]
    public void AdAdaGrad_takes_the_batches_and_the_steps_of_the_reference()
    {
        foreach (Dictionary<string, string> row in Rows("papers", "adadagrad.csv").Where(row => row["case"] == "run"))
        {
            Dictionary<string, string> s = Settings(row);
            List<double> batches = [];
            double[] x = Played(facts => facts with { Row = (_, k, _) => s_stream[k] }, (int)Number(row["step"]), state => batches.Add(state.Protocol!.Batch), OneClient(), $"method.local.step-size={s["rate"]}",
                $"method.protocol={{ kind: {(s["kind"] == "norm" ? "adadagrad-norm" : "adadagrad")}, test: {s["test"]}, bound: {s["bound"]}, first: {s["first"]}, largest: {s["largest"]} }}");
            (row["name"] == "x" ? x : [.. batches]).ShouldBe(Numbers(row["values"]), 1e-12, row["settings"]);
        }
    }

    /// <summary>A bound that is 5000 times smaller asks for 25 million times the rows, so rounding up loses nothing.</summary>
    [Fact]
    public void AdAdaGrad_wants_the_batches_of_the_reference()
    {
        foreach (Dictionary<string, string> row in Rows("papers", "adadagrad.csv").Where(row => row["case"] == "test"))
        {
            Dictionary<string, string> s = Settings(row);
            (int workers, int batch) = ((int)Number(s.GetValueOrDefault("workers", "1")), (int)Number(s["batch"]));
            using FederatedSetup setup = FederatedSetup.Of(_bench.Read(OneClient(),
                $"method.protocol={{ kind: adadagrad, test: {s["test"]}, bound: {Key.Text(Number(s["bound"]) / 5000)}, first: {batch}, largest: 2000000000{(workers > 1 ? ", as-published: true" : "")} }}"));
            ProtocolFacts facts = setup.Federation.Method.Protocol!;
            ProtocolRun run = facts.Protocol.Start(facts with { Objectives = [.. Enumerable.Repeat(facts.Objectives[0], workers)], Row = (i, k, _) => s_stream[i * batch + k] });
            double[] x = [.. Enumerable.Repeat(0.01, 30), 0, 0], g = new double[32], sum = new double[32];
            for (int i = 0; i < workers; i++)
            {
                run.Gradient(i, x, 0, g);
                Methods.Vectors.Add(-0.5 * run.Receive(i, 1.0 / workers), g, sum);
            }
            run.Close(x, sum);
            (run.Batch * workers / 25e6).ShouldBe(Number(row["values"]), 1e-6, row["settings"]);
        }
    }

    [Theory]
    [InlineData("adadagrad")]
    [InlineData("adadagrad-norm")]
    public void AdAdaGrad_reaches_the_optimum_of_clients_that_differ(string kind)
    {
        _bench.Run(s_cancer, "clients.count=8", "problem.split=sorted", $"method.protocol={kind}", "method.local.step-size=0.2", "stop.time=600").Error.ShouldBeLessThan(1e-6);
        _bench.Column("metrics.csv", "batch")[^1].ShouldBe(72);
    }

    [Fact]
    public void Curricula_have_the_paces_of_the_reference()
    {
        foreach (Dictionary<string, string> row in Rows("papers", "pacing.csv"))
        {
            Curriculum rule = (Curriculum)((FedAvg)_bench.Read($"method.protocol={{ kind: curriculum, pacing: {row["kind"]}, a: {row["a"]}, b: {row["b"]} }}").Method).Protocol!;
            int steps = (int)Number(row["steps"]);
            Enumerable.Range(0, steps).Select(k => (double)rule.InPlay((int)Number(row["items"]), k, steps)).ShouldBe(Numbers(row["sizes"]));
        }
    }

    [Fact]
    public void Curricula_of_rows_have_the_models_of_the_reference()
    {
        double[][] rows = [.. Rows("trust", "data_cancer.csv").Select(row => row.Values.Select(Number).ToArray())];
        foreach ((int place, double[] row) in rows.OrderBy(row => row[2]).Index()) row[0] = Math.Max(0, place - 1) / 71;
        _bench.Write("sorted.csv", "client,label,x1,x2,x3,x4,x5,x6\n" + string.Join('\n', rows.Select(row => string.Join(',', row.Select(cell => Key.Text(cell))))));
        foreach (Dictionary<string, string> row in Rows("papers", "curriculum.csv"))
        {
            string[] split = row["split"] == "sorted" ? ["problem.data=sorted.csv"] : [];
            Played(facts => facts, (int)Number(row["round"]), null, [.. split, "method.local={ steps: 5, step-size: 0.2 }", $"method.protocol={{ kind: curriculum, {(row["order"] == "all" ? "b: 1" : $"rows: {row["order"]}")} }}"])
                .ShouldBe(ModelOf(row), 1e-12);
        }
    }

    /// <summary>Client i has the loss (x − cᵢ)². One, two and then all four take part; a step of 1/2 goes to the mean of their centres.</summary>
    [Theory]
    [InlineData("easy", 1, 1, 1)]
    [InlineData("easy", 2, 1.5, 3)]
    [InlineData("anti", 1, 9, 1)]
    [InlineData("anti", 2, 1.5, 3)]
    [InlineData("easy", 3, 4, 7)]
    public void Curricula_of_clients_take_them_by_their_losses(string order, int rounds, double model, long updates)
    {
        _bench.Write("four.csv", "client,a,y\n0,1,4\n1,1,1\n2,1,9\n3,1,2\n");
        _bench.Run("problem={ loss: least-squares, data: four.csv, client-column: client, target: y }", "method.local.step-size=0.5", $"stop.time={rounds}",
            $"method.protocol={{ kind: curriculum, rows: all, clients: {order}, a: 1, b: 0.25, rounds: 2 }}").Updates.ShouldBe(updates);
        _bench.Estimates()[0][0].ShouldBe(model, 1e-12);
    }

    [Fact]
    public void Diff2_has_the_models_of_the_reference()
    {
        foreach (Dictionary<string, string> row in Rows("papers", "diff2.csv"))
        {
            (double s1, double s2) = (Number(row["s1"]), Number(row["s2"]));
            string[] privacy = s1 > 0 ? [$"privacy={{ noise: {Key.Text(s1 * 568)}, clip: {row["c1"]} }}"] : [];
            string differences = row["every"] == "1" ? "" : $", difference-clip: {row["c2"]}, split: {Key.Text(s2 > 0 ? 1 + Number(row["every"]) * s1 * s1 / (s2 * s2) : 2)}";
            Played(facts => facts with { Privacy = facts.Privacy is { } some ? some with { Secret = new GivenNoise() } : null }, (int)Number(row["round"]), null,
                [.. privacy, $"method.protocol={{ kind: diff2, every: {row["every"]}{differences} }}"]).ShouldBe(ModelOf(row), 1e-12);
        }
    }

    [Fact]
    public void Diff2_spends_what_the_reference_does_and_needs_less_noise_than_its_authors()
    {
        foreach (Dictionary<string, string> row in Rows("papers", "diff2_noise_levels.csv"))
        {
            double σ = Number(row["s1"]) * Number(row["n"]);
            Planned($"noise: {Key.Text(σ)}").Epsilon.ShouldBe(Number(row["eps_real"]), 1e-8);
            (Planned($"epsilon: {row["eps"]}").Worst.Noise / σ).ShouldBe(Number(row["scale"]), 2e-5);

            PrivacyFacts Planned(string level)
            {
                using Setup setup = Setup.Of(_bench.Read($"privacy={{ {level}, delta: {row["delta"]} }}", $"stop.time={row["rounds"]}", $"method.protocol={{ kind: diff2, every: {row["every"]} }}"), new() { OnlyPredicts = true });
                return PrivacyFacts.Planned(setup)!;
            }
        }
    }

    [Fact]
    public void Diff2_says_what_its_epsilon_is_worth_and_stays_within_it()
    {
        string[] changes = ["method.protocol=diff2", "privacy={ epsilon: 1, generator: seed }"];
        Summary simulated = _bench.Run(changes);
        (simulated.Privacy!.IsSimulated, simulated.Gradients).ShouldBe((true, 8 * 19));
        simulated.Privacy.Epsilon.ShouldBeInRange(0.999, 1);
        using Setup setup = Setup.Of(_bench.Read(changes));
        setup.Warnings.ShouldContain(note => note.Contains("is trusted"));
        Played(facts => facts, 20, null, changes).ShouldBe(_bench.Estimates()[0]);
        _bench.Run([.. changes, "privacy.generator=system"]).Digest.ShouldNotBe(simulated.Digest);
    }

    [Theory]
    [InlineData("method.protocol={ kind: adadagrad, test: augmented, bound: 0.3 }", "clients.round-times=F80")]
    [InlineData("method.protocol={ kind: diff2, every: 4 }", "clients.round-times=F80", "privacy={ epsilon: 1, generator: seed }")]
    [InlineData("method.protocol={ kind: curriculum, clients: anti, rounds: 8 }", "method.local.steps=4", "method.local.batch=8")]
    public void Are_the_same_on_actors_and_after_a_checkpoint(params string[] changes)
    {
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(changes));
        using FederationState before = FederationState.Start(setup.Federation), after = FederationState.Start(setup.Federation);
        using FederatedRuntime first = new SequentialFederation(setup.Federation, before), second = new ActorFederation(setup.Federation, after, new(2, 1));
        using MemoryStream saved = new();
        first.Advance(2.5);
        first.Save(new(saved));
        saved.Position = 0;
        second.Load(new(saved));
        second.Advance(10);
        Summary whole = _bench.Run(changes);
        (after.Digest(), second.Gradients).ShouldBe((whole.Digest, whole.Gradients));
    }

    [Theory]
    [InlineData("without noise", "adadagrad", "privacy.epsilon=1")]
    [InlineData("without noise", "curriculum", "privacy.epsilon=1")]
    [InlineData("of a single step", "diff2", "privacy.noise=5", "stop.epsilon=1")]
    [InlineData("whole clients", "diff2", "privacy={ epsilon: 1, protects: clients }")]
    [InlineData("one plain gradient", "diff2", "method.local.steps=2")]
    [InlineData("one plain gradient", "diff2", "exchange.bits=4")]
    [InlineData("of all clients", "diff2", "method.sampling=uniform", "method.sample=2")]
    [InlineData("one server", "adadagrad", "graph=ring:8")]
    [InlineData("2 or more", "curriculum")]
    [InlineData("by the model", "{ kind: curriculum, clients: easy }", "record.events=true")]
    public void Are_refused_where_they_cannot_work(string told, string protocol, params string[] changes) =>
        Should.Throw<InputException>(() => _bench.Run([$"method.protocol={protocol}", .. changes])).Message.ShouldContain(told);

    public void Dispose() => _bench.Dispose();

    /// <summary>One client with all rows in the order of their file.</summary>
    private string OneClient()
    {
        _bench.Write("one/0.csv", File.ReadAllText(Path.Combine(Repository.Root, "examples", "data", "breast_cancer.csv")));
        return "problem={ loss: logistic, l2: 0.1, standardise: true, data: 'one/*.csv' }";
    }

    private static Dictionary<string, string> Settings(Dictionary<string, string> row) => row["settings"].Split(' ').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

    private static double[] ModelOf(Dictionary<string, string> row) => [.. "123456".Select(k => Number(row[$"x{k}"]))];

    /// <summary>The model after some rounds of an experiment whose random numbers are given; looks at the start of each round.</summary>
    private double[] Played(Func<ProtocolFacts, ProtocolFacts> given, int rounds, Action<FederationState>? look, params string[] changes)
    {
        using FederatedSetup setup = FederatedSetup.Of(_bench.Read(changes));
        Federation federation = setup.Federation with { Method = setup.Federation.Method with { Protocol = given(setup.Federation.Method.Protocol!) } };
        using FederationState state = FederationState.Start(federation);
        using SequentialFederation runtime = new(federation, state);
        for (int round = 1; round <= rounds; round++)
        {
            look?.Invoke(state);
            runtime.Advance(round);
        }
        return state.MeanModel();
    }

    private sealed class GivenNoise : Noise
    {
        private static readonly double[][] s_normals = [.. Rows("trust", "dp_noise.csv").Select(row => row.Values.Skip(1).Select(Number).ToArray())];

        public override void Add(long draw, double deviation, Span<double> to)
        {
            for (int k = 0; k < to.Length; k++) to[k] += deviation * s_normals[draw][k];
        }

        protected override void Fill(long stream, int first, Span<ulong> bits) => throw new NotSupportedException();
    }
}
