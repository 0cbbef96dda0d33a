using System.Globalization;
using System.Text;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Federated;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>Whatever the data, the batch and the nodes: a method without a rate stays near its problem.</summary>
public sealed class Defaults_never_diverge
{
    private const string Tuned = "{ name: dadao, constants: tuned }";

    /// <summary>Problems for each method; a thousand with <c>./test.sh --long</c>.</summary>
    private static readonly int s_many = Effort.Of(12, 1000);

    [Theory]
    [InlineData("dadao")]
    [InlineData("dadao\npurpose: predictions"), InlineData("ad-psgd\npurpose: predictions"), InlineData("extra\npurpose: predictions")]
    [InlineData(Tuned)]
    [InlineData(Tuned + "\nexchange: { bits: 2 }")]
    [InlineData(Tuned + "\nnodes: { timed-gradients: true, speed: { 0: 0.2 } }")]
    [InlineData(Tuned + "\nnodes: { speed: { 0: 0.05 } }")]
    [InlineData(Tuned + "\nnodes: { downtime: { fraction: 0.4, mean-duration: 1 } }")]
    [InlineData("ad-psgd")]
    [InlineData("{ name: ad-psgd, memory: true }")]
    [InlineData("{ name: ad-psgd, outer: nesterov }")]
    [InlineData("{ name: ad-psgd, memory: true, outer: nesterov }\nexchange: { bits: 2 }")]
    [InlineData("dadao\nexchange: { bits: 2 }")]
    [InlineData("a2cid2\nexchange: { bits: 2 }")]
    [InlineData("a2cid2")]
    [InlineData("lead\nexchange: { bits: 2 }")]
    [InlineData("choco\nexchange: { bits: 2 }")]
    [InlineData("dgd")]
    [InlineData("extra")]
    [InlineData("nids")]
    [InlineData("dadao\nlocal: { domain: { 0: nonnegative } }")]
    [InlineData("gradient-tracking")]
    [InlineData("adom-plus")]
    [InlineData("allreduce-gd")]
    [InlineData("allreduce-nesterov")]
    public void On_a_graph(string method) => Diverging(seed => OnGraph(method, seed)).ShouldBeEmpty();

    [Theory]
    [InlineData("dgd"), InlineData("gradient-tracking"), InlineData("extra"), InlineData("nids"), InlineData("lead"), InlineData("choco"), InlineData("adom-plus")]
    public void In_rounds_with_given_weights(string method) => Diverging(seed => OnGraph(method, seed, GivenWeights), Effort.Of(12, 100)).ShouldBeEmpty();

    /// <summary>The steps that exact gradients bear, on two nodes with the same rows one at a time.</summary>
    [Fact]
    public void Steps_for_exact_gradients_would() =>
        Diverging(seed => OnGraph("ad-psgd", seed, "graph=path:2", "problem.loss=least-squares", "problem.standardise=true", "problem.batch=1")).ShouldNotBeEmpty();

    [Theory]
    [InlineData("fedavg")]
    [InlineData("fedavg, sampling: uniform, sample: 1")]
    [InlineData("fedavg, sampling: multinomial, sample: 2")]
    [InlineData("async-fedavg")]
    [InlineData("fedavg, sampling: uniform, sample: 1, aggregation-weights: normalised")]
    [InlineData("async-fedavg, combine: latest-models")]
    [InlineData("async-fedavg, aggregation-weights: estimated")]
    [InlineData("fedfix, interval: 0.1, aggregation-weights: estimated")]
    [InlineData("fedbuff, buffer: 2, aggregation-weights: estimated")]
    [InlineData("fedavg, sampling: multinomial, sample: 2, aggregation-weights: estimated")]
    [InlineData("fedfix, interval: 0.1")]
    [InlineData("fedfix, interval: 0.7")]
    [InlineData("fedbuff, buffer: 2")]
    [InlineData("fedbuff, buffer: 2, clients: continue, aggregation-weights: unbiased")]
    public void With_a_server(string method) => Diverging(seed => WithServer(method, seed)).ShouldBeEmpty();

