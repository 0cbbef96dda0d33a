using System.ComponentModel;

namespace Gossip.Topology;

/// <summary>Earlier members of graph files.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class EarlierGraphMembers
{
    extension(GraphFile)
    {
        public static GraphFile Parse(IEnumerable<string> lines, string name) => GraphFile.Parse(string.Join('\n', lines), name);
    }
}
