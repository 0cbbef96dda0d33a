using Gossip.Dashboard.Views;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Drawing;

namespace Gossip.Dashboard.Feeds;

/// <summary>What the page shows of training loops. A peer that has been seen once and is silent is shown as gone.</summary>
internal sealed class PeerTable
{
    private readonly SortedDictionary<string, PeerReport> _peers = new(StringComparer.Ordinal);
    private PeerReport[] _there = [];

    /// <summary>Whether any peer has been seen.</summary>
    public bool HasPeers => _peers.Count > 0;

    public void Remember(IEnumerable<ProcessReport> reports)
    {
        _there = [.. reports.SelectMany(report => report.Peers ?? [])];
        foreach (PeerReport peer in _there)
            _peers[peer.Name] = peer;
    }

    /// <summary>The status of a cluster, with the peers in the place of nodes and processes.</summary>
    public RunStatus Complete(RunStatus status, IEnumerable<Tile> measured) =>
        status with
        {
            State =
                _there.Length == 0 ? status.State
                : _there.Any(peer => peer.Steps > 0) ? "running"
                : "waiting",
            Words = _there.Length == 0 ? status.Words : "",
            Tiles = [.. Tiles(), .. measured],
            Peers = [.. _peers.Values.Select(Line)],
        };

    private IEnumerable<Tile> Tiles()
    {
        yield return new("peers", _there.Length == _peers.Count ? $"{_there.Length}" : $"{_there.Length} of {_peers.Count}");
        if (_there.Length == 0)
            yield break;
        yield return new("steps", Display.Count((long)_there.Max(peer => peer.Steps)), "the mean of the peers' steps");
        if (_there.Average(peer => peer.Every) is { } every)
            yield return new("achieved H", Display.Number(every), "steps for each exchange of the whole model");
        yield return new("bytes sent", Display.Count(_peers.Values.Sum(peer => peer.BytesSent)));
    }

    private PeerLine Line(PeerReport peer)
    {
        bool isThere = _there.Contains(peer);
        string every = peer.Every is { } steps ? Display.Number(steps) : "";
        string state = isThere ? peer.State : "does not answer";
        return new(peer.Name, isThere, state, Display.Count((long)peer.Steps), $"{peer.Members}", Display.Count(peer.BytesSent), every);
    }
}
