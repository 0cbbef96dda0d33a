using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Data.Formulas;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>The rows of a file as a model takes them: texts and gaps mean what they meant in training.</summary>
/// <param name="Rows">Features in the model's order, and targets where <paramref name="IsLabelled"/>: classes by their number, of two −1 and 1; NaN in a row without one.</param>
/// <param name="IsLabelled">Whether there is anything to compare predictions with.</param>
/// <param name="Notes">What the reader should know, a sentence each.</param>
internal sealed record ModelRows(Table Rows, bool IsLabelled, IReadOnlyList<string> Notes)
{
    /// <summary>For each row of the files, whether it is among <see cref="Rows"/>.</summary>
    internal IReadOnlyList<bool> IsKept { get; private init; } = [.. Enumerable.Repeat(true, Rows.Rows)];

    /// <summary>The column of each value for whose lack a row is left out.</summary>
    private IReadOnlyList<string> Lacking { get; init; } = [];

    /// <summary>Each of <see cref="Rows"/> whose class the model does not have, with its label.</summary>
    private (int Row, string Label)[] UnknownLabels { get; init; } = [];

    /// <summary>Reads a file, or all files of a folder; mistakes are <see cref="InputException"/>s.</summary>
    /// <param name="path">The file, a folder or a file name with wildcards.</param>
    /// <param name="model">The model.</param>
    /// <param name="columns">How the file is written, where that does not follow from it.</param>
    /// <param name="reading">Who looks on.</param>
    public static ModelRows Read(string path, IPredictor model, ColumnOptions? columns = null, ReadOptions? reading = null)
    {
        ColumnOptions given = (columns ?? model.Features.Reading) with { KeepsEmptyRows = true };
        if (!model.Features.HasCodes) given = given with { TakesCodesByValue = true };
        IEnumerable<ModelRows> parts = FilesOf(path, given)
            .Select(file => Of(file, options => DataFile.ReadRaw(file, options, reading), model, given));
        return Joined([.. parts], model);
    }

    /// <summary>The same of cells that are in memory. Nothing is measured, so targets among them are ignored.</summary>
    internal static ModelRows Of(RawData cells, IPredictor model) =>
        Joined([Of(cells.Source, _ => cells, model, model.Features.Reading with { IgnoresTargets = true })], model);

    /// <summary>The files that <see cref="Read"/> reads, in their order.</summary>
    internal static IReadOnlyList<string> FilesOf(string path, ColumnOptions options) =>
        DataSource.Find(path, options with { ClientColumn = null }).Files;

    private static ModelRows Of(string path, Func<ColumnOptions, RawData> read, IPredictor model, ColumnOptions given) =>
        model switch
        {
            { Features.HashBits: not null } => OfHashed(read(given with { KeepsSpelling = true, Needed = [] }), model, given),
            TrainedModel { Features.Matrix: not null } linear => OfFormula(path, read, linear, given),
            _ => Of(ReadFor(model, path, read, given), model, given),
        };

    private static ModelRows Joined(ModelRows[] parts, IPredictor model)
    {
        if (SpellNegativeOtherwise(parts, model)) parts = Array.ConvertAll(parts, part => part.WithUnknownAsNegative());
        Table? labelled = Array.Find(parts, part => part.IsLabelled)?.Rows;
        Table rows = HeldOut.Joined([.. parts.Select(part => part.IsLabelled || labelled is null ? part.Rows : part.Rows.WithUnknownTargets(labelled.Outputs))]);
        bool[] isKept = parts is [var only] ? [.. only.IsKept] : [.. parts.SelectMany(part => part.IsKept)];
        string[] labels = [.. parts.SelectMany(part => part.UnknownLabels).Select(each => each.Label)];
        List<string> notes = [.. parts.SelectMany(part => part.Notes).Distinct()];
        if (rows.Rows < isKept.Length)
        {
            bool fills = model.Features.SpareFills.Count > 0;
            notes.Add(
                $"{isKept.Length - rows.Rows} of {isKept.Length} rows get no prediction, since they lack a usable value in "
                    + Counted(parts.SelectMany(part => part.Lacking))
                    + (fills ? "" : "; fill these in, as a new training with problem.missing: mean does unless it is private or sparse")
            );
        }
        if (labels.Length > 0)
            notes.Add(
                $"{labels.Length} of {rows.Rows} rows have a label that is none of the classes {WordList.Of(model.Features.Classes)}: "
                    + $"{Counted(labels)}; they are predicted, but not measured"
            );
        int unlabelled = labelled is null ? 0 : rows.Rows - labels.Length - Gaps.WholeRows(rows, isFeatureNeeded: false).Length;
        if (unlabelled > 0) notes.Add($"{unlabelled} of {rows.Rows} rows have no outcome: they are predicted, but not measured");
        return new(rows, labelled is not null, notes) { IsKept = isKept };

        static string Counted(IEnumerable<string> words) =>
            WordList.Of([.. words.CountBy(word => word).OrderBy(each => -each.Value).Select(each => $"{each.Key} ({each.Value})")]);
    }