    [Theory, InlineData("fedavg"), InlineData("async-fedavg"), InlineData("fedbuff, buffer: 2")]
    public void With_a_server_for_predictions(string method) => Diverging(seed => WithServer(method, seed, "predictions")).ShouldBeEmpty();

    /// <summary>These servers bound their steps, so that they swing widely where others would diverge. A run says so.</summary>
    [Theory]
    [InlineData("adam", false), InlineData("yogi", false), InlineData("adagrad", false), InlineData("adam, server-step-size: 0.03", true)]
    public void With_stale_models_at_an_adaptive_server(string server, bool isWorse)
    {
        using TempFolder temp = new();
        List<string> notices = [];
        RunResult result = Runner.Run(Experiment.Parse(Paper.Of($$"""
            problem: { loss: least-squares, l2: 0.01, data: '{{Repository.PathOf("examples/data/breast_cancer.csv")}}', standardise: true, bias: true }
            clients: 50
            method: { name: async-fedavg, server: {{server}} }
            stop: { time: 100 }
            """), temp["run.yaml"]), new() { Folder = temp["out"], Notice = notices.Add, Predicts = false });
        (result.Points[^1]["loss"] > result.Points[0]["loss"] / 2).ShouldBe(isWorse);
        notices.Exists(line => line.EndsWith("a smaller step size may help", StringComparison.Ordinal)).ShouldBe(isWorse);
    }

    /// <summary>Those that refuse batches, or are slow.</summary>
    [Theory]
    [InlineData("graph: ring:4\nmethod: fzoos", 12), InlineData("graph: ring:4\nmethod: finite-differences", 50), InlineData("graph: ring:4\nmethod: { name: cbo, particles: 16 }", 50)]
    [InlineData("graph: ring:4\nmethod: bo-rep", 200), InlineData("graph: ring:4\nmethod: lv-hba", 200)]
    [InlineData("clients: 4\nmethod: { name: fedavg, protocol: diff2 }", 200), InlineData("clients: 4\nmethod: { name: fedavg, protocol: adadagrad }", 100)]
    [InlineData("clients: 4\nmethod: { name: fedavg, protocol: adadagrad-norm }", 100), InlineData("clients: 4\nmethod: { name: fedavg, protocol: curriculum, local: { steps: 5 } }", 100)]
    [InlineData("clients: 4\nmethod: { name: fedavg, local: { optimizer: frugal, steps: 3, batch: 1 } }", 100), InlineData("clients: 4\nmethod: { name: fedavg, local: { optimizer: m-fac, steps: 3, batch: 1 } }", 100)]
    [InlineData("clients: 4\nmethod: { name: fedavg, local: { optimizer: igt, steps: 3, batch: 1 } }", 100), InlineData("clients: 4\nmethod: { name: fedavg, local: { optimizer: harpg, steps: 3, batch: 1 } }", 100)]
    [InlineData("clients: 4\nmethod: { name: fedavg, local: { optimizer: sso, batch: 1 } }", 100)]
    public void Of_the_papers(string method, int time) => Diverging(seed =>
    {
        using TempFolder temp = new();
        string problem = seed == 0 ? $"loss: least-squares, l2: 0.1, data: '{Repository.PathOf("examples/data/diabetes.csv")}', standardise: true, bias: true" : Problem(new(seed), temp, 4, needsMu: true);
        using Setup setup =
            Setup.Of(Experiment.Parse(Paper.Of($"problem: {{ {problem} }}\n{method}\nstop: {{ time: {(seed == 0 ? 2 * time : time)} }}"),
            temp["run.yaml"]), new() { Predicts = false });
        using Session run = new(setup);
        return run.Run(TestContext.Current.CancellationToken);
    }, Effort.Of(4, 60)).ShouldBeEmpty();

