using Gossip.Core;
using Gossip.Core.Tables;
using Gossip.Objectives.Streams;

namespace Gossip.Runs.Families.Online;

/// <summary>predictions.csv: what a learner said of each round's first row before it was told, and what that cost. Several targets have a column each.</summary>
internal sealed class PredictionFile : IDisposable
{
    private readonly GrowingFile _text;

    /// <summary>Begins the file; or goes on after a round, and drops what a killed run wrote of later ones.</summary>
    public PredictionFile(string path, RowLoss loss, long after)
    {
        bool isNew = after == 0 || !File.Exists(path);
        FileStream file = DiskFile.Open(path, isNew ? FileMode.Create : FileMode.Open, FileAccess.ReadWrite);
        if (!isNew) file.SetLength(file.Position = EndOf(path, after));
        _text = new(file);
        if (isNew) _text.WriteLine($"round,{Heads("prediction", loss.Outputs)},{Heads("target", loss.Outputs)},loss");
    }

    /// <summary>Writes a row of a round. A line without a label has neither targets nor a loss, and the number of the round before it.</summary>
    public void Add(long round, Prediction prediction, ReadOnlySpan<double> targets, double? loss)
    {
        double[] numbers = [round, .. prediction.Values, .. targets];
        object?[] rest = loss is null ? new object?[prediction.Values.Count + 1] : [loss];
        _text.WriteLine(PlainCsv.Line([.. numbers, .. rest]));
    }

    public void Flush() => _text.Flush();

    public void Dispose() => _text.Dispose();

    private static string Heads(string name, int outputs) => outputs == 1 ? name : string.Join(',', Enumerable.Range(1, outputs).Select(k => $"{name}_{k}"));

    /// <summary>Where the line of a round ends; they are all ASCII.</summary>
    private static long EndOf(string path, long round) =>
        PlainCsv.ReadWhole(path).TakeWhile(row => row.Line == 1 || row.Number(0) <= round).Sum(row => row.Text.Length + 1L);
}
