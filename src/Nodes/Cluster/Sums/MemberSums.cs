using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>
/// A member's part in the sums of a cluster, as a state machine: it is told who is there and what arrives, and begins a new
/// <see cref="SumRound"/> at every change. Members that see the same members join the highest attempt that one of them has.
/// It knows no clock or socket, and all calls must come one after another.
/// </summary>
internal sealed class MemberSums
{
    private readonly Action<SumMember, byte[]> _send;
    private ulong _view;

    /// <summary>A member that is alone so far.</summary>
    /// <param name="self">The member.</param>
    /// <param name="attempt">The highest attempt of its earlier lives; 0 for none.</param>
    /// <param name="send">Hands a packet to the wire, for a member.</param>
    public MemberSums(SumMember self, long attempt, Action<SumMember, byte[]> send)
    {
        (_send, _view) = (send, ViewOf([self]));
        Round = Begin([self], 0, attempt + 1);
    }

    /// <summary>The present round.</summary>
    public SumRound Round { get; private set; }

    /// <summary>The members whose messages are awaited.</summary>
    public IEnumerable<SumMember> Awaited => Round.Courier.Awaited.Select(peer => Round.Members[peer]);

    /// <summary>Takes the members that can be reached now, <paramref name="self"/> among them.</summary>
    public void See(SumMember self, IEnumerable<SumMember> members)
    {
        SumMember[] ordered = [.. members.OrderBy(member => member.Name, NaturalOrder.Comparer)];
        ulong view = ViewOf(ordered);
        if (view == _view)
            return;
        _view = view;
        Restart(ordered, Array.FindIndex(ordered, member => member.Name == self.Name), Round.Attempt + 1);
    }

    /// <summary>Takes a packet from the member that the wire has verified. One that claims another member's place is dropped.</summary>
    public void Receive(string sender, SumPacket packet)
    {
        if (packet.View != _view || Round.Members.ElementAtOrDefault(packet.From)?.Name != sender || packet.From == Round.Self)
            return;
        if (packet.Attempt > Round.Attempt)
            Restart(Round.Members, Round.Self, packet.Attempt);
        if (packet.Attempt == Round.Attempt)
            Round.Courier.Receive(packet.From, packet);
        else
            Send(packet.From, new(0, 0, SumPacket.Request, default));
    }

    /// <summary>Begins a new round with the same members. The others follow when they hear of it.</summary>
    public void Renew() => Restart(Round.Members, Round.Self, Round.Attempt + 1);

    /// <summary>To be called about twice a second.</summary>
    public void Beat() => Round.Courier.Beat();

    private void Restart(IReadOnlyList<SumMember> members, int self, long attempt)
    {
        SumRound over = Round;
        Round = Begin(members, self, attempt);
        over.Dispose();
    }

    private SumRound Begin(IReadOnlyList<SumMember> members, int self, long attempt) =>
        new(
            members,
            self,
            attempt,
            new(
                (peer, packet) =>
                {
                    // A fold of an earlier round may have had its last message, and be about to pass it on.
                    if (attempt == Round.Attempt)
                        Send(peer, packet);
                }
            )
        );

    private void Send(int peer, SumPacket packet) =>
        _send(Round.Members[peer], (packet with { View = _view, Attempt = Round.Attempt, From = Round.Self }).ToBytes());

    /// <summary>A hash of the members, which is never 0.</summary>
    private static ulong ViewOf(IEnumerable<SumMember> members)
    {
        string text = string.Join('\n', members.Select(member => $"{member.Incarnation} {member.Name} {string.Join(',', member.Nodes)}"));
        return BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text))) | 1;
    }
}
