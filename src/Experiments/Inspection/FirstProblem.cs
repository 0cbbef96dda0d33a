using System.Text.Json;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;

namespace Gossip.Experiments.Inspection;

/// <summary>What the rows of all sites together say of a first experiment: its target, its loss, and the columns to drop.</summary>
internal sealed partial class FirstProblem
{
    private readonly PooledTable _table;
    private readonly PooledColumn[] _unfit;
    private readonly FirstLoss _suggested;
    private readonly ColumnOptions _options;

    /// <summary>Test files that lack the target, as those of a competition do.</summary>
    private readonly string? _unlabelled;

    /// <summary>Reads the data.</summary>
    /// <param name="data">The data, as the experiment file names them.</param>
    /// <param name="target">The column to predict; null for the usual one.</param>
    /// <param name="path">The experiment file.</param>
    /// <param name="changes">The user's keys.</param>
    /// <param name="reading">How files are read.</param>
    /// <param name="hasPoisson">Whether the method can take the loss of counts.</param>
    public FirstProblem(string data, string? target, string path, IReadOnlyList<Change> changes, ReadOptions reading, bool hasPoisson)
    {
        (Document document, Experiment keys) = Bind(data, target, path, changes);
        _options = keys.Problem.Table;
        (Source, Data, Test) = FindFiles(data, keys, changes);
        _table = PooledColumn.Of(Source, _options, reading);
        if (Test is not null && !_table.HasOwnLabels && LacksTarget(keys.FindData(Test), reading))
        {
            if (Source.TestFiles.Count > 0)
                throw InputException.At(Test, $"no column {Target.Name}", "rows without a target outside the folder of the sites");
            _unlabelled = Test;
            Test = null;
        }
        Test ??= !changes.Any(IsOfTest) && _table.HasTestArrays ? Data : null;
        // Whoever lists the columns, or empties the list of dropped ones, has chosen already.
        bool keepsAll =
            _options is { Columns: not null } or { Formula: not null }
            || (document.IsGiven("problem.drop") && _options.Drop is null or { Names: [] });
        Dates = keepsAll || document.IsGiven("problem.dates") ? [] : DatesAmong(_table);
        _unfit = keepsAll ? [] : Array.FindAll(_table.Features, column => !Dates.Contains(column.Name) && column.Flaw is not null);
        if (_unfit.Length == _table.Features.Length)
            _unfit = [];
        _suggested = FirstLoss.Of(Target, isNamed: !_table.HasOwnLabels, hasPoisson);
        string? given = changes.Where(IsOfLoss).Select(change => change.Value.Trim()).LastOrDefault()
            ?? (document.Has("problem.positive") ? "logistic" : null)
            ?? (document.Has("problem.classes") ? "softmax" : null)
            ?? (HasSeveralTargets ? "multi-output-least-squares" : null);
        Loss = given ?? _suggested.Loss;
        // No loss takes a target that has both numbers and texts.
        Question = QuestionOfTargets() ?? (given is null || Target is { Texts: [_, ..], Numbers: > 0 } ? _suggested.Question : null);
        if (given is null && _table.Targets.Length == 1 && Target.OnlyValue is { } only)
            throw InputException.At(data, $"only {only} in the target {Target.Name}", "a column that varies, in --target");
        bool knowsTarget = ((string[])["problem.module", "problem.classes", "problem.categories"]).Any(document.Has);
        if (given == FirstMethod.Torch && !knowsTarget && _suggested is { Loss: "least-squares", Values: var values })
            throw InputException.At(
                data,
                $"{values} in the target {Target.Name}",
                "classes for a first network; or a problem.module of yours"
            );
        if (Question is { Evident: null } && Loss == "softmax" && _table.Targets.Length == 1 && Source.PerNode)
            RequireOneCoding();
    }

    /// <summary>The files of the training rows.</summary>
    public DataSource Source { get; }

    /// <summary>The value of <c>problem.data</c>. It names the file if a folder has only one, whose rows are then split.</summary>
    public string Data { get; }

    /// <summary>The value of <c>problem.test</c> for test rows that come with the data; null for none.</summary>
    public string? Test { get; }

    /// <summary>The rows with a target, and those among them that have all features.</summary>
    public (long Labelled, long Complete) Rows
    {
        get
        {
            IEnumerable<PooledColumn> used = _table.Features.Except(_unfit).Concat(_table.Targets);
            long rows = _table.HasOwnLabels ? Target.Rows : _table.Targets.Max(column => column.Rows);
            return (rows - PooledColumn.CountIncomplete(_table.Targets), rows - PooledColumn.CountIncomplete(used));
        }
    }

