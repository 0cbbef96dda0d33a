using CsCheck;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

public sealed class A_session_cut_anywhere
{
    [Theory]
    [InlineData("dadao")]
    [InlineData("dgd")]
    [InlineData("adom-plus")]
    [InlineData("continuized")]
    [InlineData("gossip")]
    public void Goes_on_on_either_runtime_to_the_same_measurements_and_the_same_bits(string method)
    {
        using TempFolder temp = new();
        File.WriteAllText(Path.Combine(temp.Path, "q.csv"), string.Concat(Enumerable.Range(1, 8).Select(k => $"{k},{k * k % 5},{-k}.5\n")));
        GossipSetup sequential = SetupOf(temp, method, "sequential"), actors = SetupOf(temp, method, "actors");
        RunFolder folder = new(temp.Path);
        using Session whole = new(sequential);
        whole.Run(TestContext.Current.CancellationToken).ShouldBe(StopReason.Time);

        Gen.Select(Gen.Double[0, 20], Gen.Bool, Gen.Bool).Sample((cut, first, second) =>
        {
            using Session before = new(first ? actors : sequential, cut);
            before.Run(TestContext.Current.CancellationToken);
            before.SaveTo(folder);
            using Session after = new(second ? actors : sequential);
            // the last measurement was made because of the cut
            after.Resume(folder, Checkpoint.Load(folder), [.. before.Points.Where(p => p.Time < cut || whole.Points.Contains(p))]);
            after.Run(TestContext.Current.CancellationToken);
            after.Points.ShouldBe(whole.Points);
            after.Runnable.Digest.ShouldBe(whole.Runnable.Digest);
        }, iter: 12, threads: 1);
    }

    [Theory]
    [InlineData("always")]
    [InlineData("never")]
    public void One_cut_after_its_last_measurement_tells_the_same_story(string optimum)
    {
        using TempFolder temp = new();
        File.WriteAllText(temp["rows.csv"], "x,y\n1,2\n2,3\n3,5\n4,8\n5,9\n6,14\n");
        GossipSetup setup = GossipSetup.Of(Experiment.Parse(Paper.Of($"problem: {{ loss: least-squares, data: rows.csv, l2: 0.1 }}\n"
            + $"graph: ring:3\nstop: {{ time: 5 }}\nrecord: {{ optimum: {optimum} }}"), temp["run.yaml"]));
        RunFolder folder = new(temp.Path);
        using Session before = new(setup), after = new(setup);
        CancellationToken stop = TestContext.Current.CancellationToken;
        Outcome whole = before.Outcome(before.Run(stop), stop);
        before.SaveTo(folder);
        after.Resume(folder, Checkpoint.Load(folder), [.. before.Points]);
        Outcome resumed = after.Outcome(after.Run(stop), stop);
        Told(resumed).ShouldBe(Told(whole));

        string Told(Outcome run) => (Summaries.Of(setup, run, "", stop) with { Seconds = 0, EventsPerSecond = 0 }).ToJson();
    }

    private static GossipSetup SetupOf(TempFolder temp, string method, string runtime) => GossipSetup.Of(Experiment.Parse($$"""
        problem: { loss: quadratic, data: q.csv }
        graph: { schedule: [ring:8, star:8], every: 0.7 }
        method: {{method}}
        runtime: {{runtime}}
        stop: { time: 20 }
        """, Path.Combine(temp.Path, "cut.yaml")));
}
