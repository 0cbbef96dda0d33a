using Gossip.Methods.Online;
using Gossip.Methods.Online.Domains;
using Gossip.Nodes.Engines.Online;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Topology;

namespace Gossip.Online.Tests;

/// <summary>Rounds and exchanges on Poisson clocks.</summary>
public sealed class Learners_on_clocks
{
    private const int N = 8;

    [Theory]
    [InlineData(NetworkMixing.AdaptThenCombine, false)]
    [InlineData(NetworkMixing.Tracked, false)]
    [InlineData(NetworkMixing.AdaptThenCombine, true)]
    [InlineData(NetworkMixing.Tracked, true)]
    internal void Give_the_same_bits_on_one_loop_and_on_actors_however_they_are_cut(NetworkMixing mixing, bool areRows)
    {
        Func<JointStream> streams = areRows ? Rows : () => Synthetic(rounds: 200, heterogeneity: 1);
        LearnerMethod method = areRows ? Sea.Convex(new Ball(3), 6, 10, 5) : Sea.Convex(Case.Ball, 2, 2.4, 1);
        using PoissonNetwork whole = Make(streams(), method, mixing, "ring");
        whole.Advance(double.PositiveInfinity);
        whole.IsOver.ShouldBeTrue();
        Enumerable.Range(0, N).Select(whole.RoundsOf).ShouldAllBe(rounds => rounds == streams().Length);
        foreach ((int threads, int each) in ((int, int)[])[(1, 1), (2, 0), (2, 3), (5, 1)])
        {
            using PoissonNetwork actors = Make(streams(), method, mixing, "ring", new(threads, each)), later = Make(streams(), method, mixing, "ring");
            actors.Advance(17.3);
            using MemoryStream saved = new();
            actors.Save(new(saved));
            actors.Advance(double.PositiveInfinity);
            Told(actors).ShouldBe(Told(whole), $"{threads} threads, {each} nodes an actor");
            saved.Position = 0;
            later.Load(new(saved));
            later.Advance(double.PositiveInfinity);
            Told(later).ShouldBe(Told(whole), "after a checkpoint");
        }
    }

    [Fact]
    public void Keep_the_mean_of_the_hidden_iterates_in_exchanges()
    {
        // of linear losses in all space it is what all gradients have come to, whoever they were exchanged with
        const double η = 0.1;
        JointStream streams = Linear();
        double[] sum = new double[8], one = new double[8];
        foreach (LossStream part in Linear().Parts)
            while (part.Next())
            {
                part.Gradient(one, one);
                for (int k = 0; k < 5; k++) sum[k] += one[k];
                Array.Clear(one);
            }
        LearnerMethod method = new() { Name = "sea-omd", Domain = new AllSpace(), Optimism = Optimism.LastGradient, Steps = new ConstantStep(η) };
        using PoissonNetwork network = Make(streams, method, NetworkMixing.AdaptThenCombine, "star");
        network.Advance(double.PositiveInfinity);
        for (int k = 0; k < 5; k++)
            Enumerable.Range(0, N).Average(i => network.Hidden(i)[k]).ShouldBe(-η * sum[k] / N, 1e-10);
        network.Exchanges.ShouldBeGreaterThan(1000);
        network.BytesSent.ShouldBe(network.Exchanges * 2 * 5 * 8);

        static JointStream Linear() => new([.. Enumerable.Range(0, N).Select(i => new SyntheticStream(new() { Loss = SyntheticLoss.Linear, Sigma = 0.5, Rounds = 300, Node = i, Nodes = N }))]);
    }

    [Fact]
    public void Are_the_learner_of_averaged_losses_where_exchanges_are_frequent()
    {
        LearnerMethod method = new() { Name = "ogd", Domain = Case.Ball, Steps = new ConstantStep(0.05) };
        JointStream together = Synthetic(2000);
        using OnlineRun central = new(together, method.Start(5), new(Case.Ball, 5, Comparators.None));
        central.Advance(2000);
        double[] away = [.. ((double[])[1, 10, 1000]).Select(total =>
        {
            using PoissonNetwork network = Make(Synthetic(2000), method, NetworkMixing.AdaptThenCombine, "complete", total: total);
            network.Advance(double.PositiveInfinity);
            return network.Regret / central.Meter.DynamicRegret - 1;
        })];
        away[0].ShouldBeGreaterThan(away[1]);
        away[1].ShouldBeGreaterThan(away[2]);
        away[2].ShouldBe(0, 0.05);
    }

    [Theory]
    [InlineData("ring")]
    [InlineData("complete")]
    public void Pay_less_than_alone(string graph)
    {
        using PoissonNetwork network = Make(Synthetic(2000), Sea.Convex(Case.Ball, 2, 2, 1), NetworkMixing.Tracked, graph, total: 16);
        network.Advance(double.PositiveInfinity);
        network.Regret.ShouldBeLessThan(0.6 * network.AloneRegret);
        network.LeastRegret.ShouldBeLessThanOrEqualTo(network.Regret);
        network.MostRegret.ShouldBeGreaterThanOrEqualTo(network.Regret);
    }

    [Fact]
    public void Learn_the_joint_problem_where_their_own_differ()
    {
        using PoissonNetwork network = Make(Synthetic(2000, heterogeneity: 1), Sea.Convex(Case.Ball, 2, 2.4, 1), NetworkMixing.AdaptThenCombine, "complete", total: 16);
        network.Advance(double.PositiveInfinity);
        network.Regret.ShouldBeLessThan(0.2 * network.AloneRegret);
    }

    private static JointStream Synthetic(long rounds, double heterogeneity = 0) => new([.. Enumerable.Range(0, N).Select(i =>
        new SyntheticStream(new() { Sigma = 0.5, Rounds = rounds, Node = i, Nodes = N, Heterogeneity = heterogeneity }))]);

    private static JointStream Rows()
    {
        TableReader table = TableReader.Read(Path.Combine(Repository.Root, "examples", "data", "breast_cancer.csv"), new LogisticLoss(), new(), standardise: true, bias: true);
        return new([.. new Split(SplitKind.Dirichlet, 0.5).Over(table.Table, N, 1).Select((rows, i) => new TableStream(rows, table.Loss, new() { Rounds = 60, IsShuffled = true, Node = i }))]);
    }

    private static PoissonNetwork Make(JointStream streams, LearnerMethod method, NetworkMixing mixing, string graph, ActorOptions? actors = null, double total = 8)
    {
        JointStream again = streams.Reader()!;
        double[] u = streams.Environment is null ? BestPoint.Of(again, method.Domain, 1, streams.Length!.Value)! : method.Domain is AllSpace ? [] : Comparators.Expected(again, method.Domain, streams.Length!.Value);
        return new(new TimeVaryingGraph([RatedGraph.Uniform(GraphSpec.Parse($"{graph}:{N}", 1), total)], double.PositiveInfinity), streams, method, mixing, new(u is [] ? null : u, [], streams.Length!.Value), 1, actors: actors);
    }

    private static string Told(LearnerNetwork network) =>
        $"{network.Digest()} {network.Time} {network.Exchanges} {network.Regret:r} {network.AloneRegret:r} {network.Loss:r} {network.Distance:r}";
}
