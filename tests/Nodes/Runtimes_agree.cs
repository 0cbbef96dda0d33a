using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Virtual;
using Gossip.Topology;

namespace Gossip.Nodes.Tests;

/// <summary>The same run has the same bits on every runtime, however it is divided and however it is sliced.</summary>
public class Runtimes_agree
{
    [Theory]
    [InlineData("ring:16", 1, 2)]
    [InlineData("ring:16", 1, 1)]
    [InlineData("ring:16", 5, 2)]
    [InlineData("path:2", 1, 2)]
    [InlineData("path:9", 2, 2)]
    [InlineData("star:17", 1, 4)]
    [InlineData("star:17", 6, 2)]
    [InlineData("barbell:16", 1, 2)]
    [InlineData("barbell:16", 8, 2)]
    [InlineData("grid:6x7", 21, 2)]
    [InlineData("grid:6x7", 4, 3)]
    [InlineData("complete:12", 1, 2)]
    [InlineData("torus:20x20", 200, 2)]
    [InlineData("torus:20x20", 0, 2)]
    [InlineData("hypercube:5", 3, 2)]
    public void Actors_give_the_digest_of_the_sequential_runtime(string graph, int nodesEach, int threads)
    {
        RunDefinition definition = Swarms.Dadao(graph);
        using SequentialRuntime sequential = new(definition, definition.Start());
        using ActorRuntime actors = new(definition, definition.Start(), new(threads, nodesEach));
        sequential.Advance(60);
        foreach (double until in new[] { 0.01, 0.02, 3, 17.5, 17.5, 60 }) actors.Advance(until);

        actors.State.Digest().ShouldBe(sequential.State.Digest());
        actors.Gradients.ShouldBe(sequential.Gradients);
        actors.Exchanges.ShouldBe(sequential.Exchanges);
        for (int i = 0; i < definition.Nodes; i++)
        {
            actors.State.Time(i).ShouldBe(sequential.State.Time(i));
            actors.State.GradientsOf(i).ShouldBe(sequential.State.GradientsOf(i));
        }
    }

    [Theory]
    [InlineData("ring:16", 1)]
    [InlineData("barbell:16", 3)]
    public void So_it_is_with_continuous_momentum_and_minibatches(string graph, int nodesEach)
    {
        RunDefinition definition = Swarms.Minibatches(graph);
        definition = definition with { Method = A2cid2.Create(0.1, definition.Schedule.Chi1, definition.Schedule.Chi2) };
        using SequentialRuntime sequential = new(definition, definition.Start());
        using ActorRuntime actors = new(definition, definition.Start(), new(2, nodesEach));
        sequential.Advance(60);
        foreach (double until in new[] { 0.02, 17.5, 60 }) actors.Advance(until);
        actors.State.Digest().ShouldBe(sequential.State.Digest());
    }

    [Theory]
    [InlineData(0.01)]
    [InlineData(0.7)]
    public void Actors_follow_a_schedule_of_graphs(double every)
    {
        Graph[] graphs = [GraphSpec.Parse("ring:12", 1), GraphSpec.Parse("star:12", 1), GraphSpec.Parse("barbell:12", 1)];
        RunDefinition definition = Swarms.Dadao(new TimeVaryingGraph(UniformRates.Smallest(graphs), every));
        using SequentialRuntime sequential = new(definition, definition.Start());
        using ActorRuntime actors = new(definition, definition.Start(), new(Threads: 2, NodesEach: 1));
        sequential.Advance(30);
        actors.Advance(30);
        actors.State.Digest().ShouldBe(sequential.State.Digest());
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 20)]
    [InlineData(7, 3)]
    public void Small_nodes_share_one_actor_unless_a_number_is_given(int nodesEach, int actors)
    {
        RunDefinition definition = Swarms.Dadao("grid:4x5");
        using ActorRuntime runtime = new(definition, definition.Start(), new(Threads: 2, nodesEach));
        runtime.Actors.ShouldBe(actors);
    }

    [Fact]
    public void Recorded_clocks_run_on_actors_too()
    {
        RunDefinition drawn = Swarms.Dadao("ring:16") with { Recorded = RecordedClocks.From(ReferenceProblem.Events) };
        using SequentialRuntime sequential = new(drawn, drawn.Start());
        using ActorRuntime actors = new(drawn, drawn.Start(), new(Threads: 2, NodesEach: 3));
        sequential.Advance(1e9);
        actors.Advance(1e9);
        actors.State.Digest().ShouldBe(sequential.State.Digest());
    }

    [Fact]
    public void A_checkpoint_of_one_runtime_is_continued_by_another_to_the_same_bits()
    {
        RunDefinition definition = Swarms.Dadao("grid:4x5");
        using SequentialRuntime whole = new(definition, definition.Start());
        whole.Advance(50);

        using SequentialRuntime first = new(definition, definition.Start());
        first.Advance(21.25);
        using MemoryStream saved = new();
        using (BinaryWriter writer = new(saved, System.Text.Encoding.UTF8, leaveOpen: true)) first.Save(writer);
        saved.Position = 0;
        using ActorRuntime second = new(definition, definition.Start(), new(Threads: 2, NodesEach: 1));
        using (BinaryReader reader = new(saved)) second.Load(reader);
        second.Time.ShouldBe(21.25);
        second.Advance(50);

        second.State.Digest().ShouldBe(whole.State.Digest());
        second.Gradients.ShouldBe(whole.Gradients);
        second.Exchanges.ShouldBe(whole.Exchanges);
    }

    [Fact]
    public void What_an_objective_throws_reaches_the_caller()
    {
        RunDefinition definition = Swarms.Dadao("ring:8");
        definition = definition with { Objectives = [.. definition.Objectives.Skip(1), new Broken()] };
        using ActorRuntime actors = new(definition, NodeStates.Start(definition.Method, definition.Objectives), new(Threads: 2, NodesEach: 1));
        Should.Throw<ArithmeticException>(() => actors.Advance(100)).Message.ShouldBe("no gradient today");
    }

    private sealed class Broken : Objectives.IObjective
    {
        public int Dimension => 3;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => 0;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => throw new ArithmeticException("no gradient today");
    }
}
