using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>Answers questions about a process that come in on its lane, and takes orders. Only peers that the lane has let in can ask.</summary>
internal sealed class ReportHandler
{
    private readonly ConcurrentDictionary<(PeerAddress Asker, long Query), HeldReport> _held = [];
    private readonly Transport _lane;
    private readonly Func<Detail, Task<ProcessReport>> _report;
    private readonly Action<int[]>? _lose;
    private readonly Action<OperatorCommand> _obey;

    public ReportHandler(Transport lane, Func<Detail, Task<ProcessReport>> report, Action<OperatorCommand> obey, Action<int[]>? lose = null)
    {
        (_lane, _report, _obey, _lose) = (lane, report, obey, lose);
        lane.Listen(ControlChannel.Reports, (from, bytes) =>
        {
            if (SumPacket.Parse(bytes) is { Length: SumPacket.Request } request) _held.GetValueOrDefault((from, request.Query))?.Send(request);
        });
        lane.ControlReceived = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<byte> bytes) => Take(from, bytes);
    }

    /// <summary>A control message has come.</summary>
    public void Take(PeerAddress from, ReadOnlySpan<byte> bytes)
    {
        switch (ReportWire.Parse(bytes))
        {
            case { Ask: "report" } question:
                if (question.Lost is { } lost) _lose?.Invoke(lost);
                Background.Start("sending a report", Answer(from, question), _lane);
                break;
            case { Ask: "keep" } question:
                _held.GetValueOrDefault((from, question.Query))?.Keep();
                break;
            case { Ask: "done" } question:
                _held.TryRemove((from, question.Query), out _);
                break;
            case { Ask: "order", Order: { } order } question:
                Background.Start("obeying an order", Task.Run(() => Take(from, question, order)), _lane);
                break;
        }
    }

    /// <summary>Holds one report until the asker is done: all messages then belong to one moment, and a repeated question costs no copy.</summary>
    private async Task Answer(PeerAddress asker, ReportWire question)
    {
        (PeerAddress, long) key = (asker, question.Query);
        if (_held.TryAdd(key, new(_lane, asker, question.Query)))
        {
            try
            {
                await MakeReport(key, question).ConfigureAwait(false);
                while (_held.GetValueOrDefault(key)?.Silence < Timeouts.AbandonedReport)
                    await Task.Delay(Timeouts.AbandonedReport / 4, _lane.Platform).ConfigureAwait(false);
            }
            catch (TimeoutException)
            {
                // whoever asks asks again
            }
            finally
            {
                _held.TryRemove(key, out _);
            }
        }
        else
        {
            _held.GetValueOrDefault(key)?.Repeat();
        }
    }

    /// <summary>Nodes that are too busy to answer in time get a second chance, during which the asker is no longer told to wait.</summary>
    private async Task MakeReport((PeerAddress, long) key, ReportWire question)
    {
        ProcessReport report;
        try
        {
            report = await _report(question.Detail).ConfigureAwait(false);
        }
        catch (TimeoutException) when (_held.TryGetValue(key, out HeldReport? held))
        {
            held.IsLate = true;
            report = await _report(question.Detail).ConfigureAwait(false);
        }
        _held.GetValueOrDefault(key)?.Begin(report with { Relayed = _lane.Relayed, Nodes = [.. report.Nodes.OrderBy(node => node.Node)] });
    }

    private void Take(PeerAddress from, ReportWire question, OperatorCommand order)
    {
        string refusal = "";
        try
        {
            _obey(order);
        }
        catch (InputException mistake)
        {
            refusal = mistake.Message;
        }
        _lane.TrySendControl(from, ReportWire.Header, new ReportWire { Query = question.Query, Refusal = refusal }.ToBytes());
    }

    /// <summary>The report for one question. Its messages are written as they are requested, one after another.</summary>
    private sealed class HeldReport(Transport lane, PeerAddress asker, long query)
    {
        private readonly Courier _courier = new((_, packet) => lane.TrySend(ControlChannel.Reports, asker, (packet with { Query = query }).ToBytes()));
        private ProcessReport? _report;
        private byte[] _message = [];
        private long _number = -1, _askedAt;

        public bool IsLate { get; set; }

        public TimeSpan Silence => TimeSpan.FromMilliseconds(lane.Platform.Milliseconds - _askedAt);

        /// <summary>The asker still needs the report. On a slow link, its requests for blocks may be minutes apart.</summary>
        public void Keep() => _askedAt = lane.Platform.Milliseconds;

        public void Begin(ProcessReport report)
        {
            _report = report;
            Repeat();
        }

        public void Repeat()
        {
            if (_report is not null) Send(new(0, 0, SumPacket.Request, default));
            else if (!IsLate) lane.TrySendControl(asker, ReportWire.Header, new ReportWire { Query = query, IsBusy = true }.ToBytes());
        }

        public void Send(SumPacket request)
        {
            lock (_courier)
            {
                Keep();
                if (_report is not null && request.Number == _number + 1)
                {
                    _courier.ForgetBefore(++_number);
                    _message = ReportMessages.Write(_report, _number, _message);
                    _courier.Offer(0, _number, _message);
                }
                _courier.Receive(0, request);
            }
        }
    }
}
