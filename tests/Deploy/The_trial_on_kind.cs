namespace Gossip.Deploy.Tests;

/// <summary>The script that the workflow runs on kind, here on the tests' own kubelet.</summary>
public sealed class The_trial_on_kind(TestCluster cluster)
{
    [LongFact]
    public void Kills_and_scales_a_job_and_a_StatefulSet()
    {
        using Operator user = new(cluster.Real, "kind");
        user.Run($"'{Repository.PathOf("tests/Deploy/kills_and_scaling.sh")}'", seconds: 150).ShouldEndWith("have kept all nodes");
    }
}
