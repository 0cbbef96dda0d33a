using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Sweeps;

/// <summary>The folder of a sweep and the names of its files. Every cell that is done has a file of its own from the moment on that it is.</summary>
internal sealed class SweepFolder(string path, CancellationToken stop = default)
{
    /// <summary>The resolved sweep.</summary>
    public const string Sweep = RunFolder.Sweep;

    /// <summary>What the cells read, by its hash.</summary>
    public const string Inputs = "inputs.json";

    /// <summary>A row for every cell.</summary>
    public const string Results = "results.csv";

    /// <summary>The same as a Parquet file.</summary>
    public const string ResultsParquet = "results.parquet";

    /// <summary>How every combination went, with its band.</summary>
    public const string Curves = "curves.csv";

    /// <summary>Differences to what is compared with.</summary>
    public const string Paired = "paired.csv";

    /// <summary>How every combination went, as a picture.</summary>
    public const string CurvePlot = RunFolder.Plot;

    /// <summary>How accurate models became.</summary>
    public const string AccuracyPlot = "accuracy.svg";

    /// <summary>How the nodes' own models scored.</summary>
    public const string NodePlot = "node-models.svg";

    /// <summary>What combinations took to the target, or where they ended.</summary>
    public const string BarPlot = "comparison.svg";

    /// <summary>The same over two axes.</summary>
    public const string MapPlot = "map.svg";

    /// <summary>Coefficients against the weight of a regulariser.</summary>
    public const string PathPlot = "path.svg";

    /// <summary>Bytes against simulated time to the target.</summary>
    public const string TradeOffPlot = "trade-off.svg";

    private const string Cells = "cells";
    private static readonly string[] s_files =
    [
        Sweep,
        Inputs,
        Results,
        ResultsParquet,
        Curves,
        Paired,
        CurvePlot,
        AccuracyPlot,
        NodePlot,
        BarPlot,
        MapPlot,
        PathPlot,
        TradeOffPlot,
        RunFolder.Coefficients,
        RunFolder.Summary,
        RunFolder.Report,
    ];
    private readonly RunFolder _folder = new(path, stop);

    /// <summary>The folder.</summary>
    public string Path => _folder.Path;

    /// <summary>The path of one of its files.</summary>
    public string this[string file] => _folder[file];

    /// <summary>Whether there is a sweep in it.</summary>
    public bool HasSweep => File.Exists(_folder[Sweep]);

    /// <summary>Makes the folder of the cells.</summary>
    public void Open() => Directory.CreateDirectory(_folder[Cells]);

    /// <summary>Refuses a folder without a sweep that has files of a sweep's names: these are the user's. A sweep.yaml alone is the user's too.</summary>
    internal void RefuseToReplace()
    {
        bool hasCells = Directory.Exists(_folder[Cells]);
        if (HasSweep && (hasCells || File.Exists(_folder[Inputs]))) return;
        // a sweep makes the folder of its cells first, and then its inputs
        RunFiles.RefuseToReplace(_folder, hasCells ? s_files.Except([Inputs]) : s_files);
    }

    /// <summary>Removes what an earlier sweep left.</summary>
    public void Clear()
    {
        DiskFile.DeleteAll([.. s_files.Select(file => _folder[file])]);
        if (!Directory.Exists(_folder[Cells])) return;
        foreach (string cell in Directory.EnumerateFiles(_folder[Cells], "*.json").Where(cell => System.IO.Path.GetFileNameWithoutExtension(cell) is { Length: >= 6 } name && name.All(char.IsAsciiDigit))) DiskFile.Delete(cell);
    }

    /// <summary>Moves what a sweep has left into a new subfolder, and returns that subfolder's name.</summary>
    public string SetAside()
    {
        DiskFile.RequireClosed(s_files.Select(file => _folder[file]));
        string other = UnfinishedRun.NewFolderIn(Path, UnfinishedRun.Earlier);
        if (Directory.Exists(_folder[Cells])) DiskFile.MoveFolder(_folder[Cells], System.IO.Path.Combine(other, Cells));
        foreach (string file in s_files.Where(file => File.Exists(_folder[file])))
            DiskFile.Move(_folder[file], System.IO.Path.Combine(other, file));
        UnfinishedRun.AdjustPaths(System.IO.Path.Combine(other, Sweep));
        return System.IO.Path.GetFileName(other);
    }

    /// <summary>Removes what an earlier sweep left, and the folder of the cells.</summary>
    public void Remove()
    {
        Clear();
        if (!Directory.EnumerateFileSystemEntries(_folder[Cells]).Any()) Directory.Delete(_folder[Cells]);
    }

    /// <summary>Writes one of its files as a whole.</summary>
    public void Write(string file, Action<TextWriter> write) => _folder.Write(file, write);

    /// <summary>Keeps what a cell came to.</summary>
    public void Keep(SweepCell cell, CellResult result) => AtomicFile.Write(PathOf(cell), result.ToJson());

    /// <summary>What a cell came to, or null where it is not done.</summary>
    public CellResult? Kept(SweepCell cell) => File.Exists(PathOf(cell)) ? CellResult.TryRead(PathOf(cell)) : null;

    private string PathOf(SweepCell cell) => System.IO.Path.Combine(_folder[Cells], string.Create(CultureInfo.InvariantCulture, $"{cell.Index:000000}.json"));
}
