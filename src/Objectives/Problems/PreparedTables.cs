using Gossip.Core;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Data.Preparation;
using Gossip.Objectives.Data.Tables;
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
    /// <summary>Among more nodes, some differ by chance. Only a fit compares them, since it describes them anyway.</summary>
    private const int MostCompared = 100;

    /// <summary>The notes on sites whose columns seem to mean something else.</summary>
    internal IReadOnlyList<string> Differences { get; private init; } = [];

    /// <summary>How many rows a node has on average, over all nodes.</summary>
    internal double MeanRows { get; private init; }

    /// <summary>The <see cref="TargetSums"/> of all nodes' rows, as the files have them; null where no intercept needs them.</summary>
    internal IReadOnlyDictionary<string, ColumnSums>? Targets { get; private init; }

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
                ? KeptTables.OfAll(options, () => Prepare(options, source, loss, own, reading)!, reading)
                : KeptTables.OfOwn(options.Kept, source, own, (files, nodes) => Prepare(options, files, loss, nodes, reading));
        }
        catch (InputException mistake) when (ExcelFile.WithOtherSheets(mistake, source.Files[0], options.Table) is { } fuller)
        {
            throw fuller;
        }
    }

    private static PreparedTables? Prepare(ProblemOptions options, DataSource source, RowsLoss? loss, IReadOnlyList<int>? own, ReadOptions? reading)
    {
        Labels labels = loss?.Labels ?? options.OfModel;
        bool hasClasses = labels is Labels.Classes or Labels.Signs;
        ColumnOptions columns = options.Table with { HasClasses = hasClasses, HasAmounts = !hasClasses };
        if (source.PerNode && columns.ClientColumn is { } column) throw InputException.At(source.Folder, $"several files with the client column '{column}'", "one file");
        bool isAll = own is null, advises = isAll && reading?.Advises != false, isOneFile = !source.PerNode && columns.ClientColumn is null;
        DataSource? ofTest = options.Test is { } file && isAll ? DataSource.Find(UserPath.Combine(options.Folder, file), columns) : null;
        TableSet read = (isAll ? OwnRows.TryRead(options, source, ofTest, columns, reading) : null)
            ?? TableSet.Read(source, ofTest, columns, reading);
        AllSums? sums = columns.All;
        if (!isAll && read.NeedsAll && sums is null) return null;
        bool hasCoordinates = loss is NonlinearLoss { HasCoordinates: true };
        if (hasCoordinates) RequireCoordinates(read, options);
        (IReadOnlyList<Table> tables, Table? test) = (read.Tables, read.Test);
        // networks, gates and attacks fill the rows
        if (loss is null or NonlinearLoss || options.Gates is not null || options.Perturbation is not null)
            foreach (Table table in test is null ? tables : [.. tables, test]) table.MakeDense();
        if (!isOneFile && isAll) options.CheckNodes(tables.Count, source.PerNode ? "files" : "clients", CureOfCount(source));
        List<string> notes = [.. read.Notes];
        if (source.TestFiles.Count > 0)
            notes.Add($"{NamesOf(source.TestFiles)} is for the test, and not trained on");
        if (source.PerNode && isAll && options.NodeNames is { } named && named.Count == source.Files.Count && source.Sites[0] != named[0] && !Path.GetFileName(source.Files[0]).StartsWith($"{named[0]}.", StringComparison.Ordinal))
            notes.Add($"data files are not named like the nodes of the graph, so nodes get them in their order: {Path.GetRelativePath(source.Folder, source.Files[0])} goes to {named[0]}");
        if (columns.ClientColumn is not null && options.NodeNames is { } nodes) tables = AtNodes(tables, nodes);
        if (options.TestShare is { } share) (tables, test) = HeldOut.Of(tables, share, options.Seed, own);
        // Rows that are held out before one file is split belong to no node.
        if (isOneFile) test?.Keys = test.Keys with { Nodes = null };
        // All advice would read rows.
        advises &= tables[0].InFile is null;
        if (isAll && !isOneFile && options.HasLabels) notes.AddRange(CompareClasses(tables, source, options));
        if (tables[0].Keys.Clusters is not null && columns.ClientColumn is not null) RequireWholeClusters(tables, columns, loss);
        NodeShare<FirstTable>[] described = isAll && columns.IsOfFit ? Describe(tables, source, read, options) : [];
        bool compares = advises && tables.Count is > 1 and <= MostCompared && !options.IsPrivate && !hasCoordinates;
        ProblemOptions asFit = options with { Table = columns with { IsOfFit = true } };
        NodeShare<FirstTable>[] compared = columns.IsOfFit || !compares ? described : Describe(tables, source, read, asFit);
        List<string> differences = SiteDifferences.Notes(compared);
        notes.AddRange(differences);
        IReadOnlyList<string> truths = read.Formula?.Truths ?? [];
        IReadOnlyDictionary<string, double> fills = Gaps.Fill(ref tables, ref test, columns.Missing, notes, sums, columns.AdmitsNoRows, truths);
        if (columns is { Missing: MissingValues.Mean or MissingValues.Median } and ({ IsOfFit: true } or { Formula: not null })) notes.AddRange(Gaps.NoteOfLevels(read.Categories, truths.Where(fills.ContainsKey)));
        IReadOnlyList<Table> filled = tables;
        ModelMatrix? matrix = read.Formula is { } formula ? ModelMatrix.Of(formula, tables, read.Categories, areAgreed: !isAll) with { Fills = fills } : null;
        if (matrix is not null) (tables, test) = ([.. tables.Select(matrix.Apply)], test is null ? null : matrix.Apply(test));
        IReadOnlyDictionary<string, ColumnSums>? targets = !options.SumsTargets ? null
            : sums is not null ? TargetSums.Together(sums.Targets)
            : isAll ? TargetSums.Together(tables.Select(table => TargetSums.Of(table, options.HasLabels))) : null;
        IReadOnlyList<Table> all = test is null ? tables : [.. tables, test];
        IReadOnlyList<string>? ofFit = columns.Positive is not null ? null
            : columns.AdmitsProportions ? new ClassLabels(all, true, notes, sums).FromProportions()
            : loss is CoxLoss && new ClassLabels(all, true, notes, sums).AreOnes ? ["0", "1"] : null;
        if (ofFit is null && options is { Test: not null, Classes: null } && test is not null && (labels is Labels.Classes or Labels.Signs)) ClassLabels.RequireKnown(test, tables);
        if (ofFit is null && loss is CoxLoss && tables[0].Outputs == 1) ofFit = new ClassLabels(all, isAll || sums is not null, notes, sums).ToEvents(columns.Positive);
        if (ofFit is null && loss is LogisticLoss && columns is { IsOfFit: true, Positive: null }) new ClassLabels(all, true, notes, sums).RefuseProportions();
        (int classes, IReadOnlyList<string> names) = ofFit is not null ? (2, ofFit) : Preparation.Classes(
            all, labels, notes, options.Classes, columns.Positive, isAll || sums is not null, sums, columns.Levels is not null);
        notes.AddRange(SiteDifferences.WithoutRows(described.Where(site => tables[site.Node].Rows == 0).Select(site => site.Site)));
        if (loss is CoxLoss) notes.AddRange(SiteDifferences.WithoutEvents(described.Where(site => tables[site.Node] is { Rows: > 0 } rows && rows.Targets.Max() < 1).Select(site => site.Site)));
        // The labels are final here, so a split by labels gives the rows that the nodes will have.
        FileGrams? grams = tables[0].InFile is null ? null
            : OwnRows.Survey(options, tables, isOneFile ? Parts() : tables, test, notes, reading);
        if (tables[0].InFile is not null && grams is null)
            return Prepare(options with { Needs = options.Needs | RowNeeds.Rows }, source, loss, own, reading);
        // Means would reveal private rows, and those of some nodes' rows would give each process another model.
        Dictionary<string, double> spare = options.IsPrivate || !isAll && sums is null ? [] : SpareFills.Of(filled, read, fills, columns);
        foreach (string unfitted in options.Unfitted) spare.Remove(unfitted);
        if (advises) notes.AddRange(ColumnDoubts.Note(tables, names.Count > 0, options.Standardise, options.Unfitted));
        bool maySpareL = isAll && !options.Needs.HasFlag(RowNeeds.L) && tables[0].Sparse is null;
        uint? hash = maySpareL && tables[0].Width > 0 ? RowsHash.Of(tables) : null;
        if (options.Scale != 1) Preparation.Divide(all, options.Scale);
        FeatureMap features = FeatureMap.Of(tables[0], options.Scale, null, options.Bias, names) with { Categories = read.Categories, Fills = fills, Reading = columns.ForNewRows(read.FirstIndex) };
        features = features.After(matrix) with { SpareFills = spare, HashOfRows = hash };
        // Sites may write their columns differently, and agree on the types.
        if (isAll) features = features.With(read.Spelling) with { Kinds = read.Kinds };
        if (matrix is not null && sums is not null && options is { Standardise: true, Given: null }) sums = SiteProblem.SumsOfTerms(options, tables, own!);
        Standardisation? standard = options.Given is { } given ? Preparation.Standardise(all, given.For(tables[0].Columns))
            : !options.Standardise ? null
            : sums is null ? Preparation.Standardise(tables, test, options.Unfitted)
            : Preparation.Standardise(all, SparseScaling.Uncentred(sums.Standard(features, options.Scale), tables[0]));
        notes.AddRange(standard?.Notes ?? []);
        if (standard is not null) features = features.With(standard, options.Scale);
        if (options is { Bias: true, FreeIntercept: false } && isAll && loss is { FollowsShifts: true })
        {
            bool isStartFar = advises && options is { StartsAtMean: false, IsPrivate: false } && !columns.IsOfFit;
            notes.AddRange(Intercept.OfFarTargets(tables, options.Standardise && loss.IsCurved ? options.L2 ?? 0 : 0, isStartFar));
        }
        if (options.Gates is { } gates)
        {
            Capacity.Require(all.Sum(table => (long)table.Rows), (gates + 1L) * features.Width, "problem.features.gates");
            features = features with { Gates = options.GateDirections is { } directions ? Gates.Read(Path.Combine(options.Folder, directions), gates, features.Width) : Gates.Draw(gates, features.Width, options.Seed) };
            if (standard is null) notes.Add("gates divide the rows near 0: problem.standardise: true puts 0 in the middle of the rows");
        }
        if (options.FreeIntercept) features = features with { TargetShifts = TargetSums.Means(targets) };
        (tables, test) = ([.. tables.Select(features.Widen)], test is null ? null : features.Widen(test));
        if (!options.Bias && loss is not (null or NonlinearLoss or CoxLoss) && advises) notes.AddRange(Intercept.Note(tables, labels, classes));
        if (!options.Standardise && options.Gates is null && !columns.IsOfFit && !hasCoordinates && advises) notes.AddRange(Sizes.Note(tables));
        // Each node is a stratum of Cox's model, and strata that were dealt at random would change its answer.
        if (isOneFile && loss is CoxLoss) tables = [tables[0], .. Enumerable.Range(1, (options.Nodes ?? 1) - 1).Select(_ => tables[0].Part([]))];
        else if (isOneFile && columns.Cluster is not null) tables = ByClusters(tables[0], options.Nodes!.Value);
        else if (isOneFile) tables = Parts();
        // A split goes by the targets as the file has them.
        (tables, test) = ([.. tables.Select(table => table.WithTargetsLess(features.TargetShifts))], test?.WithTargetsLess(features.TargetShifts));
        grams?.Offer(tables.Select(table => table.InFile!));
        return new(tables, test, classes, features, isAll || options.Sites is not null && sums is not null ? notes : [])
        {
            MeanRows = sums is null ? tables.Average(table => table.Rows) : (double)sums.Rows / sums.Nodes,
            Described = described,
            Differences = differences,
            Targets = targets,
            Sums = sums,
            PooledGram = grams is null ? null : PooledBy(grams, tables[0].InFile!),
        };

        IReadOnlyList<Table> Parts() => options.Split.Parts(
            tables[0], options.Nodes ?? throw new ArgumentException("splitting one file requires the number of nodes"), options.Seed);

        static Func<double[]> PooledBy(FileGrams grams, RowsInFile rows) => () => grams.Pooled(rows);
    }

    /// <summary>Gives the lower triangle of the nodes' weighted Gram matrix, where their rows stay in their files; else null.</summary>
    internal Func<double[]>? PooledGram { get; private init; }

    /// <summary>What other nodes have told of the columns, or of a formula's standardised terms; null where nothing was told.</summary>
    internal AllSums? Sums { get; private init; }

    /// <summary>The end of the refusal of too few files for the nodes.</summary>
    private static string CureOfCount(DataSource source) =>
        (source.TestFiles.Count > 0 ? $"; the test rows of {NamesOf(source.TestFiles)} go to no node" : "")
        + (source is { PerNode: true, Files: [var only] } ? $"; to split one file, let problem.data name {Path.GetFileName(only)}" : "");

    private static string NamesOf(IReadOnlyList<string> files) => WordList.Of([.. files.Select(file => Path.GetFileName(file))], 3);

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

    private static NodeShare<FirstTable>[] Describe(IReadOnlyList<Table> tables, DataSource source, TableSet read, ProblemOptions options)
    {
        IReadOnlyList<string> files = source.Sites;
        return [.. tables.Select((table, k) => new NodeShare<FirstTable>(table.Owner ?? files[k], k, FirstTable.Of(table, read.Categories, options)))];
    }

    /// <summary>Refuses sites that code the outcome differently, and returns the note on lesser differences.</summary>
    private static string[] CompareClasses(IReadOnlyList<Table> tables, DataSource source, ProblemOptions options)
    {
        if (tables[0].Outputs > 1) return [];
        (IReadOnlyList<string> files, string column) = (source.Sites, tables[0].TargetNames is [var name] ? name : "of the labels");
        NodeShare<SiteClasses>[] sites = [.. tables.Select((table, k) => new NodeShare<SiteClasses>(table.Owner ?? files[k], k, SiteClasses.Of(table, options)))];
        return SiteClasses.Misfits(sites, column, options).FirstOrDefault().Why is { } why ? throw new InputException(why) : SiteClasses.Differences(sites, column, options);
    }

    /// <summary>Refuses a cluster with rows of several clients, since a node sums the scores of a cluster.</summary>
    private static void RequireWholeClusters(IReadOnlyList<Table> clients, ColumnOptions columns, RowsLoss? loss)
    {
        int cut = clients.SelectMany(table => table.Keys.Clusters!.Where((_, row) => table.Keys.Lacking?[row] is null).Distinct()).CountBy(key => key).Count(cluster => cluster.Value > 1);
        if (cut == 0) return;
        string found = $"{cut} clusters of '{columns.Cluster}' with rows in several values of the client column '{columns.ClientColumn}'";
        string instead = loss is CoxLoss ? $"write strata({columns.ClientColumn}) in problem.formula instead of problem.client-column" : "leave problem.client-column out";
        string expected = $"whole clusters; {instead}, or give the clusters of each client their own ids";
        throw InputException.At(clients[0].Source, found, expected);
    }

    /// <summary>Deals whole clusters to the nodes in turn, since a node sums the scores of a cluster.</summary>
    private static Table[] ByClusters(Table table, int nodes)
    {
        int[][] clusters = [.. Enumerable.Range(0, table.Rows).GroupBy(row => table.Keys.Clusters![row], (_, rows) => rows.ToArray())];
        if (clusters.Length < nodes) throw InputException.At(table.Source, $"{clusters.Length} clusters", $"at least {nodes}, one for each node");
        return [.. clusters.Index().GroupBy(cluster => cluster.Index % nodes, (_, own) => table.Part([.. own.SelectMany(cluster => cluster.Item)]))];
    }

    /// <summary>The clients' tables in the order of the nodes that have their names; in their own where no node has one.</summary>
    private static IReadOnlyList<Table> AtNodes(IReadOnlyList<Table> tables, IReadOnlyList<string> nodes)
    {
        Dictionary<string, Table> clients = tables.ToDictionary(table => table.Owner!, StringComparer.Ordinal);
        if (!nodes.Any(clients.ContainsKey)) return tables;
        return nodes.FirstOrDefault(node => !clients.ContainsKey(node)) is { } missing
            ? throw InputException.At(tables[0].Source, $"no rows of node {missing}", $"clients with the names of the graph's nodes{Nearest.Hint(missing, clients.Keys)}")
            : [.. nodes.Select(node => clients[node])];
    }
}
