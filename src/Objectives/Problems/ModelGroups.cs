using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Problems;

/// <summary>
/// The groups of rows whose sums leave a site for one model. The first table and the gradient split the training rows by class, and by
/// each indicator: a level, or a value of a column or term that has only two. A Hessian splits them by each pair of indicators.
/// </summary>
internal sealed class ModelGroups
{
    /// <summary>With more indicators, each is still split by class, but they are not compared with each other.</summary>
    public const int MostIndicators = 2000;

    private const int MostDominated = 10;

    private readonly Table _training;
    private readonly int _bound;

    /// <summary>The rows as the model takes them, and their columns that are no features, such as times and weights.</summary>
    private readonly (Table Rows, IReadOnlyList<string> Carried) _design;

    /// <summary>The feature that has the row weights; −1 for none.</summary>
    private readonly int _weights;

    /// <summary>The columns and terms with more than two values whose sums leave by class, with the row weights.</summary>
    private readonly FeatureValues[] _numbers;

    /// <param name="training">The training rows, before gaps are filled.</param>
    /// <param name="terms">The same rows with all levels of a formula's terms; null without a formula.</param>
    /// <param name="bound">A number above those of all rows in the file.</param>
    /// <param name="options">What the targets and weights are.</param>
    public ModelGroups(Table training, Table? terms, int bound, ProblemOptions options)
    {
        (_training, _bound) = (training, bound);
        _weights = training.Columns.ToList().IndexOf(options.Table.RowWeights!);
        Weights = _weights < 0 ? null : options.Table.RowWeights;
        _design = (terms ?? training, options.Table.Formula?.Carried ?? []);
        All = GroupOf("", Enumerable.Range(0, training.Rows));
        (string Name, int[] Rows)[] classes = [.. ClassesOf(options)];
        Classes = [.. classes.Select(each => GroupOf(each.Name, each.Rows))];
        List<FeatureValues> features = [.. FeatureValues.Of(training), .. terms is null ? [] : FeatureValues.Of(terms)];
        // The weights are among them: with two values, weighted sums less plain ones are sums over the rows of one value.
        features = [.. features.DistinctBy(feature => feature.Name)];
        Indicators = features.SelectMany(feature => IndicatorsOf(feature, AreGapsMarked(feature.Name, feature.IsBinary, options.Table)));
        IsWide = features.Count(feature => feature.IsIndicator) > MostIndicators;
        if (!IsWide)
            Indicators =
            [
                .. Indicators.Where(group => group.Size > 0 && group.Size < All.Size).DistinctBy(group => (group.Size, group.Hash)),
            ];
        Observed = [.. features.Where(feature => feature.Gaps.Count > 0).Select(ValuesOf)];
        Counted = CountedRows();
        // Indicators are counted by class instead, and the gradient has no sums of times or weights.
        HashSet<string> numbers = [.. features.Where(feature => !feature.IsIndicator).Select(feature => feature.Name)];
        numbers.ExceptWith(_design.Carried);
        Dominated = [.. classes.SelectMany(each => DominatedIn(terms ?? training, each, numbers, options)).Take(MostDominated)];
        _numbers = [.. features.Where(feature => feature.HasMore && (numbers.Contains(feature.Name) || feature.Name == Weights))];
    }

    /// <summary>The model's name; empty for the only one.</summary>
    public string Name { get; init; } = "";

    /// <summary>Whether sums of products of features leave.</summary>
    public bool HasHessian { get; init; }

    /// <summary>The columns for whose gaps the model leaves rows out.</summary>
    public IReadOnlyList<string> Incomplete { get; init; } = [];

    public bool IsWide { get; }

    /// <summary>The column of the row weights; null for none.</summary>
    public string? Weights { get; }

    /// <summary>The training rows.</summary>
    public RowGroup All { get; }

    /// <summary>The rows of each class, or of each value of an outcome that has two.</summary>
    public RowGroup[] Classes { get; }

    public IEnumerable<RowGroup> Indicators { get; }

    /// <summary>For each column whose gaps are filled, the rows that have a value.</summary>
    public RowGroup[] Observed { get; }

    /// <summary>The rows that the fit learns from, where weights of 0 or strata of one row leave others out; else null.</summary>
    public RowGroup? Counted { get; }

    /// <summary>The first few means by class of which one row makes up more than half, a phrase each. The gradient carries them.</summary>
    public string[] Dominated { get; }

    /// <summary>Each indicator by class.</summary>
    public IEnumerable<RowGroup> ByClass => Indicators.SelectMany(indicator => Classes.Select(indicator.And));

