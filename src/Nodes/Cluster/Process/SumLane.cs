using System.Collections.Concurrent;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Churn;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// <see cref="MemberSums"/> in real time: its members are the processes that the register can reach, and its packets take the lane of the
/// vectors. Everything that touches the sums runs on one scheduler, one task after another.
/// </summary>
internal sealed class SumLane : IDisposable
{
    /// <summary>About what the wire adds to a packet: the frame, the header, padding and the seal.</summary>
    public const int Overhead = 56;

    /// <summary>So many beats without a connection to an awaited member are worth a notice.</summary>
    private const int UnconnectedBeats = 20;

    private static readonly TimeSpan s_beat = TimeSpan.FromSeconds(0.5);

    private readonly InTurn _scheduler = new();
    private readonly TaskFactory _turns;
    private readonly ConcurrentDictionary<string, PeerAddress> _lanes = [];
    private readonly Transport _wire;
    private readonly Action<string> _notice;
    private readonly Func<Member, MemberRoles?> _rolesOf;
    private readonly AbsenceRegister _register;
    private readonly ITimer _timer;
    private int _unconnected;

    /// <summary>Sums on the lane of a host that has started.</summary>
    /// <param name="host">The host.</param>
    /// <param name="attempt">The highest attempt of the member's earlier lives.</param>
    public SumLane(ClusterHost host, long attempt)
    {
        _turns = new(_scheduler);
        _register = host.Register;
        (_wire, _notice, _rolesOf) = (host.Wire, host.Notice, host.AdmittedRolesOf);
        Sums = new(new(host.Name, 0, [.. host.OwnNodes]), attempt, Send);
        _wire.Listen(ControlChannel.Sums, Take);
        host.Options.Member!.Watcher = See;
        _timer = host.Platform.CreateTimer(_ => Post(Beat), null, s_beat, s_beat);
    }

    public MemberSums Sums { get; }

    /// <summary>The bytes that this member has sent for sums.</summary>
    public long BytesSent { get; private set; }

    /// <summary>The lane of this process.</summary>
    public Transport Wire => _wire;

    /// <summary>The lane of a member of some round, by its name.</summary>
    public PeerAddress LaneOf(string member) => _lanes.GetValueOrDefault(member, _wire.Address);

    /// <summary>Runs asynchronous work in turn with the sums. The work must not leave the scheduler by <c>ConfigureAwait(false)</c>.</summary>
    public Task Run(Func<Task> work) => _turns.StartNew(work).Unwrap();

    /// <inheritdoc cref="Run(Func{Task})"/>
    public Task<T> Run<T>(Func<Task<T>> work) => _turns.StartNew(work).Unwrap();

    /// <summary>Work that has not begun stays undone for good, so that a study ends with its site.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        _scheduler.Stop();
    }

    private void Post(Action work) => Background.Start("a sum over the members", _turns.StartNew(work), _notice);

    private void See(ICluster cluster)
    {
        if (MemberOf(cluster.SelfMember) is not { } self)
            return;
        Member[] present =
        [
            .. _register.Reached.Where(member => MemberOf(member) is not null).DistinctBy(member => MemberOf(member)!.Name),
        ];
        bool isAmong = present.Any(member => member.UniqueAddress == cluster.SelfUniqueAddress);
        foreach (Member member in present)
            _lanes[MemberOf(member)!.Name] = MemberRoles.LaneOf(member);
        SumMember[] members = isAmong ? [.. present.Select(member => MemberOf(member)!)] : [self];
        Post(() => Sums.See(self, members));
    }

    /// <summary>The switchboard has checked that the process at an address is the member of that address.</summary>
    private void Take(PeerAddress from, byte[] bytes) =>
        Post(() =>
        {
            SumMember? sender = Sums.Round.Members.FirstOrDefault(member => LaneOf(member.Name) == from);
            if (sender is not null && SumPacket.Parse(bytes) is { } packet)
                Sums.Receive(sender.Name, packet);
        });

    private void Send(SumMember to, byte[] packet)
    {
        if (_wire.TrySend(ControlChannel.Sums, _lanes[to.Name], packet))
            BytesSent += packet.Length + Overhead;
    }

    /// <summary>A member that cannot be called would stall the sums without a word.</summary>
    private void Beat()
    {
        Sums.Beat();
        SumMember? cutOff = Sums.Awaited.FirstOrDefault(member =>
            !_wire.Peers.Any(peer => peer.Peer == _lanes[member.Name] && peer.Connected)
        );
        _unconnected = cutOff is null ? 0 : _unconnected + 1;
        if (_unconnected == UnconnectedBeats)
            _notice($"no connection to {cutOff!.Name}, directly or through a relay; retrying");
    }

    private SumMember? MemberOf(Member member) =>
        _rolesOf(member) is { Name: { } name } roles
            ? new(name, roles.Incarnation, roles.Nodes) { IsHidden = MemberRoles.LaneOf(member).IsHidden }
            : null;

    /// <summary>Runs tasks one after another on the pool's threads, until it is stopped. A stopped scheduler of .NET would throw instead.</summary>
    private sealed class InTurn : TaskScheduler
    {
        private readonly TaskFactory _exclusive = new(new ConcurrentExclusiveSchedulerPair().ExclusiveScheduler);
        private volatile bool _isStopped;

        public void Stop() => _isStopped = true;

        protected override void QueueTask(Task task) => _exclusive.StartNew(() => !_isStopped && TryExecuteTask(task));

        protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) =>
            Current == this && !_isStopped && TryExecuteTask(task);

        protected override IEnumerable<Task>? GetScheduledTasks() => null;
    }
}
