using System.Collections.Concurrent;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Live;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// Sends a process's reports. Long rows are copied once for each question, and held while the asker fetches their parts:
/// all parts then belong to the same moment, and a repeated question costs no second copy.
/// </summary>
internal sealed class OutgoingReports(ITransport lane, Func<bool, Task<ProcessReport>> report, Snapshots? snapshots)
{
    private static readonly TimeSpan s_abandonedAfter = TimeSpan.FromSeconds(20);
    private readonly ConcurrentDictionary<(PeerAddress Asker, long Query), Held> _held = [];

    /// <summary>Answers a question for a report.</summary>
    public async Task Answer(PeerAddress asker, ReportWire question)
    {
        Held made = new();
        Held held = _held.GetOrAdd((asker, question.Query), made);
        if (held != made)
        {
            Repeat(asker, question, held);
            return;
        }
        try
        {
            ProcessReport whole = await Take(asker, question, held).ConfigureAwait(false);
            whole = whole with { Relayed = (lane as Transport)?.Relayed };
            if (snapshots is not null && question.LastSnapshot is { } fetched)
                whole = question.AllRows ? snapshots.WithRowsAt(fetched, whole) : snapshots.AddTo(whole, fetched);
            bool isInParts = question.PartLength > 0 && whole.Nodes.Sum(node => (long)node.Rows.Length) > question.PartLength;
            held.Report = isInParts ? whole : null;
            SendNodes(asker, question, whole, isInParts);
            if (isInParts)
                Background.Start("keeping a report", ForgetWhenAbandoned(asker, question.Query), lane);
            else
                foreach (NodeReport node in whole.Nodes)
                    lane.TrySend(asker, HeaderOf(question, whole, node), node.Rows);
        }
        catch (TimeoutException)
        {
            // whoever asks asks again
        }
        finally
        {
            if (held.Report is null)
                Forget(asker, question.Query);
        }
    }

    /// <summary>Answers a question for a part of a node's rows.</summary>
    public void SendPart(PeerAddress asker, ReportWire question)
    {
        if (!_held.TryGetValue((asker, question.Query), out Held? held) || held.Report is not { } whole)
            return;
        held.IsInUse = true;
        NodeReport? node = whole.Nodes.FirstOrDefault(each => each.Node == question.Node);
        if (node is null || (uint)question.Offset >= node.Rows.Length || question.PartLength <= 0)
            return;
        int length = Math.Min(question.PartLength, node.Rows.Length - question.Offset);
        lane.TrySend(asker, HeaderOf(question, whole, node), node.Rows.AsSpan(question.Offset, length));
    }

    /// <summary>Frees the rows that were held for a question.</summary>
    public void Forget(PeerAddress asker, long query) => _held.TryRemove((asker, query), out _);

    private static EdgeHeader HeaderOf(ReportWire question, ProcessReport whole, NodeReport node) =>
        new(EdgeMessageKind.Message, node.Node, -1, whole.Epoch, (ulong)question.Offset, question.Query, node.Time, whole.Unit);

    /// <summary>Nodes that are too busy to answer in time get a second chance, during which the asker is no longer told to wait.</summary>
    private async Task<ProcessReport> Take(PeerAddress asker, ReportWire question, Held held)
    {
        try
        {
            return await report(question.AllRows).ConfigureAwait(false);
        }
        catch (TimeoutException) when (_held.ContainsKey((asker, question.Query)))
        {
            held.IsLate = true;
            return await report(question.AllRows).ConfigureAwait(false);
        }
    }

    private void Repeat(PeerAddress asker, ReportWire question, Held held)
    {
        if (held.Report is { } whole)
            SendNodes(asker, question, whole, isInParts: true);
        else if (!held.IsLate)
            lane.TrySendControl(asker, ReportWire.Header, new ReportWire { Query = question.Query, IsBusy = true }.ToBytes());
    }

    private void SendNodes(PeerAddress asker, ReportWire question, ProcessReport whole, bool isInParts)
    {
        foreach (NodeReport[] nodes in ReportWire.Parts(whole.Nodes))
        {
            ReportWire answer = new()
            {
                Query = question.Query,
                NodesInAll = whole.Nodes.Length,
                Report = whole with { Nodes = [.. nodes.Select(node => node with { Rows = [] })] },
                Lengths = isInParts ? [.. nodes.Select(node => node.Rows.Length)] : null,
            };
            lane.TrySendControl(asker, ReportWire.Header, answer.ToBytes());
        }
    }

    private async Task ForgetWhenAbandoned(PeerAddress asker, long query)
    {
        while (WasUsed(asker, query))
            await Task.Delay(s_abandonedAfter).ConfigureAwait(false);
        Forget(asker, query);
    }

    private bool WasUsed(PeerAddress asker, long query)
    {
        if (!_held.TryGetValue((asker, query), out Held? held) || !held.IsInUse)
            return false;
        held.IsInUse = false;
        return true;
    }

    private sealed class Held
    {
        public ProcessReport? Report { get; set; }

        public bool IsLate { get; set; }

        public bool IsInUse { get; set; } = true;
    }
}
