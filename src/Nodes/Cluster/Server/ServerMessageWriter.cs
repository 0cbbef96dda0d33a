using Gossip.Nodes.Cluster.Node;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Writes the headers of a process's messages and sends them off.</summary>
/// <param name="seat">The process's seat.</param>
/// <param name="post">Takes them away.</param>
internal sealed class ServerMessageWriter(int seat, IMessageSender post)
{
    /// <summary>The process's seat.</summary>
    public int Seat => seat;

    /// <summary>The time now, in units.</summary>
    public double Time { get; set; }

    /// <summary>How long a unit is now, in seconds.</summary>
    public double Pace { get; set; }

    /// <summary>The unit that the process asks for, in seconds.</summary>
    public double Unit { get; set; }

    /// <summary>Sends a message from process to process, or from the server to a client.</summary>
    public void Send(EdgeMessageKind kind, int to, ulong term, ulong link = 0, long sequence = 0, ReadOnlySpan<double> vector = default) =>
        post.Send(new(kind, seat, to, term, link, sequence, Time, Unit), vector);

    /// <summary>Sends a message of a local round: from the server, or from a client to it. With a model goes how many seconds it takes at least.</summary>
    public void Send(EdgeMessageKind kind, int from, int to, ulong term, long @base, long round, double wait, ReadOnlySpan<double> vector) =>
        post.Send(new(kind, from, to, term, (ulong)@base, round, wait, Unit), vector);
}
