using System.Text;
using System.Text.RegularExpressions;
using Gossip.Experiments;
using Gossip.Topology;
using k8s.Models;

namespace Gossip.Deploy.Tests;

/// <summary>What helm makes of the chart, for all values that lead to other objects.</summary>
public sealed class The_chart
{
    private static readonly string[] Everything =
    [
        "--set", "tls.enabled=true,tls.certManager.enabled=true,tls.certManager.issuer.name=own", "--set", "gpu.count=2,metrics.serviceMonitor.enabled=true,metrics.rules.enabled=true,metrics.dashboard.enabled=true",
        "--set", "data.volume.persistentVolumeClaim.claimName=patients,data.subPath=trial,otlpEndpoint=http://collector:4317", "--set", "nodeSelector.pool=gpu,priorityClassName=high,runtimeClassName=nvidia,podAnnotations.a=b,podLabels.team=x",
        "--set-json", """tolerations=[{"key":"nvidia.com/gpu","operator":"Exists","effect":"NoSchedule"}]""", "--set-json", """affinity={"nodeAffinity":{}}""",
        "--set-json", """extraEnv=[{"name":"DOTNET_gcServer","value":"0"}]""", "--set-json", """extraVolumes=[{"name":"models","emptyDir":{}}]""", "--set-json", """extraVolumeMounts=[{"name":"models","mountPath":"/models"}]""",
        "--set-json", """networkPolicy.httpFrom=[{"namespaceSelector":{"matchLabels":{"name":"monitoring"}}}]""", "--set-json", """networkPolicy.extraEgress=[{"ports":[{"port":4317}]}]""", "--set-json", """extraArgs=["--set","cluster.checkpoint-every=10"]""",
        "--set-json", """image.pullSecrets=["registry"]""",
    ];

    /// <summary>What is asked for, and the objects that are made elsewhere.</summary>
    public static TheoryData<string, string[], string[]> Values { get; } = new()
    {
        { "nothing", [], [] },
        { "another name and namespace", ["trial", "--namespace", "lab"], [] },
        { "a long name", ["a-release-that-somebody-gave-a-name-of-50-characters"], [] },
        { "a name that begins with a digit", ["2024-run"], [] },
        { "a name with a dot", ["run.1"], [] },
        { "values that an earlier chart left", ["--set", "mode=null,suspend=null,job=null,site=null,command=null,podSecurityContext=null,initContainers=null,image.version=null,auth.secondSecret=null,data.claimPerPod=null"], [] },
        { "a claim for each pod", ["--set", "data.claimPerPod=true"], [] },
        { "a service", ["--set", "mode=service"], [] },
        { "one pod", ["--set", "replicas=1"], [] },
        { "a pod for each node", ["--set", "replicas=8"], [] },
        { "a certificate", ["--set", "tls.enabled=true,tls.existingSecret=certificate"], ["certificate"] },
        { "a certificate of cert-manager", ["--set", "tls.enabled=true,tls.certManager.enabled=true,tls.certManager.issuer.name=own,tls.certManager.issuer.kind=ClusterIssuer"], [] },
        { "a secret", ["--set", "auth.existingSecret=mine"], ["mine"] },
        { "GPUs", ["--set", "gpu.count=1"], [] },
        { "data on a claim", ["--set", "data.volume.persistentVolumeClaim.claimName=patients"], [] },
        { "data in a ConfigMap", ["--set", "data.volume.configMap.name=small,data.mountPath=/small"], ["small"] },
        { "checkpoints that go with the pod", ["--set", "checkpoints.persistent=false"], [] },
        { "a class and size of claims", ["--set", "checkpoints.storageClass=fast,checkpoints.size=20Gi,checkpoints.whenScaled=Delete,checkpoints.whenDeleted=Delete"], [] },
        { "other ports", ["--set", "ports.control=5001,ports.http=5003"], [] },
        { "neither budget nor policy", ["--set", "disruptionBudget.enabled=false,networkPolicy.enabled=false"], [] },
        { "an account", ["--set", "serviceAccount.name=runner"], ["runner"] },
        { "monitoring", ["--set", "metrics.serviceMonitor.enabled=true,metrics.rules.enabled=true,metrics.dashboard.enabled=true"], [] },
        { "no limits", ["--set", "resources.limits=null"], [] },
        { "everything", Everything, [] },
        { "everything with names of its own", [.. Everything, "--set", "auth.existingSecret=mine,serviceAccount.name=runner"], ["mine", "runner"] },
    };

