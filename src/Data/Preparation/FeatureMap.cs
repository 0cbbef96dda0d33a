using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Models;

/// <summary>
/// From the columns of a file to the features of a model: texts become indicators, gaps are filled, feature k becomes
/// (feature − Shifts[k])·Factors[k], and a feature that is always 1 follows if there is a bias.
/// </summary>
/// <param name="Columns">The names of the features: of the columns that they come from, and <c>column=text</c> for an indicator of a text.</param>
/// <param name="Targets">The names of the columns that are to be predicted; empty where they have none.</param>
/// <param name="Shifts">What is subtracted from each.</param>
/// <param name="Factors">What each is multiplied by then.</param>
/// <param name="HasBias">Whether a feature that is always 1 follows.</param>
/// <param name="Classes">The labels of the classes as they stand in the file, of two the negative one first; empty for numbers.</param>
public sealed record FeatureMap(IReadOnlyList<string> Columns, IReadOnlyList<string> Targets, IReadOnlyList<double> Shifts, IReadOnlyList<double> Factors, bool HasBias, IReadOnlyList<string> Classes)
{
    /// <summary>What a gap is called among the texts of a column.</summary>
    internal const string Gap = "?";

    /// <summary>Where a slot has a number, its texts have the column <c>slot=text</c>.</summary>
    internal const string TextOfSlot = "text";

    /// <summary>The texts of each column that became indicators, in the order of these.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Categories { get; init; } = new Dictionary<string, IReadOnlyList<string>>();

    /// <summary>What replaces a missing value, by column.</summary>
    public IReadOnlyDictionary<string, double> Fills { get; init; } = new Dictionary<string, double>();

    /// <summary>The same for the columns that had no gap in training. A text column has 0, which all its features become.</summary>
    internal IReadOnlyDictionary<string, double> SpareFills { get; init; } = new Dictionary<string, double>();

    /// <summary>The columns of dates and of truth values. Other columns are numbers or categories. Null where that is not known.</summary>
    internal IReadOnlyDictionary<string, CellKind>? Kinds { get; init; }

    /// <summary>The labels of the <see cref="Classes"/> where the training files write them otherwise, as 01 for 1; else null.</summary>
    internal IReadOnlyList<string>? SpeltClasses { get; init; }

    /// <summary>Whether the labels are texts, although some look like numbers or truth values.</summary>
    internal bool HasTextLabels { get; init; }

    /// <summary>What a prediction calls each class.</summary>
    internal IReadOnlyList<string> ClassLabels => SpeltClasses?.Count == Classes.Count ? SpeltClasses : Classes;

    /// <summary>What tells versions of the training rows apart where their L, which does so otherwise, may be spared; else null.</summary>
    internal uint? HashOfRows { get; init; }

    /// <summary>The columns that the training has left out unasked. No model stores them.</summary>
    internal IReadOnlyList<string> Unused { get; init; } = [];

    /// <summary>The l2 that the set-up has chosen for these features; null where it is given, or 0. No model stores it.</summary>
    internal double? ChosenL2 { get; init; }

    /// <summary>How files of new rows are read.</summary>
    public ColumnOptions Reading { get; init; } = new();

    /// <summary>What has made <see cref="Columns"/> of the file's columns, where a formula has; else null.</summary>
    internal ModelMatrix? Matrix { get; init; }

    /// <summary>Where <see cref="Columns"/> are the numbers of slots of a hash, its bits; else null.</summary>
    internal int? HashBits { get; init; }

    /// <summary>Whether names and texts are hashed with composed accents, and not as they are written.</summary>
    internal bool ComposesAccents { get; init; }

    /// <summary>Of a model of plain <c>sea-omd</c>, the range to which each number is cut, by column; null for other models.</summary>
    internal IReadOnlyDictionary<string, (double Low, double High)>? Ranges { get; init; }

    /// <summary>What was subtracted from each target for the training, and belongs to its intercept; empty for nothing.</summary>
    internal IReadOnlyList<double> TargetShifts { get; init; } = [];

    /// <summary>Whether the spelling of numbers matters in new rows, since some levels or classes are codes.</summary>
    internal bool HasCodes => Data.Formats.Codes.AreSpelt(Classes) || (Matrix?.Levels ?? Categories).Values.Any(Data.Formats.Codes.AreAmong);

    /// <summary>How many features a model is given.</summary>
    public int Width => PlainWidth * (1 + Gates.Count);

