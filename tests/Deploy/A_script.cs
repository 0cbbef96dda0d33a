using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>The scripts of deploy/example as Jobs of real processes with PyTorch.</summary>
public sealed class A_script(TestCluster cluster)
{
    private const string Score = """
        import numpy, torch
        weights = torch.load("model/model.pt")
        rows = torch.tensor(numpy.loadtxt("examples/data/digits.csv", delimiter=",", skiprows=1)[:300], dtype=torch.float32)
        hidden = (rows[:, :-1] / 16 @ weights["0.weight"].T + weights["0.bias"]).relu()
        print(((hidden @ weights["2.weight"].T + weights["2.bias"]).argmax(1) == rows[:, -1]).float().mean().item())
        """;

    [LongFact]
    public void Survives_a_kill_and_scaling_completes_and_hands_over_its_model()
    {
        Assert.SkipUnless(Directory.Exists(Repository.PathOf("tests/EndToEnd/obj/python")), "no Python for the image; .ci/run installs it");
        using Operator user = new(cluster.Real, "script");
        string python = Python.With("torch");
        // Three pods take slow steps and never end, so the job completes only after it is scaled.
        string script = File.ReadAllText(user.Files["deploy/example/train.py"]);
        script = script.Replace("optimizer.step()", "optimizer.step(); time.sleep(0 if replicas < 3 else 0.05 if peer.steps < 100 else 2)");
        user.Files.Write("deploy/example/train.py", $"import time\n{script}");
        user.Follow("Your own script");
        user.Until(() => File.Exists($"{user.Volume("checkpoints-train-gossip")}/checkpoints/checkpoint.pt"));

        user.Run("kubectl delete pod -l batch.kubernetes.io/job-completion-index=1 --grace-period=0 --force --wait=false");
        user.Until(() => user.Logs("train-gossip-1") is [_, var second] && second.Contains("training from step"));
        FirstStep(user.Logs("train-gossip-1")[1]).ShouldBeGreaterThanOrEqualTo(50);

        user.Run(Readme.Commands["Scale a job"].Replace("study", "train"));
        FirstStep(user.Logs("train-gossip-0")[^1]).ShouldBeGreaterThanOrEqualTo(50);
        user.Logs("train-gossip-2").Length.ShouldBe(1);

        user.Run(Readme.Commands["Fetch the model"].Replace("study", "train"));
        user.Unpack();
        user.Files.Write("score.py", Score);
        double.Parse(user.Run($"OMP_NUM_THREADS=1 {python} score.py"), CultureInfo.InvariantCulture).ShouldBeGreaterThan(0.9);
        string results = user.Volume("checkpoints-train-gossip");
        user.Run($"cmp model/model.pt {results}/out-0/model.pt");
    }

    [LongFact]
    public void Ends_in_a_pool_that_loses_a_pod_and_hands_over_its_model()
    {
        const string Strictly = """
            import numpy, torch
            from torch import nn
            model = nn.Sequential(nn.Linear(64, 128), nn.BatchNorm1d(128), nn.ReLU(), nn.Linear(128, 10))
            model.load_state_dict(torch.load("model/model.pt"), strict=True)
            rows = torch.tensor(numpy.loadtxt("examples/data/digits.csv", delimiter=",", skiprows=1)[:300], dtype=torch.float32)
            print((model.eval()(rows[:, :-1]).argmax(1) == rows[:, -1]).float().mean().item())
            """;
        Assert.SkipUnless(Directory.Exists(Repository.PathOf("tests/EndToEnd/obj/python")), "no Python for the image; .ci/run installs it");
        using Operator user = new(cluster.Real, "loop");
        string python = Python.With("torch");
        // The pods take slow steps until the lost one has been replaced.
        string script = File.ReadAllText(user.Files["deploy/example/pool.py"]);
        script = script.Replace("scheduler.step()", "scheduler.step(); time.sleep(0 if Path('/var/lib/gossip/fast').exists() else 0.5)");
        user.Files.Write("deploy/example/pool.py", $"import time\n{script}");
        user.Follow("Your own loop in a pool");
        user.Until(() => user.Logs("spot-gossip-").Count(log => log.Contains("training from step")) == 2);
        string checkpoints = $"{user.Volume("checkpoints-spot-gossip")}/checkpoints";
        user.Until(() => Directory.GetFiles(checkpoints, "*.gossip-snapshot") is [_, ..]);

        user.Run("kubectl delete pod -l batch.kubernetes.io/job-completion-index=1 --grace-period=0 --force --wait=false");
        user.Until(() => user.Logs("spot-gossip-1") is [_, var second] && second.Contains("training from step"));
        string heir = user.Logs("spot-gossip-1")[1];
        heir.ShouldContain("took the model of spot-gossip-0");
        FirstStep(heir).ShouldBeGreaterThan(0);
        File.WriteAllText($"{checkpoints}/fast", "");

        user.End("spot-gossip").ShouldBe("Complete");
        user.Follow("The model of a pool");
        user.Unpack();
        user.Files.Write("score.py", Strictly);
        double.Parse(user.Run($"OMP_NUM_THREADS=1 {python} score.py"), CultureInfo.InvariantCulture).ShouldBeGreaterThan(0.9);
    }

    private static int FirstStep(string log) =>
        int.Parse(Regex.Match(log, @"training from step (\d+)").Groups[1].Value, CultureInfo.InvariantCulture);
}