    /// <summary>Each pair of indicators, if a Hessian leaves.</summary>
    public IEnumerable<RowGroup> Pairs =>
        HasHessian && !IsWide ? Indicators.SelectMany((one, k) => Indicators.Skip(k + 1).Select(one.And)) : [];

    /// <summary>The place in the table of each row of the file; −1 for a row that does not train.</summary>
    private int[] Places => field ??= PlacesOfRows();

    /// <summary>
    /// The values of each column or term with more than two, in each group by which its sums leave. The gradient splits them by class,
    /// and a Hessian by indicator. The first table splits the weights both ways. Zeros may be left out.
    /// </summary>
    public IEnumerable<(string Name, RowGroup Group, IEnumerable<double> Values)> Numbers()
    {
        RowGroup[] groups = [.. Parts(HasHessian).Select(group => Counted is null ? group : group.And(Counted))];
        return from feature in _numbers
            from part in feature.Name == Weights ? Parts(byIndicator: true) : groups
            let rows = feature.Entries?.Where(row => part.Has(_training.NumberOf(row))) ?? part.Rows.Select(number => Places[number])
            select (feature.Name, part, rows.Select(feature.At));
    }

    /// <summary>The ratios of another model's weights to these, in each group. They are rounded, so that a change of unit gives one ratio.</summary>
    public IEnumerable<(string Name, RowGroup Group, IEnumerable<double> Values)> WeightsBeside(ModelGroups other) =>
        from part in Parts(byIndicator: true)
        select ($"{other.Weights} / {Weights}", part, part.Rows.Select(row => (double)(float)(other.WeightOf(row) / WeightOf(row))));

    /// <summary>The feature by which a Hessian singles out one row, in a combination with earlier ones; null for none.</summary>
    public string? SinglingFeature()
    {
        (Table rows, IReadOnlyList<string> carried) = _design;
        if (!HasHessian || rows.Rows == 0 || rows.Width > Leverage.MostFeatures)
            return null;
        int[] features = [.. Enumerable.Range(0, rows.Width).Where(k => !carried.Append(Weights).Contains(rows.Columns[k]))];
        return Leverage.FirstToReachOne(rows, features) is { } feature ? rows.Columns[feature] : null;
    }

    private IEnumerable<RowGroup> Parts(bool byIndicator) => [All, .. Classes, .. byIndicator && !IsWide ? Indicators : []];

    private double WeightOf(int number) => number < _bound && Places[number] >= 0 ? _training.At(Places[number], _weights) : 0;

    private int[] PlacesOfRows()
    {
        int[] places = new int[_bound];
        Array.Fill(places, -1);
        for (int row = 0; row < _training.Rows; row++)
            places[_training.NumberOf(row)] = row;
        return places;
    }

    /// <summary>
    /// Whether the gaps of a column get an indicator. A formula gives one to true and false, and a column of 0 and 1 is taken for those
    /// if another site spells them out.
    /// </summary>
    private static bool AreGapsMarked(string column, bool isBinary, ColumnOptions options) =>
        options.Missing == MissingValues.Indicator
        || (isBinary && !column.Contains('=') && options is { Missing: MissingValues.Mean, Formula: not null });

    private static IEnumerable<string> DominatedIn(
        Table features,
        (string Name, int[] Rows) group,
        HashSet<string> numbers,
        ProblemOptions options
    ) =>
        ColumnTally
            .Of(features.Part(group.Rows), new Dictionary<string, IReadOnlyList<string>>(), options)
            .Take(features.Width)
            .Where(column => column.IsDominated && numbers.Contains(column.Name))
            .Select(column => $"one row that makes up more than half of the mean of '{column.Name}' among those with {group.Name}");

    /// <summary>The group of some training rows, by their places in the table.</summary>
    private RowGroup GroupOf(string name, IEnumerable<int> rows) => RowGroup.Of(name, rows.Select(_training.NumberOf), _bound);

    private RowGroup ValuesOf(FeatureValues feature) => All.Without(GroupOf("", feature.Gaps), $"a value of {feature.Name}");

    private IEnumerable<RowGroup> IndicatorsOf(FeatureValues feature, bool marksGaps)
    {
        RowGroup? observed = feature.Gaps.Count > 0 ? ValuesOf(feature) : null;
        if (marksGaps && observed is not null)
        {
            yield return observed;
            yield return GroupOf($"{feature.Name}={FeatureMap.Gap}", feature.Gaps);
        }
        if (!feature.IsIndicator)
            yield break;
        bool isLevel = feature.Name.Contains('=');
        RowGroup marked = GroupOf(isLevel ? feature.Name : $"{feature.Name}={Key.Text(feature.Marker)}", feature.Marked);
        yield return marked;
        // The other rows of a level are those of other levels.
        if (!isLevel)
            yield return (observed ?? All).Without(marked, $"{feature.Name}={Key.Text(feature.Other)}");
    }

