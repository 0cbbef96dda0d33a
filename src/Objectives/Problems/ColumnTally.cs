using System.Globalization;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>How the values of a column are spread over the rows, for <see cref="SiteGuards"/>. It never leaves the site.</summary>
/// <param name="Name">The column.</param>
internal sealed record ColumnTally(string Name)
{
    /// <summary>The rows of each category or class that occurs; empty for numbers.</summary>
    public Dictionary<string, long> Levels { get; } = [];

    /// <summary>The rows that have a number.</summary>
    public long Count { get; private init; }

    /// <summary>The rows that differ from a repeated least or greatest number: in a 0/1 column, those of the rarer value.</summary>
    public long Exceptions { get; private init; }

    /// <summary>Whether one row has more than half of Σ|x|.</summary>
    public bool IsDominated { get; private init; }

    /// <summary>The rows without a number, where gaps are filled. They all get one known value, which marks them.</summary>
    public long FilledGaps { get; private init; }

    /// <summary>Tallies the features and the targets of some rows, in one pass over their entries.</summary>
    /// <param name="table">The rows, before gaps are filled.</param>
    /// <param name="categories">The texts of the columns that became indicators.</param>
    /// <param name="options">How the table was read, and what its targets are.</param>
    public static List<ColumnTally> Of(Table table, IReadOnlyDictionary<string, IReadOnlyList<string>> categories, ProblemOptions options)
    {
        FeatureMap features = FeatureMap.Of(table, categories);
        Spread[] spreads = SpreadsOf(table);
        bool fillsGaps = options.Table.Missing is MissingValues.Mean or MissingValues.Indicator;
        List<ColumnTally> columns = [];
        foreach ((int k, (string name, string? text)) in features.Origins.Index())
        {
            if (text is null)
                columns.Add(OfNumbers(name, spreads[k]) with { FilledGaps = fillsGaps ? table.Rows - spreads[k].Count : 0 });
            else if (columns is not [.., var last] || last.Name != name)
                columns.Add(new(name));
            if (text is not null && spreads[k].Size > 0)
                columns[^1].Levels[text] = (long)spreads[k].Size;
        }
        columns.AddRange(Enumerable.Range(0, table.Outputs).Select(output => OfTarget(table, output, options.Targets)));
        return columns;
    }

    private static ColumnTally OfNumbers(string name, Spread spread) =>
        new(name)
        {
            Count = spread.Count,
            Exceptions = Math.Max(spread.AtLeast, spread.AtGreatest) is > 1 and var usual ? spread.Count - usual : 0,
            IsDominated = 2 * Math.Max(-spread.Least, spread.Greatest) > spread.Size,
        };

    private static ColumnTally OfTarget(Table table, int output, Labels labels)
    {
        string name = table.TargetNames.ElementAtOrDefault(output) ?? "the target";
        IEnumerable<double> values = Enumerable.Range(0, table.Rows).Select(row => table.Target(row)[output]).Where(double.IsFinite);
        // Fractions are no classes; the preparation refuses them.
        if (labels is Labels.Classes or Labels.Signs && values.All(double.IsInteger))
        {
            ColumnTally classes = new(name);
            foreach ((double label, int rows) in values.CountBy(label => label))
                classes.Levels[table.Texts?[(int)label] ?? label.ToString(CultureInfo.InvariantCulture)] = rows;
            return classes;
        }
        Spread spread = default;
        foreach (double value in values)
            spread.Add(value, 1);
        return OfNumbers(name, spread);
    }

    private static Spread[] SpreadsOf(Table table)
    {
        Spread[] spreads = new Spread[table.Width];
        if (table.Sparse is { } sparse)
        {
            int[] entries = new int[table.Width];
            foreach ((int k, double value) in sparse.Pairs())
            {
                spreads[k].Add(value, 1);
                entries[k]++;
            }
            for (int k = 0; k < table.Width; k++)
                spreads[k].Add(0, table.Rows - entries[k]);
            return spreads;
        }
        double[] row = new double[table.Width];
        for (int r = 0; r < table.Rows; r++)
        {
            table.CopyRow(r, row);
            for (int k = 0; k < row.Length; k++)
                spreads[k].Add(row[k], 1);
        }
        return spreads;
    }

    /// <summary>The count of some numbers, their size Σ|x|, and their extremes with the rows at each.</summary>
    private struct Spread
    {
        public long Count,
            AtLeast,
            AtGreatest;

        public double Size,
            Least,
            Greatest;

        public void Add(double value, long rows)
        {
            if (double.IsNaN(value) || rows == 0)
                return;
            if (Count == 0 || value < Least)
                (Least, AtLeast) = (value, 0);
            if (Count == 0 || value > Greatest)
                (Greatest, AtGreatest) = (value, 0);
            AtLeast += value == Least ? rows : 0;
            AtGreatest += value == Greatest ? rows : 0;
            Size += rows * Math.Abs(value);
            Count += rows;
        }
    }
}
