using System.Text.RegularExpressions;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Methods.Federated;
using Gossip.Methods.Linear;
using Gossip.Runs.Running;

namespace Gossip.Torch.Tests;

public sealed class Defaults_for_networks : NeedsLibtorch, IDisposable
{
    private const string Alone = "problem: { loss: torch, model: mlp, hidden: [16], data: images-idx3-ubyte }";
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("graph=ring:3", "stop.time=60")]
    [InlineData("clients=3", "stop.rounds=6")]
    public void Train_raw_pixels_and_leave_a_file_that_needs_no_search(params string[] changes)
    {
        List<string> notes = [];
        Summary run = Runner.Run(Read(changes), new() { Folder = _lab["out"], Notice = notes.Add, Compares = true }).Summary;
        run.Accuracy!.Value.ShouldBeGreaterThan(0.9);
        Summary.FromJson(File.ReadAllText(_lab["out/summary.json"])).OneProcess!.Accuracy!.Value.ShouldBeGreaterThan(0.9);
        notes.ShouldContain(note => note.Contains("step-size: "));
        notes.Clear();
        Runner.Run(Experiment.Read(_lab["out/experiment.yaml"]), new() { Folder = _lab["again"], Notice = notes.Add }).Summary.Digest.ShouldBe(run.Digest);
        notes.ShouldBeEmpty();
    }

    /// <summary>Pixels up to 255 need far shorter steps than the first that is tried.</summary>
    [Fact]
    public void Find_the_step_size_of_a_named_method() =>
        _lab.Run(Alone, "out", "method=dgd", "graph=ring:3", "problem.batch=16", "stop.time=60", "record.every=60").Accuracy!.Value.ShouldBeGreaterThan(0.8);

    /// <summary>Short trials find 0.8 best. With that the server's model diverges in its fourteenth round, and the graph's network dies.</summary>
    [Theory]
    [InlineData("clients=8")]
    [InlineData("graph=complete:8")]
    public void Take_no_step_size_that_fails_after_the_trials(string who)
    {
        if (Effort.WhyNot is { } why) Assert.Skip(why);
        Experiment example = Experiment.Read(Path.Combine(Repository.Root, "examples/network-defaults.yaml"), [who]);
        Runner.Run(example, new() { Folder = _lab["out"] }).Summary.TestAccuracy!.Value.ShouldBeGreaterThan(0.95);
    }

    [Theory]
    [InlineData(true, 2.31, 1.4, 0.3, 0.5, 0.2)] // noise
    [InlineData(false, 0.3, 0.01, double.NaN)] // diverges
    [InlineData(false, 1.5, 2.3, 2.3, 1.3)] // dies, and comes back for a while
    [InlineData(false, 0.03, 2.0, 0.8)] // begins anew
    [InlineData(false, 2.29, 2.28, 2.28)] // dead from the start
    public void Judge_a_rehearsal_by_all_its_losses(bool staysDown, params double[] losses) => StepSearch.StaysDown(start: 2.3, trial: 1.5, losses).ShouldBe(staysDown);

    [Theory]
    [InlineData(false, 0.4, 0.09, 0.17, 0.06)]
    [InlineData(true, 0.4, 0.01, 0.03, 0.01)] // noise near zero
    [InlineData(true, 1.4, 1.2, 1.4, 1.2)] // noise on a high floor
    public void Mind_the_spikes_of_latest_models(bool staysDown, params double[] losses) =>
        StepSearch.StaysDown(start: 2.3, trial: 1.5, losses, mindsSpikes: true).ShouldBe(staysDown);

    [Fact]
    public void Take_the_sites_of_a_table_and_centre_its_columns()
    {
        File.WriteAllLines(_lab["air.csv"], Enumerable.Range(0, 90).Select(r => $"{1010 + r % 7},{1010 + r % 5},{r % 3},{(r % 7 > 3 ? 1 : 0)}").Prepend("a,b,site,y"));
        Summary run = _lab.Run(Alone, "out", "problem.data=air.csv", "problem.client-column=site", "stop.time=40");
        (run.Nodes, run.Accuracy > 0.95).ShouldBe((3, true));
    }

    [Fact]
    public void Learn_in_their_first_round_and_refuse_a_run_without_one()
    {
        _lab.Run(Alone, "out", "clients=2", "stop.time=1").Loss!.Value.ShouldBeLessThan(1);
        _lab.Refusal($"{Alone}\nclients: 1\nstop: {{ time: 0.5 }}").ShouldContain("no size that lowers the loss");
    }

    [Fact]
    public void Keep_what_is_given()
    {
        Experiment own = Read("exchange.bits=null", "method.decay=0", "method.step-size=0.3", "edge-rates.total=3", "problem.batch=full");
        (own.Exchange.Bits, own.Rates.TotalFor(8), own.Problem.Batch).ShouldBe((null, 3, null));
        own.Method.ShouldBeOfType<GossipSgd>().ShouldSatisfyAllConditions(method => (method.Rate, method.Decay).ShouldBe((0.3, 0)));
        Read("clients=4", "method.local.epochs=1").Method.ShouldBeOfType<FedAvg>();
        Read("edge-rates=uniform", "method.outer.beta=0.5").Rates.LocalSteps.ShouldBe(5);
        Read("clients={ count: 2, round-times: [30, 60] }", "method.local.batch-noise=1").Stop.Time.ShouldBe(200 * 60);
        Read().Exchange.Bits.ShouldBe(4);
        Read("method=ad-psgd", "graph=ring:4").Exchange.Bits.ShouldBeNull();
    }

    [Fact]
    public void Lose_only_the_comparison_where_that_is_interrupted()
    {
        using CancellationTokenSource stop = new();
        Summary run = Runner.Run(Read("stop.time=3", "method.step-size=0.1"), new() { Folder = _lab["out"], Compares = true, Stop = stop.Token, Planning = Interrupt }).Summary;
        (run.StopReason, run.OneProcess).ShouldBe((StopReason.Time, null));

        void Interrupt(string phase)
        {
            if (phase.Contains("one process")) stop.Cancel();
        }
    }

    [Fact]
    public void Leave_out_side_work_that_would_outweigh_the_training()
    {
        string[] large = ["problem.hidden=[1000, 500]", "graph=ring:3", "method.step-size=0.01", "stop.time=40"];
        List<string> notes = [];
        RunResult run = Runner.Run(Read(large), new() { Folder = _lab["out"], Notice = notes.Add, Compares = true });

        // A measurement takes 240 rows forward. A unit of time takes 48 rows forward and back, and so on: as much as 234 rows.
        notes.ShouldContain(note => note.StartsWith("measurements are 5 units", StringComparison.Ordinal));
        run.Points.Count.ShouldBe(9);
        notes.ShouldContain("no comparison with one process: it would take as long as the run; record.one-process: true adds it");
        run.Summary.OneProcess.ShouldBeNull();
        using Setup asked = Setup.Of(Read([.. large, "record.every=2"]));
        asked.Experiment.Record.Every.ShouldBe(2);
    }

    [Theory]
    [InlineData("found by", @"^(\S+): (\S+),", "stop.time=3")]
    [LongData("no comparison", @"; (\S+): (\S+) adds", "problem.hidden=[1000, 500];method.step-size=0.01;stop.time=40")]
    public void Name_a_value_that_ends_their_note(string words, string pattern, string changes)
    {
        Match advice = Regex.Match(Notes(changes).ShouldHaveSingleItem(), pattern);
        Notes($"{changes};{advice.Groups[1]}={advice.Groups[2]}").ShouldBeEmpty();

        List<string> Notes(string keys)
        {
            List<string> notes = [];
            Runner.Run(Read(["graph=ring:3", .. keys.Split(';')]), new() { Folder = _lab["out"], Notice = notes.Add, Compares = true });
            return notes.FindAll(note => note.Contains(words));
        }
    }

    [FullFact]
    public void Stand_in_a_table_whose_methods_all_run()
    {
        Sweep sweep = Sweep.Read(Path.Combine(Repository.Root, "examples/papers/communication.yaml"),
        [
            $"problem={{ loss: torch, model: mlp, hidden: [4], data: {_lab["rows.csv"]}, test: 0.2, batch: 4 }}", "seeds=1", "stop.gradients=1",
            "variants.nodes={ few: { graph: { spec: 'complete:2' }, clients: { count: 2 } } }", "variants.model={ own: { problem.l2: 0 } }",
            "variants.data={ alike: { problem.split: iid } }", "variants.links={ slow: { links.bandwidth: 1 } }",
        ]);
        SweepRunner.Run(sweep, new() { Folder = _lab["table"] }).Failed.ShouldBeEmpty();
    }

    private Experiment Read(params string[] changes) => Experiment.Parse(Paper.Of(Alone), _lab["experiment.yaml"], changes);
}
