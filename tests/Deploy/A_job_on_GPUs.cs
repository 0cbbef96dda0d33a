using k8s;
using k8s.Models;

namespace Gossip.Deploy.Tests;

/// <summary>What the chart renders for a pool of machines with GPUs, which an autoscaler shrinks and a queue shares out.</summary>
public sealed class A_job_on_GPUs
{
    private const string Shared = "checkpoints.accessModes={ReadWriteMany}";
    private const string Queue = @"job.labels.kueue\.x-k8s\.io/queue-name=team";
    private const string Evictable = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private const string Pool =
        @"nodeSelector.pool=gpus,nodeSelector.kubernetes\.io/arch=amd64,tolerations[0].key=nvidia.com/gpu,"
        + "affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight=1";

    [Theory]
    [InlineData("data.claimPerPod=false")]
    [InlineData("data.claimPerPod=true")]
    public void Hands_out_its_model_from_any_other_machine(string data)
    {
        (V1Job job, V1PodTemplateSpec results) = Render($"gpu.count=1,{Shared},{Pool},{data}");

        V1PodSpec training = job.Spec.Template.Spec;
        training.NodeSelector["pool"].ShouldBe("gpus");
        training.Tolerations.ShouldHaveSingleItem();
        training.Affinity.NodeAffinity.ShouldNotBeNull();
        results.Spec.NodeSelector.Keys.ShouldBe(["kubernetes.io/arch"]);
        results.Spec.Tolerations.ShouldBeNull();
        results.Spec.Affinity.ShouldBeNull();
        results.Spec.Volumes.ShouldNotContain(volume => volume.Name == "data");
        results.Metadata.Annotations[Evictable].ShouldBe("true");
    }

    /// <summary>With a claim for one machine, a results pod that started elsewhere would keep the training pods from starting.</summary>
    [Theory]
    [InlineData("gpu.count=1,results.replicas=1")]
    [InlineData(Shared)]
    public void Keeps_the_pool_for_that_with_a_claim_for_one_machine_or_without_GPUs(string values)
    {
        V1PodSpec results = Render($"{values},{Pool}").Results.Spec;
        results.NodeSelector["pool"].ShouldBe("gpus");
        results.Tolerations.ShouldHaveSingleItem();
        results.Affinity.NodeAffinity.ShouldNotBeNull();
    }

    [Theory]
    [InlineData("gpu.count=1", 0)]
    [InlineData(@"resources.limits.nvidia\.com/gpu=1", 0)]
    [InlineData("gpu.count=1,results=null", 0)]
    [InlineData($"gpu.count=1,{Shared}", 1)]
    [InlineData("gpu.count=0", 1)]
    [InlineData("results.replicas=0", 0)]
    public void Runs_that_pod_only_on_demand_where_it_would_decide_the_machine(string values, int replicas) =>
        Objects(values).OfType<V1Deployment>().Single().Spec.Replicas.ShouldBe(replicas);

    [Theory]
    [InlineData("results.replicas=1", "results.replicas: 1, but that pod could take the claim to a machine without GPUs")]
    [InlineData("results.replicas=1,results.nodeSelector.pool=small", "results.replicas: 1, but that pod could take the claim")]
    [InlineData("results.replicas=1,nodeSelector.card=a100,results.nodeSelector.pool=small", "results.nodeSelector: another card")]
    [InlineData("results.replicas=1,nodeSelector.pool=gpus,results.nodeSelector.pool=small", "results.nodeSelector: another pool")]
    [InlineData("gpu.device=cuda:1", "gpu.device: cuda:1, but gpu.count is 1")]
    public void Refuses_values_with_which_it_could_not_start(string values, string told) =>
        Chart.Refusal("--set", $"mode=job,gpu.count=1,{values}").ShouldContain(told);

    [Theory]
    [InlineData("gpu.count=1", "cuda:0"), InlineData("gpu.count=4", "round-robin"), InlineData("gpu.count=4,gpu.device=cuda:2", "cuda:2")]
    public void Computes_on_all_its_cards_unless_one_is_named(string values, string device) =>
        Chart.Manifests("--set", values).Variable("GOSSIP_DEVICE").ShouldBe(device);

    [Fact]
    public void Takes_a_placement_of_its_own_for_that()
    {
        (V1Job job, V1PodTemplateSpec results) = Render($"{Shared},{Pool},results.nodeSelector.pool=small,results.tolerations[0].key=spot");
        job.Spec.Template.Spec.NodeSelector["pool"].ShouldBe("gpus");
        results.Spec.NodeSelector.ShouldHaveSingleItem().Value.ShouldBe("small");
        results.Spec.Tolerations.ShouldHaveSingleItem().Key.ShouldBe("spot");
    }

