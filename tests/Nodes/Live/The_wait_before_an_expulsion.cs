using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Tests;

public class The_wait_before_an_expulsion
{
    [Theory]
    [InlineData(3, 1, null, 5)]
    [InlineData(16, 8, null, 5)]
    [InlineData(40, 4, null, 10)]
    [InlineData(100, 1, null, 20)]
    [InlineData(100, 1, 2.5, 2.5)]
    public void Follows_the_number_of_processes_unless_it_is_given(int allNodes, int ownNodes, double? given, double seconds)
    {
        HostOptions options = new()
        {
            Name = "p",
            Nodes = [],
            StableAfter = given,
        };
        Akka.Configuration.Config config = ClusterConfig.Of(options.For(allNodes, ownNodes, 0), new([], 1));
        config.GetTimeSpan("akka.cluster.split-brain-resolver.stable-after").TotalSeconds.ShouldBe(seconds, 0.002);
    }
}
