using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Families.Fits;
using Gossip.Experiments.Families.Online;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>A site's own table before any connection: whether it can be read, and what would leave the site.</summary>
internal static class SiteTable
{
    /// <summary>A category with fewer rows, or a site with fewer, says much about single rows.</summary>
    private const int FewInCategory = 5,
        FewAtSite = 30;

    /// <summary>Reads and describes the table as the set-up will; null where the experiment has no tables.</summary>
    /// <exception cref="InputException">The table does not suit the experiment.</exception>
    public static (SiteColumns Columns, SiteRows? Rows)? Describe(Experiment experiment, string? data, ReadOptions? reading)
    {
        if (OptionsOf(experiment) is not { } options)
            return null;
        if (!File.Exists(data))
            throw InputException.At(data!, Directory.Exists(data) ? "a folder" : "no such file", "this site's table, as one file");
        RawData file = SiteProblem.Read(options, data, reading);
        SiteColumns columns = SiteColumns.Of(file, options.Table);
        if (!options.IsPrivate)
            return (columns, SiteRows.Of(options with { Table = SiteColumns.Agreed([columns], options.Table) }, file, 0, reading));
        SiteProblem.Prepare(options, new([data], PerNode: true, ""), [0], reading);
        return (columns, null);
    }

    /// <summary>All that would leave the site, as lines for a person.</summary>
    public static IEnumerable<string> Disclosure(Experiment experiment, string name, (SiteColumns Columns, SiteRows? Rows)? table)
    {
        yield return "Before the training, all other sites would learn:";
        yield return $"  name: {name}, with its address and ports";
        if (table is var (columns, rows))
        {
            if (columns.Shape is { } shape)
                yield return $"  the size of its sparse file: {shape.Rows} rows, {shape.Width} columns, {shape.Entries} entries";
            else
            {
                yield return $"  feature columns: {string.Join(", ", columns.Features)}";
                yield return $"  target: {string.Join(", ", columns.Targets)}";
            }
            foreach (string line in rows is null ? [] : Sums(rows))
                yield return $"  {line}";
        }
        if (experiment.Privacy is not null)
        {
            yield return "During the training, they would get vectors with the noise of 'privacy', counts of steps, and the epsilon spent.";
            yield return "No sum over rows would leave the site without noise.";
            yield break;
        }
        if (experiment.Profile.IsFit)
        {
            foreach (string line in FitNotes.Disclosure(experiment))
                yield return line;
            yield break;
        }
        if (experiment.Profile.IsOfPeers)
        {
            yield return "  the largest pixel, where the rows are images";
            yield return "During the training, the other sites would get weights, which can reveal rows, and the mean loss of the batches.";
            yield return "At the start and at the end, they would get BatchNorm's statistics, and the site's loss, accuracy and confusion matrix.";
            yield return "No row would leave the site.";
            yield break;
        }
        yield return "  single numbers that follow from the rows, where the method needs them: mu and L, bounds on gradients and on the noise of";
        yield return "    minibatches, a network's step size and the largest pixel; for a normalised local optimizer, the first gradient";
        yield return "During the training, neighbours or the server would get model vectors or updates, which can reveal rows.";
        yield return "At each measurement, a neighbour would get the site's model, and its loss, accuracy and gradient at the common model.";
        yield return "At the end, a neighbour would get the site's confusion matrix, or its sums of squares.";
        yield return "No row would leave the site.";
    }

    /// <summary>Warnings of sums that say much about single rows.</summary>
    public static IEnumerable<string> Warnings(SiteRows rows)
    {
        if (rows.Rows < FewAtSite)
            yield return $"this site has only {rows.Rows} rows, so its sums say much about each";
        foreach ((string column, ColumnSums sums) in rows.Columns)
        {
            string[] rare = [.. sums.Texts?.Where(text => text.Value < FewInCategory).Select(text => $"{text.Key} ({text.Value})") ?? []];
            if (rare.Length > 0)
                yield return $"categories of '{column}' with fewer than {FewInCategory} rows: {WordList.Of(rare, 10)}; merge them, or drop the column";
            if (sums is { Texts: null, Count: > 0 and < FewInCategory })
                yield return $"'{column}' has only {sums.Count} values, which its mean almost reveals";
        }
    }

    private static IEnumerable<string> Sums(SiteRows rows)
    {
        yield return $"training rows: {rows.Rows}";
        if (rows.Labels.Count > 0)
            yield return $"classes: {string.Join(", ", rows.Labels)}";
        if (rows.Gaps.Count > 0)
            yield return $"columns with missing values: {string.Join(", ", rows.Gaps)}";
        foreach ((string column, ColumnSums sums) in rows.Columns)
            yield return sums.Texts is { } texts
                ? $"{column}: {string.Join(", ", texts.Select(text => $"{text.Key} ({text.Value})"))}"
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{column}: {sums.Count} values, mean {sums.Mean:G6}, sum of squared deviations {sums.Squares:G6}"
                );
    }

    private static ProblemOptions? OptionsOf(Experiment experiment) =>
        experiment.Problem switch
        {
            { Stream.File: not null } => NodeTables.Options(experiment, SiteCount.GraphOf(experiment)!),
            { Stream: null, Program: null } => Problems.Options(experiment, SiteCount.Of(experiment)),
            _ => null,
        };
}
