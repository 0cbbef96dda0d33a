using System.Diagnostics;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Experiments.Tests.Drawn;

namespace Gossip.Experiments.Tests;

/// <summary>The file of <c>nodes.downtime</c>.</summary>
public sealed class Recorded_absences : IDisposable
{
    private const string Traced = "nodes.downtime.file=trace.csv";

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

    [Theory]
    [InlineData("0,1,2", "line 1: found '0,1,2', expected the header node,start,end")]
    [InlineData("node,start,end\n6,1,2", "line 2: found node '6', expected 0 to 5")]
    [InlineData("node,start,end\n0,3,2", "line 2: found the end 2, expected at least the start, 3")]
    [InlineData("node,start,end\n0,3", "line 2: found '', expected a finite time")]
    [InlineData("node,start,end\n0,-1,2", "line 2: found '-1', expected a finite time")]
    [InlineData("node,start,end\n0,1,NaN", "line 2: found 'NaN', expected a finite time")]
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
