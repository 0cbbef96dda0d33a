using System.Runtime.InteropServices;

namespace Gossip.Nodes.Engines.Peers;

/// <summary>Answers other peers' requests for fragments in float32. A request waits until its fragment is free, and the driver has copied it.</summary>
internal sealed class Uploads(Mirror mirror, IPeerLinks links)
{
    private readonly List<(string Asker, PeerMessage Request)> _waiting = [];

    public bool IsIdle => _waiting.Count == 0;

    /// <summary>Whether others may take a fragment of the mirror. Statistics may hold masks of infinities on purpose.</summary>
    public static bool IsSound(Mirror mirror, int fragment) =>
        fragment < mirror.Fragments.Mixed ? GridCode.IsFinite(mirror[fragment]) : !mirror[fragment].Contains(float.NaN);

    public void Add(string asker, in PeerMessage request)
    {
        int fragment = request.Fragment;
        _waiting.RemoveAll(each => each.Asker == asker && each.Request.Fragment == fragment);
        _waiting.Add((asker, request));
    }

    public void Forget(string asker) => _waiting.RemoveAll(each => each.Asker == asker);

    /// <summary>Starts the copies that are possible now.</summary>
    public void Advance()
    {
        for (int k = 0; k < _waiting.Count; k++)
        {
            int fragment = _waiting[k].Request.Fragment;
            if (mirror.TryHold(fragment))
                mirror.Order(DriverOrder.Copy, fragment, () => Send(fragment));
        }
    }

    private void Send(int fragment)
    {
        Span<float> numbers = mirror[fragment];
        float[]? even = numbers.Length % 2 == 0 ? null : [.. numbers, 0];
        ReadOnlySpan<byte> bytes = IsSound(mirror, fragment) ? MemoryMarshal.AsBytes(even ?? numbers) : default;
        foreach ((string asker, PeerMessage request) in _waiting.Where(each => each.Request.Fragment == fragment))
            links.TrySend(asker, request with { Kind = PeerMessageKind.Weights }, bytes);
        _waiting.RemoveAll(each => each.Request.Fragment == fragment);
        mirror.Release(fragment);
    }
}
