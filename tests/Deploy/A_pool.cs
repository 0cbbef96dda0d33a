using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>The chart's pool, under the real Job controller.</summary>
public sealed class A_pool(TestCluster cluster)
{
    private const string Training = "-l app.kubernetes.io/name=gossip";
    private const string Upgrade = "helm upgrade spot deploy/helm/gossip --reuse-values";
    private const string Replace = $"kubectl delete job spot-gossip --cascade=foreground; {Upgrade}";

    [LongFact]
    public void Grows_shrinks_loses_its_last_pod_and_gives_the_coefficients_of_NumPy()
    {
        using Operator user = new(cluster.Real, "pool");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]), "ReadOnlyMany");
        // The run needs 150 s, and so outlasts the following steps.
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 300 }", unit: 0.5));
        user.Follow("Start a pool");
        string[] two = AwaitDeal(user, pods: 2);
        string checkpoints = $"{user.Volume("checkpoints-spot-gossip")}/checkpoints";
        user.Until(() => Directory.GetFiles(checkpoints, "*.gossip-snapshot").Any(file => !file.Contains("-time0.000-")));
        user.Until(() => GradientNorms(user, two[0]).Any());

        user.Follow("Scale a pool");
        string[] four = AwaitDeal(user, pods: 4);
        two.ShouldBeSubsetOf(four);
        AwaitTraining(user, two[0]);

        user.Run($"{Upgrade} --set replicas=1");
        string last = AwaitDeal(user, pods: 1).Single();
        four.ShouldContain(last);
        AwaitTraining(user, last);
        Failures(user).ShouldBeEmpty();
        // On a quick cluster, both changes are over before the model has come far.
        double early = GradientNorms(user, two[0]).First();
        user.Until(() => GradientNorms(user, last).Any(norm => norm < early / 8));

        user.Run($"kubectl delete pod {last} --grace-period=0 --force --wait=false");
        user.End("spot-gossip").ShouldBe("Complete");
        string heir = Pods(user, "Succeeded").ShouldHaveSingleItem();
        four.ShouldNotContain(heir);
        // The heir begins with the model of the checkpoints, which has trained through both changes.
        GradientNorms(user, heir).First().ShouldBeLessThan(early / 4);

        user.Follow("The model of a pool");
        user.Unpack();
        A_job.ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);
    }

    [LongFact]
    public void Runs_the_file_that_gossip_new_writes_for_it()
    {
        using Operator user = new(cluster.Real, "first-file");
        File.Copy(Repository.PathOf("examples/data/diabetes.csv"), user.Files["patients.csv"]);
        user.Claim("patients", [user.Files["patients.csv"]], "ReadOnlyMany");

        user.Follow("A pool");
        user.Follow("Start a pool");
        user.End("spot-gossip").ShouldBe("Complete");
        user.Follow("The model of a pool");

        // the residual deviance of R's lm, over the rows
        user.Unpack()["loss"]!.GetValue<double>().ShouldBe(1263986 / 442.0, tolerance: 0.01);
    }

    [FullFact]
    public void Is_scaled_in_place_and_ends_although_pods_have_no_machine()
    {
        using Operator user = new(cluster.Idle, "pool");
        // The one machine that these pods may use has 64 processors, and so room for two of them.
        user.Run(
            "helm install spot deploy/helm/gossip --set mode=pool,image.repository=registry.example/gossip,replicas=1"
                + @" --set 'resources.requests.cpu=22,nodeSelector.kubernetes\.io/hostname=machine-0'"
        );
        user.Run("kubectl wait job/spot-gossip --for=jsonpath='{.status.ready}'=1 --timeout=1h");
        string first = Pods(user, "Running").ShouldHaveSingleItem();

        user.Run($"{Upgrade} --set replicas=10");
        user.Run("kubectl wait job/spot-gossip --for=jsonpath='{.status.active}'=10 --timeout=1h");
        user.Run("kubectl wait job/spot-gossip --for=jsonpath='{.status.ready}'=2 --timeout=1h");
        user.Run("""kubectl patch job spot-gossip -p '{"spec":{"parallelism":4}}'""");
        user.Run("kubectl wait job/spot-gossip --for=jsonpath='{.status.active}'=4 --timeout=1h");
        Pods(user, "Running").ShouldContain(first);
        Pods(user, "Pending").Length.ShouldBe(2);
        user.Try($"{Upgrade} --set mode=job,replicas=4").Said.ShouldContain("a release with another name");

        user.Run($$"""kubectl patch pod {{first}} --subresource=status -p '{"status": {"phase": "Succeeded"} }'""");
        user.Run("kubectl wait job/spot-gossip --for=condition=SuccessCriteriaMet --timeout=1h");
        user.End("spot-gossip").ShouldBe("Complete");
        Pods(user, "Pending").ShouldBeEmpty();
    }

    [FullFact]
    public void Keeps_its_healthy_pod_and_succeeds_however_the_other_one_fails()
    {
        using Operator user = new(cluster.Idle, "bad-machine");
        user.Run("helm install spot deploy/helm/gossip --set mode=pool,image.repository=registry.example/gossip,replicas=2,job.retries=0");
        user.Run("kubectl wait job/spot-gossip --for=jsonpath='{.status.ready}'=2 --timeout=1h");
        string healthy = Pods(user, "Running")[0];

        // Bad input, and then a segmentation fault. The second pod comes after 10 s.
        foreach ((int earlier, int code) in ((int[])[2, 139]).Index())
        {
            user.Until(() => Pods(user, "Running").Length == 2);
            string state = $$"""{"name": "gossip", "state": {"terminated": {"exitCode": {{code}} } } }""";
            string status = $$"""{"status": {"phase": "Failed", "containerStatuses": [{{state}}] } }""";
            user.Run($"kubectl patch pod {Pods(user, "Running")[1]} --subresource=status -p '{status}'");
            user.Until(() => Pods(user, "Failed").Length == earlier + 1);
        }
        // A third pod shows that the Job has seen both failures, and goes on.
        user.Until(() => Pods(user, "Running").Length == 2);
        Pods(user, "Running")[0].ShouldBe(healthy);

        user.Run($$"""kubectl patch pod {{healthy}} --subresource=status -p '{"status": {"phase": "Succeeded"} }'""");
        user.End("spot-gossip").ShouldBe("Complete");
    }

    /// <summary>The tests' class of storage cannot enlarge a claim.</summary>
    [FullFact]
    public void Keeps_its_claim_when_the_model_grows()
    {
        using Operator user = new(cluster.Idle, "larger-model");
        user.Run("helm install spot deploy/helm/gossip --set mode=pool,image.repository=registry.example/gossip,replicas=1");

        user.Run($"{Replace} --set model.parameters=16777216");

        user.Run("kubectl get pvc checkpoints-spot-gossip -o jsonpath='{.spec.resources.requests.storage}'").ShouldBe("1Gi");
    }

    [LongFact]
    public void Trains_beside_a_pod_that_keeps_failing_and_fails_once_all_pods_do()
    {
        using Operator user = new(cluster.Real, "bad-pod");
        user.Claim("patients", []);
        string data = user.Volume("patients");
        // Each pod mounts the folder of its index, and that of pod 1 is empty. The run needs 30 s.
        user.Run($"mkdir -m 755 {data}/0 {data}/1; install --mode 644 shards/* {data}/0");
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 300 }", unit: 0.1));
        user.Files.Write(
            "values.yaml",
            """
            extraVolumes: [{ name: own, persistentVolumeClaim: { claimName: patients, readOnly: true } }]
            extraVolumeMounts: [{ name: own, mountPath: /data, subPathExpr: $(JOB_COMPLETION_INDEX) }]
            """
        );
        user.Run(
            "helm install spot deploy/helm/gossip --set mode=pool,image.repository=registry.example/gossip,replicas=2,job.retries=1"
                + " -f values.yaml --set-file experiment=my.yaml"
        );

        user.End("spot-gossip").ShouldBe("Complete");
        user.Logs("spot-gossip-0").ShouldHaveSingleItem();
        user.Logs("spot-gossip-1").Count(log => log.Contains("error: /data")).ShouldBeGreaterThan(1);
        user.Follow("The model of a pool");
        user.Unpack();
        A_job.ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);

        user.Run($"rm {data}/0/*; {Replace}");
        user.End("spot-gossip").ShouldBe("Failed");
        user.Run("kubectl get job spot-gossip -o jsonpath='{.status.conditions[0].reason}'").ShouldBe("PodFailurePolicy");
        // No pod has had a third try.
        int.Parse(Failures(user), CultureInfo.InvariantCulture).ShouldBeInRange(2, 4);
        user.Logs("spot-gossip-").ShouldContain(log => log.Contains("error: /data") && log.EndsWith("so the pool cannot train"));
    }

    [LongFact]
    public void Trains_anew_in_a_new_Job_whose_values_are_the_same_and_whose_data_are_not()
    {
        using Operator user = new(cluster.Real, "new-rows");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]), "ReadOnlyMany");
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 300 }", unit: 0.02));
        user.Follow("Start a pool");
        user.End("spot-gossip").ShouldBe("Complete");
        ShouldHaveTheLabelOfItsJob();

        user.Run($"echo 1,0,0,7 | tee -a shards/node-05.csv {user.Volume("patients")}/node-05.csv; {Replace}");
        user.Follow("The model of a pool");

        user.Unpack();
        A_job.ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);
        ShouldHaveTheLabelOfItsJob();

        void ShouldHaveTheLabelOfItsJob() =>
            File.ReadAllText($"{user.Volume("checkpoints-spot-gossip")}/out/.gossip-job")
                .ShouldEndWith(user.Run("kubectl get job spot-gossip -o jsonpath='/{.metadata.uid}'"));
    }

    /// <summary>Waits until so many pods run, and each has told a deal among just these. Returns their names.</summary>
    private static string[] AwaitDeal(Operator user, int pods)
    {
        user.Until(() => user.Logs("spot-gossip-").Any(log => Holders(log).Length == pods) && Pods(user, "Running").Length == pods);
        string[] running = Pods(user, "Running");
        user.Until(() => running.All(pod => user.Logs(pod) is [var log] && Holders(log).Order().SequenceEqual(running)));
        return running;
    }

    /// <summary>Waits until a pod says that all nodes train after the latest deal.</summary>
    private static void AwaitTraining(Operator user, string pod) =>
        user.Until(() => user.Logs(pod).Single().Split($"{pod} has node")[^1].Contains("pool: all nodes train again"));

    private static IEnumerable<double> GradientNorms(Operator user, string pod) =>
        Regex
            .Matches(user.Logs(pod).Single(), @"gradient norm (\S+)")
            .Select(norm => double.Parse(norm.Groups[1].Value, CultureInfo.InvariantCulture));

    /// <summary>The pods that have nodes in the latest deal of a log.</summary>
    private static string[] Holders(string log)
    {
        string deal = log.Split('\n').LastOrDefault(line => line.Contains("pool: spot-gossip-"), "");
        return [.. Regex.Matches(deal, @"(spot-gossip-\S+) has node").Select(holding => holding.Groups[1].Value)];
    }

    private static string[] Pods(Operator user, string phase) =>
        [
            .. user.Run($"kubectl get pods {Training} --field-selector status.phase={phase} -o jsonpath='{{.items[*].metadata.name}}'")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Order(),
        ];

    private static string Failures(Operator user) => user.Run("kubectl get job spot-gossip -o jsonpath='{.status.failed}'");
}