    /// <summary>The features with gaps, each with their number, the worst first.</summary>
    public string[] Gapped =>
        [
            .. from column in _table.Features.Except(_unfit)
            where column.Gaps > 0
            orderby column.Gaps descending
            select $"{column.Name} ({column.Gaps})",
        ];

    public string Loss { get; }

    /// <summary>The columns for which the file gets <c>problem.dates: days</c>.</summary>
    public string[] Dates { get; }

    /// <summary>What the data leave open; null for nothing.</summary>
    public DataQuestion? Question { get; }

    /// <summary>The names of the targets; none where the files keep their labels apart under a usual name.</summary>
    public IReadOnlyList<string> TargetNames => _options.Target?.Names ?? (_table.HasOwnLabels ? [] : [Target.Name]);

    /// <summary>What the target has, in words.</summary>
    public string TargetValues => HasSeveralTargets ? "several numbers" : _suggested.Values;

    /// <summary>The columns that the user drops, and those that say nothing of new rows.</summary>
    public string[] Dropped => [.. _options.Drop?.Names ?? [], .. _unfit.Select(column => column.Name)];

    /// <summary>The reasons for the latter.</summary>
    public IEnumerable<(string Column, string Flaw)> Flaws => _unfit.Select(column => (column.Name, column.Flaw!));

    public bool HasGaps => _table.HasSparseGaps || _table.Features.Except(_unfit).Concat(_table.Targets).Any(column => column.Gaps > 0);

    /// <summary>Whether a site has never measured some feature, and so has no complete row.</summary>
    public bool HasUnmeasured => _table.Features.Except(_unfit).Any(column => column.IsEmptyInSomeFile);

    private PooledColumn Target => _table.Targets[0];

    private bool HasSeveralTargets => _options.Target is { Names.Count: > 1 } || (_table.HasOwnLabels && _table.Targets.Length > 1);

    /// <summary>Whether a change decides how the rows are read and given to the nodes.</summary>
    public static bool IsOfRows(Change change) =>
        change.IsWithin("seed") || (change.IsWithin("problem") && !change.IsWithin("problem.stream"));

    /// <summary>Whether a change names the loss, whose key depends on the method.</summary>
    public static bool IsOfLoss(Change change) => change.Path is "problem.loss" or "problem.stream.loss";

    /// <summary>The files of the training rows, which are not read.</summary>
    public static DataSource FindFiles(string data, string path, IReadOnlyList<Change> changes) =>
        FindFiles(data, Bind(data, null, path, changes).Keys, changes).Source;

    /// <summary>What was decided, a sentence each.</summary>
    public IEnumerable<string> Decisions(string loss) =>
        [
            .. _table.Notes,
            .. _unlabelled is null ? [] : (string[])[$"{_unlabelled} has no target, and is left out; gossip score predicts its rows"],
            $"the target {WordList.Of([.. _table.Targets.Select(column => column.Name)])} has {TargetValues}, "
                + $"and gets the loss {loss}; --target and --set problem.loss=NAME choose others",
            .. _unfit.Select(column => $"the column {column.Name} is dropped, since it {column.Flaw} ({column.Example})"),
        ];

    /// <summary>The key turns all dates into days, so it must harm no other column.</summary>
    private static string[] DatesAmong(PooledTable table)
    {
        string[] dates = [.. table.Features.Where(column => column.NeedsDays).Select(column => column.Name)];
        bool doesHarm =
            dates.Length > 0
            && (
                table.Features.Any(column => column is { Flaw: null, HasDoubtfulDates: true })
                || table.Targets.Any(column => !column.IsCategory && column.Texts.Any(DateTexts.IsDate))
            );
        return doesHarm ? [] : dates;
    }

    private static bool IsOfTest(Change change) => change.Path == "problem.test";

    /// <summary>An experiment with the keys that decide how the rows are read.</summary>
    private static (Document Document, Experiment Keys) Bind(string data, string? target, string path, IReadOnlyList<Change> changes)
    {
        string named = target is null ? "" : $", target: {JsonSerializer.Serialize(target)}";
        string text =
            "method: newton\n" + $"problem: {{ data: {JsonSerializer.Serialize(data)}{named}, loss: least-squares, missing: mean }}";
        Change[] ofRows = [.. changes.Where(change => IsOfRows(change) && !IsOfLoss(change))];
        Document document = Document.Parse(text, path, ofRows);
        return (document, ExperimentReader.Bind(document, path));
    }

