using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;

namespace Gossip.Runs.Resolving;

/// <summary>What defaults need to know of the rows. Nothing here depends on how the rows lie in files.</summary>
/// <param name="Rows">The rows of all files.</param>
/// <param name="Width">About how many features they have, with an intercept.</param>
/// <param name="Entries">About how many of their features are not 0.</param>
/// <param name="Loss">The loss that the target suggests.</param>
/// <param name="Targets">The numbers of the first target; empty for texts.</param>
internal sealed record TableFacts(long Rows, long Width, long Entries, TargetLoss Loss, double[] Targets)
{
    /// <summary>The different values of the target, or the targets where there are several.</summary>
    public int Outputs { get; private init; }

    /// <summary>The values of the client column; null without one.</summary>
    public int? Clients { get; private init; }

    /// <summary>Whether the target has dates, which have become days.</summary>
    public bool HasDaysAsTarget { get; private init; }

    /// <summary>Whether the only file is an archive with further arrays of test rows.</summary>
    public bool HasTestArrays { get; private init; }

    /// <summary>Why the target gives no loss although there is nothing to ask; null where it does.</summary>
    public string? Flaw { get; private init; }

    public static TableFacts Of(DataSource source, ColumnOptions options, ReadOptions reading)
    {
        (PooledTable table, int inFile) = Read(source, options, reading);
        PooledColumn target = table.Targets[0];
        TargetLoss loss = TargetLoss.Of(table, isNamed: options.Target is not null);
        long width = table.TextColumns.Sum(column => column.Width) + table.NumberColumns + table.SparseWidth + inFile + 1;
        long entries = table.Rows * (table.TextColumns.Length + table.NumberColumns + inFile) + table.SparseEntries;
        return new(table.Rows, width, entries, loss, target.Values())
        {
            Outputs =
                table.Targets.Length > 1 ? table.Targets.Length
                : target.HasFractions ? Math.Max(target.Texts.Length, 1)
                : Math.Max(target.Texts.Length, target.CountNumbers()?.Count ?? 1),
            Clients = table.Clients,
            HasDaysAsTarget = target.HasDays,
            HasTestArrays = table.HasTestArrays,
            Flaw =
                table.Targets is not [_] ? null
                : target.OnlyValue is { } only ? $"found only {only} in the target {target.Name}, expected a column that varies"
                : loss.Loss == "softmax" && source.PerNode ? OfTwoCodings(target, source, options)
                : null,
        };
    }

    /// <summary>The coefficients of a model with a loss.</summary>
    public long CoefficientsOf(string? loss) => Width * (loss is "softmax" or "multi-output-least-squares" ? Outputs : 1);

    /// <summary>The columns, and the number of further ones. Large embeddings stay in their file, as they do in the set-up.</summary>
    private static (PooledTable Table, int InFile) Read(DataSource source, ColumnOptions options, ReadOptions reading)
    {
        if (EmbeddingFiles.ListsIn(source, options) is not var (name, width))
            return (PooledColumn.Of(source, options, reading), 0);
        PooledTable rest = PooledColumn.Of(source, options with { ListsInFile = name }, reading with { Cache = null });
        return (rest, width - EmbeddingFiles.StandInLength);
    }

    /// <summary>Two codings of an outcome look like three classes, or like counts. Asking which is meant would hide that.</summary>
    private static string? OfTwoCodings(PooledColumn target, DataSource source, ColumnOptions options)
    {
        IEnumerable<NodeShare<SiteClasses>> sites = target
            .ValuesByFile()
            .Zip(source.Sites)
            .Select((site, node) => new NodeShare<SiteClasses>(site.Second, node, new(site.First, null)));
        ProblemOptions problem = new()
        {
            Data = source.Folder,
            Loss = "softmax",
            Table = options,
        };
        string? why = SiteClasses.Misfits([.. sites], target.Name, problem).FirstOrDefault().Why;
        return why is null ? null : $"{why}; for amounts, add --set problem.loss=least-squares";
    }
}
