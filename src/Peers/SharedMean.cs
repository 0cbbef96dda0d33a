using System.Security.Cryptography;
using System.Text;

namespace Gossip.Peers;

/// <summary>
/// A peer's part in the final mean of one group. The fragments are dealt out among the peers; each averages its share, and fetches the
/// other shares. A peer also averages the share of one that works on another group, so peers need not agree on who is there.
/// Sums have 64 bits, so the mean of equal numbers is that number.
/// </summary>
/// <param name="self">The peer's address.</param>
/// <param name="group">The peers that take part, this one too.</param>
/// <param name="mirror">Its mirror, which holds all weights of a loop that has ended.</param>
/// <param name="requests">Its requests, of which none is open.</param>
internal sealed class SharedMean(string self, MeanGroup group, Mirror mirror, Requests requests)
{
    private readonly HashSet<int> _asked = [];
    private readonly Dictionary<int, Sum> _sums = [];
    private readonly Stack<double[]> _spare = [];
    private readonly float[] _quotient = new float[mirror.Fragments.LongestCount];

    /// <summary>The fragments of the mean so far.</summary>
    public StagedModel Mean { get; } = new(mirror);

    /// <summary>Does whatever has become possible.</summary>
    /// <param name="groups">The group that each other peer works on; 0 for one that has not begun.</param>
    public void Advance(IReadOnlyDictionary<string, long> groups)
    {
        foreach ((_, int fragment) in requests.Withdraw((source, _, kind) => kind == PeerMessageKind.FetchMean && !Shares(source)))
            _asked.Remove(fragment);
        for (int fragment = 0; fragment < mirror.Fragments.Count; fragment++)
        {
            if (Mean.Has(fragment) || _asked.Contains(fragment) || _sums.ContainsKey(fragment))
                continue;
            string owner = group.Members[fragment % group.Members.Count].Address;
            if (!Shares(owner) && _sums.Count < Requests.Window)
                Begin(fragment);
            else if (Shares(owner) && requests.CountAt(owner, PeerMessageKind.FetchMean) < Requests.Window)
                Ask(owner, fragment);
        }
        requests.Repeat();

        bool Shares(string peer) => groups.TryGetValue(peer, out long id) && (id == 0 || id == group.Id);
    }

    public void Receive(string source, in PeerMessage answer, ReadOnlySpan<byte> bytes)
    {
        // A source whose numbers are not finite says so in its next greeting, and that changes the group.
        if (!requests.TryClose(source, answer, bytes, out ReadOnlySpan<float> numbers) || numbers.IsEmpty)
            return;
        if (_asked.Remove(answer.Fragment))
            Mean.Put(answer.Fragment, numbers);
        else
            Add(source, answer.Fragment, numbers);
    }

    private void Ask(string owner, int fragment)
    {
        _asked.Add(fragment);
        requests.Ask(owner, fragment, PeerMessageKind.FetchMean);
    }

    private void Begin(int fragment)
    {
        Dictionary<string, double> awaited = group.Members.Where(peer => peer.Weight > 0).ToDictionary();
        _sums[fragment] = new(awaited, _spare.TryPop(out double[]? spare) ? spare : new double[_quotient.Length]);
        foreach (string source in awaited.Keys.Where(source => source != self))
            requests.Ask(source, fragment, PeerMessageKind.FetchOwn);
        Add(self, fragment, mirror[fragment]);
    }

    private void Add(string source, int fragment, ReadOnlySpan<float> numbers)
    {
        Sum sum = _sums[fragment];
        sum.Add(source, numbers);
        if (!sum.IsComplete)
            return;
        Span<float> mean = _quotient.AsSpan(0, numbers.Length);
        for (int k = 0; k < mean.Length; k++)
            mean[k] = (float)(sum.Numbers[k] / sum.Weight);
        Mean.Put(fragment, mean);
        _sums.Remove(fragment);
        Array.Clear(sum.Numbers);
        _spare.Push(sum.Numbers);
    }

    /// <summary>The weighted sum of one fragment.</summary>
    private sealed class Sum(Dictionary<string, double> awaited, double[] sum)
    {
        public double[] Numbers => sum;

        public double Weight { get; private set; }

        public bool IsComplete => awaited.Count == 0;

        public void Add(string source, ReadOnlySpan<float> numbers)
        {
            if (!awaited.Remove(source, out double weight))
                return;
            Weight += weight;
            for (int k = 0; k < numbers.Length; k++)
                sum[k] += weight * numbers[k];
        }
    }
}

/// <summary>The peers of a final mean with their weights, in an order on which all agree. A model of weight 0 does not count.</summary>
internal sealed class MeanGroup
{
    public MeanGroup(IReadOnlyList<(string Address, PeerStanding Standing)> peers)
    {
        long most = peers.Max(peer => peer.Standing.IsBroken ? 0 : peer.Standing.Steps);
        Members =
        [
            .. peers
                .OrderBy(peer => peer.Address, StringComparer.Ordinal)
                .Select(peer => (peer.Address, peer.Standing.IsBroken ? 0 : Ending.WeightOf(peer.Standing.Steps, most))),
        ];
        IEnumerable<string> lines = Members.Select(peer => $"{peer.Address} {BitConverter.DoubleToInt64Bits(peer.Weight)}");
        Id = BitConverter.ToInt64(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines)))) | 1;
    }

    public IReadOnlyList<(string Address, double Weight)> Members { get; }

    /// <summary>A hash of the members and their weights, which is never 0.</summary>
    public long Id { get; }

    public int Contributors => Members.Count(peer => peer.Weight > 0);
}