    private IEnumerable<(string Name, int[] Rows)> ClassesOf(ProblemOptions options)
    {
        IEnumerable<int> rows = Enumerable.Range(0, _training.Rows);
        for (int output = 0; output < _training.Outputs; output++)
        {
            string name = options.Table.Formula?.Response switch
            {
                { Kind: ExpressionKind.Operator } comparison => $"({comparison})",
                { } response => response.Text,
                null => _training.TargetNames.ElementAtOrDefault(output) ?? "the target",
            };
            double[] targets = [.. rows.Select(row => _training.Target(row)[output])];
            if (options.Table.AdmitsProportions && !Array.TrueForAll(targets, double.IsInteger))
            {
                yield return ("a success", [.. rows.Where(row => targets[row] > 0)]);
                yield return ("a failure", [.. rows.Where(row => targets[row] < 1)]);
            }
            else if ((options.HasLabels && Array.TrueForAll(targets, double.IsInteger)) || !targets.Distinct().Skip(2).Any())
            {
                foreach (IGrouping<double, int> same in rows.GroupBy(row => targets[row]))
                    yield return ($"{name}={_training.Texts?[(int)same.Key] ?? Key.Text(same.Key)}", [.. same]);
            }
        }
    }

    /// <summary>A row that is alone in its stratum adds nothing to Cox's sums.</summary>
    private RowGroup? CountedRows()
    {
        int[] rows = [.. Enumerable.Range(0, _training.Rows).Where(row => _weights < 0 || _training.At(row, _weights) != 0)];
        if (_training.Keys.Strata is { } strata)
            rows = [.. rows.GroupBy(row => strata[row]).Where(stratum => stratum.Count() > 1).SelectMany(stratum => stratum)];
        return rows.Length == _training.Rows ? null : GroupOf("a weight in the fit", rows);
    }
}

/// <summary>Which rows have which value of a feature, as long as it has at most two.</summary>
internal sealed class FeatureValues(Table table, int column)
{
    public string Name { get; } = table.Columns[column];

    /// <summary>Whether the feature has more than two values.</summary>
    public bool HasMore { get; private set; }

    /// <summary>In a sparse table, the rows in which the feature is not 0; else null.</summary>
    public List<int>? Entries { get; } = table.Sparse is null ? null : [];

    /// <summary>The first value that is not 0.</summary>
    public double Marker { get; private set; }

    /// <summary>The other value.</summary>
    public double Other { get; private set; }

    /// <summary>The rows with the <see cref="Marker"/>.</summary>
    public List<int> Marked { get; } = [];

    /// <summary>The rows without a value.</summary>
    public List<int> Gaps { get; } = [];

    /// <summary>Whether the feature has a value other than 0, and at most two values.</summary>
    public bool IsIndicator => !HasMore && Marked.Count > 0;

    /// <summary>Whether all values are 0 or 1.</summary>
    public bool IsBinary => Marker is 0 or 1 && Others == 0;

    private int Others { get; set; }

    /// <summary>All features of a table, in one pass over its entries.</summary>
    public static FeatureValues[] Of(Table table)
    {
        FeatureValues[] features = [.. Enumerable.Range(0, table.Columns.Count).Select(column => new FeatureValues(table, column))];
        double[] dense = new double[table.Sparse is null ? table.Width : 0];
        int[] all = [.. Enumerable.Range(0, dense.Length)];
        for (int row = 0; row < table.Rows; row++)
        {
            if (table.Sparse is null)
                table.CopyRow(row, dense);
            ReadOnlySpan<int> columns = table.Sparse is null ? all : table.Sparse.ColumnsOf(row);
            ReadOnlySpan<double> entries = table.Sparse is null ? dense : table.Sparse.ValuesOf(row);
            for (int e = 0; e < entries.Length; e++)
                features[columns[e]].Add(row, entries[e]);
        }
        foreach (FeatureValues feature in features)
            feature.HasMore |= feature.Others > 0 && feature.Marked.Count + feature.Others + feature.Gaps.Count < table.Rows;
        return features;
    }

    public double At(int row) => table.At(row, column);

    private void Add(int row, double value)
    {
        if (value != 0)
            Entries?.Add(row);
        if (double.IsNaN(value))
            Gaps.Add(row);
        else if (value == 0 || HasMore)
            return;
        else if (Marked.Count == 0 || value == Marker)
        {
            Marker = value;
            Marked.Add(row);
        }
        else if (Others++ == 0)
            Other = value;
        else
            HasMore = value != Other;
    }
}
