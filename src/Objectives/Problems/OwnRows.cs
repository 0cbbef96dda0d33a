using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Problems;

/// <summary>What a method needs to know of the rows of other processes' nodes, beside the sums of the columns.</summary>
[Flags]
internal enum RowNeeds
{
    None = 0,

    /// <summary>The pooled Gram matrix.</summary>
    Whitening = 1,

    /// <summary>The smoothness of each node.</summary>
    L = 2,

    /// <summary>The rows themselves, as for the noise of minibatches.</summary>
    Rows = 4,
}

/// <summary>Leaves embeddings in their files, so that a process holds only the rows of its own nodes. Sums tell it all else.</summary>
internal static class OwnRows
{
    /// <summary>The tables of all nodes, without their rows; null where these must be read whole.</summary>
    public static TableSet? TryRead(
        ProblemOptions options,
        DataSource source,
        DataSource? test,
        ColumnOptions columns,
        ReadOptions? reading
    )
    {
        bool mayStay =
            !options.Needs.HasFlag(RowNeeds.Rows)
            && (source.PerNode || options.Nodes is not null)
            && options is { Loss: not null, LossOfRow: LogisticLoss or SoftmaxLoss or SquareLoss }
            && options is { Batch: null, Gates: null, Perturbation: null, IsPrivate: false, Unfitted: [] }
            && columns is { Formula: null, Cluster: null, ClientColumn: null, All: null, Missing: not MissingValues.Median };
        TableSet? read = mayStay ? EmbeddingFiles.TryRead(source, test, columns, reading) : null;
        // A fit describes each column of a narrow table, by classes.
        return columns.IsOfFit && read?.Tables[0].Width <= FirstTable.MostColumns ? null : read;
    }

    /// <summary>Makes the first pass over the files. Returns the nodes' Gram matrices; null where the rows must be read whole.</summary>
    /// <param name="options">The problem.</param>
    /// <param name="training">The training rows of each file.</param>
    /// <param name="nodes">The same rows, by nodes.</param>
    /// <param name="test">The test rows, if any.</param>
    /// <param name="notes">Gets the warnings on test rows.</param>
    /// <param name="reading">Who looks on.</param>
    public static FileGrams? Survey(
        ProblemOptions options,
        IReadOnlyList<Table> training,
        IReadOnlyList<Table> nodes,
        Table? test,
        List<string> notes,
        ReadOptions? reading
    )
    {
        int width = training[0].Width + (options.Bias ? 1 : 0);
        bool areApart = options.Needs.HasFlag(RowNeeds.L) || (options.LossOfRow!.IsCurved && !options.Table.IsOfFit);
        // A node's matrix must not be larger than its rows.
        if (areApart && (width > FullWhitening.MostColumns || nodes.Any(node => node.Rows < width)))
            return null;
        double meanRows = nodes.Average(node => node.Rows);
        double[] rowWeights = [.. nodes.Select((node, k) => options.WeightOf(k, node.Rows, meanRows) / node.Rows)];
        FileGrams grams = new([.. nodes.Select(node => node.InFile!)], rowWeights, areApart, each => options.Devices?.NewProductSum(each));
        bool areNeeded = areApart || (options.Needs.HasFlag(RowNeeds.Whitening) && width <= FullWhitening.MostColumns);
        FileGrams? atOnce = areNeeded && options.Devices?.IsChosen != false ? grams : null;

        HashSet<int> held = [.. options.Held ?? Enumerable.Range(0, nodes.Count)];
        Table[] kept = [.. nodes.Where((_, node) => held.Contains(node)), .. test is not null && held.Contains(0) ? [test] : (Table[])[]];
        long ofGrams = areApart ? nodes.Count * (long)width * width / 2 * sizeof(double) : 0;
        reading?.AdmitRows?.Invoke(BytesOf(options, kept, width) + ofGrams);
        if (EmbeddingFiles.Survey(training, test, kept, atOnce, options.Table) is not { } warnings)
            return null;
        notes.AddRange(warnings);
        return grams;
    }

    /// <summary>The memory that a process needs for some tables with so many features.</summary>
    public static long BytesOf(ProblemOptions options, IEnumerable<Table> tables, int width)
    {
        // The losses of the CPU copy their rows to float64.
        int bytesEach = options.Table.IsOfFit || options.Devices is { IsCpu: false } ? sizeof(float) : sizeof(double);
        return tables.Sum(table => (long)table.Rows) * width * bytesEach;
    }
}
