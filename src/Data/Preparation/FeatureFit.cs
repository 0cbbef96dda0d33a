using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using MathNet.Numerics.Statistics;

namespace Gossip.Data.Preparation;

/// <summary>
/// Fits a <see cref="FeatureMap"/> to the sums of the training rows, and applies each of its steps to these rows and the test rows.
/// The steps are to be taken in the order in which they stand here.
/// </summary>
/// <param name="read">The tables.</param>
/// <param name="options">How they were read, and what is done about gaps.</param>
/// <param name="merge">Gives the sums.</param>
internal sealed class FeatureFit(TableSet read, ColumnOptions options, Merge merge)
{
    private const int MostNamed = 5;

    private readonly IReadOnlyList<string> _truths = read.Formula?.Truths ?? [];
    private readonly Dictionary<string, double> _fills = [];
    private readonly Dictionary<string, double> _spareFills = [];

    /// <summary>The training rows and their sums before the gaps were filled. The first step that needs the sums takes them.</summary>
    private (IReadOnlyList<Table> Tables, FeatureMap Map, Lazy<FeatureSums> Sums) _columns;
    private ModelMatrix? _matrix;

    public TableSet Read => read;

    public ColumnOptions Options => options;

    public Merge Merge { get; private set; } = merge;

    /// <summary>The training rows.</summary>
    public IReadOnlyList<Table> Tables { get; set; } = read.Tables;

    /// <summary>The rows that nobody learns from; null for none.</summary>
    public Table? Test { get; set; } = read.Test;

    public IReadOnlyList<Table> WithTest => Test is null ? Tables : [.. Tables, Test];

    /// <summary>What a user should know about the data, a sentence each.</summary>
    public List<string> Notes { get; } = [.. read.Notes];

    /// <summary>Takes the notes on choices that are usual for the purpose. Nobody reads it unless the user has made all choices.</summary>
    public List<string> RoutineNotes => options.ChoosesColumns ? [] : Notes;

    /// <summary>Filled gaps make estimates look more certain than they are. Predictions need no such note.</summary>
    private List<string> NotesOnGaps => options.IsForPredictions ? [] : Notes;

    /// <summary>The sum of the rows' weights, or else their number.</summary>
    public double Weight =>
        _columns.Map.Columns.ToList().IndexOf(options.RowWeights!) is >= 0 and var k
            ? _columns.Sums.Value[k].Count * _columns.Sums.Value[k].Mean
            : Merge.RowsOf(_columns.Tables);

    /// <summary>Leaves out the rows without a target, and drops or fills the other gaps. Then a formula makes its terms.</summary>
    public void MakeFeatures()
    {
        LeaveOutRows();
        IReadOnlyList<Table> tables = Tables;
        FeatureMap map = FeatureMap.Of(tables[0], read.Categories);
        _columns = (tables, map, new(() => Merge.OfColumns(tables, map)));
        if (options.Missing != MissingValues.Drop)
            FillGaps();
        if (options.Missing is MissingValues.Mean or MissingValues.Median && (options.IsOfFit || options.Formula is not null))
            NotesOnGaps.AddRange(Gaps.NoteOfLevels(read.Categories, _truths.Where(_fills.ContainsKey)));
        if (read.Formula is not { } formula)
            return;
        _matrix = ModelMatrix.Of(formula, Tables, read.Categories, areAgreed: !Merge.HasAllRows) with { Fills = _fills };
        Change(_matrix.Apply);
    }

    /// <summary>Finds the fills of the columns without a gap in the training rows, except some. Only new rows need them.</summary>
    public void FindSpareFills(IReadOnlyList<string> unfitted)
    {
        bool omitsZeros = options.Shape is not null || (_columns.Tables[0].Sparse is not null && read.Categories.Count == 0);
        // The means of some nodes' rows would give each process another model.
        if (options.Missing is MissingValues.Refuse or MissingValues.Drop || omitsZeros || !Merge.KnowsAll)
            return;
        foreach ((int k, (string column, string? text)) in _columns.Map.Origins.Index())
        {
            if (_fills.ContainsKey(column) || _spareFills.ContainsKey(column) || unfitted.Contains(column))
                continue;
            // A formula has no level between false and true.
            if (text is null)
                _spareFills[column] = _truths.Contains(column) ? Math.Round(CentreOf(k)) : CentreOf(k);
            else if (!read.Categories[column].Contains(FeatureMap.Gap))
                _spareFills[column] = 0;
        }
    }

    /// <summary>Divides and standardises the features, and returns the map of all steps. It has no bias and no classes.</summary>
    /// <param name="scale">What all features are divided by.</param>
    /// <param name="standardises">Whether they then get the mean 0 and the deviation 1.</param>
    /// <param name="given">Moments that take the place of those of the rows; null for none.</param>
    /// <param name="unfitted">The columns that may well be constant, such as weights.</param>
    public FeatureMap Scale(double scale, bool standardises, GivenMoments? given, IReadOnlyList<string> unfitted)
    {
        if (scale != 1)
            Change(table => table.DividedBy(scale));
        Standardisation? standard = given?.For(Tables[0].Columns) ?? (standardises ? FitStandard(scale, unfitted) : null);
        if (standard is not null)
            Change(standard.Apply);
        FeatureMap map = FeatureMap.Of(Tables[0], read.Categories) with
        {
            Shifts = standard is null ? new double[Tables[0].Width] : Array.ConvertAll(standard.Means, mean => mean * scale),
            Factors = Array.ConvertAll(standard?.Factors ?? [.. Enumerable.Repeat(1.0, Tables[0].Width)], factor => factor / scale),
            Fills = _fills,
            SpareFills = _spareFills,
            Unused = read.Unused,
            Reading = options.ForNewRows(read.FirstIndex),
        };
        return map.After(_matrix);
    }

