using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;

namespace Gossip.Experiments.Worth;

/// <summary>What <see cref="Valuation"/> leaves in the folder of a run.</summary>
internal static partial class WorthFiles
{
    /// <summary>The page for all, the same as JSON, and the folder with a page and a table for each node.</summary>
    public const string Page = RunFolder.WorthPage, Json = RunFolder.WorthJson, Private = RunFolder.WorthOfNodes;

    internal static void Write(RunFolder folder, WorthReport report)
    {
        folder.ClearWorth();
        folder.Write(Json, text => text.WriteLine(report.ToJson()));
        folder.Write(Page, text => text.Write(WorthPages.ForAll(report)));
        OwnerOnly.CreateFolder(folder[Private]);
        HashSet<string> taken = new(StringComparer.OrdinalIgnoreCase), harmful = [.. report.Harmful];
        foreach (NodeWorth node in report.Nodes)
        {
            string name = Path.Combine(Private, $"rows-of-{Unsafe().Replace(Picture.Short(node.Node), "_")}");
            while (!taken.Add(name)) name += "_";
            folder.Write($"{name}.html", text => text.Write(WorthPages.For(node, harmful.Contains(node.Node), report)));
            folder.Write($"{name}.csv", TableColumn<RowWorth>.Writer(node.Own, TableColumn<RowWorth>.Text("file", row => row.File), TableColumn<RowWorth>.Count("line", row => row.Line),
                TableColumn<RowWorth>.Text("label", row => row.Label), TableColumn<RowWorth>.Number("worth", row => row.Worth)));
        }
    }

    [GeneratedRegex(@"[^\w-]")]
    private static partial Regex Unsafe();
}
