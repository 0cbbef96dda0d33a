using System.Diagnostics;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Tests.Drawn;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>The file of <c>nodes.downtime</c>.</summary>
public sealed class Recorded_absences : IDisposable
{
    private const string Traced = "nodes.downtime.file=trace.csv";
    private const string Adaptive = "method={ name: dadao, constants: adaptive }";

    private readonly Bench _bench = new(
        """
        problem: { data: nodes.csv, loss: quadratic }
        graph: ring:6
        method: { name: ad-psgd, step-size: 0.1 }
        stop: { time: 30 }
        """
    );

    public Recorded_absences() => _bench.Write("nodes.csv", Enumerable.Range(0, 6).Select(i => new double[] { 1, i, i * i - 4 }));

    public void Dispose() => _bench.Dispose();

    /// <summary>The absences come in any order, and some overlap.</summary>
    [Theory, InlineData(1), InlineData(2)]
    public void Are_replayed_as_numpy_does(int seed)
    {
        Dice dice = new(seed);
        IEnumerable<string> rows =
            from _ in Enumerable.Range(0, 25)
            let start = dice.Between(0, 160) / 4.0
            select $"{dice.Between(0, 4)},{Key.Text(start)},{Key.Text(start + dice.Scale(0.2, 8))}";
        _bench.Write("trace.csv", string.Join('\n', rows.Prepend("node,start,end")));
        Summary undisturbed = _bench.Run("record.events=true");
        File.Copy(_bench["out/events.csv"], _bench["events.csv"]);

        Summary onClocks = _bench.Run(Traced, "record.state=true");
        double[] models = [.. _bench.Estimates().SelectMany(model => model)];
        Summary inRounds = _bench.Run(Traced, "method.name=d-sgd");

        Dictionary<string, double[]> numpy = Numpy();
        onClocks.Gradients.ShouldBeLessThan(undisturbed.Gradients);
        models.ShouldBe(numpy["models"], 1e-10);
        inRounds.SimulatedTime!.Value.ShouldBe(numpy["simulated_time"][0], 1e-10);
    }

    /// <summary>All times are multiples of a quarter, so the quarters in which all nodes are there can be counted one by one.</summary>
    [Theory, InlineData(1, 1), InlineData(2, 1), InlineData(3, 2.5)]
    public void Only_add_their_waits_to_adaptive_constants(int seed, double unit)
    {
        Dice dice = new(seed);
        (int Node, int From, int To)[] quarters =
        [
            .. from _ in Enumerable.Range(0, 25)
            let start = dice.Between(0, 400)
            select (dice.Between(0, 5), start, start + dice.Between(0, 30)),
        ];
        IEnumerable<string> rows = quarters.Select(each => $"{each.Node},{Key.Text(each.From / 4.0)},{Key.Text(each.To / 4.0)}");
        _bench.Write("trace.csv", string.Join('\n', rows.Prepend("node,start,end")));
        int[] whole = [.. Enumerable.Range(0, 1000).Where(k => !quarters.Any(each => each.From <= k && k < each.To))];
        string latency = $"links.latency={Key.Text(unit / 10)}";
        Summary quiet = _bench.Run(Adaptive, latency);

        Summary traced = _bench.Run(Adaptive, latency, Traced);

        quiet.SimulatedTime!.Value.ShouldBe(30 * unit, 1e-9);
        traced.Digest.ShouldBe(quiet.Digest);
        traced.SimulatedTime!.Value.ShouldBe((whole[(int)(4 * 30 * unit) - 1] + 1) / 4.0, 1e-9);
    }

    /// <summary>Six independent nodes are all there for 0.8⁶ of the time.</summary>
    [Fact]
    public void Stretch_adaptive_constants_like_random_ones_which_must_leave_all_nodes_there_at_times()
    {
        Summary run = _bench.Run(Adaptive, "nodes.downtime={ fraction: 0.2, mean-duration: 0.01 }");

        run.SimulatedTime!.Value.ShouldBe(30 / Math.Pow(0.8, 6), 5);
        Should.Throw<InputException>(() => _bench.Run(Adaptive, "nodes.downtime.fraction=0.7")).Message.ShouldContain("less than 0.68");
    }

    [Theory]
    [InlineData("4,0,", 0), InlineData("1,1,3\n2,4,6\n4,5.5,\n3,9,", 2), InlineData("4,1.0e6,", null)]
    public void End_a_run_with_adaptive_constants_when_a_node_leaves_for_ever(string rows, int? last)
    {
        _bench.Write("trace.csv", $"node,start,end\n{rows}");

        Summary run = _bench.Run(Adaptive, Traced, "stop={ error: 1.0e-9 }");

        run.StopReason.ShouldBe(last is null ? StopReason.Error : StopReason.LostQuorum);
        run.Outcome.StartsWith($"cannot go on after time {last}: node 4 of nodes.downtime never returns").ShouldBe(last is not null);
        run.SimulatedTime!.Value.ShouldBeLessThan(1e6);
    }

