using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>Reference rows of federated methods through an experiment file.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Federated_runs : IDisposable
{
    private readonly Shell _shell = new();

    public Federated_runs()
    {
        _shell.Write("toy.csv", "a,c1,c2\n1,0,0\n1,1,0\n1,2,1\n1,0,3\n1,-4,2\n");
        _shell.Write("toy.yaml", """
            problem: { loss: quadratic, data: toy.csv }
            method: { name: fedavg, local: { steps: 1, step-size: 0.1 } }
            clients: { round-times: F80 }
            stop: { time: 100 }
            record: { every: 0.1 }
            """);
        File.Copy(Repository.Data("federated", "dirichlet_softmax.csv"), _shell["rows.csv"]);
        _shell.Write("softmax.yaml", """
            problem: { loss: softmax, data: rows.csv, client-column: client, target: label, l2: 0.001, bias: true }
            method: { name: fedfix, interval: 0.2, local: { steps: 5, step-size: 0.05 } }
            clients: { round-times: F80 }
            stop: { time: 200 }
            record: { every: 200, at: [10, 25, 50, 100], events: true }
            """);
    }

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData("fedavg", "", 100, -0.1999946877, 1.1999681263, 21)]
    [InlineData("async-fedavg", ", aggregation-weights: identical", 1141, -1.4058372966, 1.6378880216, double.NaN)]
    [InlineData("fedfix", ", interval: 0.5", 200, -0.1854838709, 1.1895161287, 10.5)]
    [InlineData("fedbuff", ", buffer: 2, aggregation-weights: identical", 466, -0.9001365027, 1.5493682634, double.NaN)]
    [InlineData("fedbuff", ", buffer: 2, clients: continue, aggregation-weights: identical", 570, -1.2582022231, 1.6558230184, double.NaN)]
    public void The_toy_ends_where_it_should(string method, string more, int rounds, double x, double y, double goodSince)
    {
        JsonObject summary = Run("toy.yaml", "--set", $"method={{name: {method}{more}, local: {{steps: 1, step-size: 0.1}}}}");
        summary["rounds"]!.GetValue<int>().ShouldBe(rounds);
        string[] state = _shell.Read("runs/toy/state.csv").TrimEnd().Split('\n');
        state[0].ShouldBe("node,time,row,c1,c2");
        string[] cells = state[1].Split(',');
        cells[..3].ShouldBe(["server", "100", "x"]);
        Number(cells[3]).ShouldBe(x, 1e-9);
        Number(cells[4]).ShouldBe(y, 1e-9);
        double[][] rows = Rows("runs/toy");
        double[]? last = rows.LastOrDefault(row => !(row[8] < 1e-2));
        double since = last == rows[^1] ? double.NaN : rows[Array.IndexOf(rows, last) + 1][0];
        if (double.IsNaN(goodSince)) since.ShouldBe(double.NaN);
        else since.ShouldBe(goodSince, 1e-9);
    }

    [Fact]
    public void An_epoch_has_as_many_steps_as_a_client_has_batches()
    {
        // clients with 4 and 9 rows: 1 and 3 batches of 4
        _shell.Write("few.csv", "site,a,y\n" + string.Concat(Enumerable.Range(0, 13).Select(k => $"{(k < 4 ? "a" : "b")},{k % 5},{k % 3}\n")));
        _shell.Write("few.yaml", "problem: { loss: least-squares, data: few.csv, client-column: site }\nmethod: { name: fedavg, local: { epochs: 2, batch: 4, step-size: 0.001 } }\nstop: { time: 10 }\n");
        JsonObject summary = Run("few.yaml");
        summary["gradients"]!.GetValue<int>().ShouldBe(10 * 2 * (1 + 3));
        summary["effective_client_weights"]!.AsArray().Select(weight => weight!.GetValue<double>()).ShouldBe([0.25, 0.75]);
    }

    [Fact]
    public void On_a_graph_every_node_has_a_row_and_both_runtimes_agree()
    {
        string[] changes = ["--set", "graph=ring:5", "--set", "method={name: fedfix, interval: 0.5, local: {steps: 1, step-size: 0.001}}", "--set", "stop.time=4000", "--set", "record.every=400"];
        JsonObject summary = Run(["toy.yaml", .. changes]);
        string[] state = _shell.Read("runs/toy/state.csv").TrimEnd().Split('\n');
        state.Length.ShouldBe(6);
        // all near the optimum of equal parabolas, the mean of their centres
        foreach ((int i, string line) in state.Skip(1).Index())
        {
            string[] cells = line.Split(',');
            cells[0].ShouldBe($"{i}");
            Number(cells[3]).ShouldBe(-0.2, 0.02);
            Number(cells[4]).ShouldBe(1.2, 0.02);
        }
        summary["consensus_distance"]!.GetValue<double>().ShouldBeInRange(1e-9, 1e-3);
        foreach (JsonNode? weight in summary["effective_client_weights"]!.AsArray()) weight!.GetValue<double>().ShouldBe(0.2, 1e-3);
        string digest = summary["digest"]!.GetValue<string>();
        Run(["toy.yaml", .. changes, "--set", "runtime=actors", "--out", "runs/actors"])["digest"]!.GetValue<string>().ShouldBe(digest);
        Rows("runs/toy")[^1][11].ShouldBe(summary["consensus_distance"]!.GetValue<double>());
    }

    [Fact]
    public void Softmax_has_the_reference_losses_and_the_keys()
    {
        JsonObject summary = Run("softmax.yaml");
        _shell.Read("runs/softmax/metrics.csv").Split('\n')[0].ShouldStartWith("time,rounds,updates,loss,accuracy,");
        double[][] rows = Rows("runs/softmax");
        rows.Select(row => row[0]).ShouldBe([0, 10, 25, 50, 100, 200]);
        double[] losses = [1.6094379124, 0.47504397, 0.45877313, 0.45410488, 0.45177447, 0.45087746];
        for (int k = 0; k < losses.Length; k++) rows[k][3].ShouldBe(losses[k], 6e-9);
        rows[^1][4].ShouldBe(0.829, 1e-9);
        rows[^1][1].ShouldBe(1000);
        summary["effective_client_weights"]!.AsArray().Sum(q => q!.GetValue<double>()).ShouldBe(1, 1e-12);
        summary["surrogate_optimum_distance"]!.GetValue<double>().ShouldBeInRange(1e-6, 1e-2);
        summary["averaged_model"]!.AsArray().Count.ShouldBe(55);
        string[] events = File.ReadAllLines(_shell["runs/softmax/events.csv"]);
        events[0].ShouldBe("time,event,client,round,base,weight");
        events.Length.ShouldBe((int)rows[^1][2] + 1);
        File.Exists(_shell["runs/softmax/report.html"]).ShouldBeTrue();

        Finished replayed = _shell.Inside("replay", "runs/softmax");
        replayed.Code.ShouldBe(0);
        replayed.Out.ShouldStartWith("bit-equal");
        _shell.Write("runs/softmax/metrics.csv", _shell.Read("runs/softmax/metrics.csv").Replace("\n25,", "\n25.5,", StringComparison.Ordinal));
        Finished changed = _shell.Inside("replay", "runs/softmax");
        changed.Code.ShouldBe(1);
        changed.Out.ShouldContain("metrics.csv, line 4");
    }

    [Fact]
    public void Random_times_have_the_mean_of_the_closed_form()
    {
        // E x = Σ w c/Σ w for FedFix with Δt = 1: (−0.2045, 1.2052)
        JsonObject summary = Run("toy.yaml", "--set", "clients.distribution=exponential", "--set", "method={name: fedfix, interval: 1, local: {step-size: 0.1}}", "--set", "stop.time=100000", "--set", "record.every=100000");
        double[] τ = [1, .8, .6, .4, .2], c1 = [0, 1, 2, 0, -4], c2 = [0, 0, 1, 3, 2];
        double[] w = [.. τ.Select(t => 0.2 / (1 + (0.2 / (1 - Math.Exp(-1 / t)) - 0.2) * 0.1))];
        double[] mean = [.. summary["averaged_model"]!.AsArray().Select(x => x!.GetValue<double>())];
        mean[0].ShouldBe(w.Zip(c1, (a, b) => a * b).Sum() / w.Sum(), 3 * 0.00099);
        mean[1].ShouldBe(w.Zip(c2, (a, b) => a * b).Sum() / w.Sum(), 3 * 0.00092);
        summary["mean_rounds"]!.GetValue<int>().ShouldBe(98001);
    }

    [Fact]
    public void Biased_weights_are_told_before_and_measured_after()
    {
        Finished finished = _shell.Inside("run", "toy.yaml", "--json", "--set", "method={name: async-fedavg, aggregation-weights: identical, local: {step-size: 0.01}}");
        finished.Code.ShouldBe(0);
        // the surrogate's optimum is (−1.350365, 1.678832), the true one (−0.2, 1.2)
        finished.Error.ShouldContain("note: these weights minimise another function, whose optimum is 1.25 from the true one: client 4 has weight 0.43796 instead of 0.2");
        JsonNode.Parse(finished.Out)!["surrogate_optimum_distance"]!.GetValue<double>().ShouldBe(Math.Sqrt(Math.Pow(1.15032252 + 0.002, 2) + 0.47922875 * 0.47922875), 1e-4);
        _shell.Inside("run", "toy.yaml").Error.ShouldNotContain("another function");
    }

    [FullTheory]
    [InlineData("method={name: fedbuff, buffer: 3, clients: continue, aggregation-weights: estimated, local: {steps: 2, step-size: 0.05, optimizer: adam}}")]
    [InlineData("method={name: fedavg, sampling: uniform, sample: 4, local: {steps: 2, step-size: 0.05, batch: 16, correction: fedspeed}}")]
    public void Actors_give_the_same_bits(string method)
    {
        string[] arguments = ["softmax.yaml", "--set", method, "--set", "stop.time=20", "--set",
            "clients={round-times: F50, distribution: log-normal, lost-updates: 0.1}"];
        string digest = Run(arguments)["digest"]!.GetValue<string>(), metrics = _shell.Read("runs/softmax/metrics.csv");
        Run([.. arguments, "--set", "runtime=actors", "--threads", "3"])["digest"]!.GetValue<string>().ShouldBe(digest);
        _shell.Read("runs/softmax/metrics.csv").ShouldBe(metrics);
    }

    [FullFact]
    public void An_interrupted_run_goes_on_to_the_same_bits()
    {
        string method = "method={name: async-fedavg, local: {steps: 5, step-size: 0.01}}";
        string[] run = ["run", "softmax.yaml", "--set", method, "--set", "stop.time=1e9", "--set", "record.every=1"];
        Finished interrupted = _shell.Interrupt(2, () => _shell.HasLines("runs/softmax/metrics.csv", 20), run);
        interrupted.Code.ShouldBe(130);
        interrupted.Error.ShouldContain("gossip run --resume runs/softmax");
        _shell.ShouldGoOnToTheSameBits("runs/softmax", 100);
    }

    /// <summary>The averaged model is laid out for the run's end, so this run needs one.</summary>
    [FullFact]
    public void An_interrupted_run_ends_with_the_same_averaged_model()
    {
        string[] changes = ["method={name: async-fedavg, local: {steps: 5, step-size: 0.01}}", "stop.time=300", "record.every=1"];
        Midway.Stop(Experiments.Experiment.Read(_shell["softmax.yaml"], changes), new() { Folder = _shell["cut"] }, at: 5);
        Finished resumed = _shell.Inside("run", "--resume", "cut", "--json");
        resumed.Code.ShouldBe(0, resumed.Error);
        JsonObject whole = Run(["softmax.yaml", .. changes.SelectMany(change => (string[])["--set", change])]);
        foreach (string key in (string[])["digest", "averaged_model"])
            JsonNode.Parse(resumed.Out)![key]!.ToJsonString().ShouldBe(whole[key]!.ToJsonString());
        _shell.Read("cut/metrics.csv").ShouldBe(_shell.Read("runs/softmax/metrics.csv"));
    }

    [Fact]
    public void The_resolved_experiment_gives_the_same_digest()
    {
        string digest = Run("softmax.yaml", "--set", "stop.time=20", "--set", "clients.weights=samples")["digest"]!.GetValue<string>();
        Run("runs/softmax/experiment.yaml", "--out", "again")["digest"]!.GetValue<string>().ShouldBe(digest);
    }

    [Fact]
    public void An_unstable_run_fails_and_says_what_to_do()
    {
        Finished finished = _shell.Inside("run", "toy.yaml", "--set", "clients.round-times=F0", "--set", "method={name: async-fedavg, local: {step-size: 0.9}}");
        finished.Code.ShouldBe(1);
        finished.Error.ShouldContain("toy diverged: the loss is ");
        finished.Error.ShouldContain("a local.step-size below 0.9");
    }

    private JsonObject Run(params string[] arguments)
    {
        Finished finished = _shell.Inside(["run", .. arguments.Where(a => a != "--json"), "--json"]);
        finished.Code.ShouldBe(0, finished.Error);
        return JsonNode.Parse(finished.Out)!.AsObject();
    }

    private double[][] Rows(string folder) =>
        [.. _shell.Read($"{folder}/metrics.csv").TrimEnd().Split('\n').Skip(1).Select(row => row.Split(',').Select(cell => cell == "" ? double.NaN : Number(cell)).ToArray())];

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
