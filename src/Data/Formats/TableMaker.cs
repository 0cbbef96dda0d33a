using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>
/// Tables of numbers from the columns of files: texts become indicators, which are the same in all files, or classes where they are the
/// targets.
/// </summary>
internal sealed class TableMaker
{
    private readonly ColumnRoles[] _roles;
    private readonly TextColumn?[] _features;
    private readonly TextColumn? _target, _client;
    private readonly SiteLevels? _site;
    private readonly ColumnOptions _options;
    private readonly bool _isPlain;

    /// <summary>So many of the files have training rows.</summary>
    private readonly int _training;

    /// <summary>
    /// Looks at all files, and notes what could have been meant otherwise. The last <paramref name="tests"/> files have test rows.
    /// </summary>
    public TableMaker(IReadOnlyList<RawData> files, ColumnOptions options, List<string> notes, int tests = 0)
    {
        _options = options;
        List<string> told = [];
        _roles = ColumnOrder.RolesOf(files, options, told, tests);
        UsesWords = files.Zip(_roles, (file, roles) => file.Words.Keys.Any(roles.Uses)).Contains(true);
        notes.AddRange(NotesOf(files).Concat(told).Distinct());
        notes.AddRange(Codes.NoteOnNumbers(files.Zip(_roles)));
        if (options.Levels is not null)
            foreach ((RawData file, ColumnRoles roles) in files.Zip(_roles)) PublicColumns.Check(file, roles, options, notes);
        _training = files.Count - tests;
        notes.AddRange(_roles[0].Ids.SelectMany(column => IdColumns.NoteOnGroups(files[0], column)));
        Unused = [.. _roles[0].Ids.Select(files[0].FeatureOf)];
        _isPlain = files.All(file => file is { Words.Count: 0, Mixed.Count: 0 })
            && options.All?.HasTexts != true
            && !(files[0].HasGaps && Enumerable.Range(0, _roles[0].Features.Length).Any(feature => IsEmpty(files, feature)));
        _features = new TextColumn?[_isPlain ? 0 : _roles[0].Features.Length];
        if (_isPlain) return;
        for (int k = 1; k < files.Count; k++)
            if (_roles[k].Features.Length != _features.Length) throw InputException.At(files[k].Source, $"{_roles[k].Features.Length} features", $"{_features.Length} as in {Path.GetFileName(files[0].Source)}");
        if (options.LeastAtSite > 1)
            _site = new(files[0], options.HasClasses && _roles[0].Targets is [var labels] ? labels : null, options.LeastAtSite);
        for (int p = 0; p < _features.Length; p++)
            _features[p] = TextsOf(files, p, notes);
        if (options.TextLimit != 0)
            Unused = [.. Unused, .. _features.OfType<TextColumn>().Where(texts => texts.Width == 0).Select(texts => texts.Name)];
        TextColumn[] several = [.. _features.OfType<TextColumn>().Where(texts => !texts.IsFlag)];
        if (several.Length > 0 && options is { Formula: null, ChoosesColumns: false }) notes.Add(options.TextLimit == 0
            ? $"text columns are not used: {WordList.Of([.. several.Select(texts => texts.Name)])}; problem.categories: auto makes features of them"
            : $"each text of a column becomes a feature, 0 or 1: {WordList.Of([.. several.Select(texts => $"{texts.Name} ({texts.Width})")])}; problem.drop removes columns");
        if (_roles[0].Client >= 0)
            _client = TextColumn.Of(
                [.. files.Where((_, k) => _roles[k].Client >= 0)],
                [.. _roles.Select(role => role.Client).Where(client => client >= 0)],
                options
            );
        if (_roles[0].Targets is [var target])
            _target = TextColumn.Of(files, [.. _roles.Select(role => role.Targets[0])], options, KnownLabels(files[0].FeatureOf(target)));
        foreach (TextColumn column in several.Where(texts => !texts.IsLeft).Concat([_client, _target]).OfType<TextColumn>())
            if (SameText.FindCaseTwins(column.Texts) is { } twins) notes.Add($"{twins} in column {column.Name} differ only by letter case, and are kept apart");
        notes.AddRange(several.Where(texts => !texts.IsLeft).SelectMany(Codes.NoteOnLevels));
        foreach ((int k, RawData file) in files.Index())
            if (_roles[k].Targets.Length > 1)
                foreach (int column in _roles[k].Targets) file.RequireNumbers(column);
    }

    /// <summary>What the columns of each file are.</summary>
    public IReadOnlyList<ColumnRoles> Roles => _roles;

