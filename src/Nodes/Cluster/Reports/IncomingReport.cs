using Gossip.Core;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// A report while it arrives: first its nodes without rows, then the rows. Short rows follow unasked.
/// Long rows are fetched in parts, a few at a time, so that no queue overflows and a lost part alone is asked for again.
/// </summary>
/// <param name="question">The question for the report.</param>
/// <param name="ask">Sends a further question to the same process.</param>
internal sealed class IncomingReport(ReportWire question, Action<ReportWire> ask)
{
    private const int PartsAtOnce = 16;
    private readonly TaskCompletionSource<ProcessReport> _whole = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private readonly Dictionary<int, NodeReport> _nodes = [];
    private readonly Dictionary<int, double[]> _rows = [];
    private readonly Queue<(int Node, int Offset)> _unasked = [];
    private readonly List<(int Node, int Offset)> _asked = [];
    private ReportWire? _first;
    private long _signs;

    /// <summary>The report with all its rows.</summary>
    public Task<ProcessReport> Whole => _whole.Task;

    /// <summary>How often the process has shown that the report is on its way.</summary>
    public long Signs => Interlocked.Read(ref _signs);

    /// <summary>The length of all rows that come in parts, as far as it is known.</summary>
    public long Numbers { get; private set; }

    /// <summary>Whether the process may keep rows for this question.</summary>
    public bool IsHeld { get; private set; }

    /// <summary>The question to repeat when nothing arrives.</summary>
    public ReportWire Question
    {
        get
        {
            lock (_gate)
                return _asked.Count > 0 ? QuestionFor(_asked[0]) : question;
        }
    }

    /// <summary>Takes an answer without rows.</summary>
    public void Add(ReportWire answer)
    {
        lock (_gate)
        {
            IsHeld |= answer.IsBusy || answer.Lengths is not null;
            if (answer.IsBusy)
                Interlocked.Increment(ref _signs);
            if (answer.Report is not { } report)
                return;
            _first ??= answer;
            foreach ((int k, NodeReport node) in report.Nodes.Index())
                if (_nodes.TryAdd(node.Node, node) && answer.Lengths is { } lengths)
                    Expect(node.Node, lengths.ElementAtOrDefault(k));
            Advance();
        }
    }

    /// <summary>Takes the rows of a node, or the part of them that begins at an offset.</summary>
    public void Add(int node, ulong offset, ReadOnlySpan<double> numbers)
    {
        lock (_gate)
        {
            if (_first?.Lengths is null)
                _rows[node] = numbers.ToArray();
            else if (
                _asked.Contains((node, (int)offset))
                && numbers.Length == Math.Min(question.PartLength, _rows[node].Length - (int)offset)
            )
            {
                _asked.Remove((node, (int)offset));
                numbers.CopyTo(_rows[node].AsSpan((int)offset));
                Interlocked.Increment(ref _signs);
            }
            Advance();
        }
    }

    private void Expect(int node, int length)
    {
        _rows[node] = LongVectors.New(Math.Clamp(length, 0, Array.MaxLength));
        Numbers += _rows[node].Length;
        for (long offset = 0; offset < _rows[node].Length; offset += question.PartLength)
            _unasked.Enqueue((node, (int)offset));
        Interlocked.Increment(ref _signs);
    }

    private void Advance()
    {
        if (_first is null || _nodes.Count < _first.NodesInAll)
            return;
        while (_asked.Count < PartsAtOnce && _unasked.TryDequeue(out (int Node, int Offset) part))
        {
            _asked.Add(part);
            ask(QuestionFor(part));
        }
        if (_asked.Count > 0 || !_nodes.Keys.All(_rows.ContainsKey))
            return;
        IEnumerable<NodeReport> nodes = _nodes.Values.Select(node => node with { Rows = _rows[node.Node] });
        _whole.TrySetResult(_first.Report! with { Nodes = [.. nodes.OrderBy(node => node.Node)] });
    }

    private ReportWire QuestionFor((int Node, int Offset) part) => question with { Ask = "part", Node = part.Node, Offset = part.Offset };
}
