using Gossip.Core;
using Gossip.Data.Preparation;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Problems;

/// <summary>The targets as a loss takes them. Finding them changes the tables in place.</summary>
/// <param name="Count">The number of classes, or of a row's numbers where these may be several; 0 for one number.</param>
/// <param name="Names">The labels of the classes.</param>
internal sealed record LossTargets(int Count, IReadOnlyList<string> Names)
{
    /// <summary>The targets of a problem; <paramref name="loss"/> is null for a network.</summary>
    public static LossTargets Of(FeatureFit fit, RowsLoss? loss, ProblemOptions options)
    {
        Labels labels = loss?.Labels ?? options.OfModel;
        string? positive = fit.Options.Positive;
        if (positive is null && fit.Options.AdmitsProportions && LabelsOf(fit).FromProportions() is { } ofProportions)
            return new(2, ofProportions);
        if (positive is null && loss is CoxLoss && LabelsOf(fit).AreOnes)
            return new(2, ["0", "1"]);
        if (options is { Test: not null, Classes: null } && fit.Test is not null && labels is Labels.Classes or Labels.Signs)
            ClassLabels.RequireKnown(fit.Test, fit.Tables);
        if (loss is CoxLoss && fit.Tables[0].Outputs == 1)
            return new(2, LabelsOf(fit).ToEvents(positive));
        if (positive is null && loss is LogisticLoss && fit.Options.IsOfFit)
            LabelsOf(fit).RefuseProportions();
        return Of(fit, labels, options.Classes);
    }

    /// <summary>Targets of a kind; <paramref name="classes"/> is their number where it is given.</summary>
    public static LossTargets Of(FeatureFit fit, Labels labels, int? classes = null)
    {
        IReadOnlyList<Table> tables = fit.WithTest;
        if (labels != Labels.Vectors && tables.FirstOrDefault(table => table.Outputs > 1) is { } several)
        {
            string expected = $"one, or problem.loss: {string.Join(" or ", RowsLoss.Several)}";
            throw InputException.At(several.Source, $"{several.Outputs} columns of targets", expected);
        }
        if (labels is not (Labels.Classes or Labels.Signs))
        {
            RequireNumbers(tables, labels);
            return new(labels == Labels.Vectors ? tables[0].Outputs : 0, []);
        }
        ClassLabels known = fit.Options.Levels is null ? LabelsOf(fit) : ClassLabels.Declared(tables, labels, classes, fit.RoutineNotes);
        IReadOnlyList<string> names = labels == Labels.Signs ? known.ToSigns(fit.Options.Positive) : known.ToClasses(classes);
        return new(names.Count, names);
    }

    private static ClassLabels LabelsOf(FeatureFit fit) => new(fit.WithTest, fit.Merge.KnowsAll, fit.RoutineNotes, fit.Merge.Told);

    private static void RequireNumbers(IReadOnlyList<Table> tables, Labels labels)
    {
        if (tables[0].Texts is { } texts)
        {
            string? name = tables[0].TargetNames is [var only] ? only : null;
            string losses = texts.Count == 2 ? "logistic or softmax" : "softmax";
            string expected = $"numbers; problem.loss: {losses} predicts classes, problem.target selects another column";
            string found = $"'{texts[0]}' as a target{(name is null ? "" : $" in column {name}")}";
            throw InputException.At(tables[0].Source, found, expected).In(name);
        }
        foreach (Table table in labels == Labels.Counts ? tables : [])
            if (Array.FindIndex(table.Targets, count => count < 0) is >= 0 and var row)
                throw InputException.At(table.Place(row), $"{table.Targets[row]}", "0 or more: a count");
    }
}
