using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Preparation;

/// <summary>Labels of any numbers or texts as classes, in place. What could be meant otherwise is noted.</summary>
internal sealed class ClassLabels(IReadOnlyList<Table> tables, bool isWhole, List<string> notes, TableSums? sums = null)
{
    /// <summary>More are not classes.</summary>
    public const int MostClasses = 100_000;

    /// <summary>Words of which the other one is positive.</summary>
    private static readonly string[] s_no = ["no", "nein", "non", "nee", "nej", "nie", "não", "false", "negative"];

    private readonly SortedSet<double> _labels =
        [.. tables.SelectMany(table => ValueCounts.Of(table.Targets).Keys), .. Elsewhere(tables[0], sums)];

    /// <summary>
    /// Labels that no row decides: the declared texts, or else the numbers from 0. Of two classes, −1 may stand for 0 in all rows.
    /// </summary>
    /// <exception cref="InputException">A row has another label, or nothing says how many classes there are.</exception>
    public static ClassLabels Declared(IReadOnlyList<Table> tables, Labels kind, int? given, List<string> notes)
    {
        string column = tables[0].TargetNames is [var name] ? name : "y";
        string list = $"a list of the labels, as privacy.levels: {{ {column}: [1, 2, 3] }}";
        int count = tables[0].Texts?.Count ?? (kind == Labels.Signs ? 2 : given)
            ?? throw InputException.At("problem.classes", "nothing", $"the number of classes, or {list}; {PublicColumns.Why}");
        ClassLabels labels = new(tables, isWhole: true, notes);
        double[] declared = [.. Enumerable.Range(0, Math.Min(count, MostClasses)).Select(k => (double)k)];
        if (kind == Labels.Signs && labels._labels.IsSubsetOf([-1, 1]))
            labels.Replace(label => Math.Max(0, label));
        else if (labels._labels.Except(declared).ToArray() is [var other, ..])
            throw labels.Refused(other, $"a number from 0 to {count - 1}, or {list}");
        labels._labels.Clear();
        labels._labels.UnionWith(declared);
        return labels;
    }

    /// <summary>
    /// Turns two labels into −1 and 1: the larger is 1, unless it means no, or the one that is <paramref name="positive"/>, which may stand against several others.
    /// Where the tables are those of some nodes, other labels than 0 or −1 and 1 need this name. Returns the negative and the positive label.
    /// </summary>
    public IReadOnlyList<string> ToSigns(string? positive, string meaning = "positive class")
    {
        double one = positive is not null ? Named(positive) : !isWhole ? 1 : _labels.Count == 2 && MeansNo(Text(_labels.Max)) ? _labels.Min : _labels.Max;
        if (positive is null && (_labels.Count > 2 || _labels.Any(label => !double.IsInteger(label)) || !isWhole && !(_labels.IsSubsetOf([0, 1]) || _labels.IsSubsetOf([-1, 1]))))
        {
            double wrong = _labels.FirstOrDefault(label => !double.IsInteger(label), isWhole ? _labels.Skip(2).FirstOrDefault() : _labels.First(label => label != 1));
            throw Refused(wrong, !double.IsInteger(wrong) ? "two classes" : isWhole ? "two classes; problem.positive selects one against the rest" : "0 or 1, or -1 or 1: nodes do not know each other's labels");
        }
        if (isWhole && _labels.Count == 1) throw InputException.At(tables[0].Source, $"only label {Text(_labels.Min)} in all rows", "two classes");
        string[] others = [.. _labels.Where(label => label != one).Select(Text)];
        if (isWhole && (others.Length > 1 || !(_labels.SetEquals([0, 1]) || _labels.SetEquals([-1, 1])) || tables[0].Texts is not null))
            notes.Add($"the {meaning} is {Text(one)}, against {WordList.Of(others)}{(positive is null ? "; problem.positive selects another" : "")}");
        Replace(label => label == one ? 1 : -1);
        return [others.Length == 1 ? others[0] : $"not {Text(one)}", Text(one)];
    }

    /// <summary>The same for the events of Cox's model. The order of two words does not tell which is the event.</summary>
    public IReadOnlyList<string> ToEvents(string? positive) =>
        positive is null && tables[0].Texts is { Count: > 1 } texts && !texts.Any(text => MeansNo(text) || text == "0")
            ? throw InputException.At(tables[0].Source, $"the labels {WordList.Of(texts)}", "0 and 1, or problem.positive with the label of an event")
            : ToSigns(positive, "event");

    /// <summary>Refuses targets that look like proportions, in a fit that has no numbers of trials.</summary>
    public void RefuseProportions()
    {
        if (_labels.Min < 0 || _labels.Max > 1 || tables.FirstOrDefault(table => !table.Targets.All(double.IsInteger)) is not { Outputs: 1 } table) return;
        int row = Array.FindIndex(table.Targets, label => !double.IsInteger(label));
        throw InputException.At(table.Place(row), $"label {Text(table.Targets[row])}", "two classes, or proportions with their numbers of trials in problem.row-weights");
    }

    /// <summary>Turns proportions p into 2p − 1, so that 0 and 1 become the signs of two classes. Null, without a change, for other labels.</summary>
    public IReadOnlyList<string>? FromProportions()
    {
        // A site whose rows all have one label cannot see the fractions of the others.
        bool isConstant = _labels.Count == 1 && sums is null;
        if (tables[0].Texts is not null || _labels.Min < 0 || _labels.Max > 1 || isConstant) return null;
        Replace(share => 2 * share - 1);
        return ["0", "1"];
    }