    /// <summary>
    /// Whether all files together have only 1 and −1 for a model of 0 and 1, or the reverse. Beside both classes, −1 marks unknown labels.
    /// </summary>
    private static bool SpellNegativeOtherwise(ModelRows[] parts, IPredictor model)
    {
        IEnumerable<string> unknown = parts.SelectMany(part => part.UnknownLabels).Select(each => each.Label).Distinct();
        IEnumerable<double> known = parts.Where(part => part.IsLabelled)
            .SelectMany(part => part.Rows.Targets.Where((target, k) => k % part.Rows.Outputs == 0 && !double.IsNaN(target)));
        return model is { Loss.Labels: Labels.Signs, Features.Classes: ["0" or "-1", "1"] }
            && unknown.Take(2).ToArray() is ["0" or "-1"]
            && known.Distinct().ToArray() is [1];
    }

    /// <summary>The same with the negative class for each unknown label. Beside the times of Cox's model, that class is 0.</summary>
    private ModelRows WithUnknownAsNegative()
    {
        foreach ((int row, _) in UnknownLabels) Rows.Targets[row * Rows.Outputs] = Rows.Outputs == 1 ? -1 : 0;
        return this with { IsLabelled = IsLabelled || UnknownLabels.Length > 0, UnknownLabels = [] };
    }

    /// <summary>The rows that can be predicted. <paramref name="labels"/> has the unknown label of each row, if it has one.</summary>
    private static ModelRows Predictable(Table rows, bool hasTargets, string?[]? labels, FeatureMap map, List<string> notes)
    {
        int[] kept = Gaps.RowsWithFeatures(rows);
        bool[] isKept = new bool[rows.Rows];
        foreach (int row in kept) isKept[row] = true;
        string[] lacking = [];
        if (kept.Length < rows.Rows)
        {
            IReadOnlyList<(string Column, string? Text)> origins = map.Origins;
            IEnumerable<int> others = Enumerable.Range(0, rows.Rows).Where(row => !isKept[row]);
            lacking = [.. others.SelectMany(row => Gaps.Lacking(rows, row).Select(k => origins[k].Column).Distinct())];
            rows = rows.Part(kept);
        }
        (int, string)[] unknown = labels is null ? []
            : [.. kept.Index().Where(each => labels[each.Item] is not null).Select(each => (each.Index, labels[each.Item]!))];
        bool isLabelled = hasTargets && Gaps.WholeRows(rows, isFeatureNeeded: false).Length > 0;
        if (hasTargets && !isLabelled && unknown.Length < kept.Length) notes.Add("no row has an outcome: nothing is measured");
        return new(isLabelled || !hasTargets || unknown.Length > 0 ? rows : rows.WithUnknownTargets(1), isLabelled, notes)
        {
            IsKept = isKept,
            Lacking = lacking,
            UnknownLabels = unknown,
        };
    }

