using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// Looks at a cluster from outside, through the lane of any of its processes, with the same secret or certificate as they.
/// It takes no part.
/// </summary>
internal sealed class ClusterClient : IAsyncDisposable
{
    private static readonly TimeSpan Unexplained = TimeSpan.FromSeconds(0.5), Again = TimeSpan.FromSeconds(1);
    private readonly Transport _lane;
    private readonly ConcurrentDictionary<long, Download> _pending = [];
    private readonly ConcurrentDictionary<long, TaskCompletionSource<string>> _orders = [];
    private readonly ConcurrentDictionary<PeerAddress, TaskCompletionSource> _calls = [];
    private readonly ConcurrentDictionary<PeerAddress, bool> _silent = [], _closed = [];
    private long _query;

    /// <summary>A client of the clusters that run the given experiment.</summary>
    public ClusterClient(TransportOptions options)
    {
        options = options with { Reach = Reach.Visitor };
        // the mean that it shares is as long as the model, which a client need not know in advance
        if (options.MaxVector == TransportOptions.UsualMaxVector) options = options with { MaxVector = Array.MaxLength - 1 };
        _lane = options.Platform.Connect(options);
        _lane.Refused += refusal =>
        {
            if (refusal is { Cause: RefusalCause.Lost, Peer: { } closed } && _calls.TryRemove(closed, out TaskCompletionSource? call)) call.TrySetResult();
            if (refusal is { Cause: RefusalCause.Role, ByPeer: true }) Forbidden = refusal.Line;
            if (refusal.Cause is not (RefusalCause.Lost or RefusalCause.Leaving or RefusalCause.Duplicate)) Refused?.Invoke(refusal.Line);
        };
        _lane.ControlReceived = (PeerAddress from, in EdgeHeader header, ReadOnlySpan<byte> bytes) =>
        {
            if (ReportWire.Parse(bytes) is not { } answer) return;
            if (answer.End is { } end) Ended?.Invoke(end);
            if (answer.IsBusy) _pending.GetValueOrDefault(answer.Query)?.CountSign();
            if (answer.Refusal is { } refusal && _orders.TryGetValue(answer.Query, out TaskCompletionSource<string>? told)) told.TrySetResult(refusal);
        };
        _lane.Listen(ControlChannel.Reports, (_, bytes) =>
        {
            if (SumPacket.Parse(bytes) is { } packet) _pending.GetValueOrDefault(packet.Query)?.Receive(packet);
        });
    }

    /// <summary>Told by each process how the run has ended.</summary>
    public event Action<RunEnd>? Ended;

    /// <summary>Told why a process would not talk to this client.</summary>
    public event Action<string>? Refused;

    /// <summary>Told that a process has not answered for half a second, and is waited for.</summary>
    public event Action<PeerAddress>? Waits;

    /// <inheritdoc cref="ReportWire.Lost"/>
    internal int[]? Lost { get; set; }

    /// <summary>The machine that it runs on.</summary>
    internal Platform Platform => _lane.Platform;

    /// <summary>Why a process has refused this client for its role; null where none has.</summary>
    internal string? Forbidden { get; private set; }

    /// <summary>How much longer than a short vector one of so many numbers may take to be copied, saved and sent: a second for each million.</summary>
    public static TimeSpan TimeFor(long numbers) => TimeSpan.FromSeconds(numbers / 1e6);

    /// <summary>What one process says of itself and its nodes; null when nobody listens there, or nothing arrives for as long as <paramref name="patience"/>.</summary>
    public Task<ProcessReport?> Ask(PeerAddress process, bool allRows, TimeSpan patience, CancellationToken stop = default) =>
        Ask(process, allRows ? Detail.AllRows : Detail.Estimates, patience, stop);

    /// <summary>What one process says, with so much of its nodes' rows.</summary>
    internal async Task<ProcessReport?> Ask(PeerAddress process, Detail detail, TimeSpan patience, CancellationToken stop)
    {
        ReportWire question = new() { Ask = "report", Query = Interlocked.Increment(ref _query), Detail = detail, Lost = Lost };
        Courier courier = new((_, request) => _lane.TrySend(ControlChannel.Reports, process, (request with { Query = question.Query }).ToBytes()));
        Download pending = _pending[question.Query] = new(courier);
        try
        {
            return await Repeat(process, question, pending.Whole, patience, stop, pending).ConfigureAwait(false) ? await pending.Whole.ConfigureAwait(false) : null;
        }
        finally
        {
            _pending.TryRemove(question.Query, out _);
            if (!HasEnded(process)) _lane.TrySendControl(process, ReportWire.Header, (question with { Ask = "done" }).ToBytes());
        }
    }

    /// <summary>Whether nobody listened at a process's address when it was asked last: it has ended.</summary>
    public bool HasEnded(PeerAddress process) => _closed.GetValueOrDefault(process);

    /// <summary>What all processes say, as far as they answer in time; any of them is enough to find the others. One that was silent is given a second from then on, unlike one whose port was closed.</summary>
    public Task<IReadOnlyList<ProcessReport>> AskAll(IEnumerable<PeerAddress> some, bool allRows, TimeSpan patience, CancellationToken stop = default) =>
        AskAll(some, allRows ? Detail.AllRows : Detail.Estimates, patience, stop);

