namespace Gossip.Peers;

/// <summary>
/// Fetches a copy of a model: a newcomer's start, or the final mean from peers that have it. Each fragment comes from the donor
/// that has least to do, so all donors' links are used.
/// </summary>
/// <param name="mirror">The peer's mirror.</param>
/// <param name="requests">Its requests, of which none is open.</param>
internal sealed class Download(Mirror mirror, Requests requests)
{
    private readonly HashSet<string> _unsound = [];

    /// <summary>The fragments whose own numbers are in the mirror, and which nobody is asked for.</summary>
    private readonly Queue<int> _unasked = [];
    private int _next;

    /// <summary>What has arrived. The peer's own model stays as it is.</summary>
    public StagedModel Model { get; } = new(mirror);

    /// <summary>Whether no donor with finite numbers is left.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Asks the present donors for further fragments, also for those that former donors owe.</summary>
    public void Advance(IEnumerable<string> present)
    {
        string[] donors = [.. present.Except(_unsound)];
        foreach ((_, int fragment) in requests.Withdraw((source, _, _) => !donors.Contains(source)))
            _unasked.Enqueue(fragment);
        HasFailed = donors.Length == 0 && (_unasked.Count > 0 || _next < mirror.Fragments.Count);
        while (
            _next < mirror.Fragments.Count
            && _next - Model.Count < (donors.Length + 1) * Requests.Window
            && mirror.TryRead(_next, _unasked.Enqueue)
        )
            _next++;
        while (_unasked.Count > 0 && donors.MinBy(Load) is { } donor && Load(donor) < Requests.Window)
            requests.Ask(donor, _unasked.Dequeue(), PeerMessageKind.Fetch);
        requests.Repeat();
    }

    public void Receive(string donor, in PeerMessage answer, ReadOnlySpan<byte> bytes)
    {
        if (!requests.TryClose(donor, answer, bytes, out ReadOnlySpan<float> numbers))
            return;
        if (numbers.IsEmpty)
        {
            _unsound.Add(donor);
            _unasked.Enqueue(answer.Fragment);
        }
        else
            Model.Put(answer.Fragment, numbers);
    }

    private int Load(string donor) => requests.CountAt(donor, PeerMessageKind.Fetch);
}
