using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>
/// Graph Modelling Language (Himsolt, 1997), as the Internet Topology Zoo has it: keys with numbers, texts in quotes or lists in brackets. What
/// stands deeper in a node or an edge, such as where it is drawn, belongs to it too.
/// </summary>
[Choice("gml", "GML, as the Internet Topology Zoo, yEd, igraph and NetworkX write it")]
internal sealed partial class Gml : GraphFormat
{
    public override bool Knows(GraphText file) => Beginning().IsMatch(file.Start);

    public override void Read(GraphText file, GraphDraft to)
    {
        List<string> path = [];
        List<(string Key, string Value)> said = [];
        string? key = null;
        foreach ((int line, string text, bool isText) in Tokens(file.Whole, file))
        {
            to.Line = line;
            if (text == "]" && !isText)
            {
                if (path.Count == 0 || key is not null) throw file.Wrong(line, "']'", key is null ? "a list that it ends" : $"a value of '{key}'");
                if (path is ["graph", "node"]) Node(to, Value);
                if (path is ["graph", "edge"]) to.Link(to.Node(Value("source")), to.Node(Value("target")));
                foreach ((string name, string value) in path is ["graph", "edge"] ? said : []) to.OfLink(name, value);
                path.RemoveAt(path.Count - 1);
                continue;
            }
            if (key is null)
            {
                key = !isText && text != "[" ? text : throw file.Wrong(line, $"'{text}'", "a key before it");
                continue;
            }
            if (text == "[" && !isText)
            {
                path.Add(key);
                if (path.Count == 2) said.Clear();
            }
            else if (path.Count == 2 || key is "x" or "y") said.Add((key, text));
            else if (path.Count == 1 && key == "directed") to.IsDirected = text == "1";
            key = null;

            string Value(string wanted) => said.Find(pair => pair.Key == wanted).Value ?? throw file.Wrong(line, $"{path[^1]} without '{wanted}'", $"{path[^1]} [ {wanted} ... ]");
        }
        if (path.Count > 0) throw file.Wrong(to.Line, "the end of the file", $"']', which ends '{path[^1]}'");

        void Node(GraphDraft to, Func<string, string> value)
        {
            int node = to.Node(value("id"));
            foreach ((string name, string text) in said) to.OfNode(node, name, text);
        }
    }

    private static IEnumerable<(int Line, string Text, bool IsText)> Tokens(string all, GraphText file)
    {
        for (int k = 0, line = 1; k < all.Length; k++)
        {
            if (all[k] == '\n') line++;
            if (char.IsWhiteSpace(all[k])) continue;
            int from = k;
            if (all[k] == '#')
            {
                while (k + 1 < all.Length && all[k + 1] != '\n') k++;
            }
            else if (all[k] == '"')
            {
                k = all.IndexOf('"', k + 1);
                if (k < 0) throw file.Wrong(line, "a quote that is not closed", "\"...\"");
                yield return (line, all[(from + 1)..k], true);
                line += all.AsSpan(from, k - from).Count('\n');
            }
            else
            {
                if (all[k] is not ('[' or ']'))
                    while (k + 1 < all.Length && !char.IsWhiteSpace(all[k + 1]) && all[k + 1] is not ('[' or ']')) k++;
                yield return (line, all[from..(k + 1)], false);
            }
        }
    }

    [GeneratedRegex(@"\A[^{<]*?\bgraph\s*\[")]
    private static partial Regex Beginning();
}
