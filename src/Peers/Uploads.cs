using System.Runtime.InteropServices;

namespace Gossip.Peers;

/// <summary>Answers other peers' requests for fragments in float32. A request waits until its fragment is free, and is in the mirror.</summary>
internal sealed class Uploads(Mirror mirror, IPeerLinks links)
{
    private readonly List<Request> _waiting = [];

    /// <summary>Decides on requests once the peer is frozen; before, only those for its model are due.</summary>
    public Ending? Ending { get; set; }

    public bool IsIdle => !_waiting.Exists(request => AnswerTo(request).IsDue);

    /// <summary>Takes a request, whose bytes are the id of a group and the hash of the asker's own fragment.</summary>
    public void Add(string asker, in PeerMessage request, ReadOnlySpan<byte> bytes)
    {
        int fragment = request.Fragment;
        _waiting.RemoveAll(each => each.Asker == asker && each.Message.Fragment == fragment);
        if (bytes.Length >= sizeof(long))
            _waiting.Add(new(asker, request, BitConverter.ToInt64(bytes), bytes[sizeof(long)..].ToArray()));
    }

    public void Forget(Func<string, bool> isForgotten) => _waiting.RemoveAll(each => isForgotten(each.Asker));

    /// <summary>Answers what it can.</summary>
    public void Advance()
    {
        int[] due = [.. _waiting.Where(request => AnswerTo(request).IsDue).Select(request => request.Message.Fragment).Distinct()];
        foreach (int fragment in due)
            mirror.TryRead(fragment, Send);
    }

    private (bool IsDue, StagedModel? Source) AnswerTo(Request request) =>
        Ending?.Answer(request.Message, request.Group) ?? (request.Message.Kind == PeerMessageKind.Fetch, null);

    private void Send(int fragment)
    {
        foreach (Request request in _waiting.FindAll(each => each.Message.Fragment == fragment))
        {
            if (AnswerTo(request) is not (true, var source))
                continue;
            _waiting.Remove(request);
            if (source is not null)
                Send(request, source[fragment], source.HashOf(fragment));
            else
                Send(request, mirror.IsSound(fragment) ? mirror[fragment] : default, mirror.HashOf(fragment));
        }
    }

    private void Send(Request request, Span<float> numbers, byte[] hash)
    {
        bool isSame = !numbers.IsEmpty && request.Hash.AsSpan().SequenceEqual(hash);
        PeerMessage answer = request.Message with { Kind = isSame ? PeerMessageKind.Same : PeerMessageKind.Weights };
        float[]? even = numbers.Length % 2 == 0 ? null : [.. numbers, 0];
        links.TrySend(request.Asker, answer, isSame ? default : MemoryMarshal.AsBytes(even ?? numbers));
    }

    private sealed record Request(string Asker, PeerMessage Message, long Group, byte[] Hash);
}
