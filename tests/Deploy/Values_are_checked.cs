using Gossip.Topology;

namespace Gossip.Deploy.Tests;

/// <summary>A wrong value is refused before anything reaches a cluster, in a line that names it.</summary>
public sealed class Values_are_checked
{
    private static readonly (string Value, string Told)[] Wrong =
    [
        ("mode=deployment", "/mode"),
        ("job.deadline=-1", "/job/deadline"),
        ("job.labels=team", "/job/labels"),
        ("model.parameters=11M", "/model/parameters"),
        ("results.nodeSelector=small", "/results/nodeSelector"),
        ("resources.requests.cpu=much", "/resources/requests/cpu"),
        ("site.data=patients.csv", "/site/data"),
        ("replicas=0", "/replicas"),
        ("replica=4", "'replica' not allowed"),
        ("image.repository=", "/image/repository"),
        ("image.pullPolicy=Sometimes", "/image/pullPolicy"),
        ("image.digest=latest", "/image/digest"),
        ("auth.clusterSecret=short", "/auth/clusterSecret"),
        ("checkpoints.size=lots", "/checkpoints/size"),
        ("checkpoints.accessModes={ReadOnlyMany}", "/checkpoints/accessModes/0"),
        ("checkpoints.whenScaled=Forget", "/checkpoints/whenScaled"),
        ("data.mountPath=data", "/data/mountPath"),
        ("data.volume=claim", "/data/volume"),
        ("gpu.count=-1", "/gpu/count"),
        ("gpu.device=gpu0", "/gpu/device"),
        ("ports.http=80", "/ports/http"),
        ("ports.control=70000", "/ports/control"),
        ("probes.liveness.periodSeconds=0", "/probes/liveness/periodSeconds"),
        ("probes.lively.periodSeconds=1", "'lively' not allowed"),
        ("terminationGracePeriodSeconds=1", "/terminationGracePeriodSeconds"),
        ("tls.enabled=yes", "/tls/enabled"),
        ("resources.limits.memory=much", "/resources/limits/memory"),
        ("metrics.serviceMonitor.interval=often", "/metrics/serviceMonitor/interval"),
        ("otlpEndpoint=collector", "/otlpEndpoint"),
    ];

    [Fact]
    public void By_the_schema_all_at_once()
    {
        string said = Chart.Refusal([.. Wrong.SelectMany(wrong => (string[])["--set", wrong.Value])]);
        foreach ((string value, string told) in Wrong) said.ShouldContain(told, Case.Sensitive, value);
    }

    [Theory]
    [InlineData("replicas=four", "/replicas")]
    [InlineData("data.volume.nfs.path=/x,data.volume.emptyDir.medium=Memory", "/data/volume")]
    [InlineData("image=null", "'image'")]
    public void By_the_schema(string value, string told) => Chart.Refusal("--set", value).ShouldContain(told);

    [Theory]
    [InlineData("replicas=9", "replicas: 9, but the experiment has 8 nodes; at most as many pods as nodes")]
    [InlineData("auth.existingSecret=x,auth.httpToken=a-token-of-the-team", "auth: existingSecret, and clusterSecret or httpToken; either the Secret or its values")]
    [InlineData("tls.enabled=true", "tls: enabled without a certificate; tls.existingSecret=NAME or tls.certManager.enabled=true")]
    [InlineData("tls.enabled=true,tls.certManager.enabled=true", "tls.certManager.issuer.name: nothing; the name of an Issuer or ClusterIssuer")]
    [InlineData("tls.enabled=true,tls.certManager.enabled=true,tls.existingSecret=x", "tls: existingSecret and certManager; one of the two")]
    [InlineData("mode=job,checkpoints.persistent=false", "checkpoints.persistent: false, but a job keeps its model on this claim; true")]
    [InlineData("data.claimPerPod=true,checkpoints.whenScaled=Delete", "checkpoints: Delete, which would also delete the claims of data.claimPerPod; Retain")]
    [InlineData("data.claimPerPod=true,podSecurityContext.fsGroup=1654", "that group all files on the claims of data.claimPerPod; supplementalGroups instead, or mode=job")]
    [InlineData("mode=service,checkpoints.persistent=false", "checkpoints.persistent: false, but a service keeps the labels that it has learnt on these claims; true")]
    [InlineData("mode=service,experiment=problem: none", "experiment: no problem.stream.input: http, which mode=service needs; such an experiment, or mode=statefulset")]
    [InlineData("site.invitation=study", "site.invitation: a site ends with the model; mode=job")]
    [InlineData("mode=job,site.invitation=study", "site.publicHost: nothing; the address at which the other sites reach this one, or site.outboundOnly=true")]
    [InlineData("mode=job,site.invitation=study,site.publicHost=bern,site.outboundOnly=true", "site: publicHost and outboundOnly; one of the two")]
    [InlineData("site.outboundOnly=true", "site.outboundOnly: true without site.invitation; the Secret with the invitation")]
    [InlineData("tls.existingSecret=x", "tls: a certificate, but enabled is false; tls.enabled=true")]
    [InlineData("ports.http=4053", "ports: 4053, 4053; two different ones")]
    [InlineData("experiment=my.yaml", "experiment: not an experiment file but 'my.yaml'; --set-file experiment=my.yaml reads the file")]
    [InlineData("experiment=graph: ring:8", "experiment: no problem, which every experiment has")]
    public void By_the_chart_in_one_line(string value, string told)
    {
        string said = Chart.Refusal("--set", value);
        said.Split('\n').ShouldContain(line => line.EndsWith(told, StringComparison.Ordinal), said);
    }

    [Fact]
    public void Also_where_the_experiment_is_no_yaml() =>
        Chart.Refusal("--set-json", """experiment="problem: {" """).ShouldContain("experiment: no YAML");

    [Theory]
    [InlineData("ring:5")]
    [InlineData("grid:3x5")]
    [LongData("torus:3x3x3")]
    [LongData("hypercube:4")]
    [LongData("petersen")]
    [LongData("barbell:10")]
    [LongData("lollipop:9")]
    [LongData("tree:15")]
    [LongData("regular:12,d=3")]
    [InlineData("small-world:20,k=4,p=0.1")]
    public void Against_as_many_nodes_as_the_graph_has(string graph)
    {
        int nodes = GraphSpec.Parse(graph, 1).Nodes;
        string experiment = $$"""experiment="problem: {}\ngraph: '{{graph}}'\n" """;
        Chart.Manifests("--set-json", experiment, "--set", $"replicas={nodes}").Set.Spec.Replicas.ShouldBe(nodes);
        Chart.Refusal("--set-json", experiment, "--set", $"replicas={nodes + 1}").ShouldContain($"the experiment has {nodes} nodes");
    }

    [Theory]
    [InlineData("graph.csv")]
    [InlineData("")]
    public void But_not_where_the_graph_is_a_file_or_missing(string graph) =>
        Chart.Manifests("--set-json", $$"""experiment="problem: {}\ngraph: '{{graph}}'\n" """, "--set", "replicas=50").Set.Spec.Replicas.ShouldBe(50);
}
