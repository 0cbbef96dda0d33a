using System.Diagnostics;
using System.Text.Json;
using Gossip.Core;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Programs;

/// <summary>
/// A program that serves the objectives of nodes. It runs in several copies, so that as many threads can ask at once; copies answer alike,
/// and any of them serves any node.
/// </summary>
internal sealed class ObjectiveProgram : IDisposable, IFreesRows
{
    /// <summary>The system counts a process's time in steps of 10 ms, which a shorter wait does not stand out from.</summary>
    private const double ShortestWait = 0.03;

    private readonly ProgramOptions _options;
    private readonly List<ProgramCopy> _copies = [];
    private readonly Stack<ProgramCopy> _idle;
    private readonly ProgramDescription _said;

    /// <summary>The nodes that all copies have loaded, where the program outlasts its nodes.</summary>
    private readonly Dictionary<int, ProgramDescription> _loaded = [];
    private bool _isDisposed;

    /// <summary>Starts it for some nodes. Whatever does not work then is an <see cref="InputException"/>.</summary>
    public ObjectiveProgram(ProgramOptions options, IReadOnlyList<int> nodes)
    {
        (_options, _idle) = (options, new());
        try
        {
            foreach (string device in options.Devices) _copies.Add(new(options, device));
            ProgramDescription[] said = [.. nodes.Select(node => Describe(_copies[0], node))];
            _said = said[0];
            Together = options.KeepsState ? 1 : Math.Clamp(_said.Together, 1, (nodes.Count + options.Shares - 1) / options.Shares);
            _copies.ForEach(copy => Open(copy, nodes[0]));
            Start = _copies[0].Vectors.Answer();
            if (!Start.All(double.IsFinite)) throw _copies[0].Failure(" starts from a point that is not finite");
            for (int k = 1; k < said.Length; k++)
                if (said[k].State != _said.State) throw _copies[0].Failure($" has another size of the optimizer's state at node {nodes[k]} than at node {nodes[0]}");
            for (int k = 1; k < said.Length; k++)
                if (said[k].Dimension != _said.Dimension) throw _copies[0].Failure($" has {said[k].Dimension} numbers at node {nodes[k]} and {_said.Dimension} at node {nodes[0]}; all nodes need the same model");
            Objectives = [.. nodes.Zip(said, (node, description) => new ProgramObjective(this, node, description))];
            IsRepeatable = TryGradients(nodes[0]);
            foreach (ProgramCopy copy in Enumerable.Reverse(_copies)) _idle.Push(copy);
            if (options.IsOnline) _copies[0].Ask(new(Operation.Loss, nodes[0]));
            else MeasureNames = NamesOf(nodes[0]);
        }
        catch (Exception error) when (error is RunFailedException or InputException)
        {
            _copies.ForEach(copy => copy.Dispose());
            if (error is InputException || DeviceFault.In(error.Message) is { MayPass: true }) throw;
            throw new InputException($"{options.Place}: {error.Message}");
        }
    }

    /// <summary>The objectives of the nodes asked for.</summary>
    public IReadOnlyList<IObjective> Objectives { get; private set; }

    /// <summary>The point that all nodes start from, of length d.</summary>
    public double[] Start { get; }

    /// <summary>The most nodes that a copy trains at once.</summary>
    public int Together { get; } = 1;

    /// <summary>What it measures of a model, beside the loss.</summary>
    public IReadOnlyList<string> MeasureNames { get; } = [];

    /// <summary>Whether the same gradient, asked for twice, has the same bits.</summary>
    public bool IsRepeatable { get; }

    /// <summary>The seconds that the last gradient at its start took.</summary>
    internal double GradientSeconds { get; private set; }

    /// <summary>The seconds that a gradient took at the start of the program that serves an objective; 0 where no program serves it.</summary>
    public static double GradientSecondsOf(IObjective objective) => (objective as ProgramObjective)?.GradientSeconds ?? 0;

    /// <summary>How many copies of a program serve an objective; 0 where none does.</summary>
    internal static int CopiesOf(IObjective objective) => (objective as ProgramObjective)?.Program._copies.Count ?? 0;

    /// <summary>The losses that a node's draws have, one a round.</summary>
    public LossStream Stream(int node, long rounds) => new ProgramStream(this, new(this, node, _said), rounds);

    /// <summary>Ends all copies. What a run that was left in the middle still uses is freed when it comes back.</summary>
    public void Dispose()
    {
        lock (_idle)
        {
            if (_isDisposed) return;
            _isDisposed = true;
            foreach (ProgramCopy copy in _copies.Except(_idle)) copy.Kill();
            foreach (ProgramCopy copy in _idle) copy.Dispose();
            Monitor.PulseAll(_idle);
        }
    }

    void IFreesRows.FreeRows() => Dispose();

    /// <summary>Whether it serves a member of a pool, who ends it when it no longer needs it.</summary>
    internal bool IsKept => _loaded.Count > 0;

    /// <summary>Whether it can serve other nodes with so many copies. It frees no node, so all that it has had must fit.</summary>
    internal bool CanServe(IReadOnlyList<int> nodes, int copies, int most) =>
        IsRunning && _copies.Count >= copies && _loaded.Keys.Union(nodes).Count() <= most;

