using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The work between the stages that takes the rows of all nodes: it reads a file of test rows, compares the nodes, gives advice, and
/// splits one file over the nodes.
/// </summary>
/// <param name="options">The problem.</param>
/// <param name="source">Its files.</param>
/// <param name="loss">Its loss; null for a network.</param>
/// <param name="reading">Who looks on.</param>
internal sealed class WholeTables(ProblemOptions options, DataSource source, RowsLoss? loss, ReadOptions? reading)
{
    /// <summary>Among more nodes, some differ by chance. Only a fit compares them, since it describes them anyway.</summary>
    private const int MostCompared = 100;

    private NodeShare<FirstTable>[] _described = [];
    private List<string> _differences = [];
    private FileGrams? _grams;
    private uint? _hash;
    private bool _advises;

    private bool IsOneFile => !source.PerNode && options.ClientColumn is null;

    private bool Describes => reading?.Describes != false;

    private bool HasCoordinates => loss is NonlinearLoss { HasCoordinates: true };

    /// <summary>Reads all files, with that of the test rows.</summary>
    public TableSet Read(ColumnOptions columns)
    {
        DataSource? test = options.Test is { } file ? DataSource.Find(UserPath.Combine(options.Folder, file), columns) : null;
        TableSet read = OwnRows.TryRead(options, source, test, columns, reading) ?? TableSet.Read(source, test, columns, reading);
        // All advice would read rows.
        _advises = reading?.Advises != false && read.Tables[0].InFile is null;
        return read;
    }

    /// <summary>Gives each file or client its node.</summary>
    public void FindNodes(FeatureFit fit)
    {
        if (!IsOneFile)
            options.CheckNodes(fit.Tables.Count, source.PerNode ? "files" : "clients", CureOfCount());
        if (options.NodeNames is not { } nodes)
            return;
        if (options.ClientColumn is not null)
            fit.Tables = AtNodes(fit.Tables, nodes);
        if (!source.PerNode || nodes.Count != source.Files.Count || source.Sites[0] == nodes[0])
            return;
        string first = Path.GetRelativePath(source.Folder, source.Files[0]);
        if (!Path.GetFileName(first).StartsWith($"{nodes[0]}.", StringComparison.Ordinal))
            fit.Notes.Add(
                $"data files are not named like the nodes of the graph, so nodes get them in their order: {first} goes to {nodes[0]}"
            );
    }

    /// <summary>Describes the nodes' training rows with their gaps, and notes how they differ.</summary>
    public void Compare(FeatureFit fit)
    {
        // Rows that are held out before one file is split belong to no node.
        if (IsOneFile)
            fit.Test?.Keys = fit.Test.Keys with { Nodes = null };
        else if (options.HasLabels && fit.Tables[0].Outputs == 1)
            fit.Notes.AddRange(CompareClasses(fit.Tables));
        if (fit.Tables[0].Keys.Clusters is not null && options.ClientColumn is not null)
            RequireWholeClusters(fit.Tables);
        bool compares = _advises && fit.Tables.Count is > 1 and <= MostCompared && !options.IsPrivate && !HasCoordinates;
        if (!compares && !(options.Table.IsOfFit && (Describes || !IsOneFile || loss is CoxLoss)))
            return;
        ProblemOptions asFit = options with { Table = options.Table with { IsOfFit = true } };
        NodeShare<FirstTable>[] described = BySite(fit.Tables, table => FirstTable.Of(table, fit.Read.Categories, asFit));
        _described = options.Table.IsOfFit ? described : [];
        _differences = SiteDifferences.Notes(described);
        fit.Notes.AddRange(_differences);
    }

    /// <summary>Looks at the rows with their final labels. False where rows that were to stay in their file must be read whole.</summary>
    public bool TryInspect(FeatureFit fit, LossTargets targets)
    {
        IReadOnlyList<Table> tables = fit.Tables;
        fit.Notes.AddRange(SiteDifferences.WithoutRows(SitesWhere(rows => rows.Rows == 0)));
        if (loss is CoxLoss)
            fit.Notes.AddRange(SiteDifferences.WithoutEvents(SitesWhere(rows => rows.Rows > 0 && rows.Targets.Max() < 1)));
        if (tables[0].InFile is not null)
        {
            // A split by labels now gives the rows that the nodes will have.
            _grams = OwnRows.Survey(options, tables, IsOneFile ? Parts(tables[0]) : tables, fit.Test, fit.Notes, reading);
            if (_grams is null)
                return false;
        }
        if (_advises)
            fit.Notes.AddRange(ColumnDoubts.Note(tables, targets.Names.Count > 0, options.Standardise, options.Unfitted));
        if (Describes && !options.Needs.HasFlag(RowNeeds.L) && tables[0] is { Sparse: null, Width: > 0 })
            _hash = RowsHash.Of(tables);
        return true;

        IEnumerable<string> SitesWhere(Func<Table, bool> holds) =>
            _described.Where(site => holds(tables[site.Node])).Select(site => site.Site);
    }

    /// <summary>Gives advice on the prepared rows.</summary>
    public void Advise(FeatureFit fit, LossTargets targets)
    {
        if (options is { Bias: true, FreeIntercept: false } && loss is { FollowsShifts: true })
        {
            bool isStartFar = _advises && options is { StartsAtMean: false, IsPrivate: false, Table.IsOfFit: false };
            fit.Notes.AddRange(Intercept.OfFarTargets(fit.Tables, options.Standardise && loss.IsCurved ? options.L2 ?? 0 : 0, isStartFar));
        }
        if (_advises && !options.Bias && loss is not (null or NonlinearLoss or CoxLoss))
            fit.Notes.AddRange(Intercept.Note(fit.Tables, loss.Labels, targets.Count));
        if (_advises && options is { Standardise: false, Gates: null, Table.IsOfFit: false } && !HasCoordinates)
            fit.Notes.AddRange(Sizes.Note(fit.Tables));
    }

