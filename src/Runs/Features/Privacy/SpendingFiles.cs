using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Runs.Features.Privacy;

/// <summary>
/// Spent privacy in a folder of checkpoints. Each node that has run there has a file with its count,
/// and each process has a file with the counts that the other members have told it.
/// </summary>
internal sealed partial class SpendingFiles(string folder)
{
    private const string Previous = ".previous";
    private const int Attempts = 3;

    /// <summary>The most that any file says of each node.</summary>
    /// <exception cref="InputException">A file is damaged.</exception>
    public Dictionary<int, Spending> ReadAll()
    {
        Dictionary<int, Spending> table = [];
        IEnumerable<string> files = Directory.Exists(folder) ? Directory.GetFiles(folder, "node-*.checkpoint.*") : [];
        foreach (Match name in files.Select(file => Name().Match(Path.GetFileName(file))).Where(name => name.Success).DistinctBy(Newest))
        {
            using BinaryReader from = Open(Path.Combine(folder, Newest(name)));
            if (name.Groups["kind"].Value == "privacy")
                Raise(int.Parse(name.Groups["node"].Value, CultureInfo.InvariantCulture), new(from.ReadInt64(), 0));
            else
                for (int left = from.ReadInt32(); left > 0; left--)
                    Raise(from.ReadInt32(), new(from.ReadInt64(), from.ReadDouble()));
        }
        return table;

        void Raise(int node, Spending spent) => table[node] = table.GetValueOrDefault(node).Max(spent);
    }

    /// <summary>Writes the count of a node that runs here.</summary>
    public void WriteOwn(int node, long releases) => Write($"node-{node}.checkpoint.privacy", to => to.Write(releases));

    /// <summary>Writes what the process with this first node remembers of all nodes. On a full disk, the other members remember it.</summary>
    public void WriteTable(int firstNode, IReadOnlyDictionary<int, Spending> table)
    {
        try
        {
            Write($"node-{firstNode}.checkpoint.members", to => WriteEntries(to, table));
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            // the writer of checkpoints reports the disk
        }
    }

    private static void WriteEntries(BinaryWriter to, IReadOnlyDictionary<int, Spending> table)
    {
        to.Write(table.Count);
        foreach ((int node, Spending spent) in table)
        {
            to.Write(node);
            to.Write(spent.Releases);
            to.Write(spent.Epsilon);
        }
    }

    private static string Newest(Match name) => name.Groups["newest"].Value;

    /// <summary>The previous file holds only if its writer has not put the newer one in place. Another process may do that at any moment.</summary>
    private static BinaryReader Open(string newest)
    {
        for (int attempt = 1; ; attempt++)
        {
            try
            {
                string path = File.Exists(newest) ? newest : newest + Previous;
                if (ChecksummedFile.Newest(path) is not null)
                    return ChecksummedFile.Open(path);
                if (attempt == Attempts)
                    throw InputException.At(
                        path,
                        "a damaged count of spent privacy",
                        "an intact one; remove it to use the other members' count"
                    );
            }
            catch (FileNotFoundException) when (attempt < Attempts)
            {
                // it has just been replaced
            }
        }
    }

    [GeneratedRegex(@"^(?<newest>node-(?<node>[0-9]{1,9})\.checkpoint\.(?<kind>privacy|members))(\.previous)?$")]
    private static partial Regex Name();

    private void Write(string file, Action<BinaryWriter> write) =>
        ChecksummedFile.Write(Path.Combine(folder, file), Path.Combine(folder, file + Previous), write);
}
