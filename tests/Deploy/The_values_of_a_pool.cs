using k8s;
using k8s.Models;

namespace Gossip.Deploy.Tests;

/// <summary>What the chart renders for a pool, and for a job whose pods are evicted.</summary>
public sealed class The_values_of_a_pool
{
    [Fact]
    public void Change_only_the_parallelism_when_it_scales()
    {
        const string Values = "mode=pool,auth.existingSecret=s,model.parameters=1048576";
        string two = Render($"{Values},replicas=2");
        string twenty = Render($"{Values},replicas=20");
        twenty.ShouldContain("parallelism: 20\n");
        twenty.Replace("parallelism: 20\n", "parallelism: 2\n").ShouldBe(two);
    }

    [Fact]
    public void Give_all_pods_one_seed_one_claim_and_one_folder_for_the_result()
    {
        List<object> all = Objects("mode=pool,pool.mostNodes=3,ports.control=5001", "1.31.0");

        V1Container pod = all.OfType<V1Job>().Single().Spec.Template.Spec.Containers.Single();
        Dictionary<string, string?> variables = pod.Env.ToDictionary(
            each => each.Name,
            string? (each) => each.Value ?? each.ValueFrom.FieldRef?.FieldPath
        );
        pod.Args.ShouldBe(["node", "/etc/gossip/experiment.yaml", "--out", "/out"]);
        (variables["GOSSIP_NODES"], variables["GOSSIP_MOST_NODES"], variables["GOSSIP_SEEDS"]).ShouldBe(("any", "3", "gossip:5001"));
        (variables["GOSSIP_NAME"], variables["GOSSIP_HOST"]).ShouldBe(("metadata.name", "status.podIP"));
        variables.Keys.Intersect(["GOSSIP_REPLICA", "GOSSIP_REPLICAS", "GOSSIP_PUBLIC_HOST"]).ShouldBeEmpty();
        all.OfType<V1PersistentVolumeClaim>().Single().Spec.AccessModes.ShouldBe(["ReadWriteMany"]);
        V1Container results = all.OfType<V1Deployment>().Single().Spec.Template.Spec.Containers.Single();
        foreach (V1Container container in (V1Container[])[pod, results])
            container.VolumeMounts.Single(mount => mount.MountPath == "/out").SubPath.ShouldBe("out");
    }

    [Theory]
    [InlineData("replicas=2", "", null)]
    [InlineData("experiment=problem:\n  loss: torch\nmethod: peers", "-cpu", null)]
    [InlineData("gpu.count=2,experiment=problem:\n  loss: torch", "-cuda", null)]
    [InlineData("gpu.count=1,command={python,pool.py}", "-python", "/var/lib/gossip")]
    public void Take_the_image_that_the_job_needs_and_give_a_script_the_folder(string values, string suffix, string? folder)
    {
        V1Container pod = Objects($"mode=pool,{values}").OfType<V1Job>().Single().Spec.Template.Spec.Containers.Single();

        pod.Image.ShouldBe($"gossip:0.9.0{suffix}");
        (pod.Env.SingleOrDefault(each => each.Name == "GOSSIP_FOLDER")?.Value).ShouldBe(folder);
        pod.Env.ShouldNotContain(each => each.Name == "GOSSIP_PEERS");
    }

    /// <summary>A node holds 45 copies of a model of 4 MiB, and the chart's example has eight nodes.</summary>
    [Theory]
    [InlineData("pool=null", 8)]
    [InlineData("pool.mostNodes=2", 2)]
    [InlineData("pool.mostNodes=20", 8)]
    [InlineData("pool.mostNodes=3,experiment=problem: x\ngraph: graph.csv", 3)]
    [InlineData("experiment=problem: x\ngraph: ring:8\nmethod: peers", 1)]
    public void Request_memory_for_the_most_nodes_of_a_pod(string values, int nodes)
    {
        V1Job job = Objects($"mode=pool,model.parameters=1048576,{values}").OfType<V1Job>().Single();
        job.Spec.Template.Spec.Containers.Single().Resources.Requests["memory"].ToInt64().ShouldBe((256L + nodes * 45 * 4) << 20);
    }

