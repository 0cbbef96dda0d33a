namespace Gossip.Cluster.Tests;

public sealed class Virtual_time : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Theory]
    [LongData("edge-rates=optimal", "graph=barbell:8", 2)]
    [LongData("method={ name: ad-psgd, step-size: 0.05 }", "problem.batch=2", 3)]
    [LongData("graph={ schedule: [ring:8, star:8, grid:2x4], every: 0.7 }", "start=gradient", 3)]
    [LongData("method=nids", "local.domain={ 1: nonnegative, 6: { ball: 0.01 } }", 2)]
    [LongData("problem.regulariser.group=0.05", "problem.features.gates=1", 2)]
    [LongData("method=msda", "record.events=false", 2)]
    [LongData("method=allreduce-nesterov", "method.step-size=0.05", 3)]
    [LongData("graph={ schedule: [ring:8, star:8, grid:2x4], every: 0.7 }", "method={ name: adom-plus, multi-consensus: true }", 3)]
    public void Processes_give_the_digest_and_the_numbers_of_one_loop(string one, string two, int processes)
    {
        Here("run", "lab.yaml", "--out", "loop", "--set", one, "--set", two, "--set", "stop={ time: 12 }").Code.ShouldBe(0);
        Running run = _lab.Start("cluster", "lab.yaml", "--time", "virtual", "--processes", $"{processes}", "--out", "many", "--set", one, "--set", two, "--set", "stop={ time: 12 }");
        run.Code().ShouldBe(0, run.Said);
        foreach (string key in (string[])["digest", "time", "gradients", "exchanges", "relative_squared_distance"])
            _lab.Summary("many")[key]!.ToJsonString().ShouldBe(_lab.Summary("loop")[key]!.ToJsonString());
        foreach (string file in (string[])["metrics.csv", "state.csv"]) File.ReadAllText(_lab[$"many/{file}"]).ShouldBe(File.ReadAllText(_lab[$"loop/{file}"]));
        _lab.Summary("many")["runtime"]!.GetValue<string>().ShouldBe("cluster");
        Here("replay", "many").Code.ShouldBe(0);
    }

    [LongFact]
    public void A_killed_process_ends_the_run_with_one_line()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--time", "virtual", "--processes", "3", "--out", "out", "--set", "stop={ error: 1e-300 }");
        _lab.WaitForTime("out", 4, run);
        int[] children = [run.Child("p0"), run.Child("p1"), run.Child("p2")];
        Running.Signal(children[1], Running.Kill);
        run.Code(30).ShouldBe(1, run.Said);
        run.Error.Count(line => line.StartsWith("error: ", StringComparison.Ordinal)).ShouldBe(1, run.Said);
        run.Tells($@"^error: p1 \(process {children[1]}\) was killed, with nodes [0-9]-[0-9]; a run in virtual time cannot continue without them$");
        children.ShouldAllBe(child => !Running.Lives(child));
    }

    [LongFact]
    public void Interrupted_it_goes_on_under_another_runtime_to_the_same_bits()
    {
        _lab.Interrupt("out", 5, "cluster", "lab.yaml", "--time", "virtual", "--processes", "2", "--set", "stop={ time: 1e12 }");
        Midway.Resume(_lab["out"], 1000, "runtime=actors");
        Finished replay = Here("replay", "out");
        replay.Code.ShouldBe(0, replay.Out + replay.Error);
    }

    [Theory]
    [InlineData("--restart", "--restart: found restarts in virtual time")]
    [InlineData("--checkpoint=saved", "--checkpoint: found 'saved' in virtual time")]
    [InlineData("--processes=9", "found 9 processes for 8 nodes")]
    public void What_only_real_time_has_is_refused_before_anything_is_written(string option, string line)
    {
        Finished finished = Here("cluster", "lab.yaml", "--time", "virtual", "--out", "out", option);
        finished.Code.ShouldBe(2, finished.Error);
        finished.Error.ShouldStartWith("error: ");
        finished.Error.ShouldContain(line);
        Directory.Exists(_lab["out"]).ShouldBeFalse();
    }

    private Finished Here(params string[] arguments) => InProcess.Gossip(_lab.Folder, arguments);
}
