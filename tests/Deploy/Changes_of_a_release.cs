namespace Gossip.Deploy.Tests;

/// <summary>What the real API server and controllers make of the chart. These pods start no process.</summary>
public sealed class Changes_of_a_release(TestCluster cluster)
{
    private const string Upgrade = "helm upgrade live deploy/helm/gossip --reuse-values";
    private const string Rollout = "kubectl rollout status statefulset/live-gossip";

    [FullFact]
    public void Leave_old_pods_their_experiment_and_are_refused_where_they_would_break_the_run()
    {
        using Operator user = new(cluster.Idle, "changes");
        user.Run($"helm install live deploy/helm/gossip --set image.repository=registry.example/gossip,replicas=2; {Rollout}");
        const string FileOfFirst = """
            name=$(kubectl get pod live-gossip-0 -o jsonpath='{.spec.volumes[*].configMap.name}')
            kubectl get configmap "$name" -o jsonpath='{.data}'
            """;
        string before = user.Run(FileOfFirst);

        // The image is missing, so the rollout stands at pod 1.
        user.Files.Write("my.yaml", "problem: { loss: quadratic }\ngraph: ring:5\n");
        user.Run($"{Upgrade} --set image.version=missing --set-file experiment=my.yaml");
        user.Run("kubectl wait statefulset/live-gossip --for=jsonpath='{.status.updatedReplicas}'=1 --timeout=1h");
        user.Run(FileOfFirst).ShouldBe(before);
        user.Run(FileOfFirst.Replace("gossip-0", "gossip-1")).ShouldContain("ring:5");
        user.Run($"helm rollback live; {Rollout}");

        user.Follow("Upgrade and roll back");
        user.Run(Rollout);
        user.Try($"{Upgrade} --set auth.clusterSecret=a-secret-that-no-pod-knows")
            .Said.ShouldContain("first roll it out as auth.secondSecret");
        user.Try($"{Upgrade} --set mode=job").Said.ShouldContain("a release with another name");
        user.Try($"{Upgrade} --set checkpoints.size=2Gi").Said.ShouldContain("'kubectl delete statefulset live-gossip --cascade=orphan'");
        user.Run($"kubectl delete statefulset live-gossip --cascade=orphan; {Upgrade} --set checkpoints.size=2Gi; {Rollout}");

        user.Try($"{Upgrade} --set tls.enabled=true,tls.existingSecret=pods").Said.ShouldContain("first upgrade with suspend=true");
        user.Run($"{Upgrade} --set suspend=true; {Upgrade} --set tls.enabled=true,tls.existingSecret=pods,suspend=false; {Rollout}");
        user.Try($"{Upgrade} --set tls.enabled=false,tls.existingSecret=").Said.ShouldContain("first upgrade with suspend=true");

        user.Follow("Remove a release");
        user.Run("kubectl get pvc,configmap,statefulset -l app.kubernetes.io/instance=live -o name").ShouldBeEmpty();
    }

    [FullFact]
    public void Keep_the_example_of_an_earlier_chart()
    {
        const string Example = "deploy/helm/gossip/files/experiment.yaml";
        const string Files = "kubectl get configmap -l app.kubernetes.io/instance=live -o name";
        using Operator user = new(cluster.Idle, "example");
        user.Run(
            $"sed -i.new '/^clients:/d' {Example}; helm install live deploy/helm/gossip --set image.repository=registry.example/gossip"
        );
        string before = user.Run(Files);

        user.Run($"mv {Example}.new {Example}; {Upgrade}");

        user.Run(Files).ShouldBe(before);
    }

    [FullFact]
    public void Suspend_a_job_and_end_it_at_its_deadline()
    {
        using Operator user = new(cluster.Idle, "job");
        user.Run("helm install study deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip");
        user.Run("kubectl wait job/study-gossip --for=jsonpath='{.status.ready}'=4 --timeout=1h");
        user.Try("helm upgrade study deploy/helm/gossip --reuse-values --set replicas=2").Said.ShouldContain("first 'kubectl delete job");

        user.Follow("Suspend a run");
        user.Run("kubectl wait job/study-gossip --for=condition=suspended=false --timeout=1h");
        user.Run(
            "helm upgrade study deploy/helm/gossip --reuse-values --set job.deadline=1; kubectl wait job/study-gossip --for=condition=failed --timeout=1h"
        );
        user.Run("kubectl get job study-gossip -o jsonpath='{.status.conditions[*].reason}'").ShouldContain("DeadlineExceeded");
    }

    [FullFact]
    public void Replace_the_pod_of_a_dead_machine_after_the_cure()
    {
        using Operator user = new(cluster.Idle, "dead");
        user.Files.Write(
            "values.yaml",
            """
            tolerations: [{ key: spare }]
            affinity:
              nodeAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - { weight: 100, preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [machine-3] }] } }
            """
        );
        const string Machine = "kubectl get pod live-gossip-0 --ignore-not-found -o jsonpath='{.spec.nodeName}'";
        user.Run(
            $"helm install live deploy/helm/gossip --set image.repository=registry.example/gossip,replicas=1 -f values.yaml; {Rollout}"
        );
        user.Run(Machine).ShouldBe("machine-3");
        File.WriteAllText($"{cluster.Idle.State}/dead-machine-3", "");
        user.Run(
            """kubectl patch node machine-3 --subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"Unknown"}]}}'"""
        );

        user.Follow("A dead machine");
        user.Run($"until [[ $({Machine}) == machine-[012] ]]; do sleep 2; done");
        user.Run(Rollout);
    }
}
