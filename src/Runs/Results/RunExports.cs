using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;

namespace Gossip.Runs.Results;

/// <summary>What <c>record.formats</c> and <c>record.pictures</c> ask for beside CSV and SVG, made from a run's folder when the run is over.</summary>
internal static class RunExports
{
    /// <summary>Refuses, before the run, what this machine cannot do.</summary>
    public static void Check(Experiment experiment)
    {
        if (experiment.Record.Pictures?.Contains(RecordSettings.Png) != true) return;
        try
        {
            PngFile.Check();
        }
        catch (Exception error) when (error is TypeInitializationException or DllNotFoundException or FileNotFoundException)
        {
            throw InputException.At(experiment.Place("record", "pictures"), $"'{RecordSettings.Png}'", $"svg: libSkiaSharp cannot be loaded on this machine");
        }
    }

    /// <summary>Writes the files.</summary>
    public static void Write(RecordSettings record, RunFolder folder)
    {
        MetricsTable? table = record.Formats?.Any(format => format != "csv") == true ? MetricsTable.Read(folder[RunFolder.Metrics]) : null;
        if (record.Formats?.Contains(RecordSettings.Parquet) == true) folder.Put(RunFolder.ParquetMetrics, path => table!.ToParquet().Write(path));
        if (record.Formats?.Contains(RecordSettings.TensorBoard) == true) folder.Put(RunFolder.TensorBoard, path => TensorBoardFile.Write(path, table!));
        if (record.Pictures?.Contains(RecordSettings.Png) == true) folder.Put(RunFolder.PngPlot, path => PngFile.Write(path, folder[RunFolder.Plot]));
    }
}
