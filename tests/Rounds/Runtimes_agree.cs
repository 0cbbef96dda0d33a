using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Virtual;
using Gossip.Objectives;
using Gossip.Topology;

namespace Gossip.Rounds.Tests;

public sealed class Runtimes_agree
{
    private static readonly Problem Linear = Counting.Problem("linear", Repository.Root);

    [Theory]
    [InlineData("msda", 1, 0)]
    [InlineData("msda", 2, 1)]
    [InlineData("adom-plus-mc", 2, 3)]
    [InlineData("gradient-tracking", 3, 1)]
    [InlineData("extra", 2, 5)]
    [InlineData("allreduce-nesterov", 2, 1)]
    [InlineData("chebyshev-gossip", 2, 4)]
    public void To_the_last_bit_for_any_number_of_threads(string method, int threads, int each)
    {
        RoundRunDefinition definition = Counting.Definition(method, Linear, Counting.Constant("grid:4x4"));
        using RoundState one = Counting.Start(definition, Linear), other = Counting.Start(definition, Linear);
        using SequentialRounds sequential = new(definition, one);
        using ActorRounds actors = new(definition, other, new(threads, each));
        sequential.Advance(50);
        foreach (double until in new[] { 0.5, 7, 7.25, 50 }) actors.Advance(until);
        other.Digest().ShouldBe(one.Digest());
        (actors.Rounds, actors.Gradients, actors.Exchanges, actors.VectorsSent).ShouldBe((50, sequential.Gradients, sequential.Exchanges, sequential.VectorsSent));
    }

    [Theory]
    [InlineData("continuized")]
    [InlineData("gossip")]
    [InlineData("accelerated-gossip")]
    public void Also_where_exchanges_happen_one_by_one(string name)
    {
        TimeVaryingGraph schedule = Counting.Constant("barbell:16");
        LinearMethod method = name switch
        {
            "continuized" => Continuized.Create(Linear.Mu, Linear.L, schedule.Chi1, schedule.Chi2),
            "gossip" => RandomizedGossip.Create(),
            _ => RandomizedGossip.Accelerated(schedule.Chi1, schedule.Chi2),
        };
        RunDefinition definition = new() { Method = method, Objectives = name == "continuized" ? Counting.Duals(Linear) : Linear.Objectives, Schedule = schedule, Seed = 3 };
        using NodeStates one = NodeStates.Start(method, definition.Objectives, Linear.Start), other = NodeStates.Start(method, definition.Objectives, Linear.Start);
        using SequentialRuntime sequential = new(definition, one);
        using ActorRuntime actors = new(definition, other, new(2, 3));
        sequential.Advance(20);
        actors.Advance(6.5);
        actors.Advance(20);
        other.Digest().ShouldBe(one.Digest());
        sequential.Exchanges.ShouldBeGreaterThan(100);
        (actors.Exchanges, actors.Gradients).ShouldBe((sequential.Exchanges, name == "continuized" ? 2 * sequential.Exchanges : 0));
        sequential.Gradients.ShouldBe(actors.Gradients);
    }

    [Fact]
    public void After_going_on_from_a_saved_moment()
    {
        RoundRunDefinition definition = Counting.Definition("adom-plus", Linear, Counting.Constant("ring:16"));
        using RoundState whole = Counting.Start(definition, Linear), half = Counting.Start(definition, Linear), rest = Counting.Start(definition, Linear);
        using SequentialRounds first = new(definition, whole), second = new(definition, half), third = new(definition, rest);
        first.Advance(40);
        second.Advance(17.5);
        using MemoryStream memory = new();
        second.Save(new(memory));
        memory.Position = 0;
        third.Load(new(memory));
        third.Advance(40);
        (rest.Digest(), third.Gradients, third.Exchanges, third.VectorsSent).ShouldBe((whole.Digest(), first.Gradients, first.Exchanges, first.VectorsSent));
    }

    [Fact]
    public void And_allocate_nothing_per_round()
    {
        RoundRunDefinition definition = Counting.Definition("msda", Linear, Counting.Constant("ring:16"));
        using RoundState state = Counting.Start(definition, Linear);
        using SequentialRounds run = new(definition, state);
        run.Advance(100);
        long before = GC.GetAllocatedBytesForCurrentThread();
        run.Advance(5100);
        (GC.GetAllocatedBytesForCurrentThread() - before).ShouldBe(0);
    }
}
