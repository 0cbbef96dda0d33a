using System.Text;
using Akka.Actor;

namespace Gossip.Nodes.Cluster.Membership;

/// <summary>
/// A line through Akka that concerns the nodes: orders, paces, costs or spent privacy. Akka believes the sender that a message names, so
/// these lines bear a mark, by which <see cref="AkkaAssociation"/> drops them from the connection of a relay.
/// </summary>
internal static class NodeLine
{
    private const string Mark = "to the nodes: ";

    private static readonly byte[] s_mark = Encoding.UTF8.GetBytes(Mark);

    public static void Send(ICluster cluster, Address member, string line) => cluster.Send(member, Mark + line);

    /// <summary>The line in a message; null for another kind of message.</summary>
    public static string? In(string message) => message.StartsWith(Mark, StringComparison.Ordinal) ? message[Mark.Length..] : null;

    /// <summary>Whether a frame of Akka carries such a line. Akka writes a text as its UTF-8 bytes, in one piece.</summary>
    public static bool IsIn(ReadOnlySpan<byte> frame) => frame.IndexOf(s_mark) >= 0;
}
