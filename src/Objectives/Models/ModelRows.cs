using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Objectives.Data.Formats;
using Gossip.Objectives.Data.Tables;
using Gossip.Objectives.Formulas;

namespace Gossip.Objectives.Models;

/// <summary>The rows of a file as a model takes them: texts and gaps mean what they meant in training.</summary>
/// <param name="Rows">Features in the model's order, and targets where <paramref name="IsLabelled"/>: classes by their number, of two −1 and 1; NaN in a row without one.</param>
/// <param name="IsLabelled">Whether there is anything to compare predictions with.</param>
/// <param name="Notes">What the reader should know, a sentence each.</param>
public sealed record ModelRows(Table Rows, bool IsLabelled, IReadOnlyList<string> Notes)
{
    /// <summary>For each row of the files, whether it is among <see cref="Rows"/>.</summary>
    internal IReadOnlyList<bool> IsKept { get; private init; } = [.. Enumerable.Repeat(true, Rows.Rows)];

    /// <summary>Reads a file, or all files of a folder; mistakes are <see cref="InputException"/>s.</summary>
    /// <param name="path">The file, a folder or a file name with wildcards.</param>
    /// <param name="model">The model.</param>
    /// <param name="columns">How the file is written, where that does not follow from it.</param>
    /// <param name="reading">Who looks on.</param>
    public static ModelRows Read(string path, IPredictor model, ColumnOptions? columns = null, ReadOptions? reading = null)
    {
        ColumnOptions given = columns ?? model.Features.Reading;
        ModelRows[] parts = [.. DataSource.Find(path, given with { ClientColumn = null }).Files.Select(file =>
            model.Features.HashBits is not null
                ? OfHashed(DataFile.ReadRaw(file, given with { KeepsSpelling = true, Needed = [] }, reading), model, given)
            : model is TrainedModel { Features.Matrix: not null } linear ? OfFormula(file, linear, given, reading) : Of(ReadFor(model, file, given, reading), model, given))];
        Table? labelled = Array.Find(parts, part => part.IsLabelled)?.Rows;
        Table rows = HeldOut.Joined([.. parts.Select(part => part.IsLabelled || labelled is null ? part.Rows : part.Rows.WithUnknownTargets(labelled.Outputs))]);
        List<string> notes = [.. parts.SelectMany(part => part.Notes).Distinct()];
        if (labelled is not null && rows.Rows - Gaps.WholeRows(rows, isFeatureNeeded: false).Length is > 0 and var unknown)
            notes.Add($"{unknown} of {rows.Rows} rows have no outcome: they are predicted, but not measured");
        return new(rows, labelled is not null, notes) { IsKept = [.. parts.SelectMany(part => part.IsKept)] };
    }

    /// <summary>Reads the columns of a model's formula as if they were its features, and makes the terms of them.</summary>
    private static ModelRows OfFormula(string path, TrainedModel model, ColumnOptions given, ReadOptions? reading)
    {
        ModelMatrix matrix = model.Features.Matrix!.For(model.Features.Columns);
        TrainedModel ofColumns = model with { Features = model.Features with { Columns = matrix.Inputs, Targets = [matrix.Formula.Target], Categories = matrix.Levels, Fills = matrix.Fills } };
        // a header is known by the name of a column, even if other names are numbers
        string known = matrix.Columns.FirstOrDefault(column => matrix.Formula.Names(column) && column != ModelFormula.Site && !Core.Tables.TableShape.IsNumber(column)) ?? matrix.Formula.Target;
        RawData frame = ModelFrame.OfNewRows(ReadFor(ofColumns, path, given with { Target = new([known]) }, reading), matrix.Formula, matrix.Levels.GetValueOrDefault(ModelFormula.SiteColumn));
        ModelRows read = Of(frame, ofColumns, given);
        Table rows = matrix.Apply(read.Rows);
        return rows.Columns.SequenceEqual(model.Features.Columns) ? read with { Rows = rows }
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
        bool isLabelled = places.Length == (model.IsClassifier ? 1 : model.Outputs.Count);
        if (!isLabelled) notes.Add($"no column '{string.Join("', '", names)}': nothing is measured; --set problem.target=NAME names another");
        double[] targets = !isLabelled ? new double[data.Rows] : model.IsClassifier ? Classes(labels, places[0], model) : Numbers(labels, places);
        return new(new(data.Source, model.Features.Columns, features, targets, data.Lines, isLabelled ? places.Length : 1), isLabelled, notes);
    }

