using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Formulas;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Families.Online;
using Gossip.Runs.Support;

namespace Gossip.Sites;

/// <summary>A site's own table before any connection: whether it can be read, what would leave the site, and what its guards say.</summary>
/// <param name="Columns">The columns that the study uses; null where a program reads the data.</param>
/// <param name="Rows">What the site tells of its rows; null for nothing.</param>
internal sealed record SiteTable(SiteColumns? Columns, SiteRows? Rows)
{
    /// <summary>Why the site must not connect; null where it may.</summary>
    public InputException? Refusal { get; private init; }

    /// <summary>Whether <see cref="Rows"/> are those of one possible node: the held-out rows depend on a node that is not known yet.</summary>
    private bool IsExample { get; init; }

    /// <summary>The table as each of several models takes it; empty for one model.</summary>
    private SiteTable[] Models { get; init; } = [];

    /// <summary>The groups of rows whose sums would leave, at each node that the site may get.</summary>
    private ModelGroups[] Groups { get; init; } = [];

    /// <summary>Reads and describes the table as the set-up will, and asks the guards.</summary>
    /// <exception cref="InputException">The table does not suit the experiment.</exception>
    public static SiteTable Describe(Experiment experiment, string name, string? data, SiteGuards guards, ReadOptions? reading)
    {
        SiteTable[] several = [.. experiment.EachModel.Select(model => OfModel(model, name, data, guards, reading))];
        SiteTable[] models = several.Length > 0 ? several : [OfModel(experiment, name, data, guards, reading)];
        if (models.FirstOrDefault(model => model.Refusal is not null) is { } refused)
            return refused;
        IEnumerable<string> few = Enumerable
            .Range(0, models.Min(model => model.Groups.Length))
            .SelectMany(node => new SmallGroups([.. models.Select(model => model.Groups[node])], guards.Least).Find());
        return new(models[0].Columns, models[0].Rows)
        {
            IsExample = models[0].IsExample,
            Models = [.. several.Select(model => model with { Groups = [] })],
            Refusal = guards.CheckGroups(few, data!),
        };
    }

