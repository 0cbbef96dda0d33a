using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>deploy/example/train.py as a Job of real processes with PyTorch.</summary>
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

    private static int FirstStep(string log) =>
        int.Parse(Regex.Match(log, @"training from step (\d+)").Groups[1].Value, CultureInfo.InvariantCulture);
}