    /// <summary>Reads the columns of a model's formula as if they were its features, and makes the terms of them.</summary>
    private static ModelRows OfFormula(string path, Func<ColumnOptions, RawData> read, TrainedModel model, ColumnOptions given)
    {
        ModelMatrix matrix = model.Features.Matrix!.For(model.Features.Columns);
        TrainedModel ofColumns = model with { Features = model.Features with { Columns = matrix.Inputs, Targets = [matrix.Formula.Target], Categories = matrix.Levels, Fills = matrix.Fills } };
        // a header is known by the name of a column, even if other names are numbers
        string known = matrix.Columns.FirstOrDefault(column => matrix.Formula.Names(column) && column != ModelFormula.Site && !Core.Tables.TableShape.IsNumber(column)) ?? matrix.Formula.Target;
        RawData cells = ReadFor(ofColumns, path, read, given with { Target = new([known]) });
        RawData frame = ModelFrame.OfNewRows(cells, matrix.Formula, matrix.Levels.GetValueOrDefault(ModelFormula.SiteColumn));
        ModelRows inputs = Of(frame, ofColumns, given);
        Table rows = matrix.Apply(inputs.Rows);
        return rows.Columns.SequenceEqual(model.Features.Columns) ? inputs with { Rows = rows }
            : throw InputException.At("the model's file", "other coefficients than its formula has features", "model.json as a run wrote it");
    }

    /// <summary>A hashed model has no list of columns: all but the targets are features.</summary>
    private static ModelRows OfHashed(RawData data, IPredictor model, ColumnOptions given)
    {
        if (data.Rows == 0) throw InputException.At(data.Source, "no rows", "one sample a line");
        List<string> notes = [.. data.Notes];
        string[] names = [.. given.Target?.Names ?? ModelColumns.TargetsOfLines(model)];
        int[] places = data.Labels is not null ? [] : given.Target is not null ? [.. names.Select(name => data.Column(name, "target"))] : data.Names is null ? [] : [.. names.Select(data.Find).Where(k => k >= 0)];
        int[] columns = [.. Enumerable.Range(0, data.Width).Except(places).Except(data.Unreadable.Keys)];
        SparseRows features = new HashedColumns(model.Features).Of(data, columns, notes);
        RawData labels = data.Labels ?? (places is [var target] ? GapWords.AsTexts(data, target, model.Features.Classes) : data);
        if (data.Labels is not null) places = [.. Enumerable.Range(0, labels.Width)];
        bool isLabelled = !given.IgnoresTargets && places.Length == (model.IsClassifier ? 1 : model.Outputs.Count);
        if (!isLabelled && !given.IgnoresTargets)
            notes.Add($"no column '{string.Join("', '", names)}': nothing is measured; --set problem.target=NAME names another");
        (double[] targets, string?[]? unknown) = TargetsOf(labels, isLabelled ? places : [], model);
        Table rows = new(data.Source, model.Features.Columns, features, targets, data.Lines, isLabelled ? places.Length : 1);
        return Predictable(rows, isLabelled, unknown, model.Features, notes);
    }

    /// <summary>Reads new rows. Where a model tells codes apart, its column is read as spelt even if it has only numbers.</summary>
    private static RawData ReadFor(IPredictor model, string path, Func<ColumnOptions, RawData> read, ColumnOptions options)
    {
        FeatureMap map = model.Features;
        options = options with { Needed = [.. map.Sources, .. map.Targets] };
        RawData data = read(options);
        // Rows that hold the model's target as a further column need no labels from the file beside them.
        bool holdsTarget = map.Targets.Count > 0 && data.Labels is not null && data.Width > map.Sources.Count;
        if (holdsTarget && FileKind.OfName(path) is (FileKind.Numpy or FileKind.Zipped) && LabelFileLocator.Of(path) is not null)
            data = data with { Labels = null };
        bool hasCodedClasses = Codes.AreSpelt(map.Classes);
        if (map.Reading.TakesCodesByValue || !map.HasCodes)
            return data;
        // the site of a formula may be no column yet
        ModelColumns found = map.Matrix is null || data.Names is null ? ModelColumns.Of(data, model) : new([.. map.Sources.Select(data.Find)], [.. map.Targets.Select(data.Find).Where(k => k >= 0)], null);
        (int Column, IReadOnlyList<string> Levels)[] coded =
        [
            .. map.Sources.Zip(found.Features, (source, column) => (Column: column, Levels: map.Categories.GetValueOrDefault(source) ?? []))
                .Where(each => each.Column >= 0 && Codes.AreAmong(each.Levels)),
        ];
        int[] codes = [.. coded.Select(each => each.Column), .. hasCodedClasses ? found.Targets : []];
        if (Array.Exists(codes, column => Codes.HasLostSpelling(data, column))) data = read(options with { Codes = codes });
        // 2.0 is the level 2, unless the model knows such spellings
        foreach ((int column, IReadOnlyList<string> levels) in coded)
            if (data.Words.TryGetValue(column, out string[]? words) && !words.Intersect(levels).Any()) data = Codes.AsLevels(data, column);
        return data;
    }