    /// <summary>Splits the rows of one file over the nodes. A split goes by the targets as the file has them.</summary>
    public void Split(FeatureFit fit)
    {
        if (!IsOneFile)
            return;
        Table table = fit.Tables[0];
        // Each node is a stratum of Cox's model, and strata that were dealt at random would change its answer.
        fit.Tables =
            loss is CoxLoss ? [table, .. Enumerable.Range(1, (options.Nodes ?? 1) - 1).Select(_ => table.Part([]))]
            : options.Table.Cluster is not null ? ByClusters(table, options.Nodes!.Value)
            : Parts(table);
    }

    /// <summary>The prepared tables with all that was found here. Sites agree on the types and the spelling of columns instead.</summary>
    public PreparedTables Complete(PreparedTables tables, TableSet read)
    {
        _grams?.Offer(tables.Nodes.Select(table => table.InFile!));
        return tables with
        {
            Features = tables.Features.With(read.Spelling) with { Kinds = read.Kinds, HashOfRows = _hash },
            Described = _described,
            Differences = _differences,
            PooledGram = _grams is null ? null : PooledBy(_grams, tables.Nodes[0].InFile!),
        };

        static Func<double[]> PooledBy(FileGrams grams, RowsInFile rows) => () => grams.Pooled(rows);
    }

    private IReadOnlyList<Table> Parts(Table table) =>
        options.Split.Parts(
            table,
            options.Nodes ?? throw new ArgumentException("splitting one file requires the number of nodes"),
            options.Seed
        );

    /// <summary>The end of the refusal of too few files for the nodes.</summary>
    private string CureOfCount() =>
        (source.TestFiles.Count > 0 ? $"; the test rows of {PreparedTables.NamesOf(source.TestFiles)} go to no node" : "")
        + (source is { PerNode: true, Files: [var only] } ? $"; to split one file, let problem.data name {Path.GetFileName(only)}" : "");

    private NodeShare<T>[] BySite<T>(IReadOnlyList<Table> tables, Func<Table, T> valueOf)
    {
        IReadOnlyList<string> files = source.Sites;
        return [.. tables.Select((table, k) => new NodeShare<T>(table.Owner ?? files[k], k, valueOf(table)))];
    }

    /// <summary>Refuses sites that code the outcome differently, and returns the note on lesser differences.</summary>
    private string[] CompareClasses(IReadOnlyList<Table> tables)
    {
        string column = tables[0].TargetNames is [var name] ? name : "of the labels";
        NodeShare<SiteClasses>[] sites = BySite(tables, table => SiteClasses.Of(table, options));
        if (SiteClasses.Misfits(sites, column, options).FirstOrDefault().Why is { } why)
            throw new InputException(why);
        return SiteClasses.Differences(sites, column, options);
    }

    /// <summary>Refuses a cluster with rows of several clients, since a node sums the scores of a cluster.</summary>
    private void RequireWholeClusters(IReadOnlyList<Table> clients)
    {
        int cut = clients
            .SelectMany(table => table.Keys.Clusters!.Where((_, row) => table.Keys.Lacking?[row] is null).Distinct())
            .CountBy(key => key)
            .Count(cluster => cluster.Value > 1);
        if (cut == 0)
            return;
        string client = options.ClientColumn!;
        string found = $"{cut} clusters of '{options.Table.Cluster}' with rows in several values of the client column '{client}'";
        string instead =
            loss is CoxLoss
                ? $"write strata({client}) in problem.formula instead of problem.client-column"
                : "leave problem.client-column out";
        throw InputException.At(clients[0].Source, found, $"whole clusters; {instead}, or give the clusters of each client their own ids");
    }

    /// <summary>Deals whole clusters to the nodes in turn, since a node sums the scores of a cluster.</summary>
    private static Table[] ByClusters(Table table, int nodes)
    {
        int[][] clusters = [.. Enumerable.Range(0, table.Rows).GroupBy(row => table.Keys.Clusters![row], (_, rows) => rows.ToArray())];
        if (clusters.Length < nodes)
            throw InputException.At(table.Source, $"{clusters.Length} clusters", $"at least {nodes}, one for each node");
        return [.. clusters.Index().GroupBy(each => each.Index % nodes, (_, own) => table.Part([.. own.SelectMany(each => each.Item)]))];
    }

    /// <summary>The clients' tables in the order of the nodes that have their names; in their own where no node has one.</summary>
    private static IReadOnlyList<Table> AtNodes(IReadOnlyList<Table> tables, IReadOnlyList<string> nodes)
    {
        Dictionary<string, Table> clients = tables.ToDictionary(table => table.Owner!, StringComparer.Ordinal);
        if (!nodes.Any(clients.ContainsKey))
            return tables;
        if (nodes.FirstOrDefault(node => !clients.ContainsKey(node)) is not { } missing)
            return [.. nodes.Select(node => clients[node])];
        string expected = $"clients with the names of the graph's nodes{Nearest.Hint(missing, clients.Keys)}";
        throw InputException.At(tables[0].Source, $"no rows of node {missing}", expected);
    }
}
