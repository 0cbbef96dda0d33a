using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>One life of a simulated process, in the place of an actor system. <see cref="Membership"/> tells it who the members are.</summary>
internal sealed class Life : ICluster
{
    /// <summary>What an actor takes for one message.</summary>
    private const double MessageSeconds = 1e-5;

    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<Actor> _actors = [];
    private Action<ActorFailure> _fail = _ => { };
    private Action _removed = () => { };
    private ClusterListener? _listener;
    private ITimer? _beats;
    private bool _isTerminated;

    public Life(Machine machine, PeerAddress address, MemberRoles roles)
    {
        (Machine, Roles) = (machine, [.. roles.ToRoles()]);
        SelfUniqueAddress = new(address.Of("akka.tcp", ClusterConfig.SystemName), World.NextNumber());
        World.Membership.Add(this);
    }

    public Machine Machine { get; }

    public ImmutableHashSet<string> Roles { get; }

    public Nodes.Cluster.Churn.Expelling Expels { get; init; }

    public UniqueAddress SelfUniqueAddress { get; }

    public Member SelfMember =>
        State.Members.FirstOrDefault(member => member.UniqueAddress == SelfUniqueAddress)
        ?? Membership.MemberOf(this, MemberStatus.Removed);

    public ClusterEvent.CurrentClusterState State { get; private set; } = new();

    public bool HasEnded => _isTerminated || Machine.HasEnded;

    public bool IsRunning => !_isTerminated && Machine.IsRunning;

    /// <summary>The member that it has asked to let it in.</summary>
    public Address? Door { get; private set; }

    public bool IsLeaving { get; private set; }

    private World World => Machine.World;

    public void Join(Address member) => Door = member;

    public Task Leave()
    {
        IsLeaving = true;
        return _left.Task;
    }

    public void Send(Address member, string line)
    {
        if (World.Membership.At(member) is not { } other || !World.Membership.Talk(this, other))
            return;
        World.Lines++;
        Address self = SelfUniqueAddress.Address;
        other.InTurn(World.CableOf(Machine.Name, other.Machine.Name).Delay, "member", () =>
            other._listener?.Hear(line, self, answer => other.Send(self, answer))
        );
    }

    public void Expel(Address member) => World.Membership.Down(this, member);

    public ICanTell Spawn(ActorPlan plan)
    {
        _actors.Add(new(this, plan));
        return _actors[^1];
    }

    /// <summary>A gradient that has begun is awaited, and those that wait for the processor are dropped.</summary>
    public Task StopActors()
    {
        double seconds = _actors.Select(actor => actor.Stop()).DefaultIfEmpty().Max();
        _actors.Clear();
        Machine.FreeAt = World.Now + seconds;
        return Task.Delay(TimeSpan.FromSeconds(seconds), Machine);
    }

    public void ReportTo(Action<ActorFailure> fail, Action<string> notice, Action removed) => (_fail, _removed) = (fail, removed);

    public Task Follow(ClusterListener listener)
    {
        _listener = listener;
        _beats = Machine.CreateTimer(_ => Post(() => _listener?.Beat()), null, TimeSpan.Zero, ClusterListener.Period);
        return Task.CompletedTask;
    }

    public Task Unfollow()
    {
        _listener = null;
        _beats?.Dispose();
        return Task.CompletedTask;
    }

    public void Post(Action action) => InTurn(MessageSeconds, "member", action);

    public Task Terminate()
    {
        _isTerminated = true;
        return Unfollow();
    }

    /// <summary>News of the members arrive after so many seconds.</summary>
    public void Learn(ClusterEvent.CurrentClusterState state, double seconds) => InTurn(seconds, "member", () =>
        {
            bool isChange = !state.Unreachable.SetEquals(State.Unreachable) || !Admitted(state).SequenceEqual(Admitted(State));
            State = state;
            if (isChange)
                _listener?.Change();
            if (SelfMember.Status == MemberStatus.Removed && _left.TrySetResult())
                _removed();
        });

    private static IEnumerable<Member> Admitted(ClusterEvent.CurrentClusterState state) =>
        state.Members.Where(member => member.Status != MemberStatus.Joining);

    private void InTurn(double seconds, string actor, Action action) => Machine.After(seconds, () =>
        {
            try
            {
                if (!_isTerminated)
                    action();
            }
            catch (Exception cause)
            {
                _fail(ActorFailure.Of(actor, cause));
            }
        });

    /// <summary>A gossip actor with its gradient actors, whose work takes simulated time.</summary>
    private sealed class Actor : ICanTell
    {
        private readonly Life _life;
        private readonly string _name;
        private readonly double[] _freeAt;
        private readonly NodeBehaviour _behaviour;
        private readonly List<(double Begins, double Ends)> _work = [];
        private bool _isStopped;

        public Actor(Life life, ActorPlan plan)
        {
            (_life, _name, _freeAt) = (life, plan.Name, new double[plan.Workers]);
            _behaviour = plan.Behave(Compute);
        }

        public void Tell(object message, IActorRef? sender) => InTurn(MessageSeconds, () => _behaviour.Receive(message));

        /// <summary>Returns the seconds until its present work has ended.</summary>
        public double Stop()
        {
            _isStopped = true;
            return _work.Where(work => work.Begins <= _life.World.Now).Select(work => work.Ends - _life.World.Now).Append(0).Max();
        }

        private void InTurn(double seconds, Action action) => _life.InTurn(seconds, _name, () =>
            {
                if (!_isStopped)
                    action();
            });

        private void Compute(Work work)
        {
            (double now, double seconds) = (_life.World.Now, _life.Machine.SecondsOf(work.Node) / Math.Min(1, work.Speed));
            seconds = Math.Max(seconds, _life.World.HangsUntil.GetValueOrDefault(_life.Machine.Name) - now);
            ref double freeAt = ref _life.World.HasOneProcessorEach ? ref _life.Machine.FreeAt : ref _freeAt[work.Node % _freeAt.Length];
            freeAt = Math.Max(now, freeAt) + seconds;
            _work.RemoveAll(earlier => earlier.Ends < now);
            _work.Add((freeAt - seconds, freeAt));
            // The clock of a real gradient runs while it shares the processor.
            double took = _life.World.HasOneProcessorEach ? freeAt - now : seconds;
            // The work itself is done at its end, in no time. So whoever watches longer work is told when it begins.
            bool isLong = seconds > SpeedMeter.Least && work.Watch is not null;
            if (isLong)
                InTurn(freeAt - seconds - now, () => _life.Machine.After(seconds, work.Watch!().Dispose));
            Work done = work with { Speed = 1, Watch = isLong ? null : work.Watch };
            InTurn(freeAt - now, () => Tell(GradientActor.Do(done, _life.Machine) with { Seconds = took }, null));
        }
    }
}
