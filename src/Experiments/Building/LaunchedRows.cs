using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Privacy;
using Gossip.Objectives.Programs;

namespace Gossip.Experiments.Building;

/// <summary>
/// The rows of a linear classifier in the launcher of a cluster. The process that holds them on its GPU scores the models. Only while
/// that process does not live, the launcher uses the rows itself.
/// </summary>
internal sealed class LaunchedRows(IDeviceProcesses processes, LinearData data, int node) : IRowsOnDevice
{
    /// <summary>The largest confusion matrix that a report shows.</summary>
    private const int MostClasses = 100;

    private readonly Lazy<IFiniteSum> _host = new(() => data.Loss.Of(data.Table, 0, data.Classes));
    private readonly int _dimension = data.Outputs * data.Table.Width;

    /// <summary>The last answer, with the hash of its model. The report of a run asks again when the processes have ended.</summary>
    private (UInt128 Model, Answer Answer)? _last;

    public bool HasFailedCheck => false;

    public bool ScoresForHost => true;

    private int Classes => Math.Max(2, data.Outputs);

    /// <summary>The other end: reads a request, and returns the work that answers it.</summary>
    /// <param name="from">The request.</param>
    /// <param name="problem">The problem of the process's nodes; null for none.</param>
    /// <param name="nodes">These nodes.</param>
    public static Func<Action<BinaryWriter>> Serve(BinaryReader from, Problem? problem, IReadOnlyList<int> nodes)
    {
        (int node, bool isTest, int rows, bool countsCells) = (from.ReadInt32(), from.ReadBoolean(), from.ReadInt32(), from.ReadBoolean());
        double[] x = Padding.Copy(ReadNumbers(from));
        return () =>
        {
            int place = nodes.ToList().IndexOf(node);
            IObjective? own =
                place < 0 ? null
                : isTest ? problem?.TestRows
                : problem?.Objectives[place];
            if (own is null || DeviceObjective.Behind(own) is not { Device: { HasFailedCheck: false } device } held || held.Rows != rows)
                return to => WriteNumbers(to, []);
            RowScore score = device.Score(x);
            double[] answer = [score.Loss, score.Accuracy, .. countsCells ? device.Confusion(x) : []];
            return to => WriteNumbers(to, answer);
        };
    }

    public RowScore Score(ReadOnlySpan<double> x, double scale = 0, Span<double> gradient = default)
    {
        if (!gradient.IsEmpty)
            AddGradients(x, [], scale / data.Table.Rows, gradient, default);
        if (Ask(x) is { } answer)
            return answer.Score;
        (double loss, double accuracy) = ((IClassifier)_host.Value).Measure(x);
        return new(loss, accuracy, []);
    }

    public double[] Confusion(ReadOnlySpan<double> x) =>
        Ask(x) is { Cells: [_, ..] cells } ? cells : CellsOf(((IClassifier)_host.Value).Classify(x));

    public double AddGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> sum, RowSumOptions options)
    {
        ReadOnlySpan<int> some = rows.IsEmpty ? [.. Enumerable.Range(0, data.Table.Rows)] : rows;
        if (options is { WantsLoss: true })
            throw new NotSupportedException("a launcher trains nothing");
        if (options.Clip is { } clip)
            ((IClippedRows)_host.Value).AddClipped(x, some, clip, sum);
        else
            _host.Value.AddRowGradients(x, some, scale, sum);
        return double.NaN;
    }

    public void Sum(GlmFamily family, SumRequest request, RowTotals totals) => throw new NotSupportedException("a launcher fits nothing");

    private static double[] ReadNumbers(BinaryReader from)
    {
        double[] numbers = new double[from.ReadInt32()];
        from.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
        return numbers;
    }

    private static void WriteNumbers(BinaryWriter to, ReadOnlySpan<double> numbers)
    {
        to.Write(numbers.Length);
        to.Write(MemoryMarshal.AsBytes(numbers));
    }

    private Answer? Ask(ReadOnlySpan<double> padded)
    {
        double[] x = [.. padded[.._dimension]];
        if (!x.AsSpan().ContainsAnyExcept(0))
            return AtOrigin();
        UInt128 hash = MemoryMarshal.Read<UInt128>(System.Security.Cryptography.SHA256.HashData(MemoryMarshal.AsBytes(x.AsSpan())));
        if (_last?.Model == hash)
            return _last.Value.Answer;
        if (processes.AskOwner(DeviceRequest.Score, node, Write, ReadNumbers) is not [var loss, var accuracy, .. var cells])
            return null;
        return (_last = (hash, new(new(loss, accuracy, []), cells))).Value.Answer;

        void Write(BinaryWriter to)
        {
            to.Write(node);
            to.Write(data.IsTest);
            to.Write(data.Table.Rows);
            to.Write(Classes <= MostClasses);
            WriteNumbers(to, x);
        }
    }

    /// <summary>The start is measured before any process lives. At 0, all classes tie, and the first is predicted.</summary>
    private Answer AtOrigin()
    {
        int[] labels = Array.ConvertAll(data.Table.Targets, target => (int)Math.Max(0, target));
        RowScore score = new(Math.Log(Classes), (double)labels.Count(0) / labels.Length, []);
        return new(score, Classes <= MostClasses ? CellsOf(labels.Select(label => (label, 0))) : []);
    }

    private double[] CellsOf(IEnumerable<(int Known, int Predicted)> rows)
    {
        double[] cells = new double[Classes * Classes];
        foreach ((int known, int predicted) in rows)
            cells[known * Classes + predicted]++;
        return cells;
    }

    /// <summary>Gives all rows of a launcher to their processes.</summary>
    internal sealed class Devices(IDeviceProcesses processes) : ILinearDevices
    {
        public IReadOnlyList<string> Notes => [];

        public bool IsCpu => false;

        public IRowsOnDevice? Hold(LinearData data, int node) => new LaunchedRows(processes, data, node);
    }

    /// <summary>A score, and the cells of the confusion matrix where there are few classes.</summary>
    private sealed record Answer(RowScore Score, double[] Cells);
}
