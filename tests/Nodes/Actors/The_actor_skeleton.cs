using Akka.Actor;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Reports;
using Microsoft.Extensions.Time.Testing;

namespace Gossip.Nodes.Tests;

public sealed class The_actor_skeleton
{
    private readonly FakeTimeProvider _wall = new();

    [Fact]
    public void Times_work_by_its_clock() =>
        GradientActor.Do(new(WorkKind.Gradient, 3, () => _wall.Advance(TimeSpan.FromSeconds(7))), _wall).ShouldBe(new WorkDone(3, 7));

    [Fact]
    public void Names_the_node_and_the_work_that_has_thrown()
    {
        Work work = new(WorkKind.LocalRound, 5, () => throw new FormatException("a mistake"));
        WorkFailedException failure = Should.Throw<WorkFailedException>(() => GradientActor.Do(work, _wall));
        ActorFailure.Of("clients", failure).Line.ShouldBe("client 5: its local round failed: FormatException: a mistake");
    }

    [Fact]
    public void Finds_the_cause_behind_a_call_by_reflection()
    {
        FormatException cause = new("a mistake");
        ActorFailure.Of("clients", new System.Reflection.TargetInvocationException(cause)).Cause.ShouldBeSameAs(cause);
    }

    [Fact]
    public void Saves_and_reports_only_between_two_pieces_of_work_and_in_order()
    {
        Diary nodes = new(new(1)) { IsWorking = true };
        TaskCompletionSource<NodesReport> answer = new();
        nodes.Receive(Save.Now);
        nodes.Receive(new Look(answer, Detail.Counts));
        nodes.Receive("tick");
        answer.Task.IsCompleted.ShouldBeFalse();
        nodes.Receive(new WorkDone(0, 1));
        nodes.Heard.ShouldBe(["tick", "done", "save", "report"]);
        answer.Task.IsCompletedSuccessfully.ShouldBeTrue();
    }

    [Fact]
    public void Frees_a_place_in_the_inbox_and_tells_how_long_a_check_has_waited()
    {
        Actors.Inbox inbox = new(1);
        Diary nodes = new(inbox);
        (inbox.Admits(), inbox.Admits()).ShouldBe((true, false));
        nodes.Receive(new Arrival(Inbox.Header(), [1, 2]));
        inbox.Admits().ShouldBeTrue();
        CheckTimeouts check = new(ActorRefs.Nobody, _wall);
        check.Send();
        _wall.Advance(TimeSpan.FromSeconds(2));
        nodes.Receive(check);
        nodes.Heard.ShouldBe(["2 numbers", "check after 2 s"]);
    }

    private sealed class Diary(Actors.Inbox inbox) : NodeBehaviour(inbox)
    {
        public List<string> Heard { get; } = [];

        public bool IsWorking { get; set; }

        protected override bool IsInFlux => IsWorking;

        protected override void Hear(Arrival arrival) => Heard.Add($"{arrival.Vector.Length} numbers");

        protected override void Check(double lag) => Heard.Add($"check after {lag} s");

        protected override void Write(double[]? mean) => Heard.Add("save");

        protected override void Handle(object message) => Heard.Add((string)message);

        protected override void Finish(WorkDone done)
        {
            IsWorking = false;
            Heard.Add("done");
        }

        protected override NodesReport Report(Detail detail)
        {
            Heard.Add("report");
            return new([]);
        }
    }
}