    /// <summary>The files of the training rows, their path, and the path of the test files that stand beside them.</summary>
    private static (DataSource Source, string Data, string? Test) FindFiles(string data, Experiment keys, IReadOnlyList<Change> changes)
    {
        DataSource found = keys.FindData(data);
        string[] names = [.. found.Files.Select(file => Path.GetFileName(file))];
        string[] tests = [.. names.Where(name => NameOfTest().IsMatch(name))];
        bool isFolder = Directory.Exists(keys.Locate(data)) && found.Files.All(file => Path.GetDirectoryName(file) == found.Folder);
        string[] trains = [.. names.Except(tests).Where(name => NameOfTraining().IsMatch(name))];
        bool hasSplits =
            tests.Length > 0
            && trains.Length > 0
            && !tests.Any(NameOfTraining().IsMatch)
            && names.Except(tests).Except(trains).All(NameOfValidation().IsMatch);
        // Among the files of sites, only one that is named just so counts. Another may be that of a site.
        tests = hasSplits ? tests : Array.FindAll(tests, name => name.Split('.')[0].Equals("test", StringComparison.OrdinalIgnoreCase));
        string? test = null;
        if (isFolder && tests.Length > 0 && names.Length > tests.Length && !changes.Any(IsOfTest))
        {
            string folder = Path.TrimEndingDirectorySeparator(data);
            test = $"{folder}/{(tests is [var one] ? one : PatternOf(tests, "test"))}";
            data = hasSplits ? $"{folder}/{PatternOf(trains, "train")}" : data;
            found = keys.FindData(data).Without(keys.Locate(test));
        }
        if (found is not { PerNode: true, Files: [var only] })
            return (found, data, test);
        return (DataSource.Find(only), Path.GetRelativePath(keys.Locate("."), only).Replace('\\', '/'), test);
    }

    /// <summary>The pattern of files whose names have a word, as the first of them spells it.</summary>
    private static string PatternOf(string[] names, string word)
    {
        string spelt = names[0].Substring(names[0].IndexOf(word, StringComparison.OrdinalIgnoreCase), word.Length);
        return names.FirstOrDefault(name => !name.Contains(spelt)) is { } other
            ? throw InputException.At(other, $"another spelling of '{spelt}' than in {names[0]}", "the same spelling in all these names")
            : $"*{spelt}*";
    }

    [GeneratedRegex(@"(^|[\W_])test(ing)?[\W_]", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfTest();

    [GeneratedRegex("train", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfTraining();

    [GeneratedRegex(@"(^|[\W_])(val|valid|validation|dev)[\W_]", RegexOptions.IgnoreCase)]
    private static partial Regex NameOfValidation();

    private bool LacksTarget(DataSource test, ReadOptions reading) =>
        DataFile.ReadRaw(test.Files[0], _options with { Target = null }, reading).Names is { } names && !names.Contains(Target.Name);

    /// <summary>Two codings of an outcome look like three classes, or like counts. Asking which is meant would hide that.</summary>
    private void RequireOneCoding()
    {
        IEnumerable<NodeShare<SiteClasses>> sites = Target
            .ValuesByFile()
            .Zip(Source.Sites)
            .Select((site, node) => new NodeShare<SiteClasses>(site.Second, node, new(site.First, null)));
        ProblemOptions options = new()
        {
            Data = Data,
            Loss = Loss,
            Table = _options,
        };
        if (SiteClasses.Misfits([.. sites], Target.Name, options).FirstOrDefault().Why is { } why)
            throw new InputException($"{why}; for amounts, add --set problem.loss=least-squares");
    }

    /// <summary>Sites may export their columns in any order, so their last ones may differ.</summary>
    private DataQuestion? QuestionOfTargets()
    {
        if (_options.Target is not null || _table.HasOwnLabels || _table.Targets.Length == 1)
            return null;
        string[] names = [.. _table.Targets.Select(column => column.Name)];
        return new(
            $"files that suggest different targets ({WordList.Of(names)})",
            [.. names.Select(name => new DataQuestion.Answer(name, $"problem.target={FirstExperiment.Quoted(name)}"))]
        );
    }
}