    /// <summary>Replaces each table, also that of the test rows.</summary>
    public void Change(Func<Table, Table> change)
    {
        Tables = [.. Tables.Select(change)];
        Test = Test is null ? null : change(Test);
    }

    private void LeaveOutRows()
    {
        bool drops = options.Missing == MissingValues.Drop;
        Table[] usable = [.. Tables.Select(table => Gaps.Usable(table, options.Missing, options.AdmitsNoRows))];
        if (Merge.RowsOf(usable) == 0 && Tables[0].Rows > 0)
            throw Gaps.NoRowLeft(Tables[0], drops, options.AdmitsNoRows);
        string lack = drops ? "value in some columns" : "target";
        lack += Merge.HasAllRows || options is not { IsForPredictions: true, RowWeights: not null } ? "" : ", or no weight";
        if (Merge.NoteOfLeftOut(Tables.Sum(table => (long)table.Rows), usable.Sum(table => (long)table.Rows), lack) is { } note)
            Notes.Add(note);
        Tables = Array.ConvertAll(usable, table => Gaps.Weighted(table, options));
        Test = Test is null ? null : Gaps.Usable(Test, options.Missing, options.AdmitsNoRows && !Merge.HasAllRows);
    }

    private void FillGaps()
    {
        IReadOnlyList<string> names = Tables[0].Columns;
        List<Fill> gaps = [];
        HashSet<int> inTraining = [.. Merge.WithGaps(Tables, _columns.Sums)];
        foreach (int k in inTraining.Union(Test is { HasGaps: true } ? Gaps.ColumnsOf(Test) : []).Order())
        {
            // A formula finds the level of a truth value's gaps by a number that is neither 0 nor 1.
            double fill = _truths.Contains(names[k])
                ? Math.Clamp(CentreOf(k), 1 - Math.BitDecrement(1.0), Math.BitDecrement(1.0))
                : CentreOf(k);
            gaps.Add(new(k, fill, IsMarked: options.Missing == MissingValues.Indicator && inTraining.Contains(k)));
            // No other site knows of a gap in held-out rows, so a site's model does not record it.
            if (inTraining.Contains(k) || Merge.HasAllRows)
                _fills[names[k]] = fill;
        }
        if (gaps.Count == 0)
            return;
        IEnumerable<int> numbers = gaps.Select(gap => gap.Column).Where(k => !_truths.Contains(names[k]));
        NotesOnGaps.AddRange(Gaps.NoteOfFilled([.. numbers.Select(k => (names[k], _columns.Sums.Value.GapsOf(k)))], options.Missing));
        Change(table => Gaps.Filled(table, gaps));
    }

    /// <summary>The mean or the median of a column. Only a process with all rows takes medians.</summary>
    private double CentreOf(int feature)
    {
        if (options.Missing != MissingValues.Median)
            return _columns.Sums.Value[feature].Mean;
        IEnumerable<double> cells = _columns.Tables.SelectMany(table => Enumerable.Range(0, table.Rows).Select(r => table.At(r, feature)));
        return ArrayStatistics.MedianInplace([.. cells.Where(cell => !double.IsNaN(cell))]);
    }

    private Standardisation FitStandard(double scale, IReadOnlyList<string> unfitted)
    {
        if (_matrix is not null)
            Merge = Merge.OfTerms(Tables);
        FeatureMap names = (FeatureMap.Of(Tables[0], read.Categories) with { Fills = _fills }).After(_matrix);
        bool areSummed = _columns.Sums.IsValueCreated && Tables.SequenceEqual(_columns.Tables);
        FeatureSums sums = (areSummed ? _columns.Sums.Value.WithSquares?.Invoke() : null) ?? Merge.OfScaled(Tables, names, scale);
        Standardisation standard = Standardisation.Of(sums, Tables[0]);
        // A scaled indicator of a rare text would have next to no penalty.
        foreach ((int k, (_, string? text)) in options.IsForPredictions ? names.Origins.Index() : [])
            standard.Factors[k] = text is not null && standard.Factors[k] != 0 ? scale : standard.Factors[k];
        if (Tables[0].Sparse is not null)
            RoutineNotes.Add("standardise scales sparse features to deviation 1 without centring them");
        IEnumerable<int> constant = Enumerable.Range(0, Tables[0].Width).Where(k => standard.Factors[k] == 0);
        if (Merge.HasAllRows)
            RoutineNotes.AddRange(NoteOfConstants([.. constant.Where(k => unfitted is [] || !unfitted.Contains(Tables[0].Columns[k]))]));
        return standard;
    }

    private IEnumerable<string> NoteOfConstants(int[] features)
    {
        string first = string.Join(", ", features.Take(MostNamed).Select(k => $"'{Tables[0].Columns[k]}'"));
        string more = features.Length > MostNamed ? ", …" : "";
        if (features.Length == 1)
            yield return $"feature {first} is the same in all rows and becomes 0 when standardised";
        else if (features.Length > 1)
            yield return FormattableString.Invariant(
                $"{features.Length:N0} features are the same in all rows and become 0 when standardised: {first}{more}"
            );
    }
}