    /// <summary>The direction of each gate, with a number for every column and the bias. Gated features stand before the bias.</summary>
    public IReadOnlyList<double[]> Gates { get; init; } = [];

    /// <summary>All features but the bias, each with the column or the gate that it comes from.</summary>
    public IEnumerable<(string Name, string Source)> All => Gates.Count == 0 ? Columns.Zip(Origins.Select(origin => origin.Column))
        : Columns.Select(name => (name, "linear")).Concat(Enumerable.Range(1, Gates.Count).SelectMany(p => Columns.Append("bias").Take(PlainWidth).Select(name => ($"gate{p}:{name}", $"gate{p}"))));

    /// <summary>The width without gates.</summary>
    internal int PlainWidth => Columns.Count + (HasBias ? 1 : 0);

    /// <summary>The column that each feature comes from, and the text that it tells from others; null for numbers.</summary>
    internal IReadOnlyList<(string Column, string? Text)> Origins
    {
        get
        {
            Dictionary<string, (string, string?)> made = Categories.SelectMany(column => column.Value.Select(text => (column.Key, text))).DistinctBy(each => $"{each.Key}={each.text}").ToDictionary(each => $"{each.Key}={each.text}", each => (each.Key, (string?)each.text));
            foreach (string column in Fills.Keys) made.TryAdd($"{column}={Gap}", (column, Gap));
            return [.. Columns.Select(name => made.TryGetValue(name, out (string, string?) origin) ? origin : (name, null))];
        }
    }

    /// <summary>The columns that features come from, each once.</summary>
    internal IReadOnlyList<string> Sources => Categories.Count + Fills.Count == 0 ? Columns : [.. Origins.Select(origin => origin.Column).Distinct()];

    /// <summary>What was subtracted from an output's target.</summary>
    internal double TargetShift(int output) => output < TargetShifts.Count ? TargetShifts[output] : 0;

    /// <summary>The range to which the numbers of a column are cut.</summary>
    internal (double Low, double High) RangeOf(string column) =>
        Ranges?.TryGetValue(column, out (double, double) range) == true ? range : (double.MinValue, double.MaxValue);

    /// <summary>Rows of a file as the model is given them; targets stay as they are.</summary>
    public Table Prepare(Table rows)
    {
        Standardisation standard = new(Shifts as double[] ?? [.. Shifts], Factors as double[] ?? [.. Factors]);
        Table prepared = standard.KeepsZerosOf(rows) ? rows : rows.WidenedTo(Columns);
        return Widen(standard.Apply(prepared));
    }

    /// <summary>The same map behind a formula, which takes over the texts and the gaps of the file's columns.</summary>
    internal FeatureMap After(ModelMatrix? matrix) => matrix is null ? this
        : this with { Matrix = matrix with { Fills = Fills }, Targets = [matrix.Formula.Response.Text], Categories = new Dictionary<string, IReadOnlyList<string>>(), Fills = new Dictionary<string, double>() };

    /// <summary>The same with the labels of its classes.</summary>
    internal FeatureMap With(LabelSpelling spelling)
    {
        string[] labels = [.. Classes.Select(spelling.LabelOf)];
        return this with { SpeltClasses = labels.SequenceEqual(Classes) ? null : labels, HasTextLabels = spelling.HidesTexts(Classes) };
    }

    /// <summary>Appends gated features and the bias, where there are any.</summary>
    internal Table Widen(Table rows)
    {
        if (Gates.Count > 0) rows = Data.Preparation.Gates.Apply(this, rows);
        return HasBias ? rows.WithBias() : rows;
    }

    /// <summary>The names of a table's features and targets, and the texts of its indicators. The map has no shifts and factors.</summary>
    internal static FeatureMap Of(Table like, IReadOnlyDictionary<string, IReadOnlyList<string>>? categories = null) =>
        new(like.Columns, like.TargetNames, [], [], false, [])
        {
            Categories = categories ?? new Dictionary<string, IReadOnlyList<string>>(),
        };

    /// <summary>The labels of so many classes that are numbers.</summary>
    public static IReadOnlyList<string> Names(Labels labels, int classes) => labels switch
    {
        Labels.Signs => ["0", "1"],
        Labels.Classes => [.. Enumerable.Range(0, classes).Select(c => $"{c}")],
        _ => [],
    };
}