    [Theory]
    [MemberData(nameof(Values))]
    public void Renders_objects_that_name_each_other_rightly(string what, string[] arguments, string[] elsewhere)
    {
        Manifests all = Chart.Manifests(arguments);
        new References(all, elsewhere).ShouldHold();
        what.ShouldNotBeEmpty();
    }

    [Theory]
    [MemberData(nameof(Values))]
    public void Passes_the_linter(string what, string[] arguments, string[] elsewhere)
    {
        Tool.Need();
        Assert.SkipWhen(!Effort.IsLong && what is not ("nothing" or "everything"), Effort.WhyNot ?? "");
        (int code, string said) = Tool.Helm(["lint", "--strict", Chart.Folder, .. arguments.SkipWhile(a => !a.StartsWith('-'))]);
        code.ShouldBe(0, $"{what} {elsewhere.Length}\n{said}");
    }

    [Fact]
    public void Is_what_the_values_say()
    {
        Manifests all = Chart.Manifests(Everything);
        all.Container.Image.ShouldBe("gossip:0.9.0-cuda");
        all.Container.Resources.Limits["nvidia.com/gpu"].ToString().ShouldBe("2");
        all.Variable("GOSSIP_DEVICE").ShouldBe("round-robin");
        all.Variable("GOSSIP_CERTIFICATE_KEY").ShouldBe("/var/run/secrets/gossip-tls/tls.key");
        all.Container.Args.ShouldBe(["node", "/etc/gossip/experiment.yaml", "--set", "cluster.checkpoint-every=10"]);
        V1VolumeMount data = all.Container.VolumeMounts.Single(m => m.Name == "data");
        (data.MountPath, data.SubPath, data.ReadOnlyProperty).ShouldBe(("/data", "trial", true));
        all.Pod.Volumes.Single(v => v.Name == "data").PersistentVolumeClaim.ClaimName.ShouldBe("patients");
        all.Pod.RuntimeClassName.ShouldBe("nvidia");
        all.Only<V1NetworkPolicy>().Spec.Egress.Count.ShouldBe(3);
        all.Only<Certificate>().Spec.DnsNames.ShouldContain("*.gossip");

        Manifests plain = Chart.Manifests();
        plain.Container.Image.ShouldBe("gossip:0.9.0");
        plain.Container.Resources.Limits.Keys.ShouldBe(["memory"]);
        plain.Container.Env.ShouldNotContain(e => e.Name == "GOSSIP_CERTIFICATE" || e.Name == "GOSSIP_DEVICE");
        plain.Set.Spec.VolumeClaimTemplates.ShouldHaveSingleItem().Spec.Resources.Requests["storage"].ToString().ShouldBe("1Gi");
        plain.Objects.ShouldNotContain(o => o is CustomResource);
    }

    [Theory]
    [InlineData("data.volume.persistentVolumeClaim.claimName=patients", "claimName: patients\\s+readOnly: true")]
    [InlineData("mode=job,data.volume.csi.driver=disk", "driver: disk\\s+readOnly: true")]
    [InlineData("mode=job,data.claimPerPod=true", "claimName: data-gossip-3, readOnly: true")]
    [InlineData("data.claimPerPod=true", @"\A(?![\s\S]*fsGroup:)")]
    public void Lets_no_kubelet_change_the_files_of_the_data(string values, string pattern) => Chart.Render("--set", values).Said.ShouldMatch(pattern);

    [Fact]
    public void Runs_as_the_user_and_with_the_groups_of_the_values()
    {
        V1PodSecurityContext context = Chart.Manifests("--set", "podSecurityContext.runAsUser=2000,podSecurityContext.supplementalGroups={3000}").Pod.SecurityContext;
        (context.RunAsUser, context.RunAsGroup, context.RunAsNonRoot).ShouldBe((2000L, 1654L, true));
        context.SupplementalGroups.ShouldHaveSingleItem().ShouldBe(3000);
    }

