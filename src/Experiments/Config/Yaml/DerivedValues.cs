using System.Collections.Concurrent;
using Gossip.Core;

namespace Gossip.Experiments.Config.Yaml;

/// <summary>
/// The defaults that a run has computed from its data, such as a step size. They end its stored file, in a section that readers skip:
/// the edition fixes how they are computed, so that file stays the same run, and follows a change of other keys.
/// </summary>
internal sealed class DerivedValues
{
    /// <summary>The name of the section.</summary>
    public const string Section = "derived";

    public const string Meaning =
        "The defaults that the run computed from its data. This is only a record: to change a value, set its key.";

    private readonly ConcurrentDictionary<string, double> _values = [];

    /// <summary>Records the value of a key that the user has left open.</summary>
    public void Add(string path, double value) => _values[path] = value;

    /// <summary>The section as YAML; empty without values.</summary>
    public string Text()
    {
        IEnumerable<string> lines = _values
            .Where(each => double.IsFinite(each.Value))
            .Select(each => $"  {each.Key}: {Key.Text(each.Value)}\n")
            .Order(StringComparer.Ordinal);
        return lines.Any() ? $"# {Meaning}\n{Section}:\n{string.Concat(lines)}" : "";
    }
}
