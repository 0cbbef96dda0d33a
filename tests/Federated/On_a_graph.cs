using CsCheck;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;
using Gossip.Topology;

namespace Gossip.Federated.Tests;

/// <summary>Every node the server of its neighbourhood.</summary>
public sealed class On_a_graph
{
    private static readonly LocalUpdate Local = new() { Steps = 4, Rate = 0.05 };

    private static readonly double[] Times = [1, .9, .7, .5, .2];

    public static TheoryData<string> Graphs => ["ring:5", "star:5", "path:5", "complete:5"];

    [Fact]
    public void Where_all_hear_all_it_is_the_one_server() => Gen.Double[0.05, 1].Array[5].Sample(times =>
    {
        foreach (WeightPolicy weights in (WeightPolicy[])[new UnbiasedWeights(), new IdenticalWeights(), new EstimatedWeights()])
        {
            FederatedMethod method = FederatedMethod.FedFix(Local, 0.3) with { Weights = weights, ServerRate = 0.7 };
            using SequentialFederation central = Run(method, times, null, 12), everywhere = Run(method, times, "complete:5", 12);
            foreach (ServerState node in everywhere.State.States)
                for (int k = 0; k < 2; k++) node.Model[k].ShouldBe(central.State.Server.Model[k], 1e-13);
            everywhere.Updates.ShouldBe(central.Updates);
            everywhere.State.Deliveries.ShouldBe(5 * central.Updates);
        }
    }, iter: 40);

    [Theory]
    [MemberData(nameof(Graphs))]
    public void In_step_it_is_local_descent_and_then_averaging(string graph)
    {
        Graph g = GraphSpec.Parse(graph, 1);
        using SequentialFederation run = Run(FederatedMethod.FedFix(Local, 1), [1, .8, .6, .4, .2], graph, 25);
        double[][] x = [.. Enumerable.Range(0, 5).Select(_ => new double[2])];
        for (int round = 0; round < 25; round++)
        {
            // K steps on a parabola go by a factor towards its centre
            double[] keep = [.. Toy.Different.Curvatures.Select(a => Math.Pow(1 - 0.05 * a, 4))];
            double[][] y = [.. x.Select((each, i) => each.Select((v, k) => Toy.Centres[i][k] + keep[i] * (v - Toy.Centres[i][k])).ToArray())];
            x = [.. Enumerable.Range(0, 5).Select(i => Enumerable.Range(0, 2).Select(k => Enumerable.Range(0, 5).Sum(j => W(g, i, j) * y[j][k])).ToArray())];
        }
        for (int i = 0; i < 5; i++)
            for (int k = 0; k < 2; k++) run.State.States[i].Model[k].ShouldBe(x[i][k], 1e-12);
    }

    [Theory]
    [MemberData(nameof(Graphs))]
    public void Unbiased_weights_count_as_the_graph_mixes_and_no_node_for_more(string graph)
    {
        Graph g = GraphSpec.Parse(graph, 1);
        foreach (FederatedMethod method in (FederatedMethod[])[FederatedMethod.FedFix(Local, 0.3), FederatedMethod.FedFix(Local, 0.3) with { Weights = new EstimatedWeights() }])
        {
            using SequentialFederation run = Run(method, Times, graph, 600);
            run.Federation.ExpectedSurrogate().ShouldAllBe(q => Math.Abs(q - 0.2) < 1e-9);
            foreach (double q in run.Federation.RealisedSurrogate(run.State)) q.ShouldBe(0.2, 3e-3);
            for (int i = 0; i < 5; i++)
            {
                int[] heard = [.. g.NeighboursOf(i).ToArray().Select(v => v.Node).Append(i).Order()];
                for (int k = 0; k < heard.Length; k++)
                    (run.State.States[i].Weight[k] / run.State.States[i].Rounds).ShouldBe(W(g, i, heard[k]), 1e-2, $"{heard[k]} at {i}");
            }
        }
    }

    [Theory]
    [MemberData(nameof(Graphs))]
    public void Small_steps_end_at_the_optimum_of_what_is_minimised(string graph)
    {
        FederatedMethod method = FederatedMethod.FedFix(new() { Steps = 2, Rate = 1e-4 }, 0.3);
        double[] φ = [.. Times.Select(t => 1 / Math.Ceiling(t / 0.3))], counted = [.. φ.Select(each => each / φ.Sum())];
        foreach ((WeightPolicy weights, double[] q) in ((WeightPolicy, double[])[])[(new UnbiasedWeights(), [.2, .2, .2, .2, .2]), (new IdenticalWeights(), counted)])
        {
            using SequentialFederation run = Run(method with { Weights = weights }, Times, graph, 30_000);
            double[] told = run.Federation.ExpectedSurrogate(), there = Toy.Mean(q.Zip(Toy.Different.Curvatures, (w, a) => w * a));
            for (int i = 0; i < 5; i++) told[i].ShouldBe(q[i], 1e-12);
            Apart(run.State.MeanModel(), there).ShouldBeLessThan(5e-3);
            foreach (ServerState node in run.State.States) Apart(node.Model[..2].ToArray(), there).ShouldBeLessThan(2e-2);
        }
    }

    private static double Apart(double[] a, double[] b) => Math.Sqrt(a.Zip(b, (x, y) => (x - y) * (x - y)).Sum());

    private static double W(Graph g, int i, int j) =>
        i != j ? g.IndexOf(i, j) < 0 ? 0 : 1.0 / (1 + Math.Max(g.Degree(i), g.Degree(j))) : 1 - Enumerable.Range(0, g.Nodes).Where(k => k != i).Sum(k => W(g, i, k));

    private static SequentialFederation Run(FederatedMethod method, double[] times, string? graph, double until)
    {
        Federation federation = Federation.ForHorizon(method, Toy.Different.Objectives, new(times, new FixedTime()), until, graph: graph is null ? null : GraphSpec.Parse(graph, 1));
        SequentialFederation run = Toy.Run(federation);
        run.Advance(until);
        return run;
    }
}
