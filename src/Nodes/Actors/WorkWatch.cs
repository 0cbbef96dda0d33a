using System.Collections.Concurrent;

namespace Gossip.Nodes.Actors;

/// <summary>Knows since when the gradient actors of a process have been at their present work. Work that waits for its turn does not count.</summary>
internal sealed class WorkWatch(TimeProvider wall)
{
    private readonly ConcurrentDictionary<int, (Work Work, long Began)> _byNode = [];

    /// <summary>The plan of an actor whose work is watched. Light work cannot block.</summary>
    public ActorPlan Around(ActorPlan plan) =>
        plan.HasLightWork ? plan : plan with { Behave = compute => plan.Behave(work => compute(work with { Run = () => Run(work) })) };

    /// <summary>The work that has taken more than so many seconds for each of its gradients, a sentence each.</summary>
    public IEnumerable<string> Overdue(double timeout) =>
        from each in _byNode.Values
        let seconds = wall.GetElapsedTime(each.Began).TotalSeconds
        where seconds > timeout * each.Work.Gradients
        select FormattableString.Invariant(
            $"a {each.Work.Kind.Name} of {each.Work.Kind.Owner} {each.Work.Node} has run for {seconds:0} s, beyond problem.timeout"
        );

    private void Run(Work work)
    {
        _byNode[work.Node] = (work, wall.GetTimestamp());
        work.Run();
        _byNode.TryRemove(work.Node, out _);
    }
}