    [Theory]
    [InlineData("200Mi", "200Mi")]
    [InlineData("0.2G", "200M")]
    [InlineData("0.5Gi", "256Mi")]
    public void Requests_no_more_memory_than_its_limit(string limit, string request) =>
        Chart.Manifests("--set", $"resources.limits.memory={limit}").Container.Resources.Requests["memory"].ToDecimal().ShouldBe(new ResourceQuantity(request).ToDecimal());

    [Fact]
    public void Changes_nothing_but_the_number_and_names_of_pods_when_it_scales()
    {
        Manifests four = Chart.Manifests("--set", "auth.existingSecret=s"), eight = Chart.Manifests("--set", "auth.existingSecret=s,replicas=8");
        eight.Set.Spec.Replicas = 4;
        eight.Container.Env.Single(e => e.Name == "GOSSIP_REPLICAS").Value = "4";
        eight.Container.Env.Single(e => e.Name == "GOSSIP_SEEDS").Value = four.Variable("GOSSIP_SEEDS");
        eight.ByName().ShouldBe(four.ByName());
    }

    [Theory]
    [InlineData("gpu.count=1,image.version=0.9.0", "gossip:0.9.0-cuda", "8Gi")]
    [InlineData("gpu.count=1,image.tag=0.9.0,resources.limits.memory=1Gi", "gossip:0.9.0", "1Gi")]
    [InlineData("image.tag=20261226", "gossip:20261226", "1Gi")]
    [InlineData("command={python,train.py}", "gossip:0.9.0-python", "4Gi")]
    [InlineData("gpu.count=1,experiment=problem:\n  loss: process\n  command:\n  - python3\n  - model.py", "gossip:0.9.0-python", "8Gi")]
    [InlineData("gpu.count=1,experiment=problem:\n  loss: process\n  command:\n  - /data/model", "gossip:0.9.0-cuda", "8Gi")]
    public void Chooses_image_and_memory_for_the_work(string values, string image, string memory)
    {
        V1Container container = Chart.Manifests("--set", values).Container;
        (container.Image, container.Resources.Limits["memory"].ToString()).ShouldBe((image, memory));
    }

    [Theory]
    [InlineData("http://collector:4318", "http/protobuf")]
    [InlineData("http://collector:4317", null)]
    public void Speaks_the_protocol_of_the_collectors_port(string endpoint, string? protocol) =>
        Chart.Manifests("--set", $"otlpEndpoint={endpoint}").Variable("OTEL_EXPORTER_OTLP_PROTOCOL").ShouldBe(protocol);

    [Fact]
    public void Makes_secrets_that_nobody_can_guess()
    {
        V1Secret one = Chart.Manifests().Only<V1Secret>(), other = Chart.Manifests().Only<V1Secret>();
        foreach (string key in (string[])["cluster-secret", "http-token"])
        {
            one.Data[key].Length.ShouldBeGreaterThanOrEqualTo(32);
            one.Data[key].ShouldNotBe(other.Data[key]);
        }
    }

    [Fact]
    public void Has_the_same_secrets_at_every_rendering_where_they_are_given()
    {
        Manifests all = Chart.Manifests("--set", "auth.clusterSecret=a-secret-of-the-team,auth.httpToken=a-token-of-the-team");
        all.Only<V1Secret>().Data.ToDictionary(d => d.Key, d => Encoding.UTF8.GetString(d.Value))
            .ShouldBe(new Dictionary<string, string> { ["cluster-secret"] = "a-secret-of-the-team", ["http-token"] = "a-token-of-the-team" }, ignoreOrder: true);
    }

    [Fact]
    public void Lets_pods_ask_only_the_clusters_own_DNS_for_names()
    {
        static V1NetworkPolicyPeer Dns(params string[] arguments) =>
            Chart.Manifests(arguments).Only<V1NetworkPolicy>().Spec.Egress.Single(e => e.Ports.Any(p => p.Port.Value == "53")).To.ShouldHaveSingleItem();
        Dns().NamespaceSelector.MatchLabels["kubernetes.io/metadata.name"].ShouldBe("kube-system");
        Dns().PodSelector.MatchExpressions.ShouldHaveSingleItem().Values.ShouldBe(["kube-dns"]);
        Dns("--set-json", """networkPolicy.dns=[{"ipBlock":{"cidr":"169.254.20.10/32"}}]""").IpBlock.Cidr.ShouldBe("169.254.20.10/32");
    }

