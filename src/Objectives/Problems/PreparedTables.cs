using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>The rows of every node, ready for objectives.</summary>
/// <param name="Nodes">A table for each node.</param>
/// <param name="Test">Rows that no node learns from; null where there are none.</param>
/// <param name="Classes">How many classes the targets are, or how many numbers of a row where these may be several; 0 for one.</param>
/// <param name="Features">How features and classes came from the files' columns.</param>
/// <param name="Notes">What a user should know about the data, a sentence each.</param>
internal sealed record PreparedTables(
    IReadOnlyList<Table> Nodes, Table? Test, int Classes, FeatureMap Features, IReadOnlyList<string> Notes)
{
    /// <summary>The notes on sites whose columns seem to mean something else.</summary>
    internal IReadOnlyList<string> Differences { get; init; } = [];

    /// <summary>Gives the sums of all nodes: of the columns, or of a formula's standardised terms.</summary>
    internal Merge Merge { get; private init; } = Merge.Alone;

    /// <summary>How many rows a node has on average, over all nodes.</summary>
    internal double MeanRows { get; private init; }

    /// <summary>Gives the lower triangle of the nodes' weighted Gram matrix, where their rows stay in their files; else null.</summary>
    internal Func<double[]>? PooledGram { get; init; }

    /// <summary>The <see cref="TargetSums"/> of all nodes' rows, as the files have them; null where no intercept needs them.</summary>
    internal IReadOnlyDictionary<string, ColumnSums>? Targets { get; private init; }

    /// <summary>Whether all rows come from one file, so that every process of the run reads them all.</summary>
    internal bool AreOfOneFile { get; private init; }

    /// <summary>The sums of a fit's first table, by site; one share stands for all where sites have added them up. Empty where there are none.</summary>
    internal IReadOnlyList<NodeShare<FirstTable>> Described { get; init; } = [];

    /// <summary>Those of this site's own rows; null where all rows are here.</summary>
    internal FirstTable? OwnFirstTable { get; init; }

    /// <summary>
    /// Reads and prepares what the options of a problem say, for <paramref name="loss"/>, or for a network where it is null. Null where only the
    /// files of some nodes are read, which are <paramref name="own"/>, and what texts or gaps in them mean depends on the others.
    /// </summary>
    internal static PreparedTables? Of(ProblemOptions options, DataSource source, RowsLoss? loss, IReadOnlyList<int>? own, ReadOptions? reading)
    {
        try
        {
            // Members sum the terms of a formula for all their nodes at once.
            if (options.Kept.IsNone || (own is not null && options is { Table.Formula: not null, Standardise: true }))
                return Prepare(options, source, loss, own, reading);
            return own is null
                ? KeptTables.OfAll(options, watching => Prepare(options, source, loss, own, watching)!, reading)
                : KeptTables.OfOwn(options.Kept, source, own, (files, nodes) => Prepare(options, files, loss, nodes, reading));
        }
        catch (InputException mistake) when (ExcelFile.WithOtherSheets(mistake, source.Files[0], options.Table) is { } fuller)
        {
            throw fuller;
        }
    }

    /// <summary>Some files, for a message.</summary>
    internal static string NamesOf(IReadOnlyList<string> files) => WordList.Of([.. files.Select(file => Path.GetFileName(file))], 3);

    private static PreparedTables? Prepare(
        ProblemOptions options, DataSource source, RowsLoss? loss, IReadOnlyList<int>? own, ReadOptions? reading)
    {
        ColumnOptions columns = ColumnsOf(options, source, loss);
        Merge merge = new(HasAllRows: own is null, columns.All) { AskForTerms = terms => SiteProblem.SumsOfTerms(options, terms, own!) };
        WholeTables? whole = merge.HasAllRows ? new(options, source, loss, reading) : null;
        FeatureFit fit = new(whole?.Read(columns) ?? TableSet.Read(source, null, columns, reading), columns, merge);
        if (fit.Read.NeedsAll && !merge.KnowsAll)
            return null;
        SuitLoss(fit, loss, options);
        if (source.TestFiles.Count > 0)
            fit.Notes.Add($"{NamesOf(source.TestFiles)} is for the test, and not trained on");
        whole?.FindNodes(fit);
        if (options.TestShare is { } share)
            (fit.Tables, fit.Test) = HeldOut.Of(fit.Tables, share, options.Seed, own);
        whole?.Compare(fit);

        fit.MakeFeatures();
        IReadOnlyDictionary<string, ColumnSums>? ofTargets = options.SumsTargets ? merge.OfTargets(fit.Tables, options.HasLabels) : null;
        LossTargets targets = LossTargets.Of(fit, loss, options);
        if (whole?.TryInspect(fit, targets) == false)
            return Prepare(options with { Needs = options.Needs | RowNeeds.Rows }, source, loss, own, reading);
        FeatureMap features = FitFeatures(fit, options, targets, ofTargets);

        fit.Change(features.Widen);
        whole?.Advise(fit, targets);
        whole?.Split(fit);
        fit.Change(table => table.WithTargetsLess(features.TargetShifts));
        bool hasNotes = whole is not null || (options.Sites is not null && merge.KnowsAll);
        PreparedTables tables = new(fit.Tables, fit.Test, targets.Count, features, hasNotes ? fit.Notes : [])
        {
            Merge = fit.Merge,
            MeanRows = merge.MeanRowsOf(fit.Tables),
            Targets = ofTargets,
            AreOfOneFile = merge.HasAllRows && !source.PerNode,
        };
        if (options.ChooseL2 is { } choose)
            tables = tables with { Features = features with { ChosenL2 = choose(options, tables, fit.Weight) } };
        return whole?.Complete(tables, fit.Read) ?? tables;
    }

    private static ColumnOptions ColumnsOf(ProblemOptions options, DataSource source, RowsLoss? loss)
    {
        if (source.PerNode && options.ClientColumn is { } column)
            throw InputException.At(source.Folder, $"several files with the client column '{column}'", "one file");
        bool hasClasses = (loss?.Labels ?? options.OfModel) is Labels.Classes or Labels.Signs;
        return options.Table with { HasClasses = hasClasses, HasAmounts = !hasClasses };
    }

    private static void SuitLoss(FeatureFit fit, RowsLoss? loss, ProblemOptions options)
    {
        if (loss is NonlinearLoss { HasCoordinates: true })
            RequireCoordinates(fit.Read, options);
        // Networks, gates and attacks fill the rows.
        if (loss is null or NonlinearLoss || options.Gates is not null || options.Perturbation is not null)
            foreach (Table table in fit.WithTest) table.MakeDense();
    }

    /// <summary>Scales the rows, and returns their map. They still lack its gates, its bias and its shifts of the targets.</summary>
    private static FeatureMap FitFeatures(
        FeatureFit fit, ProblemOptions options, LossTargets targets, IReadOnlyDictionary<string, ColumnSums>? ofTargets)
    {
        // Means would reveal private rows.
        if (!options.IsPrivate)
            fit.FindSpareFills(options.Unfitted);
        FeatureMap features = fit.Scale(options.Scale, options.Standardise, options.Given, options.Unfitted) with
        {
            HasBias = options.Bias,
            Classes = targets.Names,
            TargetShifts = options is { FreeIntercept: true, Targets: not Labels.Counts } ? TargetSums.Means(ofTargets) : [],
        };
        if (options.Gates is not { } count)
            return features;
        Capacity.Require(fit.WithTest.Sum(table => (long)table.Rows), (count + 1L) * features.Width, "problem.features.gates");
        if (options is { Standardise: false, Given: null })
            fit.Notes.Add("gates divide the rows near 0: problem.standardise: true puts 0 in the middle of the rows");
        double[][] gates = options.GateDirections is { } directions
            ? Gates.Read(Path.Combine(options.Folder, directions), count, features.Width)
            : Gates.Draw(count, features.Width, options.Seed);
        return features with { Gates = gates };
    }

    /// <summary>A model of coordinates has no model.json that could say how its features were made, so they must be the file's own numbers.</summary>
    private static void RequireCoordinates(TableSet read, ProblemOptions options)
    {
        if (read.Categories.Keys.FirstOrDefault() is { } column)
            throw InputException.At(read.Tables[0].Source, $"texts in column '{column}'", "coordinates: problem.drop leaves a column out, and problem.dates: days reads dates");
        string? key = options switch
        {
            { Standardise: true } => "standardise",
            { Given: not null } => "means and problem.deviations",
            { Scale: not 1 } => "scale",
            { Bias: true } => "bias",
            { Gates: not null } => "features",
            _ => null,
        };
        if (key is not null) throw InputException.At($"problem.{key}", "a change of the features", "none: this loss takes coordinates as they are");
    }
}