    private static SiteTable OfModel(Experiment experiment, string name, string? data, SiteGuards guards, ReadOptions? reading)
    {
        if (SmallSteps(experiment, guards) is { } steps)
            return Refused(steps);
        if (MemberModel.TablesOf(experiment) is not { } options)
            return guards is { MinCount: null or 1, Columns: null } ? new(null, null) : Refused(Unguarded(guards));
        data = RequireFile(data);
        ModelFormula? formula = options.Table.Formula is { } given
            ? given with
            {
                Sites = new Dictionary<string, string> { [data] = name },
            }
            : null;
        options = options with { Table = options.Table with { Formula = formula, LeastAtSite = guards.Least }, Guards = guards };
        RawData file = SiteProblem.Read(options, data, reading);
        SiteColumns columns = SiteColumns.Of(file, options.Table);
        if (guards.CheckColumns(WithSources(columns, file, options.Table), data) is { } forbidden)
            return Refused(forbidden);
        if (options.IsPrivate)
            SiteProblem.Prepare(options, new([data], PerNode: true, ""), [0], reading);

        options = options with { Table = SiteColumns.Agreed([columns], options.Table) };
        TableSet read = NodeRows.Read(options, data, reading);
        // Ids are sought in all rows, so that an invitation cannot thin them out by holding most rows out.
        if (guards.CheckIds(WithRareTexts(options, data, read, reading), data) is { } ids)
            return Refused(ids);
        string batchKey = experiment.Profile.Local?.Batch is null ? "problem.batch" : "method.local.batch";
        if (!experiment.Profile.IsFit && options.Batch < guards.Least)
            return Refused(experiment.Refusal(batchKey, $"at least {guards.Least} rows in a batch, or a lower --min-count"));
        int[] nodes = options.TestShare is null ? [0] : PossibleNodes(experiment, name);
        if (guards.CheckGroups(nodes.SelectMany(SmallCells), data) is { } small)
            return Refused(small);
        ModelGroups[] groups = guards.Least == 1 ? [] : [.. nodes.Select(GroupsAt)];
        if (options.IsPrivate)
            return new(columns, null) { Groups = groups };

        SiteRows rows = SiteRows.Of(options, data, nodes[0], reading);
        return new(columns, rows)
        {
            Refusal = FitParts.CheckWidth(experiment, columns, rows),
            IsExample = nodes.Length > 1,
            Groups = groups,
        };

        ModelGroups GroupsAt(int node)
        {
            Table training = new NodeRows(options, read, node).Training;
            return new(training, TermsOf(training), read.Tables[0].NumberOf(read.Tables[0].Rows - 1) + 1, options)
            {
                Name = experiment.Name,
                Incomplete = training.Rows < read.Tables[0].Rows ? WithGaps(read.Tables[0]) : [],
                HasHessian = FitParts.SendsProducts(experiment) || Whitenings.IsAsked(experiment),
            };
        }

        // Any level may turn out to be the reference, so the terms are tried with all of them.
        Table? TermsOf(Table training) =>
            read.Formula is { } known && training.Rows > 0
                ? (
                    ModelMatrix.Of(known with { References = [] }, [training], read.Categories, areAgreed: false) with
                    {
                        HasAllLevels = true,
                    }
                ).Apply(training)
                : null;

        IEnumerable<string> SmallCells(int node)
        {
            NodeRows own = new(options, read, node);
            (Table training, Table? test) = (own.Training, own.Test);
            IEnumerable<string> cells = guards.SmallCells(ColumnTally.Of(training, read.Categories, options));
            if (TermsOf(training) is { } terms)
                cells = cells.Concat(guards.SmallCells(TalliesOfTerms(terms)));
            // The products of a few clusters' sums reveal each of these sums.
            if (training.Keys.Clusters?.Distinct().Count() is > 1 and var clusters && guards.IsFew(clusters))
                cells = cells.Append($"only {clusters} clusters in '{options.Table.Cluster}'");
            return test is not null && guards.IsFew(test.Rows) ? cells.Append($"only {test.Rows} held-out rows") : cells;
        }

        IEnumerable<ColumnTally> TalliesOfTerms(Table terms) =>
            ColumnTally
                .Of(terms, new Dictionary<string, IReadOnlyList<string>>(), options)
                .Take(terms.Width)
                .Where(term => !read.Tables[0].Columns.Contains(term.Name));
    }

    /// <summary>
    /// The columns of which some level would leave the site, with all their texts. Only the rare ones show that others are ids.
    /// </summary>
    private static IEnumerable<ColumnTally> WithRareTexts(ProblemOptions options, string data, TableSet read, ReadOptions? reading)
    {
        if (!options.Table.PoolsRareTexts)
            return ColumnTally.Of(read.Tables[0], read.Categories, options);
        TableSet all = NodeRows.Read(options with { Table = options.Table with { LeastAtSite = 1 } }, data, reading);
        IEnumerable<string> silent = all.Categories.Keys.Where(name => read.Categories.GetValueOrDefault(name) is null or [FeatureMap.Gap]);
        return ColumnTally.Of(all.Tables[0], all.Categories, options).ExceptBy(silent, column => column.Name);
    }

    /// <summary>What leaves a site with the sums of its columns, for its log.</summary>
    public static string SentBesideSums(Experiment experiment) =>
        experiment.Profile.IsFit ? ", also by outcome, and counts of missing values" : ", and the number of incomplete rows";

    /// <summary>The kinds of numbers that leave a site while it trains, for its log.</summary>
    public static string SentInTraining(Experiment experiment)
    {
        string masked = experiment.Exchange.Secure == true ? "masked: " : "";
        const string Measures = "losses, accuracies, and a confusion matrix or sums of squares";
        return experiment.Privacy is not null ? "vectors with the noise of 'privacy', counts of steps, and the epsilon spent"
            : experiment is { Profile.IsFit: true, Problem.Program: not null } ? $"{masked}gradients, and what the program measures"
            : experiment.Profile.IsFit ? $"{masked}gradients, sums of products of features, {FitNotes.FurtherSums(experiment)}{Measures}"
            : experiment.Profile.IsOfPeers ? $"weights, BatchNorm's statistics, {Measures}"
            : $"{masked}models or updates, gradients, {Measures}";
    }