    /// <summary>Goes on with other nodes. Each copy loads the new ones now, so that none does so in the middle of the training.</summary>
    internal void Serve(IReadOnlyList<int> nodes)
    {
        int[] added = [.. nodes.Except(_loaded.Keys)];
        ProgramLoan[] loans = added is [] ? [] : [.. _copies.Select(_ => Borrow())];
        try
        {
            Task<ProgramDescription[]>[] loading = Array.ConvertAll(loans, loan => Task.Factory.StartNew(
                () => Array.ConvertAll(added, node => Describe(loan.Copy, node)),
                default, TaskCreationOptions.LongRunning, TaskScheduler.Default));
            ProgramDescription[][] answers = Task.WhenAll(loading).GetAwaiter().GetResult();
            foreach ((int node, ProgramDescription said) in added.Zip(answers.FirstOrDefault() ?? []))
            {
                _loaded[node] = (said.Dimension, said.State) == (_said.Dimension, _said.State) ? said
                    : throw _copies[0].Failure($" has a model of another size at node {node}; all nodes need the same model");
            }
        }
        finally
        {
            Array.ForEach(loans, loan => loan.Dispose());
        }
        Objectives = [.. nodes.Select(node => new ProgramObjective(this, node, _loaded[node]))];
    }

    /// <summary>Whether all copies can still answer.</summary>
    internal bool IsRunning => _copies.All(copy => copy.IsRunning);

    /// <summary>The value and the text of an answer at x; NaN where x is no point. A gradient goes into y.</summary>
    internal (double Value, string Text) Ask(Request request, string text, ReadOnlySpan<double> x, Span<double> y = default)
    {
        using ProgramLoan loan = Borrow();
        if (!loan.Copy.Vectors.TryPut(x)) return (double.NaN, "");
        double value = loan.Copy.Ask(request, text);
        if (request.Operation == Operation.Gradient) loan.Copy.Vectors.TryTake(y);
        return (value, loan.Copy.Text);
    }

    /// <summary>The next copy that has time.</summary>
    internal ProgramLoan Borrow()
    {
        lock (_idle)
        {
            while (_idle.Count == 0 && !_isDisposed) Monitor.Wait(_idle);
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return new(this, _idle.Pop());
        }
    }

    /// <summary>A copy has time again.</summary>
    internal void Return(ProgramCopy copy)
    {
        lock (_idle)
        {
            if (_isDisposed) copy.Dispose();
            _idle.Push(copy);
            Monitor.Pulse(_idle);
        }
    }

    private ProgramDescription Describe(ProgramCopy copy, int node)
    {
        copy.Ask(new(Operation.Describe, node), _options.KeepsState ? ProgramDescription.WithState : "");
        ProgramDescription said = ProgramDescription.Parse(copy.Text) ?? throw copy.Failure($" described itself by '{copy.Text}', which has no dimension, or other parameters");
        return said.Protocol == ProgramOptions.Protocol ? said
            : throw copy.Failure(
                $" speaks protocol {said.Protocol}, and this gossip {ProgramOptions.Protocol}; take the Python package that came with it");
    }

    private void Open(ProgramCopy copy, int node) => copy.Open(node, _said, _options.KeepsState ? 1 + _said.State : Together);

    private void AddSpareCopies(int node)
    {
        int first = _copies.Count;
        for (int k = 0; k < _options.SpareCopies; k++) _copies.Add(new(_options, "cpu"));
        foreach (ProgramCopy copy in _copies.Skip(first)) Open(copy, node);
    }

    /// <summary>Times a gradient, and returns whether a copy answers the same twice. If so, all copies have to answer the same.</summary>
    private bool TryGradients(int node)
    {
        double[] first = Gradient(_copies[0]);
        double computed = _options.SpareCopies > 0 && GradientSeconds > ShortestWait ? _copies[0].ProcessorSeconds : double.NaN;
        bool isRepeatable = Gradient(_copies[0]).AsSpan().SequenceEqual(first);
        bool waits = computed >= 0 && GradientSeconds > ShortestWait && _copies[0].ProcessorSeconds - computed < GradientSeconds / 4;
        if (waits) AddSpareCopies(node);
        if (!isRepeatable) return false;
        foreach (ProgramCopy copy in _copies.Skip(1))
            if (!Gradient(copy).AsSpan().SequenceEqual(first)) throw copy.Failure(" answers another gradient in each copy; draw its random numbers from a fixed seed, such as gossip.seed");
        return true;

        double[] Gradient(ProgramCopy copy)
        {
            long began = Stopwatch.GetTimestamp();
            if (copy.Vectors.TryPut(Start)) copy.Ask(new(Operation.Gradient, node));
            // a copy's first gradient may include compiling or loading
            if (copy == _copies[0]) GradientSeconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
            return copy.Vectors.Answer();
        }
    }

    private string[] NamesOf(int node)
    {
        (double loss, string text) = Ask(new(Operation.Measure, node), "", Start);
        if (!double.IsFinite(loss)) throw _copies[0].Failure(" measures no loss that is finite at its start; measure(x) returns the loss, or a dict with 'loss'");
        return [.. Measures(text).Keys];
    }

    /// <summary>The numbers beside the loss in the text of an answer.</summary>
    internal Dictionary<string, double?> Measures(string text)
    {
        try
        {
            return text.Length == 0 ? [] : JsonSerializer.Deserialize<Dictionary<string, double?>>(text) ?? [];
        }
        catch (JsonException)
        {
            throw _copies[0].Failure($" measured '{text}', which is not a JSON object of numbers");
        }
    }
}
