using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>The StatefulSet with real processes, under the real controller.</summary>
public sealed class A_run_that_goes_on(TestCluster cluster)
{
    private const string Rollout = "kubectl rollout status statefulset/live-gossip";

    [LongFact]
    public void Keeps_every_node_through_scaling_down_and_a_new_secret()
    {
        using Operator user = new(cluster.Real, "live");
        // At its own pace, the example would take all processors.
        const string Example = "deploy/helm/gossip/files/experiment.yaml";
        user.Files.Write(Example, File.ReadAllText(user.Files[Example]).Replace("min-time-scale: 0.005", "min-time-scale: 0.5"));
        user.Follow("A run that goes on");
        user.Unpack();
        File.Exists(user.Files["model/model.json"]).ShouldBeTrue();

        long[] before = Saved(user, pods: 4);
        user.Follow("Scale a StatefulSet");
        ShouldHaveResumed(user, before, pods: 2);

        const string Secret = "kubectl get secret live-gossip-auth -o jsonpath='{.data.cluster-secret} {.data.second-secret}'";
        string old = user.Run(Secret);
        user.Follow("Rotate the secret");
        user.Run(Secret).Split(' ').ShouldHaveSingleItem().ShouldNotBe(old);
        user.Logs("live-gossip")
            .ShouldAllBe(log => !log.Contains("error:") && !log.Contains("another secret") && !log.Contains("secret differs"));

        // Now the controller stops all pods at once.
        before = Saved(user, pods: 2);
        user.Run(Readme.Commands["Scale a StatefulSet"].Replace("replicas=2", "replicas=1"));
        ShouldHaveResumed(user, before, pods: 1);

        user.Follow("Upgrade and roll back");
        user.Run(Rollout);
        user.Follow("Remove a release");
    }

    [LongFact]
    public void Scales_on_a_shared_claim_exports_all_nodes_right_after_a_restart_and_takes_TLS_while_suspended()
    {
        using Operator user = new(cluster.Real, "shared");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]));
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 1 }", unit: 0.1));
        user.Run(
            $"""
            helm install live deploy/helm/gossip --set image.repository=registry.example/gossip,replicas=1 \
              --set-file experiment=my.yaml --set data.volume.persistentVolumeClaim.claimName=patients
            {Rollout}
            """
        );
        user.Follow("Scale a StatefulSet");
        ShouldExportAllNodes();

        // The export has put the old address into the DNS cache.
        user.Run($"kubectl delete pod live-gossip-1; kubectl wait --for=create pod/live-gossip-1; {Rollout}");
        ShouldExportAllNodes();

        user.Run(
            """
            key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            openssl req -x509 $key -keyout ca.key -subj /CN=authority -out ca.crt
            openssl req $key -keyout tls.key -subj /CN=pods | openssl x509 -req -CA ca.crt -CAkey ca.key -out tls.crt
            kubectl create secret generic pods --from-file=tls.crt --from-file=tls.key --from-file=ca.crt
            """
        );
        user.Follow("Turn TLS on or off");
        ShouldExportAllNodes();

        void ShouldExportAllNodes()
        {
            user.Run("kubectl exec live-gossip-0 -- gossip export --out - > model.tar");
            user.Unpack()["members"]!.GetValue<int>().ShouldBe(Lab.Nodes);
        }
    }

    [LongFact]
    public void Gets_no_new_privacy_budget_by_scaling()
    {
        using Operator user = new(cluster.Real, "private");
        user.Files.Write(
            "my.yaml",
            """
            problem: { loss: logistic, l2: 0.05, data: /opt/gossip/examples/data/breast_cancer.csv, bias: true }
            graph: ring:8
            method: { name: ad-psgd, step-size: 0.1 }
            privacy: { epsilon: 3, delta: 1.0e-5, protects: rows }
            stop: { time: 20 }
            cluster: { min-time-scale: 0.1 }
            """
        );
        const string Spent = "budget is spent";
        user.Run(
            "helm install live deploy/helm/gossip --set image.repository=registry.example/gossip,replicas=1 --set-file experiment=my.yaml"
        );
        user.Until(() => user.Logs("live-gossip-0").Any(log => log.Contains(Spent)));
        // The first node to reach its limit holds the process, so the largest count is the limit.
        long[] before = [.. Enumerable.Range(0, Lab.Nodes).Select(Releases)];
        long limit = before.Max();

        user.Follow("Scale a StatefulSet");
        user.Until(() => user.Logs("live-gossip-1")[^1].Contains(Spent));
        user.Run(
            "helm upgrade live deploy/helm/gossip --reuse-values --set suspend=true; kubectl wait pod --all --for=delete --timeout=1h"
        );
        // Gradients continue from the checkpoints, and also count the few that were denied. A new budget would add a whole limit to them.
        foreach ((int node, long gradients) in Saved(user, pods: 2).Index())
        {
            Releases(node).ShouldBeInRange(before[node], limit);
            gradients.ShouldBeLessThan(before[node] + limit);
        }
        user.Logs("live-gossip-1")[^1].ShouldContain("node 7 resumes from its checkpoint");

        // A node that has moved has a count on its new claim only once it has made a release there.
        long Releases(int node) =>
            Enumerable
                .Range(0, 2)
                .Select(pod => $"{user.Volume($"checkpoints-live-gossip-{pod}")}/node-{node}.checkpoint.privacy")
                .Where(File.Exists)
                .Max(file => BitConverter.ToInt64(File.ReadAllBytes(file)));
    }

    /// <summary>The gradients of each node in the checkpoint of the pod that hosts it, once all nodes have some.</summary>
    private static long[] Saved(Operator user, int pods)
    {
        long[] gradients = [];
        user.Until(() => (gradients = [.. Enumerable.Range(0, Lab.Nodes).Select(Read)]).All(count => count > 0));
        return gradients;

        long Read(int node)
        {
            try
            {
                string folder = user.Volume($"checkpoints-live-gossip-{node * pods / Lab.Nodes}");
                using BinaryReader file = new(File.OpenRead($"{folder}/node-{node}.checkpoint"));
                // the mark, then the digest, the node, its incarnation and its time
                file.ReadString();
                file.ReadBytes(32 + 4 + 4 + 8);
                return file.ReadInt64();
            }
            catch (FileNotFoundException)
            {
                return 0;
            }
        }
    }

    private static void ShouldHaveResumed(Operator user, long[] before, int pods)
    {
        string logs = string.Concat(Enumerable.Range(0, pods).Select(pod => user.Logs($"live-gossip-{pod}")[^1]));
        foreach ((int node, long gradients) in before.Index())
        {
            Match resumed = Regex.Match(logs, $@"node {node} resumes from its checkpoint after (\d+) gradients");
            resumed.Success.ShouldBeTrue($"node {node}\n{logs}");
            long.Parse(resumed.Groups[1].Value, CultureInfo.InvariantCulture).ShouldBeGreaterThanOrEqualTo(gradients, logs);
        }
    }
}