    private static ModelRows Of(RawData data, IPredictor model, ColumnOptions given)
    {
        if (data.Rows == 0) throw InputException.At(data.Source, "no rows", "one sample a line");
        FeatureMap map = model.Features;
        ModelScore.RequireRoom(model, data.Rows, data.Source);
        bool isWide = map.Columns.Count > SparseRows.MostDenseColumns && map.Categories.Count + map.Fills.Count == 0;
        if (data.Content is SparseRows && isWide) return OfSparse(data, model, given);
        if (data.Content is not Numbers<double>) data = data with { Content = new Numbers<double>(data.Values) };
        ModelColumns columns = ModelColumns.Of(data, model);
        if (given.IgnoresTargets) columns = columns.WithoutTargets(data);
        columns.RequireWholeLists(data, given, map);
        data.RequireReadable(column => columns.Features.Contains(column) || columns.Targets.Contains(column));
        // None is a category where it was one in training
        foreach ((string source, int at) in map.Sources.Zip(columns.Features))
            if (at >= 0 && map.Categories.TryGetValue(source, out IReadOnlyList<string>? texts)) data = GapWords.AsTexts(data, at, texts.Except([FeatureMap.Gap]));
        if (columns.Targets is [var target]) data = GapWords.AsTexts(data, target, map.Classes);
        List<string> notes = [.. (given.IgnoresTargets ? [] : data.Notes).Append(columns.Note).OfType<string>()];
        Numbers features = ModelFeatures.Of(data, model, columns.Features, notes);
        (RawData labels, int[] places) = data.Labels is { } apart ? (apart, [.. Enumerable.Range(0, apart.Width)]) : (data, columns.Targets);
        if (map.Reading.AdmitsProportions && places is [var shares] && labels.CellsOf(shares).Any(share => share is > 0 and < 1))
        {
            notes.Add("the targets are proportions: nothing is measured");
            places = [];
        }
        if (model.Loss is CoxLoss cox && places is [var events])
        {
            int time = Array.IndexOf(labels.Names ?? [], cox.Time);
            if (time < 0) notes.Add($"no column '{cox.Time}': nothing is measured");
            places = time < 0 ? [] : [events, time];
        }
        (double[] targets, string?[]? unknown) = TargetsOf(labels, places, model);
        Table rows = new(data.Source, map.Columns, features, targets, data.Lines, Math.Max(1, places.Length));
        return Predictable(rows, places.Length > 0, unknown, map, notes);
    }

    /// <summary>Compressed rows, which have no texts or gaps. Their columns are found by the numbers in the features' names.</summary>
    private static ModelRows OfSparse(RawData data, IPredictor model, ColumnOptions given)
    {
        IReadOnlyList<string> names = model.Features.Columns;
        int[] places = ModelColumns.NumbersOf([.. names]) ?? [.. Enumerable.Range(0, names.Count)];
        List<string> notes = [];
        data = SparseFiles.Fitted(data, places.Max() + 1, notes);
        if (data.Width <= places.Max()) throw InputException.At(data.Source, $"{data.Width} features", $"{places.Max() + 1} as in training");
        ModelColumns? found = data.Labels is null ? ModelColumns.Of(data, model) : null;
        int[] columns = (given.IgnoresTargets ? found?.WithoutTargets(data) : found)?.Targets ?? [];
        RawData? labels = data.Labels ?? (columns.Length == 0 ? null : new(data.Source, null, columns.Length, new Numbers<double>(((SparseRows)data.Content).Select(columns).Wide()), null));
        int[] outcomes = labels is null || model.Loss is CoxLoss ? [] : [.. Enumerable.Range(0, labels.Width)];
        (double[] targets, string?[]? unknown) = TargetsOf(labels ?? data, outcomes, model);
        Table rows = new(data.Source, names, ((SparseRows)data.Content).Select(places), targets, data.Lines, Math.Max(1, outcomes.Length));
        return Predictable(rows, outcomes.Length > 0, unknown, model.Features, notes);
    }