    /// <summary>What all processes say, with so much of their nodes' rows.</summary>
    internal async Task<IReadOnlyList<ProcessReport>> AskAll(IEnumerable<PeerAddress> some, Detail detail, TimeSpan patience, CancellationToken stop)
    {
        HashSet<PeerAddress> known = [.. some];
        Dictionary<PeerAddress, ProcessReport> answers = [];
        List<PeerAddress> asked = [.. known];
        while (asked.Count > 0)
        {
            ProcessReport?[] reports = await Task.WhenAll(asked.Select(p => Ask(p, detail, _silent.GetValueOrDefault(p) ? Again : patience, stop))).ConfigureAwait(false);
            for (int k = 0; k < reports.Length; k++)
            {
                _silent[asked[k]] = reports[k] is null && !HasEnded(asked[k]);
                if (reports[k] is { } report) answers[asked[k]] = report;
            }
            asked = [.. reports.OfType<ProcessReport>().SelectMany(r => r.Others).Where(known.Add)];
        }
        return [.. answers.Values];
    }

    /// <summary>
    /// Gives a cluster an order through one of its processes, which passes it on to all; false when that one does not answer in time.
    /// An order that it refuses is an <see cref="InputException"/> that says why.
    /// </summary>
    public async Task<bool> Tell(PeerAddress process, OperatorCommand order, TimeSpan patience, CancellationToken stop = default)
    {
        ReportWire question = new() { Ask = "order", Query = Interlocked.Increment(ref _query), Order = order };
        Task<string> told = (_orders[question.Query] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
        try
        {
            // said twice it is the same order
            if (!await Repeat(process, question, told, patience, stop).ConfigureAwait(false)) return false;
            string refusal = await told.ConfigureAwait(false);
            return refusal.Length == 0 ? true : throw new InputException(refusal);
        }
        finally
        {
            _orders.TryRemove(question.Query, out _);
        }
    }

    /// <summary>
    /// Before a stop: gives processes the exact mean of the estimates in their reports, which their nodes then save in the place of their own.
    /// False where a member has not reported, or not confirmed in time. Clients of a server and online learners have nothing to average.
    /// </summary>
    public async Task<bool> ShareMean(IReadOnlyList<ProcessReport> reports, TimeSpan patience, CancellationToken stop = default)
    {
        if (ProcessReport.Mean(reports) is not { } mean || mean.Length != reports[0].Dimension) return true;
        return (await Task.WhenAll(reports.Select(report => report.Lane).OfType<PeerAddress>().Select(async process =>
        {
            long query = Interlocked.Increment(ref _query);
            Task taken = (_orders[query] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            _lane.TrySend(process, new(EdgeMessageKind.Model, -1, -1, 0, 0, query, 0, 0), mean);
            await Task.WhenAny(taken, Task.Delay(patience + TimeFor(mean.Length), Platform, stop)).ConfigureAwait(false);
            _orders.TryRemove(query, out _);
            return taken.IsCompleted;
        })).ConfigureAwait(false)).All(isTaken => isTaken) && reports.Sum(report => report.Nodes.Length) >= reports.Max(report => report.Members);
    }

    /// <summary>Asks every second until there is an answer; false where there is none in time, or nobody listens. A report that is on its way renews the patience.</summary>
    private async Task<bool> Repeat(PeerAddress process, ReportWire question, Task answer, TimeSpan patience, CancellationToken stop, Download? report = null)
    {
        long deadline = Platform.Milliseconds + (long)patience.TotalMilliseconds, signs = 0;
        bool isArriving = false;
        for (bool isFirst = true; Platform.Milliseconds < deadline; isFirst = false)
        {
            _closed[process] = false;
            Task closed = _calls.GetOrAdd(process, _ => new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            if (isArriving) _lane.TrySendControl(process, ReportWire.Header, (question with { Ask = "keep" }).ToBytes());
            else if (report is { HasBegun: true }) report.CountSilentSecond();
            else _lane.TrySendControl(process, ReportWire.Header, question.ToBytes());
            if (await Task.WhenAny(answer, closed, Task.Delay(isFirst ? Unexplained : Again, Platform, stop)).ConfigureAwait(false) == answer) return true;
            stop.ThrowIfCancellationRequested();
            if (closed.IsCompleted)
            {
                _closed[process] = true;
                _lane.Forget(process);
                return false;
            }
            isArriving = report?.Signs > signs;
            if (isArriving) (signs, deadline) = (report!.Signs, Platform.Milliseconds + (long)(patience + Again + TimeFor(report.Numbers)).TotalMilliseconds);
            if (isFirst) Waits?.Invoke(process);
        }
        return false;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _lane.DisposeAsync();

    /// <summary>Fetches the <see cref="ReportMessages"/> of one report in turn. The first comes unasked.</summary>
    private sealed class Download(Courier courier)
    {
        private readonly TaskCompletionSource<ProcessReport?> _whole = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private Task<byte[]> _message = courier.From(0, 0);
        private ProcessReport? _report;
        private long _number, _signs;

        /// <summary>The report with all its rows; null if the messages are none.</summary>
        public Task<ProcessReport?> Whole => _whole.Task;

        /// <summary>How often the process has shown that the report is on its way.</summary>
        public long Signs => Interlocked.Read(ref _signs);

        public long Numbers => _report is { } report ? ReportMessages.Numbers(report) : 0;

        public bool HasBegun { get; private set; }

        public void CountSign() => Interlocked.Increment(ref _signs);

        /// <summary>The second one in a row requests the rest of the block again. One alone is usual on a slow link.</summary>
        public void CountSilentSecond()
        {
            lock (courier) courier.Beat();
        }

        public void Receive(SumPacket packet)
        {
            CountSign();
            lock (courier)
            {
                HasBegun = true;
                courier.Receive(0, packet);
                if (!_message.IsCompleted || Whole.IsCompleted) return;
                if (_report is null) _report = ReportMessages.ReadFirst(_message.Result);
                else if (!ReportMessages.TryFill(_report, _number, _message.Result)) _report = null;
                courier.ForgetBefore(++_number);
                if (_report is not null && ReportMessages.Has(_report, _number)) _message = courier.Fetch(0, _number, _message.Result);
                else _whole.SetResult(_report);
            }
        }
    }
}
