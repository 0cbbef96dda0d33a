using System.Collections.Concurrent;
using System.Globalization;
using Gossip.Core;
using Gossip.Objectives.Models;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// The defaults that a run has computed from its data, such as a step size. They end its stored file, in a section that readers skip:
/// that file so stays the same run, and follows a change of other keys.
/// </summary>
internal sealed class DerivedValues
{
    /// <summary>The name of the section.</summary>
    public const string Section = "derived";

    public const string Meaning =
        "The defaults that the run computed from its data. This is only a record: to change a value, set its key.";

    /// <summary>A wide model would make the file too long to read.</summary>
    private const int LongestList = 1000;

    private readonly ConcurrentDictionary<string, string> _values = [];

    /// <summary>Records the value of a key that the user has left open.</summary>
    public void Add(string path, double value)
    {
        if (double.IsFinite(value))
            _values[path] = Key.Text(value);
    }

    /// <summary>Records what the preparation of a table has chosen.</summary>
    public void Add(FeatureMap? features)
    {
        if (features?.ChosenL2 is { } l2)
            Add("problem.l2", l2);
        if (features?.Unused is [_, ..] unused)
            _values["problem.drop"] = $"[{string.Join(", ", unused.Select(name => YamlText.Flow(name)))}]";
    }

    /// <summary>The keys of <c>problem</c> among the values, as people are told them.</summary>
    public IEnumerable<KeyValuePair<string, string>> OfProblem =>
        from each in _values
        where each.Key is "problem.l2" or "problem.drop"
        orderby each.Key descending
        let isNumber = each.Key == "problem.l2"
        select isNumber ? new(each.Key, FormattableString.Invariant($"{double.Parse(each.Value, CultureInfo.InvariantCulture):G3}")) : each;

    /// <summary>Records a number for each parameter, or the range of very many.</summary>
    public void Add(string path, IReadOnlyList<double> values)
    {
        if (values.Count > LongestList)
            _values[path] = $"{{ least: {Key.Text(values.Min())}, greatest: {Key.Text(values.Max())} }}";
        else if (values.Count > 0)
            _values[path] = $"[{string.Join(", ", values.Select(value => Key.Text(value)))}]";
    }

    /// <summary>The section as YAML; empty without values.</summary>
    public string Text()
    {
        IEnumerable<string> lines = _values.Select(each => $"  {each.Key}: {each.Value}\n").Order(StringComparer.Ordinal);
        return lines.Any() ? $"# {Meaning}\n{Section}:\n{string.Concat(lines)}" : "";
    }
}
