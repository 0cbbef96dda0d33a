using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Tests;

public sealed class A_folder_in_use : IDisposable
{
    private readonly TempFolder _temp = new();

    public void Dispose() => _temp.Dispose();

    [Fact]
    public void Is_refused_to_other_writers_until_its_own_has_ended()
    {
        File.WriteAllText(_temp["q.csv"], "1,1\n2,3\n3,5\n");
        Experiment experiment = Experiment.Parse("problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nstop: { time: 1 }", _temp["run.yaml"]);
        Sweep sweep = Sweep.Parse("experiment: { problem: { loss: quadratic, data: q.csv }, graph: ring:3, stop: { time: 1 } }\nseeds: 2", _temp["sweep.yaml"]);
        string folder = _temp["runs/run"];
        using (FolderLock.Take(folder, stop: TestContext.Current.CancellationToken))
        {
            Refused(() => Runner.Run(experiment, new() { Predicts = false, Folder = folder }));
            Refused(() => SweepRunner.Run(sweep, new() { Folder = folder }));
            Directory.EnumerateFileSystemEntries(folder).Count().ShouldBe(1);
        }
        Directory.Exists(_temp["runs"]).ShouldBeFalse();

        // what a killed process leaves
        Directory.CreateDirectory(folder);
        File.WriteAllText(Path.Combine(folder, ".lock"), "");
        Runner.Run(experiment, new()
        {
            Folder = folder,
            Planning = _ => Refused(() => FolderLock.Take(folder, stop: TestContext.Current.CancellationToken)),
        }).Summary.StopReason.ShouldBe(StopReason.Time);
        Directory.EnumerateFiles(folder, ".*").Select(Path.GetFileName).ShouldBe([".gossip-files"]);
    }

    [Fact]
    public void Holds_a_run_or_a_sweep_but_never_both()
    {
        File.WriteAllText(_temp["q.csv"], "1,1\n2,3\n3,5\n");
        Experiment experiment = Experiment.Parse("problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nstop: { time: 1 }", _temp["run.yaml"]);
        Sweep sweep = Sweep.Parse("experiment: { problem: { loss: quadratic, data: q.csv }, graph: ring:3, stop: { time: 1 } }\nseeds: 2", _temp["sweep.yaml"]);
        Runner.Run(experiment, new() { Predicts = false, Folder = _temp["run"] });
        SweepRunner.Run(sweep, new() { Folder = _temp["sweep"] });
        Should.Throw<InputException>(() => Runner.Run(experiment, new() { Predicts = false, Folder = _temp["sweep"] })).Message.ShouldEndWith("found the files of a sweep, expected another folder");
        Should.Throw<InputException>(() => SweepRunner.Run(sweep, new() { Folder = _temp["run"] })).Message.ShouldEndWith("found the files of a run, expected another folder");
    }

    [Fact]
    public void Is_shared_by_writers_of_different_names()
    {
        using FolderLock first = FolderLock.Take(_temp["kept"], "n0-3", stop: TestContext.Current.CancellationToken), second = FolderLock.Take(_temp["kept"], "n4-7/8", stop: TestContext.Current.CancellationToken);
        Refused(() => FolderLock.Take(_temp["kept"], "n0-3", stop: TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Stays_with_a_job_that_gives_signs_of_life()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        using FolderLock first = FolderLock.Take(_temp["out"], null, LockKind.Lease, stop: stop);

        Refused(() => FolderLock.Take(_temp["out"], null, LockKind.Lease, stop: stop));
        first.IsLost.ShouldBeFalse();
    }

    [Fact]
    public void Is_not_taken_from_a_run_that_has_found_the_lock_of_a_killed_job()
    {
        CancellationToken stop = TestContext.Current.CancellationToken;
        Directory.CreateDirectory(_temp["out"]);
        File.WriteAllText(_temp["out/.lock"], "\n");
        using FolderLock run = FolderLock.Take(_temp["out"], stop: stop);

        Refused(() => FolderLock.Take(_temp["out"], null, LockKind.Lease, stop: stop));
    }

    private static void Refused(Action write) => Should.Throw<InputException>(write).Message.ShouldEndWith("another process writes to this folder; wait until it ends, or choose another folder");
}
