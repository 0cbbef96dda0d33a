using Gossip.Methods.Messages;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Engines.Federated;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// Compresses the models and updates that a process sends, and expands those that it receives. A receiver that lacks the reference of a code, as
/// after a restart or a change of servers, refuses it and gets the whole vector. Controls follow the code as they are.
/// </summary>
internal sealed class CodedPost(Compression compression, Federation federation, IMessageSender post) : IMessageSender
{
    private readonly Dictionary<(EdgeMessageKind Kind, int Client), CodedChannel> _sending = [], _receiving = [];
    private readonly Dictionary<(EdgeMessageKind Kind, int Client), double[]> _controls = [];

    public void Send(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (!IsCoded(header))
        {
            post.Send(header, vector);
            return;
        }
        double[] control = _controls[KeyOf(header)] = vector[federation.Dimension..].ToArray();
        post.Send(header, Joined(Channel(_sending, header).Write(header, vector[..federation.Dimension]), control));
    }

    public void Round(Span<double> vector) => post.Round(vector);

    /// <summary>Turns a message into what it stands for; false where there is nothing to pass on.</summary>
    public bool Receive(in EdgeHeader header, scoped ref ReadOnlySpan<double> vector)
    {
        if (header.Kind == EdgeMessageKind.Refuse)
        {
            EdgeHeader refused = header with { Kind = (EdgeMessageKind)header.Sequence, From = header.To, To = header.From };
            if (_sending.TryGetValue(KeyOf(refused), out CodedChannel? own) && own.Tag == header.Era) post.Send(own.Header, Joined(own.Whole(), _controls[KeyOf(refused)]));
            return false;
        }
        if (!IsCoded(header)) return true;
        int after = header.Kind == EdgeMessageKind.Model ? ServerControl.AfterModel(federation) : ServerControl.AfterUpdate(federation);
        if ((uint)KeyOf(header).Client >= federation.Clients || vector.Length <= after) return false;
        CodedChannel channel = Channel(_receiving, header);
        bool isRead = channel.Read(vector[..^after]);
        if (isRead) vector = Joined(channel.Value, vector[^after..]);
        else post.Send(new(EdgeMessageKind.Refuse, header.To, header.From, header.Epoch, CodedChannel.TagOf(vector[..^after]), (long)header.Kind, 0, 0), []);
        return isRead;
    }

    private static ReadOnlySpan<double> Joined(ReadOnlySpan<double> vector, scoped ReadOnlySpan<double> control) => control.IsEmpty ? vector : (double[])[.. vector, .. control];

    private static bool IsCoded(in EdgeHeader header) => header.Kind is EdgeMessageKind.Model or EdgeMessageKind.Update;

    private static (EdgeMessageKind Kind, int Client) KeyOf(in EdgeHeader header) => (header.Kind, header.Kind == EdgeMessageKind.Model ? header.To : header.From);

    private CodedChannel Channel(Dictionary<(EdgeMessageKind, int), CodedChannel> channels, in EdgeHeader header) =>
        channels.TryGetValue(KeyOf(header), out CodedChannel? known) ? known : channels[KeyOf(header)] = new(compression, federation.Dimension);
}
