namespace Gossip.Deploy.Tests;

/// <summary>Another user's files on a real kubelet: they stay as they are, and a stored result belongs to them.</summary>
public sealed class The_data_of_a_release(TestCluster cluster)
{
    private const string Goal = "{ error: 1.0e-12, time: 5000 }";

    [LongFact]
    public void Are_refused_with_the_cure_while_they_cannot_be_read()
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
    }

    [LongFact]
    public void Give_their_own_model_after_files_are_added_after_a_failed_job_and_after_a_rollback()
    {
        const string Delete = "kubectl delete job study-gossip --cascade=foreground";
        using Operator user = new(cluster.Real, "again");
        string[] tables = [.. Directory.GetFiles(user.Files["shards"]).Order()];
        user.Claim("patients", tables[..5]);
        string folder = user.Volume("patients");
        string experiment = $"problem: {{ loss: least-squares, data: /data, l2: 4 }}\nmethod: fedavg\nstop: {Goal}\n";
        user.Files.Write("my.yaml", experiment);
        user.Follow("Your experiment and data");
        ShouldExportTheFit(l2: 4);

        user.Run($"install -m 644 {string.Join(' ', tables[5..])} {folder}");
        user.Follow("Run a job again");
        ShouldExportTheFit(l2: 4);

        user.Files.Write("my.yaml", experiment.Replace("l2: 4", "l2: 1"));
        user.Follow("Run a job again");
        ShouldExportTheFit(l2: 1);

        user.Files.Write("my.yaml", experiment.Replace("l2: 4", "l3: 4"));
        user.Follow("Run a job again");
        user.End("study-gossip").ShouldBe("Failed");
        user.Try(Readme.Commands["Fetch the model"]).Code.ShouldNotBe(0);

        user.Run($"{Delete}; helm rollback study 2; kubectl rollout status deploy/study-gossip-results");
        ShouldExportTheFit(l2: 4);

        void ShouldExportTheFit(double l2)
        {
            user.End("study-gossip").ShouldBe("Complete");
            user.Follow("Fetch the model");
            user.Unpack();
            A_job.ShouldBeFitOfNumPy(user, folder, l2, tolerance: 1e-5);
        }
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