    [Fact]
    public void Go_by_the_names_of_columns_and_nodes()
    {
        _bench.Write("net.csv", "source,target\na,b\nb,c\nc,d\nd,e\ne,f\n");
        _bench.Write("trace.csv", "node,start,end\n2,1,9\n");
        string plain = _bench.Run(Traced, "graph=net.csv").Digest;
        _bench.Write("trace.csv", "# a remark\nTo;zone;From;Node\n9;west;1;c\n");

        _bench.Run(Traced, "graph=net.csv").Digest.ShouldBe(plain);
        _bench.Run("graph=net.csv").Digest.ShouldNotBe(plain);
    }

    /// <summary>The second absence outlasts the run, as one without an end does.</summary>
    [Theory]
    [InlineData("trace.csv", "Outages in March\n\nnode;start;end\n1;1,5;7,5\n2;2,25;\nSource: operations\n")]
    [InlineData("trace.csv", "node,start,end,why\n1.0,1.5,7.5\n2.0,2.25,never,sold,for good\n")]
    [InlineData("trace.txt", "node start end\n1 1.5 7.5\n2 2.25 inf\n")]
    [InlineData("trace.jsonl", "{\"node\": 1, \"start\": 1.5, \"end\": 7.5}\n{\"node\": 2, \"start\": 2.25}\n")]
    public void Are_read_as_other_tables_are_and_may_have_no_end(string file, string text)
    {
        _bench.Write("trace.csv", "node,start,end\n1,1.5,7.5\n2,2.25,1000\n");
        string plain = _bench.Run(Traced).Digest;
        _bench.Write(file, text);
        string traced = $"nodes.downtime.file={file}";

        _bench.Run(traced).Digest.ShouldBe(plain);
        Should.Throw<InputException>(() => _bench.Run(traced, "method.name=d-sgd")).Message.ShouldContain("d-sgd would wait for ever");
        Should.Throw<InputException>(() => _bench.Run(traced, "stop={ error: 1.0e-9 }")).Message.ShouldContain("an end, or stop.time");
    }

    [Fact]
    public void Leave_a_node_that_can_take_the_gradients_of_the_stop()
    {
        _bench.Write("trace.csv", "node,start,end\n" + string.Concat(Enumerable.Range(0, 6).Select(node => $"{node},1,\n")));

        Should.Throw<InputException>(() => _bench.Run(Traced, "stop={ gradients: 500 }")).Message.ShouldContain("no node ever returns");
    }

    [Theory]
    [InlineData("0,1,2", "trace.csv: found the columns '0,1,2', expected the header node,start,end")]
    [InlineData("node,start,end\n6,1,2", "line 2: found node '6', expected 0 to 5")]
    [InlineData("node,start,end\n0,3,2", "line 2: found the end 2, expected at least the start, 3")]
    [InlineData("node,start,end\n0,3", "line 2: found 2 fields, expected 3")]
    [InlineData("node,start,end\n0,,3", "line 2: found '', expected a finite time")]
    [InlineData("node,start,end\n0,-1,2", "line 2: found '-1', expected a finite time")]
    [InlineData("node,start,end\n0,NaN,1", "line 2: found 'NaN', expected a finite time")]
    [InlineData("node,start,end\n0,1,#REF!", "line 2: found '#REF!', expected a finite time")]
    [InlineData("node,start,end\n0,1,#N/A", "line 2: found '#N/A', expected a finite time")]
    [InlineData("node,start,end\n0,1,2\n1,1,soon", "line 3: found 'soon', expected a finite time")]
    public void Are_refused_with_the_line_of_a_mistake(string text, string message)
    {
        _bench.Write("trace.csv", text);

        Should.Throw<InputException>(() => _bench.Run(Traced)).Message.ShouldContain(message);
    }

    [Fact]
    public void Are_noted_where_they_begin_after_the_run()
    {
        _bench.Write("trace.csv", "node,start,end\n0,1772000000,1772000600\n");

        using Setup setup = Setup.Of(_bench.Read(Traced));

        setup.Warnings.ShouldContain(note => note.Contains("no absence before stop.time"));
    }

    [Fact]
    public void Let_the_example_rank_three_methods_by_time()
    {
        Sweep sweep = Sweep.Read(Repository.PathOf("examples/preemptions.yaml"), ["seeds=1"]);

        SweepSummary summary = SweepRunner.Run(sweep, new() { Folder = _bench["out"] });

        summary.RankedBy.ShouldBe("simulated time to the target");
        summary.Ranking[0].Values["method"].ShouldBe("dadao");
    }

    private Dictionary<string, double[]> Numpy()
    {
        string[] arguments = [Repository.PathOf("tests/Experiments/absences.py"), _bench[""]];
        using Process python = Process.Start(new ProcessStartInfo(Python.With("numpy"), arguments) { RedirectStandardOutput = true })!;
        return JsonSerializer.Deserialize<Dictionary<string, double[]>>(python.StandardOutput.ReadToEnd())!;
    }
}