    /// <summary>All that would leave the site, as lines for a person.</summary>
    public IEnumerable<string> Disclosure(Experiment experiment, string name) =>
        Models.Length == 0
            ? OfOneModel(experiment, name)
            : Models
                .Zip(experiment.EachModel)
                .SelectMany(each => each.First.OfOneModel(each.Second, name).Prepend($"Model {each.Second.Name}:"));

    private IEnumerable<string> OfOneModel(Experiment experiment, string name)
    {
        bool isMasked = experiment.Exchange.Secure == true;
        yield return "Before the training, all other sites would learn:";
        yield return $"  name: {name}, with its address and ports";
        if (Columns?.Shape is { } shape)
            yield return $"  the size of its sparse file: {shape.Rows} rows, {shape.Width} columns, {shape.Entries} entries";
        else if (Columns is not null)
        {
            yield return $"  feature columns: {string.Join(", ", Columns.Features)}";
            yield return $"  target: {string.Join(", ", Columns.Targets)}";
        }
        foreach (string line in Rows is null ? [] : Sums(Rows, isMasked))
            yield return $"  {line}";
        bool isLive = LiveDefaults.WillLearnFile(experiment);
        bool measuresTerms = experiment.Problem.Formula is not null && (experiment.Problem.Standardise || isLive);
        if (Rows is not null && (measuresTerms || FitParts.StandardisesTerms(experiment)))
            yield return "  the mean and the sum of squared deviations of each feature of the formula";
        if (isLive && Columns?.Shape is not null)
            yield return "  the sum of squares of each column, and its mean or the count of its entries";
        if (isLive && FileDefaults.NeedsTargetScale(experiment))
            yield return "  the mean or the spread of the targets, rounded to a power of 2";
        if (Whitenings.IsAsked(experiment))
            yield return "  the mean of the product of every two features, or of only some pairs if the columns are only scaled";
        if (IsExample)
            yield return "  (the held-out rows depend on the node that this site gets; these numbers are those of the first node)";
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
        yield return "    minibatches, a network's step size and the largest pixel; for a normalised local optimizer, the first gradient"
            + (isMasked ? " (masked)" : "");
        if (MemberScore.TellsEachAccuracy(experiment))
            yield return "At each measurement, all sites would get this site's own accuracy, without a mask.";
        if (isMasked)
        {
            yield return "During the training, the server would get updates, and all sites losses and accuracies, only in the total of several sites.";
            yield return "At each measurement, the first site would get the total of the gradients at the common model.";
            yield return "No row would leave the site.";
            yield break;
        }
        yield return "During the training, neighbours or the server would get model vectors or updates, which can reveal rows.";
        yield return "At each measurement, a neighbour would get the site's model, and its loss, accuracy and gradient at the common model.";
        yield return "At the end, a neighbour would get the site's confusion matrix, or its sums of squares.";
        yield return "No row would leave the site.";
    }

    /// <summary>
    /// The columns of the file behind those of a study. Clusters, strata, the counts of <c>cbind</c> and the numbers that are cut stay
    /// here, but sums by their values can tell of them.
    /// </summary>
    private static SiteColumns WithSources(SiteColumns columns, RawData file, ColumnOptions options)
    {
        IEnumerable<string> features = options.Cluster is { } cluster ? columns.Features.Append(cluster) : columns.Features;
        if (options.Formula is not { } formula)
            return columns with { Features = [.. features] };
        Expression[] cuts = [.. formula.Cuts.Where(cut => features.Contains(cut.Text))];
        IEnumerable<string> sources = cuts.Append(formula.Response).SelectMany(part => part.Names()).Select(name => name.Head);
        IEnumerable<string> strata = formula.Strata.Where(name => file.Find(name) >= 0);
        return columns with
        {
            Features = [.. features.Except(cuts.Select(cut => cut.Text)).Union(sources).Union(strata).Except(columns.Targets)],
        };
    }

