namespace Gossip.Deploy.Tests;

/// <summary>Another user's files on a real kubelet: they stay as they are, and a stored result belongs to them.</summary>
public sealed class The_data_of_a_release(TestCluster cluster)
{
    private const string Goal = "{ error: 1.0e-12, time: 5000 }";

    [LongFact]
    public void Are_refused_with_the_cure_while_they_cannot_be_read_and_after_they_have_changed()
    {
        using Operator user = new(cluster.Real, "closed");
        user.Claim("patients", Directory.GetFiles(user.Files["shards"]));
        string folder = user.Volume("patients");
        user.Run($"chown 2000:3000 {folder}; chmod 750 {folder}; chmod 640 {folder}/*.csv");
        string rights = user.Rights("patients");
        user.Files.Write("my.yaml", A_job.Experiment(Goal, unit: 0.01));
        user.Follow("Your experiment and data");
        user.End("study-gossip").ShouldBe("Failed");
        user.Logs("study-gossip").ShouldContain(log => log.Contains("error: /data: found a folder that cannot be read"));
        user.Logs("study-gossip").ShouldContain(log => log.Contains("podSecurityContext.supplementalGroups"));

        user.Follow("Another user's files");
        user.End("study-gossip").ShouldBe("Complete");
        user.Follow("Fetch the model");
        user.Unpack();
        A_job.ShouldBeOptimum(user);
        user.Rights("patients").ShouldBe(rights);

        File.AppendAllText($"{folder}/node-07.csv", "1,0,0,7\n");
        user.Run("helm uninstall study; kubectl wait pod --all --for=delete --timeout=1h");
        user.Run($"{Readme.Commands["Your experiment and data"].TrimEnd()} --set 'podSecurityContext.supplementalGroups={{3000}}'");
        user.End("study-gossip").ShouldBe("Failed");
        user.Logs("study-gossip").ShouldContain(log => log.Contains("error: /data/node-07.csv: found other data than those of the"));
    }

    [LongFact]
    public void Stay_as_they_are_on_the_claims_of_a_StatefulSet()
    {
        using Operator user = new(cluster.Real, "apart");
        user.Claim("data-live-gossip-0", Directory.GetFiles(user.Files["shards"]));
        string rights = user.Rights("data-live-gossip-0");
        // Without an fsGroup, the claim of the checkpoints must admit the pod's user by itself.
        user.Claim("checkpoints-live-gossip-0", []);
        user.Run($"chown 1654 {user.Volume("checkpoints-live-gossip-0")}");
        user.Files.Write("my.yaml", A_job.Experiment(Goal, unit: 0.1));
        user.Run(
            """
            helm install live deploy/helm/gossip --set image.repository=registry.example/gossip,replicas=1,data.claimPerPod=true \
              --set-file experiment=my.yaml
            kubectl rollout status statefulset/live-gossip
            """
        );
        user.Rights("data-live-gossip-0").ShouldBe(rights);
    }
}
