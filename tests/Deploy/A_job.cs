using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.Deploy.Tests;

/// <summary>DADAO as a Job of real processes. The exact optimum is found without the program.</summary>
public sealed class A_job(TestCluster cluster)
{
    /// <summary>Prints how far model.json is from the optimum of the tables in a folder.</summary>
    private const string DistanceByNumPy = """
        import glob, json, sys, numpy
        tables = [numpy.loadtxt(file, delimiter=",", skiprows=1) for file in glob.glob(f"{sys.argv[1]}/*.csv")]
        hessian = sum(2 * rows[:, :-1].T @ rows[:, :-1] / len(rows) + float(sys.argv[2]) * numpy.eye(3) for rows in tables)
        optimum = numpy.linalg.solve(hessian, sum(2 * rows[:, :-1].T @ rows[:, -1] / len(rows) for rows in tables))
        found = json.load(open("model/model.json"))["outputs"][0]["coefficients"]
        print(numpy.abs(numpy.array([found[name] for name in "abc"]) - optimum).max())
        """;

    [LongFact]
    public void Trains_on_another_users_files_survives_a_deleted_pod_and_gives_the_coefficients_of_NumPy()
    {
        using Operator user = new(cluster.Real, "usual");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]));
        string rights = user.Rights("patients");
        // The run needs at least 15 s with all its pods.
        user.Files.Write("my.yaml", Experiment("{ time: 300 }", unit: 0.05));
        user.Follow("Your experiment and data");
        user.Until(() => user.Logs("study-gossip-1").Any(log => log.Contains("8 of 8 nodes")) && HasCheckpoints(user));

        user.Run("kubectl delete pod -l batch.kubernetes.io/job-completion-index=1 --wait=false");
        user.End("study-gossip").ShouldBe("Complete");
        user.Logs("study-gossip-1")[^1].ShouldContain("node 3 resumes from its checkpoint");
        user.Logs("study-gossip-0")[0].ShouldContain("waiting for study-gossip-1");

        user.Follow("Fetch the model");
        user.Unpack();
        ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);
        user.Rights("patients").ShouldBe(rights);
    }

    [LongFact]
    public void Of_four_pods_trains_on_while_it_loses_three_and_gives_the_coefficients_of_NumPy()
    {
        using Operator user = new(cluster.Real, "churn");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]));
        // The run needs a minute with all its pods.
        user.Files.Write("my.yaml", Experiment("{ time: 300 }", unit: 0.2));
        user.Run(Readme.Commands["Your experiment and data"].Replace("replicas=3", "replicas=4"));
        user.Until(() => user.Logs("study-gossip-0").Any(log => log.Contains("8 of 8 nodes")) && HasCheckpoints(user));

        // So early, the model has further to go than it has come, and the others may pause. They must train on after 50 more units.
        Lose(pod: 2);
        AwaitReturn(pod: 2);
        long early = Gradients();
        user.Until(() => Gradients() > early + Lab.Nodes * 50);

        // No pod can be made while this quota stands.
        user.Run("kubectl create quota none --hard=pods=0");
        Lose(pod: 1);
        long before = Gradients();
        Thread.Sleep(TimeSpan.FromMinutes(1));
        // Six nodes take a gradient in each unit of 0.2 s.
        (Gradients() - before).ShouldBeGreaterThan(6 * 300 / 2);
        user.Logs("study-gossip-1").ShouldHaveSingleItem();
        user.Run("kubectl delete quota none");
        AwaitReturn(pod: 1);
        Lose(pod: 3);
        AwaitReturn(pod: 3);

        user.End("study-gossip").ShouldBe("Complete");
        user.Follow("Fetch the model");
        user.Unpack()["sites"]!.AsArray().Count.ShouldBe(4);
        ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);

        void Lose(int pod)
        {
            user.Run($"kubectl delete pod -l batch.kubernetes.io/job-completion-index={pod} --grace-period=0 --force --wait=false");
            user.Until(() => user.Logs("study-gossip-0")[0].Contains($"node {2 * pod} is away"));
        }

        void AwaitReturn(int pod) => user.Until(() => user.Logs("study-gossip-0")[0].Contains($"node {2 * pod} is back"));

        long Gradients()
        {
            string pod = user.Run("kubectl get pod -l batch.kubernetes.io/job-completion-index=0 -o name");
            return (long)JsonNode.Parse(user.Try($"kubectl exec {pod} -- gossip status --json 2>/dev/null").Said)!["gradients"]!;
        }
    }

    [LongFact]
    public void Survives_a_kill_a_suspension_and_scaling_completes_and_hands_over_the_optimum()
    {
        using Operator user = new(cluster.Real, "story");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]));
        // At this pace the run needs 20 minutes, so it does not end during the following steps.
        user.Files.Write("my.yaml", Experiment("{ time: 400 }", unit: 3));
        user.Follow("Your experiment and data");
        user.Until(() => user.Logs("study-gossip-1").Any(log => log.Contains("8 of 8 nodes")) && HasCheckpoints(user));

        user.Follow("Fetch the model");
        user.Unpack()["processes"]!.AsArray().Count.ShouldBe(3);
        File.Exists(user.Files["model/model.json"]).ShouldBeTrue();

        user.Run("kubectl delete pod -l batch.kubernetes.io/job-completion-index=1 --grace-period=0 --force --wait=false");
        user.Until(() => user.Logs("study-gossip-1") is [_, var second] && second.Contains("8 of 8 nodes"));
        user.Logs("study-gossip-1")[1].ShouldContain("node 3 resumes from its checkpoint");

        user.Follow("Suspend a run");
        // The faster job needs 40 s, and the very next command replaces it.
        user.Files.Write("my.yaml", Experiment("{ time: 400 }", unit: 0.1));
        user.Run("kubectl delete job study-gossip --cascade=foreground");
        user.Run("helm upgrade study deploy/helm/gossip --reuse-values --set-file experiment=my.yaml");
        user.Follow("Scale a job");
        string scaled = user.Logs("study-gossip-0")[^1] + user.Logs("study-gossip-1")[^1];
        foreach (int node in Enumerable.Range(0, Lab.Nodes))
            scaled.ShouldContain($"node {node} resumes from its checkpoint");

        user.Follow("Fetch the model");
        JsonNode summary = user.Unpack();
        summary["time"]!.GetValue<double>().ShouldBe(400, tolerance: 1);
        summary["sites"]!.AsArray().Count.ShouldBe(2);
        ShouldBeOptimum(user);
        user.Run("./gossip score model shards/node-00.csv --out predictions.csv");
        File.ReadLines(user.Files["predictions.csv"]).Count().ShouldBe(1 + Lab.Rows);

        user.Follow("Download the model");
        user.Unpack().ToJsonString().ShouldBe(summary.ToJsonString());
    }

    internal static void ShouldBeFitOfNumPy(Operator user, string tables, double l2, double tolerance)
    {
        user.Files.Write("distance.py", DistanceByNumPy);
        string distance = user.Run($"{Python.With("numpy")} distance.py {tables} {l2}");
        double.Parse(distance, CultureInfo.InvariantCulture).ShouldBeLessThan(tolerance);
    }

    /// <summary>The problem of <see cref="Lab"/> with its data at /data. Its L is not given, so the pods must set up together.</summary>
    internal static string Experiment(string stop, double unit) =>
        FormattableString.Invariant(
            $$"""
            problem: { loss: least-squares, data: /data, l2: 4 }
            graph: exponential:8
            method: dadao
            stop: {{stop}}
            cluster: { min-time-scale: {{unit}}, checkpoint-every: 0.5 }
            """
        );

    internal static void ShouldBeOptimum(Operator user)
    {
        JsonNode model = JsonNode.Parse(File.ReadAllText(user.Files["model/model.json"]))!;
        double[] x = [.. model["outputs"]![0]!["coefficients"]!.AsObject().Select(coefficient => coefficient.Value!.GetValue<double>())];
        x.Length.ShouldBe(Lab.Dimension);
        Lab.Distance([x], Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(1e-5);
    }

    private static bool HasCheckpoints(Operator user) =>
        Directory.GetFiles($"{user.Volume("checkpoints-study-gossip")}/checkpoints", "node-*.checkpoint.previous").Length == Lab.Nodes;
}
