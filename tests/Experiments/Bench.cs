using Gossip.Core;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A folder in which one experiment runs with changes.</summary>
internal sealed class Bench(string experiment) : IDisposable
{
    private readonly TempFolder _temp = new();

    public string this[string file] => _temp[file];

    /// <summary>The rows of the sixteen nodes of a reference problem, targets last.</summary>
    public static double[][][] NodesOf(string problem) => [.. Enumerable.Range(0, 16).Select(i => Numbers(Repository.Data($"{problem}_n16_s0", $"node-{i:00}.csv")))];

    public static double[][] Numbers(string file) => [.. File.ReadLines(file).Skip(1).Select(Reference.Numbers)];

    public void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[file])!);
        Paper.Write(this[file], text);
    }

    public void Write(string file, IEnumerable<double[]> rows) => Write(file, string.Join('\n', rows.Select(row => string.Join(',', row.Select(cell => Key.Text(cell))))));

    public Experiment Read(params string[] changes) => Experiment.Parse(Paper.Of(experiment), this["run.yaml"], changes);

    /// <summary>Runs into the folder out.</summary>
    public Summary Run(params string[] changes) => Runner.Run(Read(changes), new() { Folder = this["out"], Predicts = false }).Summary;

    public double[] Column(string file, string name) => [.. Reference.Rows(this["out"], file).Select(row => Reference.Number(row[name]))];

    /// <summary>The x of each node.</summary>
    public double[][] Estimates() => [.. File.ReadLines(this["out/state.csv"]).Select(line => line.Split(',', 4)).Where(cells => cells[2] == "x").Select(cells => Reference.Numbers(cells[3]))];

    public void Dispose() => _temp.Dispose();
}