    /// <summary>
    /// On f = Σ h_r x²/2n a step along a row's gradient at x + ρh_r x multiplies x by 1 − η(h_r + ρh_r²): E x² falls up to η = 2E(h + ρh²)/E(h + ρh²)², which few large rows decide.
    /// </summary>
    [Fact]
    public void Where_a_client_looks_uphill_on_single_rows()
    {
        using TempFolder temp = new();
        double[] a = [.. Enumerable.Range(0, 400).Select(r => r == 7 ? 14.0 : 1)];
        File.WriteAllText(temp["rows.csv"], "a,y\n" + string.Concat(a.Select(value => FormattableString.Invariant($"{value},0\n"))));
        FederatedSetup setup = FederatedSetup.Of(Experiment.Parse(Paper.Of("problem: { data: rows.csv, loss: least-squares }\nclients: 1\n"
            + "method: { name: fedavg, local: { correction: fedspeed, batch: 1 } }"), temp["run.yaml"]));
        double scale = setup.Problem.L / a.Average(value => value * value), most = 2 * a.Average(Steep) / a.Average(value => Steep(value) * Steep(value));
        setup.Federation.Method.Local.Rate.ShouldBeInRange(most / 4, most);

        double Steep(double value) => scale * value * value * (1 + 0.1 * scale * value * value);
    }

    private static int[] Diverging(Func<int, StopReason> run, int? many = null) => [.. Enumerable.Range(0, many ?? s_many).AsParallel().AsOrdered().Where(seed => run(seed) == StopReason.Diverged)];

    private static StopReason OnGraph(string method, int seed, params string[] forExactGradients) => OnGraph(method, seed, null, forExactGradients);

    /// <summary>A family, or a file of random permutations with heavy weights.</summary>
    private static string GivenWeights(Random draw, int n, TempFolder temp)
    {
        StringBuilder text = new("round,from,to,weight\n");
        for (int round = draw.Next(3); round >= 0; round--)
        {
            int[] order = [.. Enumerable.Range(0, n).OrderBy(_ => draw.Next())];
            string weight = Text(0.05 + 0.9 * draw.NextDouble());
            for (int k = 0; k < n; k++) text.Append(CultureInfo.InvariantCulture, $"{round},{order[k]},{order[(k + 1) % n]},{weight}\n");
        }
        File.WriteAllText(temp["weights.csv"], text.ToString());
        string[] graphs = ["weights.csv", "weights.csv", $"base:{n},1", $"one-peer-exponential:{n}", $"equidyn:{n},eta=1", $"equidyn:{n},directed,rounds=2", $"equistatic:{n},m=1,directed", $"equistatic:{n}", $"matcha:0.3,star:{n}"];
        return graphs[draw.Next(graphs.Length)];
    }

    private static StopReason OnGraph(string method, int seed, Func<Random, int, TempFolder, string>? graph, params string[] forExactGradients)
    {
        using TempFolder temp = new();
        Random draw = new(seed);
        int nodes = draw.Next(2, 9);
        string[] graphs = nodes < 3 ? ["path:2"] : [$"path:{nodes}", $"ring:{nodes}", $"star:{nodes}", $"complete:{nodes}"];
        string text = $$"""
            seed: {{seed}}
            problem: { {{Problem(draw, temp, nodes, needsMu: method.Split('\n')[0] is "dadao" or Tuned or "adom-plus" or "allreduce-nesterov")}}{{(draw.Next(4) == 0 ? "" : $", batch: {draw.Next(1, 5)}")}} }
            graph: {{graph?.Invoke(draw, nodes, temp) ?? graphs[draw.Next(graphs.Length)]}}
            method: {{method}}
            stop: { time: 400 }
            """;
        GossipSetup setup = Read(forExactGradients);
        // a smoothness that is given stands for that of batches
        if (forExactGradients.Length > 0) setup = Read([.. forExactGradients, $"problem.l={Text(setup.Problem.L)}"]);
        using Session run = new(setup);
        return run.Run(TestContext.Current.CancellationToken);

        GossipSetup Read(params string[] changes) =>
            GossipSetup.Of(Experiment.Parse(Paper.Of(text), temp["run.yaml"], changes), new() { Predicts = false });
    }

