using System.Globalization;
using System.Text;
using Gossip.Core;
using Gossip.Sdp.Design;

namespace Gossip.Experiments.Designs;

/// <summary>A sweep that runs DADAO on a design and on its rivals. Their links and a small regression lie in a folder beside it.</summary>
internal static class DesignSweep
{
    private const int Features = 5, RowsEach = 20;

    /// <summary>
    /// Writes the sweep for a gradient of so many milliseconds to <paramref name="path"/>, and what it needs to a folder named after it.
    /// Each file of links begins with <paramref name="mark"/>.
    /// </summary>
    internal static void Write(string path, LinkDesign design, Candidates candidates, double gradient, string mark = "")
    {
        string folder = $"{Path.GetFileNameWithoutExtension(path)}-inputs", above = Path.GetDirectoryName(Path.GetFullPath(path))!;
        StringBuilder text = new($$"""
            # Designed links beside other graphs, each at its best rates. Run it with `gossip sweep`, and compare the simulated seconds.
            experiment:
              problem: { loss: least-squares, l2: 0.1, data: {{Quoted("rows.csv")}} }    # random rows: put your own problem here
              method: { name: dadao, constants: certified }
              links: { timing: cluster, gradient-ms: {{gradient.ToString(CultureInfo.InvariantCulture)}} }    # the files have the times of exchanges
              stop: { error: 1.0e-6, time: 100000 }
            seeds: 3
            variants:
              network:

            """);
        foreach (Rival one in design.Rivals.Prepend(Rival.Of(design.Plan)))
        {
            string file = $"{one.Name.Replace(' ', '-')}.edges";
            AtomicFile.Write(Path.Combine(above, folder, file), mark + DesignFiles.Links(one.Rated, candidates, gradient, isNamed: false));
            text.Append(CultureInfo.InvariantCulture, $"    {one.Name}: {{ graph: {{ spec: {Quoted(file)}, weight: rate }} }}\n");
        }
        AtomicFile.Write(Path.Combine(above, folder, "rows.csv"), Rows(RowsEach * candidates.Nodes));
        AtomicFile.Write(path, text.ToString());

        string Quoted(string file) => $"'{folder.Replace("'", "''", StringComparison.Ordinal)}/{file}'";
    }

    private static string Rows(int count)
    {
        Draws draws = new CounterStream(0, RandomStreamId.Sample).From();
        StringBuilder text = new($"{string.Concat(Enumerable.Range(1, Features).Select(k => $"x{k},"))}y\n");
        for (int row = 0; row < count; row++)
        {
            double[] x = [.. Enumerable.Range(0, Features).Select(_ => draws.Normal())];
            text.AppendJoin(',', x.Append(x.Sum() + draws.Normal()).Select(number => number.ToString("0.###", CultureInfo.InvariantCulture))).Append('\n');
        }
        return text.ToString();
    }
}
