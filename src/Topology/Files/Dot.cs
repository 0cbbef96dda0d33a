using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>https://graphviz.org/doc/info/lang.html: chains of nodes, and braces that stand for all nodes in them. Defaults of edges hold within their braces; those of nodes are left out.</summary>
[Choice("dot", "DOT, as Graphviz and 'gossip graph --dot' have it")]
internal sealed partial class Dot : GraphFormat
{
    public override bool Knows(GraphText file) => Beginning().IsMatch(file.Start);

    public override void Read(GraphText file, GraphDraft to)
    {
        string[] tokens = [.. Token().Matches(file.Whole).Select(match => match.Value).Where(text => text is not (['/', '/' or '*', ..] or ['#', ..]))];
        int k = Array.IndexOf(tokens, "{");
        to.IsDirected = tokens.Take(k).Any(token => token.Equals("digraph", StringComparison.OrdinalIgnoreCase));
        Stack<(HashSet<int> Left, bool Joins, HashSet<int> Inside, (string, string)[] Usual)> around = [];
        (HashSet<int> left, bool joins, HashSet<int> inside) = ([], false, []);
        (string Key, string Value)[] usual = [];
        int first = 0;
        for (k++; k < tokens.Length; k++)
        {
            string next = tokens.ElementAtOrDefault(k + 1) ?? "";
            switch (tokens[k])
            {
                case "{":
                    around.Push((left, joins, inside, usual));
                    (left, joins, inside) = ([], false, []);
                    break;
                case "}":
                    if (around.Count == 0) return;
                    HashSet<int> all = inside;
                    (left, joins, inside, usual) = around.Pop();
                    Side(all);
                    break;
                case "--" or "->": joins = true; break;
                case ";" or ",": break;
                case ":": k++; break;
                case "[": k = Attributes(k + 1, Take); break;
                case "subgraph" when next != "{": k++; break;
                case "subgraph": break;
                case "edge" when next == "[": k = Attributes(k + 2, TakeUsual); break;
                case "node" or "edge" or "graph" when next == "[": k = Array.IndexOf(tokens, "]", k) is >= 0 and var end ? end : tokens.Length; break;
                case var _ when next == "=": k += 2; break;
                case var name: Side([to.Node(Plain(name))]); break;
            }
        }
        throw InputException.At(file.Name, "the end of the file", "'}', which ends the graph");

        void Side(HashSet<int> nodes)
        {
            if (!joins) first = to.Links.Count;
            foreach (int from in joins ? left : [])
                foreach (int end in nodes)
                {
                    to.Link(from, end);
                    foreach ((string key, string value) in usual) to.OfLink(key, value);
                }
            (left, joins) = (nodes, false);
            inside.UnionWith(nodes);
        }

        int Attributes(int at, Action<string, string> take)
        {
            for (; at < tokens.Length && tokens[at] != "]"; at++)
            {
                if (tokens.ElementAtOrDefault(at + 1) != "=" || at + 2 >= tokens.Length) continue;
                take(Plain(tokens[at]), Plain(tokens[at += 2]));
            }
            return at;
        }

        void TakeUsual(string key, string value)
        {
            usual = [.. usual, (key, value)];
            string note = $"the default '{key}' counts for the edges behind it";
            if (to.ColumnOf(key) is not null && !to.Notes.Contains(note)) to.Notes.Add(note);
        }

        // what stands behind a chain is said of all its links
        void Take(string key, string value)
        {
            if (to.Links.Count == first)
            {
                foreach (int node in left) OfNode(to, node, key, value);
            }
            else
            {
                for (int link = first; link < to.Links.Count; link++) to.OfLink(link, key, value);
            }
        }
    }

    private static void OfNode(GraphDraft to, int node, string key, string value)
    {
        if (key == "pos" && value.TrimEnd('!').Split(',') is [var x, var y, ..]) (to.Places[node]) = new(GraphText.Number(x), GraphText.Number(y), false);
        else if (!value.Contains("\\N", StringComparison.Ordinal) && !value.StartsWith('<')) to.OfNode(node, key, value.Replace("\\n", " ", StringComparison.Ordinal));
    }

    private static string Plain(string token) => token is ['"', .. var text, '"'] ? text.Replace("\\\"", "\"", StringComparison.Ordinal) : token;

    [GeneratedRegex(@"\A(//[^\n]*\n|/\*[\s\S]*?\*/|#[^\n]*\n|\s)*(strict\s+)?(di)?graph\b[^\[{]*\{", RegexOptions.IgnoreCase)]
    private static partial Regex Beginning();

    [GeneratedRegex("""//[^\n]*|/\*[\s\S]*?\*/|^\#[^\n]*|"(?:\\.|[^"\\])*"|<(?:[^<>]|<[^<>]*>)*>|--|->|[{}\[\]=;,:]|[^\s{}\[\]=;,:"<>-]+|-[\d.]+""", RegexOptions.Multiline)]
    private static partial Regex Token();
}
