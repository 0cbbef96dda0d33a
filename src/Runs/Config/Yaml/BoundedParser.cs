using Gossip.Core;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// Refuses texts that are small but would make a tree without measure: lists in lists in lists, on which readers run out of stack, and
/// aliases of aliases, which double with every line.
/// </summary>
internal sealed class BoundedParser(IParser events, string name) : IParser
{
    private const int MostDepth = 100, MostNodes = 1_000_000;
    private readonly Dictionary<AnchorName, Node> _anchors = [];
    private readonly Stack<Node> _open = [];

    public ParsingEvent? Current => events.Current;

    public bool MoveNext()
    {
        if (!events.MoveNext()) return false;
        switch (events.Current)
        {
            case MappingStart or SequenceStart:
                _open.Push(new(((NodeEvent)events.Current).Anchor));
                Check(_open.Count, 0);
                break;
            case MappingEnd or SequenceEnd:
                Close(_open.Pop());
                break;
            case Scalar scalar:
                Close(new(scalar.Anchor));
                break;
            case AnchorAlias alias:
                Close(_anchors.TryGetValue(alias.Value, out Node? known) ? known : throw Refusal($"*{alias.Value}, which is not defined yet", "an earlier anchor, such as '&name value'"));
                break;
        }
        return true;
    }

    private void Close(Node node)
    {
        if (!node.Anchor.IsEmpty) _anchors[node.Anchor] = node;
        if (!_open.TryPeek(out Node? around)) return;
        around.Size += node.Size;
        around.Depth = Math.Max(around.Depth, node.Depth + 1);
        Check(_open.Count + node.Depth, around.Size);
    }

    private void Check(int depth, long size)
    {
        if (depth > MostDepth) throw Refusal($"more than {MostDepth} nested lists or sections", "at most five, enough for any experiment");
        if (size > MostNodes) throw Refusal($"aliases for more than {MostNodes:N0} values", "the values themselves");
    }

    private InputException Refusal(string found, string expected) => InputException.At($"{name}:{events.Current!.Start.Line}", found, expected);

    /// <summary>A value, with all that is in it where aliases are written out.</summary>
    private sealed class Node(AnchorName anchor)
    {
        public AnchorName Anchor => anchor;

        public long Size { get; set; } = 1;

        public int Depth { get; set; } = 1;
    }
}