    /// <summary>The columns that were left out unasked: ids, names and empty ones.</summary>
    public string[] Unused { get; }

    /// <summary>Whether a column of text is used. A dropped one does not count.</summary>
    public bool UsesWords { get; }

    /// <summary>The texts of columns that became several features, in the order of these.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Categories =>
        _features.OfType<TextColumn>().Where(texts => texts.Kinds.Count > 0).DistinctBy(texts => texts.Name).ToDictionary(texts => texts.Name, texts => texts.Kinds);

    /// <summary>The rows of the file of a number as tables: one for each client where a column says whose they are.</summary>
    public IReadOnlyList<Table> Make(RawData data, int number)
    {
        ColumnRoles roles = _roles[number];
        if (_options.Missing == MissingValues.Refuse && data.HasGaps) RefuseGaps(data, roles, isPrivate: _options.Levels is not null);
        if (roles.Client >= 0) data.RequireValues(roles.Client);
        bool isNumbered = data.Names is null && _isPlain && roles.Features.LastOrDefault(-1) == roles.Features.Length - 1;
        double[] targets = data.Labels?.Values ?? Targets(data, roles);
        RowKeys keys = KeyColumns.Of(data, roles, _options.Missing);
        double[] cells = roles.Client < 0 ? [] : [.. data.CellsOf(roles.Client)];
        // A held-out label or truth value that no site trains on becomes a gap.
        bool hasGaps = data.HasGaps || (_options.All is not null && data.Words.Count > 0);
        IReadOnlyList<string> columns = isNumbered ? new NumberedNames(roles.Features.Length) : Names(data, roles);
        int outputs = data.Labels?.Width ?? roles.Targets.Length;
        Table table = new(data.Source, columns, Features(data, roles.Features), targets, data.Lines, outputs)
        {
            TargetNames = data.Labels is null ? [.. roles.Targets.Select(data.NameOf)] : [],
            Texts = _target?.Texts,
            HasGaps = hasGaps,
            Keys = keys,
        };
        if (roles.Client < 0) return [table];
        ClientNames.RequireExact(cells.Max(Math.Abs), data.Source);
        // names that were read as such stand in their order already
        string[]? names = data.Client == roles.Client ? data.Words[roles.Client] : null;
        int[]? places = names is null ? _client?.Places(data, roles.Client) : null;
        return
        [
            .. from row in Enumerable.Range(0, data.Rows)
               let cell = cells[row]
               group row by places?[(int)cell] ?? cell into rows
               orderby rows.Key
               select table.Part([.. rows], (names ?? _client?.Texts)?[(int)rows.Key] ?? FormattableString.Invariant($"{rows.Key}")),
        ];
    }

    /// <summary>The texts of the feature column of a number in all files; null for a column of numbers.</summary>
    private TextColumn? TextsOf(IReadOnlyList<RawData> files, int feature, List<string> notes)
    {
        string name = files[0].FeatureOf(_roles[0].Features[feature]);
        if (IsEmpty(files, feature))
            return new(name, [], GapIsText: false, IsLeft: true);
        IEnumerable<string>? known = _options.Levels is null ? _options.All?.TextsOf(name) : _options.Levels.GetValueOrDefault(name);
        int[] places = [.. _roles.Select(role => role.Features[feature])];
        TextColumn? texts = TextColumn.Of(files, places, _options, known, _options.All?.HasGaps(name) == true);
        if (_options.Dates == DateColumns.Days && texts is { IsDeclared: false } && DateTexts.Doubt(texts.Texts) is { } doubt)
        {
            string expected = "dates that problem.dates: days can read without doubt, such as 2024-12-31";
            string cure = $"problem.drop: {name} removes the column, and problem.dates: text makes categories of all dates";
            throw InputException.At(files[0].Source, $"{doubt} in column {name}", $"{expected}; {cure}").In(name);
        }
        if (texts is not { IsFlag: false, IsLeft: false } || _options.Levels is not null)
            return texts;
        (RawData, int)[] training = [.. files.Zip(places).Take(_training)];
        bool hasNumbers = texts.HasOtherMark || texts.HasLists;
        if (_options.PoolsRareTexts && !hasNumbers)
        {
            notes.AddRange(RareTexts.NoteOnUnit(texts));
            return RareTexts.Pooled(_site?.Guarded(texts, places[0]) ?? texts, training, _options);
        }
        if (_options.IsPart)
            return texts;
        if (_options is { DropsIds: true, All: null } && !hasNumbers && RareTexts.AreNames(training))
            return texts with { IsLeft = true };
        bool isInFormula = _options.Formula is { } formula && (formula.Names(name) || formula.Carried.Contains(name));
        bool isNeeded = isInFormula || _features.Length == 1;
        texts.Check(files[0].Source, _options.All?.Rows ?? files.Sum(file => (long)file.Rows), _options.TextLimit, isNeeded);
        return texts;
    }

