using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Nodes.Wire;

namespace Gossip.Nodes.Live;

/// <summary>Answers questions about a process that come in on its lane, and takes orders. Only peers that the lane has let in can ask.</summary>
internal sealed class ReportHandler
{
    private readonly ITransport _lane;
    private readonly OutgoingReports _reports;
    private readonly Func<Task> _stop;
    private readonly Action<OperatorCommand> _obey;

    public ReportHandler(ITransport lane, Func<bool, Task<ProcessReport>> report, Func<Task> stop, Action<OperatorCommand> obey, Snapshots? snapshots = null)
    {
        (_lane, _reports, _stop, _obey) = (lane, new(lane, report, snapshots), stop, obey);
        lane.ControlReceived = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<byte> bytes) => Take(from, bytes);
    }

    /// <summary>Told a time that the run has reached.</summary>
    public Action<double> Reached { get; init; } = _ => { };

    /// <summary>A control message has come.</summary>
    public void Take(PeerAddress from, ReadOnlySpan<byte> bytes)
    {
        switch (ReportWire.Parse(bytes))
        {
            case { Ask: "report" } question:
                if (question.Reached > 0) Reached(question.Reached);
                Background.Start("sending a report", _reports.Answer(from, question), _lane);
                break;
            case { Ask: "part" } question:
                _reports.SendPart(from, question);
                break;
            case { Ask: "done" } question:
                _reports.Forget(from, question.Query);
                break;
            case { Ask: "leave" }:
                Background.Start("stopping", _stop(), _lane);
                break;
            case { Ask: "order", Order: { } order } question:
                Background.Start("obeying an order", Task.Run(() => Take(from, question, order)), _lane);
                break;
        }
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
}