    /// <summary>The columns that some row lacks. The features of a category have its name before their level.</summary>
    private static string[] WithGaps(Table table) =>
        [
            .. Enumerable
                .Range(0, table.HasGaps ? table.Rows : 0)
                .SelectMany(row => Gaps.Lacking(table, row))
                .Distinct()
                .Select(feature => $"'{table.Columns[feature].Split('=')[0]}'")
                .Distinct(),
        ];

    private static string RequireFile(string? data)
    {
        if (data is not null && InputFile.IsBarred(data))
            throw SiteFiles.Unreadable(data);
        if (data is null || !(File.Exists(data) || GivenRows.IsName(data)))
            throw InputException.At(data!, Directory.Exists(data) ? "a folder" : "no such file", "this site's table, as one file");
        return data;
    }

    private static SiteTable Refused(InputException why) => new(null, null) { Refusal = why };

    /// <summary>Each step of a learner without noise shows the rows of one round. Null for other runs, and for enough rows.</summary>
    private static InputException? SmallSteps(Experiment experiment, SiteGuards guards)
    {
        if (experiment is not { Privacy: null, Problem: { Program: null, Stream: { } stream } } || stream.Batches.Min() >= guards.Least)
            return null;
        string cures = stream.File is null ? "" : $"problem.stream.batch: {guards.Least} or privacy in a new invitation, or ";
        return InputException.At(
            "problem.stream",
            $"a learner whose steps would reveal groups of fewer than {guards.Least} rows",
            $"{cures}your consent by --min-count {stream.Batches.Min()}"
        );
    }

    private static InputException Unguarded(SiteGuards guards) =>
        InputException.At(
            guards.Columns is null ? "--min-count" : "--columns",
            "a program that reads the data",
            "a study of a table: no guard can bind a program"
        );

    /// <summary>The nodes that the roster may give to a site.</summary>
    private static int[] PossibleNodes(Experiment experiment, string name) =>
        NodeCount.GraphOf(experiment)?.Names is { IsDefaultOrEmpty: false } names && names.IndexOf(name) is >= 0 and var own
            ? [own]
            : [.. Enumerable.Range(0, NodeCount.Of(experiment) ?? 1)];

    private static IEnumerable<string> Sums(SiteRows rows, bool isMasked)
    {
        yield return $"training rows: {rows.Rows}";
        if (rows.Labels.Count > 0)
            yield return $"classes: {string.Join(", ", rows.Labels)}";
        if (rows.Codes is { } codes)
            yield return $"the values of the outcome's column: {codes.Words(int.MaxValue)}";
        if (rows.Codes is { Common: [_, ..] common })
            yield return $"the common ones among them: {string.Join(", ", common)}";
        yield return isMasked
            ? "a hash of its table, and the names below; the numbers below only in the total of all sites"
            : "a hash of its table, and the numbers below, of which the others store only the total of all sites";
        foreach ((string column, ColumnSums sums) in rows.Columns.Concat(rows.Targets?.ToArray() ?? []))
            yield return $"{column}: {Words(sums)}";
        FirstTable table = new(rows.Described!);
        yield return $"rows that are left out for a missing value: {table.DroppedRows}";
        if (table.Columns is not { Count: > 0 } described)
            yield break;
        yield return "for the first table:";
        foreach ((string column, ColumnSums sums) in described)
        {
            yield return $"  {column}: {table.GapsOf(column)} missing{(rows.Columns.ContainsKey(column) && sums.Weight is null ? "" : $"; {Words(sums)}")}";
            foreach (string label in table.Classes)
                if (table.Of(column, label) is { } inClass)
                    yield return $"    in class {label}: {Words(inClass)}";
        }
    }

    private static string Words(ColumnSums sums) =>
        sums.Texts is { } texts
            ? string.Join(", ", texts.Select(text => $"{text.Key} ({text.Value}{WeightOf(sums, sums.SizeOf(text.Key))})"))
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{sums.Count} values{WeightOf(sums, sums.Size)}, mean {sums.Mean:G6}, sum of squared deviations {sums.Squares:G6}"
            );

    private static string WeightOf(ColumnSums sums, double weight) =>
        sums.Weight is null ? "" : string.Create(CultureInfo.InvariantCulture, $" of weight {weight:G6}");
}
