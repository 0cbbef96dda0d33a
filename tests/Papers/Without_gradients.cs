using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Nodes.Engines.Events;
using Gossip.Papers.ValuesOnly;
using Gossip.Runs.Families.Graphs;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Papers.Tests;

/// <summary>Consensus-based optimisation, FZooS and finite differences, and with them the local steps of methods in rounds.</summary>
public sealed class Without_gradients : IDisposable
{
    private readonly Bench _bench = new("problem: { loss: quadratic, data: q.csv }\ngraph: ring:4\nstop: { time: 20 }\nrecord: { state: true }");

    /// <summary>The optimum of the four parabolas is (1, 0.5, −0.25).</summary>
    public Without_gradients() => _bench.Write("q.csv", "1,2,0,1\n3,0,1,-1\n2,1,0,0\n2,2,0.5,0");

    public static TheoryData<string> Methods => ["cbo", "{ name: cbo, isotropic: true, particles: 50 }", "fzoos", "{ name: finite-differences, directions: 2 }"];

    [Theory]
    [InlineData("all", "complete:16", 0), InlineData("ring", "ring:16", 4), InlineData("ring", "ring:16", 0)]
    public void Particles_meet_the_reference(string name, string graph, int steps)
    {
        _bench.Write("ripples.csv", Enumerable.Repeat<double[]>([1, 1, 1, 1, 2], 16));
        Dictionary<string, string>[] rows = [.. Reference.Rows("papers", "cbo.csv").Where(row => row["graph"] == name && row["gossip_steps"] == $"{steps}")];
        rows.Length.ShouldBe(4);
        foreach (Dictionary<string, string> row in rows)
        {
            Experiment experiment = _bench.Read("problem={ loss: rastrigin, data: ripples.csv }", $"graph={graph}", $"stop.time={row["step"]}", $"method={{ name: cbo, shared: true, gossip-steps: {(name == "all" ? 1 : steps)} }}");
            Runner.Run(experiment with { Method = (Cbo)experiment.Method with { Noise = (node, t, e) => Two_layer_networks.Normal(1 + 512 * t + 32 * node + e) } }, new() { Folder = _bench["out"] });
            double[][] v = _bench.Estimates();
            v.Average(x => x.Sum(c => (c - 1) * (c - 1))).ShouldBe(Reference.Number(row["distance"]), 1e-8);
            v.Max(x => Math.Sqrt(x.Select((c, k) => Math.Pow(c - v.Average(other => other[k]), 2)).Sum())).ShouldBe(Reference.Number(row["spread"]), 1e-8);
            v[0][0].ShouldBe(Reference.Number(row["v0_1"]), 1e-8);
            Reference.Number(File.ReadLines(_bench["out/state.csv"]).Select(line => line.Split(',')).First(cells => cells[2] == "particle_1")[3]).ShouldBe(Reference.Number(row["x0_1"]), 1e-8);
        }
    }

    /// <summary>The centres lie whole steps apart, so the ripples add up: the least value is at their mean, (2, −1), which is nobody's own optimum.</summary>
    [Fact]
    public void Particles_find_the_least_of_a_sum_where_gradients_stay_in_the_first_dip()
    {
        _bench.Write("ripples.csv", "0,0,2\n4,-3,2\n1,1,2\n3,-2,2");
        Summary run = _bench.Run("problem={ loss: rastrigin, data: ripples.csv }", "method=cbo", "stop.time=100");
        foreach (double[] v in _bench.Estimates()) v.ShouldBe([2, -1], 0.03);
        (run.Gradients, run.BytesSent).ShouldBe((4 * 128 * 100, 2 * 3 * 8 * (128 * 100 + 2)));
        _bench.Run("problem={ loss: rastrigin, data: ripples.csv }", "method=allreduce-gd", "stop.time=100");
        _bench.Estimates()[0].ShouldBe([0, 0], 0.1);
    }

