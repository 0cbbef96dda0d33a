using System.Text.RegularExpressions;
using Gossip.Experiments.Running;
using Gossip.Experiments.Sweeps;

namespace Gossip.Experiments.Worth;

/// <summary>What <see cref="Valuation"/> leaves in the folder of a run.</summary>
public static partial class WorthFiles
{
    /// <summary>The page for all, the same as JSON, and the folder with a page and a table for each node.</summary>
    public const string Page = "worth.html", Json = "worth.json", Private = "worth";

    /// <summary>Removes them, since they would describe another model.</summary>
    internal static void Clear(RunFolder folder)
    {
        if (!File.Exists(folder[Json])) return;
        foreach (string file in Directory.Exists(folder[Private]) ? Directory.GetFiles(folder[Private], "rows-of-*") : []) File.Delete(file);
        File.Delete(folder[Page]);
        File.Delete(folder[Json]);
    }

    internal static void Write(RunFolder folder, WorthReport report)
    {
        Clear(folder);
        folder.Write(Json, text => text.WriteLine(report.ToJson()));
        folder.Write(Page, text => text.Write(WorthPages.ForAll(report)));
        DirectoryInfo own = Directory.CreateDirectory(folder[Private]);
        if (!OperatingSystem.IsWindows()) own.UnixFileMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        HashSet<string> taken = new(StringComparer.OrdinalIgnoreCase), harmful = [.. report.Harmful];
        foreach (NodeWorth node in report.Nodes)
        {
            string name = Path.Combine(Private, $"rows-of-{Unsafe().Replace(Report.Picture.Short(node.Node), "_")}");
            while (!taken.Add(name)) name += "_";
            folder.Write($"{name}.html", text => text.Write(WorthPages.For(node, harmful.Contains(node.Node), report)));
            folder.Write($"{name}.csv", TableColumn<RowWorth>.Writer(node.Own, TableColumn<RowWorth>.Text("file", row => row.File), TableColumn<RowWorth>.Count("line", row => row.Line),
                TableColumn<RowWorth>.Text("label", row => row.Label), TableColumn<RowWorth>.Number("worth", row => row.Worth)));
        }
    }

    [GeneratedRegex(@"[^\w-]")]
    private static partial Regex Unsafe();
}
