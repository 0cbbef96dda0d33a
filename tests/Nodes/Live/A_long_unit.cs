using Gossip.Nodes.Live;

namespace Gossip.Nodes.Tests;

public class A_long_unit
{
    [Fact]
    public void Holds_at_other_processes_without_any_exchange_and_ends_with_its_need()
    {
        (SlowUnits slow, SlowUnits other) = (new(), new());
        for (int beat = 0; beat < 60; beat++)
        {
            if (slow.Beat(beat < 40 ? 5 : 0.002) is { } line) other.Heard(line).ShouldBeTrue();
            other.Beat(0.002).ShouldBeNull();
            if (beat is >= 4 and < 40) other.Asked.ShouldBe(5);
        }
        other.Asked.ShouldBe(0);
    }
}
