using System.Collections.Concurrent;
using Gossip.Core;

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
