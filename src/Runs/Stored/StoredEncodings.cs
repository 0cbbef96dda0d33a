using System.Collections.Concurrent;
using System.Text;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Objectives.Stored;
using Gossip.Runs.Running;
using Gossip.Topology.Files;

namespace Gossip.Runs.Stored;

/// <summary>Releases up to 0.8.0 read a table or a graph that was not UTF-8 as Windows-1252. Their runs get the key that says so.</summary>
internal static class StoredEncodings
{
    /// <summary>An experiment is read many times, and its files may be large.</summary>
    private static readonly ConcurrentDictionary<(string File, DateTime Written), Letters> s_known = new();

    private enum Letters
    {
        Ascii,
        Utf8,
        Other,
    }

    /// <summary>The keys, with their value, under which today's release reads the files of an experiment as those releases did.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Of(Experiment experiment)
    {
        string?[] tables = [experiment.Problem.Data, experiment.Problem.Stream?.File, experiment.Problem.Test];
        if (WereGuessed(tables.OfType<string>().SelectMany(table => TextsOf(experiment, table)), LinesOfTable))
            yield return new("problem.encoding", StoredModel.GuessedEncoding);
        if (WereGuessed(experiment.Graph.Named.Select(experiment.Locate).Where(IsPlainFile), LinesOfGraph))
            yield return new("graph.encoding", StoredModel.GuessedEncoding);
    }

    /// <summary>One key holds for all files, so it would garble a file in UTF-8 that stands among the others.</summary>
    private static bool WereGuessed(IEnumerable<string> files, Func<string, IEnumerable<string>> linesOf)
    {
        try
        {
            Letters[] found = [.. files.Select(file => s_known.GetOrAdd((file, File.GetLastWriteTimeUtc(file)), _ => Read(linesOf, file)))];
            return found.Contains(Letters.Other) && !found.Contains(Letters.Utf8);
        }
        catch (InputException)
        {
            // The set-up reports the mistake.
            return false;
        }
    }

    private static Letters Read(Func<string, IEnumerable<string>> linesOf, string file)
    {
        try
        {
            // All lines are read, since the last one may have the byte that is not UTF-8.
            return linesOf(file).Aggregate(Letters.Ascii, (found, line) => Ascii.IsValid(line) ? found : Letters.Utf8);
        }
        catch (InputException mistake) when (mistake.IsOfEncoding)
        {
            return Letters.Other;
        }
    }

    private static IEnumerable<string> TextsOf(Experiment experiment, string table) =>
        DataSource
            .Find(experiment.Locate(table))
            .Files.SelectMany(IdentityParts.FilesOf)
            .Where(file => IsPlainFile(file) && FileKind.IsText(FileKind.Of(file)));

    /// <summary>A pipe can be read only once.</summary>
    private static bool IsPlainFile(string path) => TableSize.LengthOf(path) > 0;

    private static IEnumerable<string> LinesOfTable(string file) => InputFile.Lines(file, "data");

    private static IEnumerable<string> LinesOfGraph(string file)
    {
        GraphText text = new(file, InputFile.Bytes(file, "a graph"));
        return text.StatesItsEncoding ? [] : text.Decoded(encoding: null).Lines().Select(line => line.Text);
    }
}