    [Fact]
    public void Protects_only_its_training_pods_from_an_autoscaler()
    {
        (V1Job job, V1PodTemplateSpec results) = Render(
            "podAnnotations.team=x",
            "--set-string",
            @"podAnnotations.cluster-autoscaler\.kubernetes\.io/safe-to-evict=false,podAnnotations.karpenter\.sh/do-not-disrupt=true"
        );
        job.Spec.Template.Metadata.Annotations[Evictable].ShouldBe("false");
        results.Metadata.Annotations[Evictable].ShouldBe("true");
        results.Metadata.Annotations.Keys.ShouldBe(["checksum/auth", Evictable, "team"], ignoreOrder: true);
    }

    /// <summary>A model of 2²⁰ numbers has 4 MiB in float32. The chart's example has eight nodes, and runs DADAO.</summary>
    [Theory]
    [InlineData("replicas=8", 0.1, 256, 1024)]
    [InlineData("gpu.count=2", 2, 3072, 8192)]
    [InlineData("model.parameters=1048576,replicas=8", 0.1, 256 + 45 * 4, 1024 + 90 * 4)]
    [InlineData("model.parameters=1048576,replicas=3", 0.1, 256 + 3 * 45 * 4, 1024 + 3 * 90 * 4)]
    [InlineData("model.parameters=1048576,replicas=8,gpu.count=1", 1, 3072 + 20 * 4, 8192 + 40 * 4)]
    [InlineData("model.parameters=1048576,gpu.count=1,command={python}", 1, 3072 + 45 * 4, 8192 + 90 * 4)]
    [InlineData("model.parameters=1048576,gpu.count=1,experiment=problem:\n  command: [x]", 1, 3072 + 45 * 4, 8192 + 90 * 4)]
    [InlineData("model.parameters=1048576,gpu.count=1,experiment=problem:\n  regulariser: x", 1, 3072 + 45 * 4, 8192 + 90 * 4)]
    [InlineData("model.parameters=1048576,gpu.count=1,experiment=problem: x\nprivacy:\n  clip: 1", 1, 3072 + 45 * 4, 8192 + 90 * 4)]
    [InlineData(
        "model.parameters=1048576,gpu.count=1,experiment=problem: x\nmethod: fedavg\nclients:\n  count: 8",
        1,
        3072 + 90 * 4,
        8192 + 180 * 4
    )]
    [InlineData("gpu.count=1,resources.limits.cpu=500m,resources.limits.memory=2Gi", 0.5, 2048, 2048)]
    [InlineData("gpu.count=1,model=null,results=null,resources.requests.cpu=100m,resources.requests.memory=256Mi", 0.1, 256, 8192)]
    public void Requests_what_its_GPUs_and_its_model_need(string values, double processors, int mebibytes, int limit)
    {
        V1ResourceRequirements resources = Render(values).Job.Spec.Template.Spec.Containers.Single().Resources;
        resources.Requests["cpu"].ToDouble().ShouldBe(processors);
        resources.Requests["memory"].ToInt64().ShouldBe((long)mebibytes << 20);
        resources.Limits["memory"].ToInt64().ShouldBe((long)limit << 20);
    }

    [Fact]
    public void Takes_labels_and_annotations_but_keeps_its_own()
    {
        V1Job plain = Render("replicas=4").Job;
        V1Job job = Render(@"job.labels.team=x,job.labels.app\.kubernetes\.io/name=y,job.annotations.owner=z").Job;
        (job.Labels()["team"], job.Labels()["app.kubernetes.io/name"], job.Annotations()["owner"]).ShouldBe(("x", "gossip", "z"));
        job.Annotations()["checksum/pods"].ShouldBe(plain.Annotations()["checksum/pods"]);
        job.Spec.Suspend.ShouldBe(false);
    }

    [Fact]
    public void Leaves_its_start_to_Kueue()
    {
        (V1Job job, V1PodTemplateSpec results) = Render(Queue);
        job.Labels()["kueue.x-k8s.io/queue-name"].ShouldBe("team");
        job.Spec.Suspend.ShouldBeNull();
        results.Metadata.Labels.ShouldNotContainKey("kueue.x-k8s.io/queue-name");
        Chart.Refusal("--set", $"mode=job,suspend=true,{Queue}").ShouldContain("suspend: true, but Kueue would resume a job of its queue");
    }

    /// <summary>The first Job, and the pod that hands out its model.</summary>
    private static (V1Job Job, V1PodTemplateSpec Results) Render(string values, params string[] more)
    {
        List<object> all = Objects(values, more);
        return (all.OfType<V1Job>().First(), all.OfType<V1Deployment>().Single().Spec.Template);
    }

    private static List<object> Objects(string values, params string[] more)
    {
        (int code, string said) = Chart.Render(["--set", $"mode=job,{values}", .. more]);
        code.ShouldBe(0, said);
        return KubernetesYaml.LoadAllFromString(said, CustomResources.Kinds, strict: true);
    }
}