    /// <summary>The targets in some columns, or zeros for no columns; and the label of each row that is no class of the model.</summary>
    private static (double[] Targets, string?[]? Unknown) TargetsOf(RawData data, int[] columns, IPredictor model)
    {
        if (columns.Length == 0) return (new double[data.Rows], null);
        if (model.Loss is CoxLoss) return Survivals(data, columns, model);
        return model.IsClassifier ? Classes(data, columns[0], model) : (Numbers(data, columns), null);
    }

    /// <summary>The place of a label, or else of another spelling of it, as 1 is of true; −1 for none.</summary>
    private static int PlaceOf(string[] classes, string label)
    {
        int place = Array.IndexOf(classes, label);
        return place >= 0 ? place : Array.FindIndex(classes, other => Plain(other) == Plain(label));

        static string Plain(string text) => SameText.Truth(text) is { } truth ? (truth ? "1" : "0") : SameText.Normalise(text);
    }

    private static double[] Numbers(RawData data, int[] columns)
    {
        foreach (int column in columns)
            if (data.Words.ContainsKey(column) || data.Mixed.ContainsKey(column)) data.RequireNumbers(column);
        double[] numbers = new double[data.Rows * columns.Length];
        for (int k = 0; k < columns.Length; k++) data.CopyColumn(columns[k], numbers, k, columns.Length);
        return numbers;
    }

    /// <summary>Two targets for each row of Cox's model: 1 for an event or else 0, and the time.</summary>
    private static (double[], string?[]?) Survivals(RawData data, int[] columns, IPredictor model)
    {
        (double[] events, string?[]? unknown) = Classes(data, columns[0], model);
        double[] times = NearTimes.Tied(Numbers(data, [columns[1]]));
        return ([.. events.Zip(times).SelectMany(row => (double[])[(1 + row.First) / 2, row.Second])], unknown);
    }

    /// <summary>Labels as the classes of training, which they are told apart by as texts are. Other labels become NaN.</summary>
    private static (double[] Targets, string?[]? Unknown) Classes(RawData data, int column, IPredictor model)
    {
        string[] classes = [.. model.Features.Classes];
        bool isSigned = model.Loss.Labels == Labels.Signs;
        bool isOneAgainstRest = isSigned && classes[0] == $"not {classes[1]}";
        Dictionary<long, Label> seen = [];
        double[] targets = new double[data.Rows];
        string?[]? unknown = null;
        data.CopyColumn(column, targets, 0, 1);
        for (int row = 0; row < targets.Length; row++)
        {
            long bits = BitConverter.DoubleToInt64Bits(targets[row]);
            if (!seen.TryGetValue(bits, out Label? label)) seen[bits] = label = LabelOf(targets[row]);
            targets[row] = label.Target;
            if (label.Unknown is not null) (unknown ??= new string?[targets.Length])[row] = label.Unknown;
        }
        return (targets, unknown);

        Label LabelOf(double cell)
        {
            if (NumberColumn.IsGap(cell)) return new(double.NaN, null);
            string text = data.TextOf(column, cell) ?? cell.ToString(CultureInfo.InvariantCulture);
            int place = Math.Max(PlaceOf(classes, text), isOneAgainstRest ? 0 : -1);
            return place < 0 ? new(double.NaN, text) : new(isSigned ? 2 * place - 1 : place, null);
        }
    }

    /// <summary>The target that a cell stands for, and its text if that is no class of the model.</summary>
    private sealed record Label(double Target, string? Unknown);
}
