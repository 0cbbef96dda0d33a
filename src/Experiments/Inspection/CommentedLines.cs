using System.Text;
using Gossip.Runs.Config.Yaml;
using YamlDotNet.RepresentationModel;
using Line = (string Text, string Why);

namespace Gossip.Experiments.Inspection;

/// <summary>The lines of an experiment file, each with its reason. A section has one line, or one indented line for each key.</summary>
internal static class CommentedLines
{
    /// <summary>The comments of lines up to this length are aligned.</summary>
    private const int Aligned = 40;

    private const string Indent = "  ";

    public static string Text(IReadOnlyList<Line> lines)
    {
        int width = lines.Where(line => line.Text.Length <= Aligned).Max(line => line.Text.Length);
        StringBuilder text = new();
        foreach ((string line, string why) in lines)
            text.Append(why == "" ? line : $"{line.PadRight(width)}  # {why.ReplaceLineEndings(" ")}").Append('\n');
        return text.ToString();
    }

    /// <summary>The lines that say what some changes make of them. The other lines keep their comments.</summary>
    /// <exception cref="Core.InputException">The changed experiment is wrong.</exception>
    public static List<Line> Changed(List<Line> lines, string path, IReadOnlyList<Change> changes)
    {
        string text = Text(lines);
        Document understood = Experiment.Parse(text, path, changes).Source;
        YamlMappingNode before = Document.Parse(text, path).Given;
        YamlMappingNode after = Document.Parse(text, path, changes).Given;
        NameShortForms(after, "", understood.Values());
        List<Line> changed = [.. lines];
        Replace(changed, before, after, "");
        return changed;
    }

    /// <summary>Replaces the lines of one section, or of the whole file.</summary>
    private static void Replace(List<Line> lines, YamlMappingNode before, YamlMappingNode after, string indent)
    {
        foreach (YamlNode key in before.Children.Keys.Union(after.Children.Keys))
        {
            YamlNode? old = before.Children.TryGetValue(key, out YamlNode? found) ? found : null;
            YamlNode? value = after.Children.TryGetValue(key, out found) && !Section.IsNull(found) ? found : null;
            if (Flow(old) == Flow(value))
                continue;
            int at = lines.FindIndex(line => Begins(line, $"{indent}{key}:") || Begins(line, $"{indent}# {key}:"));
            List<Line> inner = at < 0 ? [] : [.. lines.Skip(at + 1).TakeWhile(line => Begins(line, indent + Indent))];
            if (at >= 0)
                lines.RemoveRange(at + 1, inner.Count);
            if (inner.Count > 0 && old is YamlMappingNode section && value is YamlMappingNode changed)
            {
                Replace(inner, section, changed, indent + Indent);
                lines.InsertRange(at + 1, inner);
                continue;
            }
            if (at >= 0)
                lines.RemoveAt(at);
            if (value is not null)
                lines.Insert(at < 0 ? lines.Count : at, ($"{indent}{key}: {Flow(value)}", "as you have set it"));
        }

        static string? Flow(YamlNode? node) => node is null ? null : YamlText.Flow(node);

        static bool Begins(Line line, string start) => line.Text.StartsWith(start, StringComparison.Ordinal);
    }

    /// <summary>A word such as the dadao of <c>method: dadao</c> needs its key once a change has made a section of it.</summary>
    private static void NameShortForms(YamlMappingNode section, string path, SortedDictionary<string, string> understood)
    {
        if (section.Children.TryGetValue(Document.ShortForm, out YamlNode? word))
        {
            string key = Array.Find(Section.ShortKeys, key => understood.ContainsKey(path + key)) ?? ShortKeyOf(path, word, understood);
            section.Children.Remove(Document.ShortForm);
            section.Children.Insert(0, key, word);
        }
        foreach ((YamlNode key, YamlNode value) in section.Children)
            if (value is YamlMappingNode inner)
                NameShortForms(inner, $"{path}{key}.", understood);
    }

    private static string ShortKeyOf(string path, YamlNode word, SortedDictionary<string, string> understood) =>
        understood
            .FirstOrDefault(pair => pair.Key.StartsWith(path, StringComparison.Ordinal) && pair.Value == $"{word}")
            .Key?[path.Length..]
        ?? (path == "graph." ? "spec" : "name");
}