    /// <summary>Reads new rows. Where a model tells codes apart, its column is read as spelt even if it has only numbers.</summary>
    private static RawData ReadFor(IPredictor model, string path, ColumnOptions options, ReadOptions? reading)
    {
        FeatureMap map = model.Features;
        options = options with { Needed = [.. map.Sources, .. map.Targets] };
        // A model's file names its edition only for codes. One without a column of targets may have had labels beside embeddings.
        bool hasOwnLabels = map.Targets.Count == 0 && FileKind.OfName(path) is (FileKind.Numpy or FileKind.Zipped);
        RawData data = DataFile.ReadRaw(path, hasOwnLabels ? options with { Edition = Editions.Latest } : options, reading);
        bool hasCodedClasses = Codes.AreSpelt(map.Classes);
        if (!map.Reading.Follows(Editions.SpeltCodes) || !map.HasCodes)
            return data;
        // the site of a formula may be no column yet
        ModelColumns found = map.Matrix is null || data.Names is null ? ModelColumns.Of(data, model) : new([.. map.Sources.Select(data.Find)], [.. map.Targets.Select(data.Find).Where(k => k >= 0)], null);
        (int Column, IReadOnlyList<string> Levels)[] coded =
        [
            .. map.Sources.Zip(found.Features, (source, column) => (Column: column, Levels: map.Categories.GetValueOrDefault(source) ?? []))
                .Where(each => each.Column >= 0 && Codes.AreAmong(each.Levels)),
        ];
        int[] codes = [.. coded.Select(each => each.Column), .. hasCodedClasses ? found.Targets : []];
        if (Array.Exists(codes, column => Codes.HasLostSpelling(data, column))) data = DataFile.ReadRaw(path, options with { Codes = codes }, reading);
        // 2.0 is the level 2, unless the model knows such spellings
        foreach ((int column, IReadOnlyList<string> levels) in coded)
            if (data.Words.TryGetValue(column, out string[]? words) && !words.Intersect(levels).Any()) data = Codes.AsLevels(data, column);
        return data;
    }

    private static ModelRows Of(RawData data, IPredictor model, ColumnOptions given)
    {
        if (data.Rows == 0) throw InputException.At(data.Source, "no rows", "one sample a line");
        FeatureMap map = model.Features;
        if (data.Content is SparseRows && map.Columns.Count > SparseRows.MostDenseColumns && map.Categories.Count + map.Fills.Count == 0) return OfSparse(data, model);
        if (data.Content is SparseRows) data = data with { Content = new Numbers<double>(data.Values) };
        ModelColumns columns = ModelColumns.Of(data, model);
        columns.RequireWholeLists(data, given);
        data.RequireReadable(column => columns.Features.Contains(column) || columns.Targets.Contains(column));
        // None is a category where it was one in training
        foreach ((string source, int at) in map.Sources.Zip(columns.Features))
            if (at >= 0 && map.Categories.TryGetValue(source, out IReadOnlyList<string>? texts)) data = GapWords.AsTexts(data, at, texts.Except([FeatureMap.Gap]));
        if (columns.Targets is [var target]) data = GapWords.AsTexts(data, target, map.Classes);
        RawData dated = data;
        // dates that were numbers in training are numbers here
        if (map.Sources.Index().Any(source => columns.Features[source.Index] is >= 0 and var at && data.Words.ContainsKey(at) && !map.Categories.ContainsKey(source.Item)))
            dated = TextValues.Of(data with { Content = new Numbers<double>([.. data.Values]) }, new() { Dates = DateColumns.Days });
        List<string> notes = columns.Note is { } note ? [.. data.Notes, note] : [.. data.Notes];
        Numbers features = ModelFeatures.Of(data, dated, model, columns.Features, notes, given.Missing == MissingValues.Drop);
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
        double[] targets = places.Length == 0 ? new double[data.Rows] : model.Loss is CoxLoss ? Survivals(labels, places, model) : model.IsClassifier ? Classes(labels, places[0], model) : Numbers(labels, places);
        Table rows = new(data.Source, map.Columns, features, targets, data.Lines, Math.Max(1, places.Length));
        int[] kept = Gaps.RowsWithFeatures(rows);
        if (kept.Length < rows.Rows) notes.Add($"{rows.Rows - kept.Length} of {rows.Rows} rows are left out, as in training: they have gaps; the predictions' column row numbers the others");
        bool[] isKept = new bool[rows.Rows];
        foreach (int row in kept) isKept[row] = true;
        rows = kept.Length < rows.Rows ? rows.Part(kept) : rows;
        bool isLabelled = places.Length > 0 && Gaps.WholeRows(rows, isFeatureNeeded: false).Length > 0;
        if (places.Length > 0 && !isLabelled) notes.Add("no row has an outcome: nothing is measured");
        return new(isLabelled || places.Length == 0 ? rows : rows.WithUnknownTargets(1), isLabelled, notes) { IsKept = isKept };
    }