    private static StopReason WithServer(string method, int seed, string purpose = "paper")
    {
        using TempFolder temp = new();
        Random draw = new(seed);
        int clients = draw.Next(2, 12);
        string[] optimizers = ["sgd", "sgd", "momentum", "momentum, state: keep", "adam", "adam, state: keep", "adamw", "diffgrad"], corrections = ["none", "none", "fedprox", "fedspeed"];
        string optimizer = optimizers[draw.Next(optimizers.Length)];
        if (optimizer == "sgd") corrections = [.. corrections, "scaffold", "scaffold"];
        string[] servers = ["plain", "plain", "plain", "sea-omd", "momentum", "nesterov", "delayed-nesterov", "adagrad", "adam", "yogi"];
        if (method.Contains("latest-models", StringComparison.Ordinal))
            (servers, optimizer, corrections) = (["plain"], optimizer.Split(',')[0], [.. corrections.Where(each => each != "fedspeed")]);
        string[] times = ["F0", "F80", "F95", $"[{string.Join(", ", Enumerable.Range(0, clients).Select(_ => Text(Math.Pow(10, -1.5 * draw.NextDouble()))))}]"];
        string[] laws = ["fixed", "fixed", "exponential", "log-normal"], importances = ["uniform", "uniform", "samples"];
        Experiment experiment = Experiment.Parse(Paper.Of($$"""
            purpose: {{purpose}}
            seed: {{seed}}
            problem: { {{Problem(draw, temp, clients, needsMu: false)}} }
            clients:
              count: {{clients}}
              round-times: {{times[draw.Next(times.Length)]}}
              distribution: {{laws[draw.Next(laws.Length)]}}
              weights: {{importances[draw.Next(importances.Length)]}}
            method:
              name: {{method.Replace(", ", "\n  ", StringComparison.Ordinal)}}
              server: {{servers[draw.Next(servers.Length)]}}
              local: { steps: {{draw.Next(1, 6)}}, optimizer: {{optimizer}}, correction: {{(optimizer.Contains("keep", StringComparison.Ordinal) ? "fedprox" : corrections[draw.Next(corrections.Length)])}}{{(draw.Next(3) == 0 ? "" : $", batch: {draw.Next(1, 5)}")}} }
            stop: { time: 100 }
            """), temp["run.yaml"]);
        using Session run = new(FederatedSetup.Of(experiment));
        return run.Run(TestContext.Current.CancellationToken);
    }

    /// <summary>Rows whose columns differ in size, some of them far out, some nodes with few.</summary>
    private static string Problem(Random draw, TempFolder temp, int nodes, bool needsMu)
    {
        string loss = ((string[])["least-squares", "least-squares", "logistic", "softmax"])[draw.Next(4)];
        int width = draw.Next(3) == 0 ? 24 : draw.Next(1, 7), rows = nodes * draw.Next(3, 12) * (width > 6 ? 6 : 1);
        double spread = draw.Next(3), outlying = draw.Next(2) * 0.05;
        double[] scales = [.. Enumerable.Range(0, width).Select(_ => Math.Pow(10, spread * (2 * draw.NextDouble() - 1)))];
        StringBuilder text = new(string.Concat(scales.Select((_, k) => $"x{k},")) + "y\n");
        for (int r = 0; r < rows; r++)
        {
            double far = draw.NextDouble() < outlying ? 20 : 1, y = draw.NextDouble() - 0.5;
            foreach (double scale in scales)
            {
                double x = far * (draw.NextDouble() + draw.NextDouble() + draw.NextDouble() - 1.5);
                y += x;
                text.Append(Text(scale * x)).Append(',');
            }
            text.Append(Text(loss switch { "least-squares" => y, "logistic" => r % 5 == 0 ? r % 2 : Math.Max(0, Math.Sign(y)), _ => r < 3 ? r : draw.Next(3) })).Append('\n');
        }
        File.WriteAllText(temp["rows.csv"], text.ToString());
        return $"loss: {loss}, data: rows.csv, l2: {(needsMu || draw.Next(2) == 0 ? Text(Math.Pow(10, -3 * draw.NextDouble())) : "0")}, standardise: {(draw.Next(2) == 0 ? "true" : "false")}, bias: {(draw.Next(2) == 0 ? "true" : "false")}";
    }

    private static string Text(double value) => value.ToString("R", CultureInfo.InvariantCulture);
}