    [Fact]
    public void Surrogates_meet_the_reference()
    {
        string[][] lines = [.. File.ReadLines(Repository.Data("papers", "zeroth.csv")).Skip(2).Select(line => line.Split(','))];
        Surrogate[] clients = [.. lines.Where(line => line[0] == "query").GroupBy(line => line[1])
            .Select(own => new Surrogate(Matrix<double>.Build.DenseOfRowVectors(own.Select(line => Of(line[2..4]))), Of(own.Select(line => line[4])), 1, 1e-6))];
        lines.Count(line => line[0] != "query").ShouldBe(6);
        foreach (string[] line in lines.Where(line => line[0] != "query"))
        {
            Vector<double>[] each = [.. clients.Select(client => client.Gradient(Of(line[2..4])))];
            (line[0] == "mean" ? (each[0] + each[1]) / 2 : each[line[1] == "0" ? 0 : 1]).ToArray().ShouldBe(Of(line[4..6]).ToArray(), 1e-9);
        }

        static Vector<double> Of(IEnumerable<string> cells) => Vector<double>.Build.DenseOfEnumerable(cells.Select(Reference.Number));
    }

    /// <summary>Five exact steps of 0.1 drift to Σ wᵢcᵢ/Σ wᵢ with wᵢ = 1 − (1 − 0.1aᵢ)⁵.</summary>
    [Fact]
    public void Local_steps_drift_as_with_gradients_unless_features_correct_them()
    {
        double[] w = [.. ((double[])[1, 3, 2, 2]).Select(a => 1 - Math.Pow(1 - 0.1 * a, 5))];
        double drifted = (2 * w[0] + w[2] + 2 * w[3]) / w.Sum();
        End("finite-differences").ShouldBe(drifted, 1e-8);
        End("fzoos, features: 0").ShouldBe(drifted, 0.01);
        End("fzoos").ShouldBe(1, 0.6 * (drifted - 1));

        double End(string method)
        {
            _bench.Run($"method={{ name: {method}, steps: 5, step-size: 0.1 }}");
            return _bench.Estimates()[0][0];
        }
    }

    /// <summary>On equal parabolas a step of 1/(dL) along one unit direction removes the part of x − c in it, 1/d of the error on average.</summary>
    [Fact]
    public void Random_directions_take_their_share_of_the_error()
    {
        _bench.Write("q.csv", Enumerable.Repeat<double[]>([1, .. Enumerable.Repeat(1.0, 50)], 4));
        Summary run = _bench.Run("method={ name: finite-differences, directions: 1 }", "stop.time=400");
        (Math.Log(run.Error) / 400).ShouldBe(Math.Log(1 - 2 / 50.0 + 1 / 200.0 + 3 / 10_000.0), 0.003);
        run.Gradients.ShouldBe(2 * 4 * 400);
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void Have_the_same_bits_on_actors_and_after_a_pause(string method)
    {
        string whole = Digest(0, 6);
        Digest(0, 6, "runtime=actors", "actors.nodes-per-actor=1").ShouldBe(whole);
        Digest(3, 6).ShouldBe(whole);
        Digest(0, 6, "seed=2").ShouldNotBe(whole);

        string Digest(int pause, int end, params string[] changes)
        {
            using GossipSetup before = GossipSetup.Of(_bench.Read([$"method={method}", .. changes])), after = GossipSetup.Of(before.Experiment);
            using IRuntime first = before.Runtime(), second = after.Runtime();
            using MemoryStream saved = new();
            first.Advance(pause);
            first.Save(new(saved));
            saved.Position = 0;
            second.Load(new(saved));
            second.Advance(end);
            return second.State.Digest();
        }
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void Go_downhill_by_default_and_have_no_forecast(string method)
    {
        _bench.Run($"method={method}").Error.ShouldBeLessThan(0.5);
        using GossipSetup setup = GossipSetup.Of(_bench.Read($"method={method}"));
        setup.Forecast.ShouldBeNull();
        Should.Throw<InputException>(() => Forecasts.Of(setup)).Message.ShouldContain("predictions assume linear steps");
    }

    [Theory]
    [InlineData("method.shared", "method={ name: cbo, shared: true }")]
    [InlineData("method.sigma", "method={ name: cbo, sigma: 1.5 }")]
    [InlineData("method.gossip-steps", "method={ name: cbo, gossip-steps: 2 }")]
    [InlineData("problem.batch", "method=fzoos", "problem={ loss: least-squares, data: q.csv, batch: 1 }")]
    [InlineData("with privacy", "method=cbo", "problem={ loss: least-squares, data: q.csv }", "privacy={ noise: 1, clip: 1 }")]
    [InlineData("nodes.attack.kind", "method=cbo", "nodes.attack={ kind: sign, nodes: [1] }")]
    public void Refuse_what_they_cannot_take(string place, params string[] changes) => Should.Throw<InputException>(() => _bench.Run(changes)).Message.ShouldContain(place);

    public void Dispose() => _bench.Dispose();
}