    /// <summary>Compressed rows, which have no texts or gaps. Their columns are found by the numbers in the features' names.</summary>
    private static ModelRows OfSparse(RawData data, IPredictor model)
    {
        IReadOnlyList<string> names = model.Features.Columns;
        int[] places = ModelColumns.NumbersOf([.. names]) ?? [.. Enumerable.Range(0, names.Count)];
        List<string> notes = [];
        data = SparseFiles.Fitted(data, places.Max() + 1, notes);
        if (data.Width <= places.Max()) throw InputException.At(data.Source, $"{data.Width} features", $"{places.Max() + 1} as in training");
        int[] columns = data.Labels is null ? ModelColumns.Of(data, model).Targets : [];
        RawData? labels = data.Labels ?? (columns.Length == 0 ? null : new(data.Source, null, columns.Length, new Numbers<double>(((SparseRows)data.Content).Select(columns).Wide()), null));
        double[] targets = labels is null ? new double[data.Rows] : model.IsClassifier ? Classes(labels, 0, model) : labels.Values;
        return new(new(data.Source, names, ((SparseRows)data.Content).Select(places), targets, data.Lines, labels?.Width ?? 1), labels is not null && model.Loss is not CoxLoss, notes);
    }

    /// <summary>The place of a text, or else of another spelling of it; −1 for none.</summary>
    private static int PlaceOf(string[] texts, string text) => Array.IndexOf(texts, text) is >= 0 and var place ? place
        : Array.FindIndex(texts, other => SameText.AreSame(SameText.Normalise(other), SameText.Normalise(text)));

    private static double[] Numbers(RawData data, int[] columns)
    {
        foreach (int column in columns)
            if (data.Words.ContainsKey(column) || data.Mixed.ContainsKey(column)) data.RequireNumbers(column);
        double[] values = data.Values;
        return [.. Enumerable.Range(0, data.Rows).SelectMany(row => columns.Select(column => values[row * data.Width + column]))];
    }

    /// <summary>Two targets for each row of Cox's model: 1 for an event or else 0, and the time.</summary>
    private static double[] Survivals(RawData data, int[] columns, IPredictor model)
    {
        double[] events = Classes(data, columns[0], model), times = Numbers(data, [columns[1]]);
        if (model.Features.Reading.Follows(Editions.NearTimes)) times = NearTimes.Tied(times);
        return [.. events.Zip(times).SelectMany(row => (double[])[(1 + row.First) / 2, row.Second])];
    }

    /// <summary>Labels as the classes of training, which they are told apart by as texts are.</summary>
    private static double[] Classes(RawData data, int column, IPredictor model)
    {
        string[] classes = [.. model.Features.Classes];
        bool isSigned = model.Loss.Labels == Labels.Signs;
        double[] values = data.Values;
        Dictionary<double, double> known = new() { [double.NaN] = double.NaN };
        return [.. Enumerable.Range(0, data.Rows).Select(row => values[row * data.Width + column] is var cell && known.TryGetValue(cell, out double number) ? number : known[cell] = Of(row, cell))];

        double Of(int row, double cell)
        {
            string label = data.Words.TryGetValue(column, out string[]? words) ? words[(int)cell] : cell.ToString(CultureInfo.InvariantCulture);
            int place = PlaceOf(classes, label);
            // one class against all others; and of two numbers the negative one is 0 or −1
            if (place < 0 && isSigned && (classes[0] == $"not {classes[1]}" || (label, classes[0]) is ("0", "-1") or ("-1", "0"))) place = 0;
            return place < 0 ? throw InputException.At(data.Place(row), $"label {label}", $"one of the classes {string.Join(", ", classes.Take(10))}") : isSigned ? 2 * place - 1 : place;
        }
    }
}
