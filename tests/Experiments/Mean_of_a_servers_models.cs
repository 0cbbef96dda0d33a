using Gossip.Experiments.Running;
using Gossip.Runs.Running;
using Gossip.Tests;

namespace Gossip.Experiments.Tests;

/// <summary>Which models count for the mean follows from the length of the run, whatever that is said in.</summary>
public sealed class Mean_of_a_servers_models
{
    [Theory]
    [InlineData("rounds: 30")]
    [InlineData("time: 30")]
    public void Is_of_the_last_third(string stop)
    {
        Experiment experiment =
            Experiment.Parse(Paper.Of($"problem: {{ data: {Repository.Data("targets", "rows.csv")}, loss: least-squares }}\n"
            + $"method: fedavg\nclients: {{ count: 4 }}\nstop: {{ {stop} }}"), "run.yaml");
        using Setup setup = Setup.Of(experiment);
        using Session session = new(setup);
        CancellationToken ended = TestContext.Current.CancellationToken;
        Summary summary = Summaries.Of(setup, session.Outcome(session.Run(ended), ended), "", ended);
        (summary.Rounds, summary.MeanRounds).ShouldBe((30, 11));
    }
}
