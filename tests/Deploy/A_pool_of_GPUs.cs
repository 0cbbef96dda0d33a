namespace Gossip.Deploy.Tests;

/// <summary>Where the real scheduler puts the pods of a job, among plain machines and a tainted pool.</summary>
public sealed class A_pool_of_GPUs(TestCluster cluster)
{
    private const string Training = "-l app.kubernetes.io/name=gossip";
    private const string Results = "-l app.kubernetes.io/name=gossip-results";
    private const string OwnClaims = "data.claimPerPod=true";
    private const string SharedClaim = "checkpoints.accessModes={ReadWriteMany}";

    [FullTheory]
    [InlineData("one-queued", "suspend=true")]
    [InlineData("own-queued", $"suspend=true,{OwnClaims}")]
    [InlineData("shared-queued", $"suspend=true,{SharedClaim}")]
    [LongData("one", "suspend=false")]
    [LongData("own", OwnClaims)]
    [LongData("shared", SharedClaim)]
    public void Takes_all_training_pods_and_is_empty_after_the_job(string space, string values)
    {
        using Operator user = new(cluster.Idle, space);
        foreach (int pod in Enumerable.Range(0, values.Contains(OwnClaims) ? 4 : 0))
            user.Claim($"data-network-gossip-{pod}", []);
        user.Files.Write("network.yaml", "problem: { loss: torch }\ngraph: ring:4\n");
        user.Run($"{Readme.Commands["GPUs"].TrimEnd()} --set '{values}'");
        // Behind a queue, every other pod of the release is scheduled first.
        user.Run("kubectl rollout status deploy/network-gossip-results");
        user.Run("helm upgrade network deploy/helm/gossip --reuse-values --set suspend=false");

        user.Until(() => Machines(user, Training).Length == 4);
        Machines(user, Training).ShouldAllBe(machine => machine.StartsWith("gpus-", StringComparison.Ordinal));
        string container = "{.items[0].spec.containers[0].image} {.items[0].spec.containers[0].resources.limits}";
        user.Run($"kubectl get pods {Training} -o jsonpath='{container}'")
            .ShouldBe("""registry.example/gossip:0.9.0-cuda {"memory":"8Gi","nvidia.com/gpu":"1"}""");

        Complete(user);
        Machines(user, "").ShouldAllBe(machine => machine.StartsWith("machine-", StringComparison.Ordinal));
        Machines(user, Results).Length.ShouldBe(values.Contains(SharedClaim) ? 1 : 0);
    }

    [FullFact]
    public void Gives_the_model_during_the_job_and_after_it()
    {
        using Operator user = new(cluster.Idle, "fetch");
        user.Files.Write("network.yaml", "problem: { loss: torch }\ngraph: ring:4\n");
        user.Follow("GPUs");
        user.Until(() => Machines(user, Training).Length == 4);
        string[] commands = Readme.Commands["The model of a job with GPUs"].Trim().Split('\n');

        // The claim is mounted on the machine of the training pods, so the results pod must join them.
        user.Run(string.Join('\n', commands[1..3]));
        Machines(user, Results).ShouldBe(Machines(user, Training).Distinct());
        user.Run(commands[^1]);

        Complete(user);
        // No process could answer the export.
        user.Run(string.Join('\n', commands.Where(command => !command.Contains("gossip export"))));
        user.Until(() => Machines(user, "").Length == 0);
        user.Run("helm upgrade network deploy/helm/gossip --reuse-values");
    }

    /// <summary>The real machine has no GPU, so this job asks for the same results pod by a value.</summary>
    [LongFact]
    public void Leaves_a_model_that_a_later_pod_hands_out()
    {
        using Operator user = new(cluster.Real, "on-demand");
        user.Run("helm install network deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip,results.replicas=0");
        user.End("network-gossip").ShouldBe("Complete");

        user.Follow("The model of a job with GPUs");

        user.Unpack()["accuracy"]!.GetValue<double>().ShouldBeGreaterThan(0.9);
    }

    /// <summary>The machine of each running pod that a selector chooses.</summary>
    private static string[] Machines(Operator user, string selector) =>
        user.Run($"kubectl get pods {selector} --field-selector status.phase=Running -o jsonpath='{{.items[*].spec.nodeName}}'")
            .Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Reports the success of the training pods, as their kubelet would.</summary>
    private static void Complete(Operator user) =>
        user.Run(
            $$"""
            kubectl patch $(kubectl get pods {{Training}} -o name) --subresource=status -p '{"status": {"phase": "Succeeded"} }'
            kubectl wait job --all --for=condition=complete --timeout=1h
            """
        );
}
