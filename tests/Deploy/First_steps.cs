using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>What a new user meets, and data that stay apart, with real processes.</summary>
public sealed class First_steps(TestCluster cluster)
{
    [LongFact]
    public void Lead_from_nothing_to_a_scored_model()
    {
        using Operator user = new(cluster.Real, "first");
        string said = user.Follow("From nothing to a model");
        said.ShouldMatch(@"accuracy\s+0\.9");
        File.ReadAllText(user.Files["model/summary.json"]).ShouldContain("reached an error of at most");
        File.Exists(user.Files["model/report.html"]).ShouldBeTrue();
    }

    [LongFact]
    public void Run_an_init_container_and_fail_at_once_with_bad_input()
    {
        using Operator user = new(cluster.Real, "mistake");
        user.Files.Write("my.yaml", "problem: { loss: logistic, data: /scratch/missing.csv }\ngraph: ring:4\nmethod: dadao\n");
        user.Files.Write(
            "values.yaml",
            """
            extraVolumes: [{ name: scratch, emptyDir: {} }]
            extraVolumeMounts: [{ name: scratch, mountPath: /scratch }]
            initContainers: [{ name: fetch, command: [gossip, secret] }]
            """
        );
        user.Run(
            """
            helm install gossip deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip,replicas=1 -f values.yaml --set-file experiment=my.yaml
            kubectl wait job/gossip --for=condition=failed --timeout=1h
            """
        );
        user.Run("kubectl get job gossip -o jsonpath='{.status.failed} {.status.conditions[0].reason}'").ShouldBe("1 PodFailurePolicy");
        user.Run("kubectl logs job/gossip -c gossip").Split('\n')[^1].ShouldMatch("^error: .*/scratch/missing.csv");
        user.Run("kubectl logs job/gossip -c fetch").ShouldStartWith("key-");
    }

    [LongFact]
    public void Give_each_pod_its_own_claim()
    {
        using Operator user = new(cluster.Real, "clinics");
        string[] files = [.. Directory.GetFiles(user.Files["shards"]).Order()];
        user.Claim("data-clinics-gossip-0", files[..4]);
        user.Claim("data-clinics-gossip-1", files[4..]);
        user.Files.Write("my.yaml", A_job.Experiment("{ error: 1.0e-12, time: 5000 }", unit: 0.01));
        string rights = user.Rights("data-clinics-gossip-0");
        user.Follow("A claim for each pod");
        user.Rights("data-clinics-gossip-0").ShouldBe(rights);
        user.Run("kubectl exec deploy/clinics-gossip-results -- gossip export --out - > model.tar");
        user.Unpack();
        A_job.ShouldBeOptimum(user);
    }

    [LongFact]
    public async Task Join_a_site_to_members_outside_the_cluster()
    {
        using Operator user = new(cluster.Real, "site");
        user.Claim("patients", [Repository.PathOf("examples/sites/tables/bern.csv")]);
        user.Run("./gossip invite examples/sites/run.yaml --seeds 192.0.2.10:4053 --out study.gossip");
        // 10.77.0.1 is the cluster's host, outside all pods. The seed's address exists once the Service does.
        Task<string> outside = Task.Run(() =>
            user.Run(
                """
                kubectl wait --for=create service/bern-gossip-site --timeout=1h
                ./gossip join study.gossip --data examples/sites/tables/graz.csv --name graz --out graz --host 10.77.0.1 &
                ./gossip join study.gossip --data examples/sites/tables/oslo.csv --name oslo --out oslo --host 10.77.0.1
                wait $!
                """
            )
        );
        user.Follow("One installation for each site");
        await outside;
        user.Unpack();
        File.ReadAllText(user.Files["model/model.json"]).ShouldBe(File.ReadAllText(user.Files["oslo/model.json"]));
        // the residual deviance of R's glm on the pooled table
        user.Logs("bern-gossip-0")[^1].ShouldContain("Residual deviance: 146.13");
    }

    [LongFact]
    public async Task Join_a_site_that_only_dials_out()
    {
        using Operator user = new(cluster.Real, "dialling");
        user.Claim("patients", [Repository.PathOf("examples/sites/tables/bern.csv")]);
        user.Run("./gossip invite examples/sites/run.yaml --seeds 10.77.0.1:4071 --out study.gossip");
        Task<string> outside = Task.Run(() =>
            user.Run(
                """
                ./gossip join study.gossip --data examples/sites/tables/graz.csv --name graz --out graz --port 4071 &
                ./gossip join study.gossip --data examples/sites/tables/oslo.csv --name oslo --out oslo --host 10.77.0.1
                wait $!
                """
            )
        );
        user.Run(
            """
            kubectl create secret generic study --from-file=invitation=study.gossip
            helm install bern deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip,networkPolicy.enabled=true \
              --set site.invitation=study,site.data=/data/bern.csv,data.volume.persistentVolumeClaim.claimName=patients,site.outboundOnly=true
            kubectl wait job/bern-gossip --for=condition=complete --timeout=1h
            kubectl rollout status deploy/bern-gossip-results
            kubectl exec deploy/bern-gossip-results -- gossip export --out - > model.tar
            """
        );
        await outside;
        user.Unpack();
        File.ReadAllText(user.Files["model/model.json"]).ShouldBe(File.ReadAllText(user.Files["oslo/model.json"]));
        user.Run("kubectl get services").ShouldNotContain("bern-gossip-site");
        user.Run("kubectl get networkpolicies -o jsonpath='{.items[*].spec.ingress}'").ShouldNotContain("ipBlock");
    }

    [LongFact]
    public void Work_without_Helm()
    {
        using Operator user = new(cluster.Real, "kustomize");
        user.Follow("Without Helm");
        user.Run("kubectl get statefulset gossip -o jsonpath='{.status.readyReplicas}'").ShouldBe("4");
    }

    [Fact]
    public void Are_all_run_by_some_test()
    {
        string tests = string.Concat(Directory.GetFiles(Repository.PathOf("tests/Deploy"), "*.cs").Select(File.ReadAllText));
        IEnumerable<string> followed = Regex.Matches(tests, """\.Follow\("([^"]+)"[,)]""").Select(call => call.Groups[1].Value);
        followed.Distinct().ShouldBe(Readme.Commands.Keys, ignoreOrder: true);
        Readme.Text.ShouldContain($"```dockerfile\n{File.ReadAllText(Repository.PathOf("deploy/example/Dockerfile"))}```");
    }
}
