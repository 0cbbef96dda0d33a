using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>The chart's pool, under the real Job controller.</summary>
public sealed class A_pool(TestCluster cluster)
{
    private const string Training = "-l app.kubernetes.io/name=gossip";
    private const string Upgrade = "helm upgrade spot deploy/helm/gossip --reuse-values";

    [LongFact]
    public void Grows_shrinks_loses_its_last_pod_and_gives_the_coefficients_of_NumPy()
    {
        using Operator user = new(cluster.Real, "pool");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]), "ReadOnlyMany");
        // The run needs 150 s, and so outlasts the following steps.
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 300 }", unit: 0.5));
        user.Follow("A pool");
        string[] two = AwaitDeal(user, pods: 2);
        string checkpoints = $"{user.Volume("checkpoints-spot-gossip")}/checkpoints";
        user.Until(() => Directory.GetFiles(checkpoints, "node-*.checkpoint").Length == Lab.Nodes);

        user.Follow("Scale a pool");
        string[] four = AwaitDeal(user, pods: 4);
        two.ShouldBeSubsetOf(four);
        AwaitTraining(user, two[0]);

        user.Run($"{Upgrade} --set replicas=1");
        string last = AwaitDeal(user, pods: 1).Single();
        four.ShouldContain(last);
        AwaitTraining(user, last);
        Failures(user).ShouldBeEmpty();

        user.Run($"kubectl delete pod {last} --grace-period=0 --force --wait=false");
        user.End("spot-gossip").ShouldBe("Complete");
        string heir = Pods(user, "Succeeded").ShouldHaveSingleItem();
        four.ShouldNotContain(heir);
        // The heir begins with the model of the checkpoints, which has trained through both changes.
        FirstGradientNorm(user, heir).ShouldBeLessThan(FirstGradientNorm(user, two[0]) / 4);

        user.Follow("The model of a pool");
        user.Unpack();
        A_job.ShouldBeFitOfNumPy(user, "shards", l2: 4, tolerance: 1e-6);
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

    private static double FirstGradientNorm(Operator user, string pod) =>
        double.Parse(Regex.Match(user.Logs(pod).Single(), @"gradient norm (\S+)").Groups[1].Value, CultureInfo.InvariantCulture);

    /// <summary>The pods that have nodes in the latest deal of a log.</summary>
    private static string[] Holders(string log)
    {
        string deal = log.Split('\n').LastOrDefault(line => line.Contains("pool: spot-gossip-"), "");
        return [.. Regex.Matches(deal, @"(spot-gossip-\S+) has node").Select(hand => hand.Groups[1].Value)];
    }

    private static string[] Pods(Operator user, string phase) =>
        [
            .. user.Run($"kubectl get pods {Training} --field-selector status.phase={phase} -o jsonpath='{{.items[*].metadata.name}}'")
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .Order(),
        ];

    private static string Failures(Operator user) => user.Run("kubectl get job spot-gossip -o jsonpath='{.status.failed}'");
}