    [Fact]
    public void Lets_the_sidecar_of_a_bucket_out_unless_the_user_has_rules_for_it()
    {
        string[] bucket = ["--set-string", "podAnnotations.gke-gcsfuse/volumes=true"];
        V1NetworkPolicySpec open = Chart.Manifests(bucket).Only<V1NetworkPolicy>().Spec;
        open.PolicyTypes.ShouldBe(["Ingress"]);
        open.Egress.ShouldBeNull();
        open.Ingress.Count.ShouldBe(2);

        Manifests own = Chart.Manifests([.. bucket, "--set-json", """networkPolicy.extraEgress=[{"ports":[{"port":443}]}]"""]);
        own.Only<V1NetworkPolicy>().Spec.PolicyTypes.ShouldBe(["Ingress", "Egress"]);
    }

    /// <summary>Both ways to build the image stand on the same base, whose tag names one patch of our .NET.</summary>
    [Fact]
    public void Runs_images_that_a_digest_names()
    {
        string digest = $"sha256:{new string('a', 64)}";
        Chart.Manifests("--set", $"image.digest={digest}").Container.Image.ShouldBe($"gossip:0.9.0@{digest}");
        string[] bases = [.. File.ReadLines(Repository.PathOf("deploy/Dockerfile")).Where(line => line.StartsWith("ARG") && line.Contains("mcr."))];
        bases.Length.ShouldBe(2);
        bases.ShouldAllBe(line => Regex.IsMatch(line, $@":{Environment.Version.Major}\.0\.\d+-[a-z-]+$"));
        File.ReadAllText(Repository.PathOf("src/Cli/Gossip.Cli.csproj")).ShouldContain($">{bases[1]["ARG RUNTIME=".Length..]}<");
    }

    [Theory]
    [InlineData("grafana")]
    [InlineData("prometheus")]
    public void Carries_the_board_and_the_alerts_as_they_are(string folder)
    {
        string[] own = Directory.GetFiles(Path.Combine(Chart.Folder, "files", folder)), all = Directory.GetFiles(Repository.PathOf($"deploy/{folder}"));
        own.Select(Path.GetFileName).ShouldBe(all.Select(Path.GetFileName), ignoreOrder: true);
        own.ShouldNotBeEmpty();
        foreach (string file in all) File.ReadAllText(Path.Combine(Chart.Folder, "files", folder, Path.GetFileName(file))).ShouldBe(File.ReadAllText(file));
    }

    [Fact]
    public void Brings_the_board_and_the_alerts_to_the_cluster()
    {
        Manifests all = Chart.Manifests("--set", "metrics.rules.enabled=true,metrics.dashboard.enabled=true");
        all.Only<PrometheusRule>().Spec.Groups.SelectMany(g => g.Rules).ShouldAllBe(rule => rule.Alert!.StartsWith("Gossip") && rule.Expr.Length > 0);
        string board = all.Named<V1ConfigMap>("gossip-board").ShouldNotBeNull().Data["gossip.json"];
        board.ShouldBe(File.ReadAllText(Repository.PathOf("deploy/grafana/gossip.json")));
    }

    [Fact]
    public void Carries_an_experiment_that_can_be_read_and_takes_another_as_it_stands()
    {
        string folder = Directory.CreateTempSubdirectory("gossip-deploy-").FullName;
        string file = Path.Combine(folder, "experiment.yaml"), mine = Path.Combine(folder, "mine.yaml");
        File.WriteAllText(file, Chart.Manifests().Only<V1ConfigMap>().Data["experiment.yaml"]);
        Experiment read = Experiment.Read(file, [$"problem.data={Repository.PathOf("examples/data/breast_cancer.csv")}"]);
        GraphSpec.Parse(read.Graph.Specs.ShouldHaveSingleItem(), read.Seed).Nodes.ShouldBe(8);

        const string Text = "problem: { loss: quadratic }\ngraph: ring:5   # \"five\" {{ .Values.x }}\n\nseed: 3\n";
        File.WriteAllText(mine, Text);
        Chart.Manifests("--set-file", $"experiment={mine}").Only<V1ConfigMap>().Data["experiment.yaml"].ShouldBe(Text);
        Directory.Delete(folder, recursive: true);
    }
}