    /// <summary>With 2²⁴ parameters, a pod gets 3 × 256Mi and 200 MB: 7.5Gi for the example's 8 nodes, and 29.96Gi for 32.</summary>
    [Theory]
    [InlineData("mode=pool", "1Gi")]
    [InlineData("mode=pool,model.parameters=16777216,pool.mostNodes=2", "9Gi")]
    [InlineData("mode=pool,model.parameters=16777216,experiment=problem: x\nclients: 100", "31Gi")]
    [InlineData("mode=pool,model.parameters=16777216,checkpoints.size=2Gi", "2Gi")]
    [InlineData("mode=job,model.parameters=16777216", "1Gi")]
    public void Give_the_claim_room_for_the_snapshots(string values, string size) =>
        Objects(values).OfType<V1PersistentVolumeClaim>().Single().Spec.Resources.Requests["storage"].ToString().ShouldBe(size);

    [Theory]
    [InlineData("mode=job,job.retries=2", "1.31.0", 2, true)]
    [InlineData("mode=job,job=null", "1.29.0-gke.1", 6, true)]
    [InlineData("mode=job", "1.28.0", 6, false)]
    public void Count_failures_together_and_delays_apart_where_Kubernetes_can(string values, string version, int retries, bool isApart)
    {
        V1JobSpec job = Objects(values, version).OfType<V1Job>().Single().Spec;
        job.BackoffLimit.ShouldBe(retries);
        job.BackoffLimitPerIndex.ShouldBe(isApart ? int.MaxValue : null);
    }

    /// <summary>Kubernetes cannot change the pods of a Job, but an upgrade may give a running pool more retries.</summary>
    [Fact]
    public void Keep_the_retries_out_of_the_Job()
    {
        const string Values = "mode=pool,auth.existingSecret=s";
        string usual = Render(Values);
        Render($"{Values},job.retries=2").Replace("retries: \"2\"", "retries: \"6\"").ShouldBe(usual);
        usual.ShouldContain("retries: \"6\"");
    }

    [Fact]
    public void Are_refused_before_Kubernetes_1_31() =>
        Chart.Refusal("--kube-version=1.30.9", "--set", "mode=pool").ShouldContain("Kubernetes is v1.30.9; 1.31 or later, or mode=job");

    [Theory]
    [InlineData("site.invitation=study", "site.invitation: a site, whose rows cannot move")]
    [InlineData("data.claimPerPod=true", "data.claimPerPod: true, but each pod of a pool must read all data")]
    [InlineData("checkpoints.accessModes={ReadWriteOnce}", "checkpoints.accessModes: ReadWriteOnce, but all machines")]
    [InlineData("checkpoints.persistent=false", "checkpoints.persistent: false")]
    [InlineData("replicas=1001", "replicas: 1001; at most 1000 in a pool")]
    [InlineData("replicas=3,pool.mostNodes=2", "pool.mostNodes: 2, so 3 pods hold only 6 of 8 nodes")]
    [InlineData("mode=job,pool.mostNodes=2", "pool.mostNodes: a limit, but only the pods of a pool")]
    [InlineData("experiment=problem: x\nprivacy:\n  noise: 1", "experiment: privacy, but")]
    [InlineData("experiment=problem:\n  stream:\n    input: http", "experiment: problem.stream.input: http, but")]
    [InlineData("experiment=problem: x\nexchange:\n  secure: true", "experiment: exchange.secure, but")]
    public void Are_refused_where_they_cannot_work(string values, string told) =>
        Chart.Refusal("--set", "mode=pool", "--set", values).ShouldContain(told);

    [Fact]
    public void Take_one_of_the_two_ways_of_Kueue()
    {
        const string Least = @"job.annotations.kueue\.x-k8s\.io/job-min-parallelism=2";
        const string Elastic = @"job.annotations.kueue\.x-k8s\.io/elastic-job=true";
        Chart.Render("--set-string", $"mode=pool,{Least}").Said.ShouldContain("kueue.x-k8s.io/job-min-parallelism: \"2\"");
        Chart.Refusal("--set-string", $"mode=pool,{Least},{Elastic}").ShouldContain("elastic-job and job-min-parallelism; one of the two");
    }

    private static List<object> Objects(string values, string version = "1.34.0") =>
        KubernetesYaml.LoadAllFromString(Render(values, version), CustomResources.Kinds, strict: true);

    private static string Render(string values, string version = "1.34.0")
    {
        (int code, string said) = Chart.Render($"--kube-version={version}", "--set", values);
        code.ShouldBe(0, said);
        return said;
    }
}
