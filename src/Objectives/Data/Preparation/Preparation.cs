using Gossip.Core;
using Gossip.Objectives.Data.Tables;

namespace Gossip.Objectives.Data.Preparation;

/// <summary>What is done to data before it is given to nodes; always over all rows of all files together.</summary>
internal static class Preparation
{
    /// <summary>
    /// Gives every feature mean 0 and standard deviation 1, in place; a constant feature becomes 0, which is
    /// noted. Rows of <paramref name="test"/> are shifted and scaled alike, but do not count.
    /// </summary>
    public static Standardisation Standardise(IReadOnlyList<Table> tables, Table? test, IReadOnlyList<string>? unfitted = null)
    {
        IReadOnlyList<Table> all = test is null ? tables : [.. tables, test];
        if (tables[0].Sparse is not null) return Standardise(all, SparseScaling.Uncentred(SparseScaling.MomentsOf(tables), tables[0]));
        (double[] means, double[] factors) = DenseScaling.Of(tables);
        // weights and offsets get their values back
        double[] noted = unfitted is [_, ..] ? [.. factors.Select((factor, k) => unfitted.Contains(tables[0].Columns[k]) ? 1 : factor)] : factors;
        return Standardise(all, new Standardisation(means, factors, ConstantsNote(tables[0].Columns, noted)));
    }

    /// <summary>One sentence for all features whose factor is 0, if there are any.</summary>
    public static IReadOnlyList<string> ConstantsNote(IReadOnlyList<string> features, double[] factors)
    {
        const int Named = 5;
        int count = factors.Count(factor => factor == 0);
        string first = string.Join(", ", Enumerable.Range(0, factors.Length).Where(k => factors[k] == 0).Take(Named).Select(k => $"'{features[k]}'"));
        return count == 0 ? []
            : count == 1 ? [$"feature {first} is the same in all rows and becomes 0 when standardised"]
            : [FormattableString.Invariant($"{count:N0} features are the same in all rows and become 0 when standardised: {first}{(count > Named ? ", …" : "")}")];
    }

    /// <summary>The same by moments that are known already.</summary>
    public static Standardisation Standardise(IReadOnlyList<Table> tables, Standardisation known)
    {
        foreach (Table table in tables)
            if (!SparseScaling.TryApply(table, known.Means, known.Factors)) DenseScaling.Apply(table, known.Means, known.Factors);
        return known;
    }

    /// <summary>Divides every feature by a number, in place.</summary>
    public static void Divide(IReadOnlyList<Table> tables, double by)
    {
        foreach (Table table in tables) table.Divide(by);
    }

    /// <summary>A table that is not used any more, with one more feature, always 1.</summary>
    public static Table WithBias(Table table) =>
        table.Sparse is { } sparse ? table.With(new NamesWithLast(table.Columns, "bias"), sparse.WithColumn(1)) : table.Extended([.. table.Columns, "bias"], 1);

    /// <summary>
    /// Makes targets what a loss wants, in place; returns how many classes they are, or how many numbers of a row where these may be several, 0
    /// for one, and the labels of the classes.
    /// </summary>
    /// <param name="tables">All rows, or those of some nodes.</param>
    /// <param name="labels">What the loss wants.</param>
    /// <param name="notes">Gets what could be meant otherwise.</param>
    /// <param name="given">The number of classes where it is said.</param>
    /// <param name="positive">The positive class of two where it is said.</param>
    /// <param name="isWhole">Whether all labels are known.</param>
    /// <param name="sums">What is known of other nodes' rows.</param>
    /// <param name="areDeclared">Whether no row may decide the labels.</param>
    public static (int Count, IReadOnlyList<string> Names) Classes(
        IReadOnlyList<Table> tables, Labels labels, List<string> notes,
        int? given = null, string? positive = null, bool isWhole = true, AllSums? sums = null, bool areDeclared = false)
    {
        if (labels != Labels.Vectors && tables.FirstOrDefault(table => table.Outputs > 1) is { } several)
            throw InputException.At(several.Source, $"{several.Outputs} columns of targets", $"one, or problem.loss: {string.Join(" or ", RowsLoss.Several)}");
        if (labels == Labels.Classes)
        {
            IReadOnlyList<string> names = Known().ToClasses(given);
            return (names.Count, names);
        }
        if (labels == Labels.Signs) return (2, Known().ToSigns(positive));
        if (tables[0].Texts is { } texts)
        {
            string? name = tables[0].TargetNames is [var only] ? only : null;
            string losses = texts.Count == 2 ? "logistic or softmax" : "softmax";
            string expected = $"numbers; problem.loss: {losses} predicts classes, problem.target selects another column";
            string found = $"'{texts[0]}' as a target{(name is null ? "" : $" in column {name}")}";
            throw InputException.At(tables[0].Source, found, expected).In(name);
        }
        if (labels == Labels.Vectors) return (tables[0].Outputs, []);
        if (labels == Labels.Counts)
            foreach (Table table in tables)
                for (int r = 0; r < table.Rows; r++)
                    if (table.Targets[r] < 0) throw InputException.At(table.Place(r), $"{table.Targets[r]}", "0 or more: a count");
        return (0, []);

        ClassLabels Known() => areDeclared ? ClassLabels.Declared(tables, labels, given, notes) : new(tables, isWhole, notes, sums);
    }
}
