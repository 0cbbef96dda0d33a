using Gossip.Methods.Messages;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Federated.Live;

/// <summary>
/// Compresses the models and updates that a process sends, and expands those that it receives. A receiver that lacks the reference of a code, as
/// after a restart or a change of servers, refuses it and gets the whole vector.
/// </summary>
internal sealed class CodedPost(Compression compression, int clients, int dimension, IMessageSender post) : IMessageSender
{
    private readonly Dictionary<(EdgeMessageKind Kind, int Client), CodedChannel> _sending = [], _receiving = [];

    public void Send(in EdgeHeader header, ReadOnlySpan<double> vector) => post.Send(header, IsCoded(header) ? Channel(_sending, header).Write(header, vector) : vector);

    public void Round(Span<double> vector) => post.Round(vector);

    /// <summary>Turns a message into what it stands for; false where there is nothing to pass on.</summary>
    public bool Receive(in EdgeHeader header, scoped ref ReadOnlySpan<double> vector)
    {
        if (header.Kind == EdgeMessageKind.Refuse)
        {
            EdgeHeader refused = header with { Kind = (EdgeMessageKind)header.Sequence, From = header.To, To = header.From };
            if (_sending.TryGetValue(KeyOf(refused), out CodedChannel? own) && own.Tag == header.Era) post.Send(own.Header, own.Whole());
            return false;
        }
        if (!IsCoded(header)) return true;
        if ((uint)KeyOf(header).Client >= clients || vector.IsEmpty) return false;
        CodedChannel channel = Channel(_receiving, header);
        bool isRead = channel.Read(vector);
        if (isRead) vector = channel.Value;
        else post.Send(new(EdgeMessageKind.Refuse, header.To, header.From, header.Epoch, CodedChannel.TagOf(vector), (long)header.Kind, 0, 0), []);
        return isRead;
    }

    private static bool IsCoded(in EdgeHeader header) => header.Kind is EdgeMessageKind.Model or EdgeMessageKind.Update;

    private static (EdgeMessageKind Kind, int Client) KeyOf(in EdgeHeader header) => (header.Kind, header.Kind == EdgeMessageKind.Model ? header.To : header.From);

    private CodedChannel Channel(Dictionary<(EdgeMessageKind, int), CodedChannel> channels, in EdgeHeader header) =>
        channels.TryGetValue(KeyOf(header), out CodedChannel? known) ? known : channels[KeyOf(header)] = new(compression, dimension);
}