    /// <summary>Whether all rows have the label 1, as the events of a study without censoring do.</summary>
    public bool AreOnes => tables[0].Texts is null && _labels.SetEquals([1]);

    /// <summary>Turns labels into 0, 1, … in their order, and returns them; where it is <paramref name="given"/> how many there are, they are checked against it.</summary>
    public IReadOnlyList<string> ToClasses(int? given)
    {
        if (given > MostClasses) throw InputException.At("classes", $"{given}", $"at most {MostClasses}");
        if (_labels.FirstOrDefault(label => !double.IsInteger(label), 0) is not 0 and var fraction) throw Refused(fraction, "a class number 0, 1, 2, …");
        if (_labels.Count > MostClasses) throw InputException.At(tables[0].Source, $"{_labels.Count} different labels", $"at most {MostClasses} classes");
        if (tables[0].Texts is { } texts)
        {
            if (given < texts.Count) throw InputException.At("classes", $"{given}", $"{texts.Count}, the number of labels: {WordList.Of(texts)}");
            notes.Add($"the classes, in this order, are {WordList.Of(texts)}");
            return [.. texts, .. Enumerable.Range(texts.Count, (given ?? texts.Count) - texts.Count).Select(k => $"{k}")];
        }
        if (given is { } classes && (!isWhole || _labels.Min != 1 || _labels.Max != classes))
        {
            if (_labels.FirstOrDefault(label => label < 0 || label >= classes, -0.5) is not -0.5 and var beyond) throw Refused(beyond, $"one of the {classes} classes 0 to {classes - 1}");
            return [.. Enumerable.Range(0, classes).Select(k => $"{k}")];
        }
        if (_labels.Count == 1) throw InputException.At(tables[0].Source, $"only label {_labels.Min} in all rows", "two classes or more");
        double[] order = [.. _labels];
        string[] names = [.. order.Select(Text)];
        if (order[0] == 0 && order[^1] == order.Length - 1) return names;
        notes.Add($"the {order.Length} classes are the labels {WordList.Of(names)}" + (order[0] < 0 ? "" : $"; problem.classes: {order[^1] + 1} makes a class of every number from 0"));
        Replace(label => Array.BinarySearch(order, label));
        return names;
    }

    /// <summary>Whether the other one of two labels is the positive class.</summary>
    public static bool MeansNo(string label) => s_no.Contains(label.ToLowerInvariant());

    private static IEnumerable<double> Elsewhere(Table like, TableSums? sums) => sums is null ? []
        : like.Texts is { } texts ? Enumerable.Range(0, texts.Count).Select(k => (double)k) : sums.Labels.Select(label => double.Parse(label, CultureInfo.InvariantCulture));

    /// <summary>Refuses rows of a test file whose labels no node learns.</summary>
    public static void RequireKnown(Table test, IReadOnlyList<Table> tables)
    {
        ClassLabels known = new(tables, isWhole: true, []);
        int unknown = Array.FindIndex(test.Targets, label => !known._labels.Contains(label));
        if (unknown >= 0) throw InputException.At(test.Place(unknown), $"label {known.Text(test.Targets[unknown])}", $"a label of the training rows: {WordList.Of([.. known._labels.Select(known.Text)])}");
    }

    private double Named(string positive)
    {
        if (tables[0].Texts is { } texts) return texts.ToList().FindIndex(text => text == positive || SameText.AreSame(text, SameText.Normalise(positive)) && !texts.Contains(positive)) is >= 0 and var place ? place : throw Unknown(texts);
        // JSON and Parquet store true and false as 1 and 0
        if (SameText.Truth(positive) is { } truth && _labels.IsSubsetOf([0, 1])) return truth ? 1 : 0;
        if (double.TryParse(positive, NumberStyles.Float, CultureInfo.InvariantCulture, out double label) && (!isWhole || _labels.Contains(label))) return label;
        throw Unknown([.. _labels.Take(100).Select(Text)]);

        InputException Unknown(IReadOnlyList<string> labels) => InputException.At("positive", $"'{positive}'", $"one of the labels {WordList.Of(labels)}{(tables[0].Texts is null ? "" : Nearest.Hint(positive, labels))}");
    }

    private void Replace(Func<double, double> by)
    {
        foreach (Table table in tables)
            foreach (ref double label in table.Targets.AsSpan(0, table.Rows)) label = by(label);
    }

    /// <summary>A refusal at the first row with a label; a fraction is probably a feature.</summary>
    private InputException Refused(double label, string expected)
    {
        if (tables.FirstOrDefault(each => each.Targets.Contains(label)) is not { } table) return InputException.At(tables[0].Source, $"that another site has the label {Text(label)}", expected);
        return InputException.At(table.Place(Array.IndexOf(table.Targets, label)), $"label {Text(label)}", expected + (double.IsInteger(label) ? "" : "; problem.target selects the column of labels, and problem.categories: N accepts up to N codes"));
    }

    private string Text(double label) => tables[0].Texts?[(int)label] ?? label.ToString(CultureInfo.InvariantCulture);
}
