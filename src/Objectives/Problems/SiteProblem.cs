using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Problems;

/// <summary>Builds the nodes of a process that has only their data. All that depends on other nodes' rows is gathered from their processes.</summary>
internal static class SiteProblem
{
    /// <summary>The topic of the set-up in which sites tell what standardises the features of a formula.</summary>
    public const string TermsTopic = "means and squares of terms";

    private const string UnmeasuredTest =
        "problem.test: a file is not measured where sites have their own data; use a share, or 'gossip score'";

    /// <summary>The files of the own nodes, where those of other nodes are not here, or are left to other replicas; else null.</summary>
    public static DataSource? OwnFiles(ProblemOptions options)
    {
        if (options is not { Sites: { } sites, Loss: not "quadratic" })
            return null;
        DataSource source = options.Find();
        if (sites.IsInvited)
            return source with { PerNode = true };
        // A member of a pool that was given the arrays of all nodes sets up like those that have only some.
        bool areGiven = sites.NodesMove && options.Table.Given is not null;
        if (source.PerNode && source.Files.Count == options.Nodes && sites.IsReplica && (areGiven || CanBeReadApart(options, source)))
            return source with { Files = [.. sites.Own.Select(node => source.Files[node])] };
        if (!source.PerNode || !(source.Files.Count < options.Nodes))
            return null;
        bool areNumbered = source.Sites.Any(name => name.Any(char.IsAsciiDigit));
        return !areNumbered && source.Files.Count == sites.Own.Count ? source : source.Of(sites.Own);
    }

    /// <summary>Reads one of a site's files, and refuses what only a process with all files could prepare.</summary>
    public static RawData Read(ProblemOptions options, string file, ReadOptions? reading)
    {
        if (options.IsPrivate && DataFile.IsSparse(file))
            throw InputException.At(file, "a sparse file", "a table with all its columns: with privacy, a site cannot tell its width");
        if (options.Table.Missing == MissingValues.Median)
            throw InputException.At("problem.missing", "'median'", "mean, indicator or drop: a median needs the rows of all sites");
        if (options.ClientColumn is { } column)
            throw InputException.At("problem.client-column", $"'{column}'", "none: each site has its own file");
        return FileGroup.Read([file], options.Table, reading, [])[0];
    }

    /// <summary>The own tables, prepared as if the tables of all sites had been read together.</summary>
    public static PreparedTables Tables(ProblemOptions options, DataSource mine, ReadOptions? reading)
    {
        ISites sites = options.Sites!;
        Dictionary<int, string> files = sites.Own.Zip(mine.Files).ToDictionary();
        reading?.Admit?.Invoke(mine.Files);
        options = options with { Table = options.Table with { LeastAtSite = sites.LeastRows } };
        IReadOnlyList<NodeShare<SiteColumns>> shares = sites.Gather(
            SiteColumns.Topic,
            node => options.Kept.Of("columns", node, () => SiteColumns.WithTypes(Read(options, files[node], reading), options)),
            SiteColumns.Misfits
        );
        SiteColumns columns = shares[0].Value;
        options = options with { Table = SiteColumns.Agreed([.. shares.Select(share => share.Value)], options.Table) };
        Dictionary<int, SiteRows> own = (options.IsPrivate ? [] : files).ToDictionary(
            file => file.Key,
            file => options.Kept.Of("sums of the rows", file.Key, () => SiteRows.Of(options, file.Value, file.Key, reading))
        );
        string outcome = columns.Targets is [var target] ? target : "of the labels";
        IReadOnlyList<NodeShare<SiteRows>> told = options.IsPrivate ? [] : GatherRows(SiteRows.Topic, options, own, files, Misfits);
        IReadOnlyList<NodeShare<SiteRows>> rows = options.IsPrivate ? [] : MaskedRows.WithTotal(told);
        string[] ofClasses = SiteClasses.Differences(SiteRows.ClassesOf(rows), outcome, options);
        TableSums? all = options.IsPrivate ? null : SiteRows.Together(rows, columns.Shape is not null);
        PreparedTables tables = Prepare(options with { Table = options.Table with { All = all } }, mine, sites.Own, reading);
        bool hasPlainTargets = columns.Targets.Count > 0 && options.Table.Formula is null;
        IEnumerable<string> eventless = rows.Where(site =>
                options.LossOfRow is CoxLoss && site.Value.Rows > 0 && !site.Value.Labels.Contains(tables.Features.Classes[1])
            )
            .Select(site => site.Site);
        FirstTable ownTable = FirstTable.Together(own.Values.Select(site => new FirstTable(site.Described!)));
        Models.FeatureMap features = SiteColumns.WithTypes(tables.Features, [.. shares.Select(share => share.Value)], options);
        tables = tables with
        {
            Features = hasPlainTargets ? features with { Targets = columns.Targets } : features,
            Described = SiteRows.FirstTables(rows),
            OwnFirstTable = ownTable,
            Notes =
            [
                .. options.Test is null ? [] : (string[])[UnmeasuredTest],
                .. told is [{ Value.Notes: { } noted }, ..] ? noted : Differences(SiteRows.FirstTables(told), sites.Own, ownTable),
                .. ofClasses,
                .. SiteDifferences.WithoutRows(rows.Where(site => site.Value.Rows == 0).Select(site => site.Site)),
                .. SiteDifferences.WithoutEvents(eventless),
                .. tables.Notes,
            ],
        };
        return tables;

        IEnumerable<(string Site, string Why)> Misfits(IReadOnlyList<NodeShare<SiteRows>> shares) =>
            [
                .. SiteRows.Misfits(shares),
                .. SiteClasses.Misfits(SiteRows.ClassesOf(shares), outcome, options),
                .. sites.IsMasked ? MaskedRows.Misfits(shares) : [],
            ];
    }

