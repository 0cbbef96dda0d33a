namespace Gossip.Deploy.Tests;

/// <summary>On a real kubelet, a job ends with its model or with its cause.</summary>
public sealed class The_end_of_a_job(TestCluster cluster)
{
    private const string Install = "helm install gossip deploy/helm/gossip --set mode=job,image.repository=registry.example/gossip";

    [LongFact]
    public void Names_the_pod_that_never_came()
    {
        using Operator user = new(cluster.Real, "missing");
        string[] files = [.. Directory.GetFiles(user.Files["shards"]).Order()];
        // Pod 0 lacks its claim, and stays pending. The others have five of the eight nodes.
        user.Claim("data-gossip-1", files[3..6]);
        user.Claim("data-gossip-2", files[6..]);
        user.Files.Write("my.yaml", A_job.Experiment("{ time: 10 }", unit: 0.01));
        user.Run(
            $"{Install},replicas=3,data.claimPerPod=true,job.retries=0 --set-file experiment=my.yaml"
                + " --set 'extraArgs={--set,cluster.wait-to-start=45}'"
        );
        foreach (string job in (string[])["gossip-1", "gossip-2"])
        {
            user.End(job).ShouldBe("Failed");
            string log = user.Run($"kubectl logs job/{job}");
            log.ShouldContain("waiting for gossip-0");
            log.ShouldContain("error: the model lacks the data of node 0, node 1, node 2; ");
        }
    }

    [LongFact]
    public void Is_not_brought_about_by_a_slow_start()
    {
        using Operator user = new(cluster.Real, "slow");
        // The pod reads from a pipe, which stays empty until the pod has passed its startup probe.
        user.Claim("patients", []);
        string pipe = $"{user.Volume("patients")}/table.csv";
        user.Files.Write(
            "my.yaml",
            "problem: { loss: least-squares, data: /data/table.csv, l2: 4 }\ngraph: ring:3\nmethod: dadao\nstop: { time: 5 }\n"
        );
        user.Run(
            $$"""
            mkfifo --mode 644 {{pipe}}
            {{Install}},replicas=1,job.retries=0,data.volume.persistentVolumeClaim.claimName=patients --set-file experiment=my.yaml
            until kubectl get pod -l job-name=gossip -o jsonpath='{..started}' | grep true; do sleep 2; done
            cat shards/node-00.csv > {{pipe}}
            """
        );
        user.End("gossip").ShouldBe("Complete");
    }

    [LongFact]
    public void Comes_when_a_probe_kills_every_pod()
    {
        using Operator user = new(cluster.Real, "probed");
        // The kubelet cannot reach a page on the pod's loopback device, and the run has no end in sight.
        user.Run(
            $"{Install},replicas=1,job.retries=1,probes.startup.failureThreshold=2"
                + " --set 'extraArgs={--http,127.0.0.1:8080,--set,cluster.min-time-scale=100}'"
        );
        user.End("gossip").ShouldBe("Failed");
        user.Run("kubectl get job gossip -o jsonpath='{.status.failed} {.status.conditions[0].reason}'").ShouldBe("2 BackoffLimitExceeded");
    }
}