    /// <summary>Whether a feature column is left out because no training row of any node has a value in it.</summary>
    private bool IsEmpty(IReadOnlyList<RawData> files, int feature)
    {
        if (_options is not { DropsIds: true, IsPart: false } || !files[0].HasGaps || files[0].Content is SparseRows)
            return false;
        if (_options.All is { } all)
            return all.Columns.GetValueOrDefault(files[0].FeatureOf(_roles[0].Features[feature])) is { Count: 0 };
        return files.Zip(_roles).Take(_training).All(each =>
            feature < each.Second.Features.Length && ColumnRoles.IsEmpty(each.First, each.Second.Features[feature])
        );
    }

    /// <summary>The texts of the target that are declared, or that other sites have told; null takes those of the files.</summary>
    private IEnumerable<string>? KnownLabels(string target) =>
        _options.Levels is not null ? _options.Levels.GetValueOrDefault(target)
        : _options.All?.Labels.Any(label => !double.TryParse(label, CultureInfo.InvariantCulture, out _)) == true ? _options.All.Labels
        : null;

    /// <summary>The notes of all files; one that not all of them have begins with its file.</summary>
    private static IEnumerable<string> NotesOf(IReadOnlyList<RawData> files) =>
        files.SelectMany(file => file.Notes.Select(note => (Note: note, File: Path.GetFileName(file.Source)))).GroupBy(each => each.Note, each => each.File)
            .Select(same => same.Count() == files.Count ? same.Key : $"{WordList.Of([.. same.Distinct()], 3)}: {same.Key}");

    /// <summary>The features of some columns. Dense ones are a view of the cells.</summary>
    private Numbers Features(RawData data, int[] columns)
    {
        bool areFirst = Array.TrueForAll(_features, texts => texts is null) && columns.SequenceEqual(Enumerable.Range(0, columns.Length));
        // A table hands its own array out to be changed, which that of a cache must not be.
        if (areFirst && columns.Length == data.Width && data is not { IsLent: true, Content: Numbers<double> }) return data.Content;
        if (data.Content is SparseRows sparse) return sparse.Select(columns);
        if (areFirst) return data.View(columns.Length);
        ColumnCoding coding = new(data, columns, _isPlain ? new TextColumn?[columns.Length] : _features);
        if (!_isPlain && SparseRows.Suit(1, coding.Width, _features.Count(texts => texts?.Width != 0))) return coding.Compress(data);
        return new RowView(data.Values, data.Rows, data.Width, data.Width).Then(coding);
    }

    private double[] Targets(RawData data, ColumnRoles roles)
    {
        int[] columns = roles.Targets;
        int[]? places = _target?.Places(data, columns[0]);
        double[] targets = new double[data.Rows * columns.Length];
        for (int k = 0; k < columns.Length; k++)
            data.CopyColumn(columns[k], targets, k, columns.Length);
        if (places is null) return targets;
        foreach (ref double target in targets.AsSpan())
            if (!double.IsNaN(target)) target = places[(int)target] is not TextColumn.Unseen and var place ? place : double.NaN;
        return targets;
    }

    private string[] Names(RawData data, ColumnRoles roles) =>
    [
        .. roles.Features.SelectMany((column, p) =>
        {
            string name = data.FeatureOf(column);
            return _isPlain || _features[p] is not { IsFlag: false } texts ? [name] : texts.Kinds.Select(text => $"{name}={text}");
        }),
    ];

    private static void RefuseGaps(RawData data, ColumnRoles roles, bool isPrivate)
    {
        string cures = isPrivate ? "drop" : "drop, mean, median or indicator";
        int[] used = [.. roles.Features, .. roles.Targets];
        double[] values = data.Values;
        for (int r = 0; r < data.Rows; r++)
            foreach (int column in used)
                if (double.IsNaN(values[r * data.Width + column]))
                    throw InputException.At(
                        data.Place(r),
                        $"{GapWords.Describe(data, values[r * data.Width + column])} in column {data.NameOf(column)}",
                        $"a value; problem.missing: {cures} accepts gaps").In(data.NameOf(column));
    }
}
