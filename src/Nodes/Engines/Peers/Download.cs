using System.Runtime.InteropServices;

namespace Gossip.Nodes.Engines.Peers;

/// <summary>
/// Replaces a peer's model by the mean of some peers' models, fragment by fragment, in float32. With one source, that is a copy: a newcomer's start,
/// or the final mean from the peer that has it. Sums have 64 bits, so the mean of equal numbers is that number.
/// </summary>
/// <param name="mirror">The peer's mirror.</param>
/// <param name="links">Carries the requests.</param>
/// <param name="sources">The other peers whose models count.</param>
/// <param name="countsOwn">Whether the peer's own model counts too.</param>
/// <param name="id">Tells the answers from those of an earlier download.</param>
internal sealed class Download(Mirror mirror, IPeerLinks links, IReadOnlyList<string> sources, bool countsOwn, long id)
{
    /// <summary>Fragments on their way at a time. They fit the sender's queue.</summary>
    private const int Window = 3;

    /// <summary>Seconds after which a request is repeated. The pause doubles, since a slow link may still carry the answer.</summary>
    private const double FirstPatience = 10;

    private readonly HashSet<string> _sources = [.. sources];
    private readonly Dictionary<int, Part> _open = [];
    private readonly Stack<double[]> _spare = [];
    private int _next;
    private int _done;

    public bool IsDone => _done == mirror.Fragments.Count;

    /// <summary>Whether a fragment has found no source with finite numbers.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Asks for further fragments, and again for those that are overdue.</summary>
    public void Advance()
    {
        while (!HasFailed && _open.Count < Window && _next < mirror.Fragments.Count && mirror.TryHold(_next))
            Begin(_next++);
        foreach ((int fragment, Part part) in _open)
        {
            if (mirror.Now < part.AskedAt + part.Patience)
                continue;
            part.Patience *= 2;
            Ask(fragment, part);
        }
    }

    public void Receive(string source, in PeerMessage message, ReadOnlySpan<byte> bytes)
    {
        if (message.Id != id || !_open.TryGetValue(message.Fragment, out Part? part) || !part.Awaited.Contains(source))
            return;
        ReadOnlySpan<float> numbers = MemoryMarshal.Cast<byte, float>(bytes);
        int count = mirror.Fragments[message.Fragment].Count;
        if (numbers.Length < count)
        {
            Forget(source);
            return;
        }
        part.Awaited.Remove(source);
        Add(message.Fragment, part, numbers[..count]);
        Conclude(message.Fragment, part);
    }

    /// <summary>Goes on without a source.</summary>
    public void Forget(string source)
    {
        if (!_sources.Remove(source) || IsDone)
            return;
        foreach ((int fragment, Part part) in _open.ToArray())
        {
            if (part.Awaited.Remove(source))
                Conclude(fragment, part);
        }
    }

    /// <summary>Gives up, and frees the fragments.</summary>
    public void Cancel()
    {
        foreach (int fragment in _open.Keys.Where(fragment => !mirror.IsOrdered(fragment)))
            mirror.Release(fragment);
        _open.Clear();
        HasFailed = true;
    }

    private void Begin(int fragment)
    {
        Part part = _open[fragment] = new([.. _sources]) { AwaitsOwn = countsOwn };
        Ask(fragment, part);
        if (countsOwn)
            mirror.Order(DriverOrder.Copy, fragment, () => TakeOwn(fragment, part));
        else
            Conclude(fragment, part);
    }

    private void Ask(int fragment, Part part)
    {
        part.AskedAt = mirror.Now;
        foreach (string source in part.Awaited)
            links.TrySend(source, new(PeerMessageKind.Fetch, fragment, id));
    }

    private void TakeOwn(int fragment, Part part)
    {
        if (!_open.ContainsKey(fragment))
        {
            mirror.Release(fragment);
            return;
        }
        part.AwaitsOwn = false;
        if (Uploads.IsSound(mirror, fragment))
            Add(fragment, part, mirror[fragment]);
        Conclude(fragment, part);
    }

    private void Add(int fragment, Part part, ReadOnlySpan<float> numbers)
    {
        part.Terms++;
        if (!countsOwn && sources.Count == 1)
        {
            numbers.CopyTo(mirror[fragment]);
            return;
        }
        double[] sum = part.Sum ??= _spare.TryPop(out double[]? spare) ? spare : new double[mirror.Fragments.LongestCount];
        for (int k = 0; k < numbers.Length; k++)
            sum[k] += numbers[k];
    }

    private void Conclude(int fragment, Part part)
    {
        if (part.Awaited.Count > 0 || part.AwaitsOwn || !_open.ContainsKey(fragment))
            return;
        if (part.Terms == 0)
        {
            Cancel();
            return;
        }
        if (part.Sum is { } sum)
        {
            Span<float> mean = mirror[fragment];
            for (int k = 0; k < mean.Length; k++)
                mean[k] = (float)(sum[k] / part.Terms);
            Array.Clear(sum);
            _spare.Push(sum);
        }
        _open.Remove(fragment);
        mirror.Order(DriverOrder.Set, fragment, () => Written(fragment));
    }

    private void Written(int fragment)
    {
        mirror.Release(fragment);
        _done++;
    }

    private sealed class Part(HashSet<string> awaited)
    {
        public HashSet<string> Awaited => awaited;

        public bool AwaitsOwn { get; set; }

        public double[]? Sum { get; set; }

        public int Terms { get; set; }

        public double AskedAt { get; set; }

        public double Patience { get; set; } = FirstPatience;
    }
}