    /// <summary>What standardises the features of a formula. Sites can only make these once they know each other's levels.</summary>
    public static TableSums SumsOfTerms(ProblemOptions options, IReadOnlyList<Table> tables, IReadOnlyList<int> nodes)
    {
        Dictionary<int, Table> byNode = nodes.Zip(tables).ToDictionary();
        Dictionary<int, SiteRows> own = byNode.ToDictionary(node => node.Key, node => RowsOf(node.Value));
        Dictionary<int, string> files = byNode.ToDictionary(node => node.Key, node => node.Value.Source);
        return SiteRows.Together(MaskedRows.WithTotal(GatherRows(TermsTopic, options, own, files, SiteRows.Misfits)));

        // The tables are scaled already, and the sums of a set-up are not. A feature may have the name of the bias, which comes last.
        SiteRows RowsOf(Table table)
        {
            FeatureSums sums = FeatureSums.Of(table);
            IEnumerable<(int Index, string Item)> features = table.Columns.Index().DistinctBy(feature => feature.Item);
            return new(table.Rows, features.ToDictionary(each => each.Item, each => sums[each.Index].Scaled(0, options.Scale)), [], []);
        }
    }

    /// <summary>The own nodes' objectives, with μ and L of all nodes where these are needed.</summary>
    public static Problem Of(ProblemOptions options, DataSource mine, bool needsConstants, ReadOptions? reading)
    {
        ISites sites = options.Sites!;
        PreparedTables tables = Tables(options, mine, reading);
        return options.Part(tables, options.Loss!, options.L2 ?? 0, sites.Own, start: null, CurvatureOf);

        Curvature CurvatureOf(IObjective[] own)
        {
            if (options.Loss == ProblemOptions.Network)
                return new(options.Mu ?? own[0].Mu, options.L ?? own[0].L);
            double? known = options.Mu ?? options.AssumedMu(tables);
            if (!needsConstants)
                return new(known ?? double.NaN, options.L ?? double.NaN);
            double mu = known ?? sites.Min("mu", () => own.Min(f => f.Mu));
            double l = options.L ?? sites.Max("L", () => own.Max(f => f.L));
            return options is { Batch: not null, L: null } ? new(mu, l, () => own) { Sites = sites } : new(mu, l);
        }
    }

    /// <summary>Prepares the own tables with what is known of all rows. A private run knows nothing of them.</summary>
    public static PreparedTables Prepare(ProblemOptions options, DataSource mine, IReadOnlyList<int> own, ReadOptions? reading)
    {
        const string Why = "with privacy, nothing that is counted in a site's rows leaves it";
        if (options is { IsPrivate: true, CountsRows: true })
            throw InputException.At("clients.weights", "'samples'", $"uniform, or a list: {Why}");
        if (options is { IsPrivate: true, Table.Levels: null, Targets: Labels.Classes, Classes: null })
            throw InputException.At("problem.classes", "nothing", $"the number of classes: {Why}");
        return PreparedTables.Of(options, mine, options.LossOfRow, own, reading)
            ?? throw InputException.At(
                mine.Files[0],
                "a column of text",
                $"numbers for categories and labels: {Why}, not even their names"
            );
    }

    /// <summary>Whether processes that each read their own files build the same problem as one process that reads all files.</summary>
    private static bool CanBeReadApart(ProblemOptions options, DataSource all) =>
        options is { Loss: not null, Test: null, ClientColumn: null, IsPrivate: false, Sites.IsMasked: false }
        && options.Table.Missing != MissingValues.Median
        && all.Files.All(File.Exists)
        && !File.Exists(Path.Combine(all.Folder, ProblemFacts.FileName));

    /// <summary>Behind masks, a site can only hold its own means against the totals.</summary>
    private static List<string> Differences(NodeShare<FirstTable>[] told, IReadOnlyList<int> own, FirstTable mine) =>
        told is [{ Node: < 0 } total, .. var open]
            ? SiteDifferences.Notes(open, (open.First(site => own.Contains(site.Node)) with { Value = mine }, total.Value))
            : SiteDifferences.Notes(told);

    /// <summary>The totals of all rows, and then what each node has told beside its sums. A store may hold each node's sums.</summary>
    private static IReadOnlyList<NodeShare<SiteRows>> GatherRows(
        string topic,
        ProblemOptions options,
        Dictionary<int, SiteRows> rows,
        Dictionary<int, string> files,
        Func<IReadOnlyList<NodeShare<SiteRows>>, IEnumerable<(string Site, string Why)>> misfits
    )
    {
        ISites sites = options.Sites!;
        Dictionary<int, SiteRows> own = rows.ToDictionary(
            node => node.Key,
            node => node.Value.BoundTo(DataFile.Hash(files[node.Key], options.Table, sites.Hashes))
        );
        if (!sites.IsMasked)
            return sites.Gather(topic, node => own[node], misfits, IsOwn, kept: SiteRows.Kept);
        return sites.Gather(
            topic,
            node => MaskedRows.OpenPart(own[node]),
            misfits,
            IsOwn,
            (all, sum) => MaskedRows.Total([.. own.Values], [.. all.Select(share => share.Value)], sum)
        );

        bool IsOwn(NodeShare<SiteRows> stored) => own[stored.Node].AreDescribedBy(stored.Value);
    }
}
