using Gossip.Experiments.Cluster.Launch;

namespace Gossip.Experiments.Tests;

public sealed class A_node_that_returns_late
{
    [Theory]
    [InlineData(20, 480, true), InlineData(20, 200, false), InlineData(590, 598, true), InlineData(20, 20, false)]
    public void Counts_as_lacking_until_it_has_trained_for_as_long_as_it_was_away(int left, int returned, bool isLacking)
    {
        MissedTraining missed = new();
        for (int time = 0; time <= 600; time++)
            missed.Take(time, time > left && time <= returned ? [1] : []);

        missed.NotMadeUp.ShouldBe(isLacking ? [1] : []);
    }
}
