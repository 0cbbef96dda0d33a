using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed partial class The_tutorial : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    /// <summary>Speeds follow the machine, and all numbers of a cluster follow its clocks, so there only the words are compared.</summary>
    [FullTheory]
    [InlineData("docs/tutorial.md", 6)]
    [InlineData("README.md", 1)]
    public void Shows_what_its_commands_print(string page, int steps)
    {
        Directory.CreateSymbolicLink(_shell["examples"], Repository.PathOf("examples"));
        MatchCollection shown = Step().Matches(File.ReadAllText(Repository.PathOf(page)));
        shown.Count.ShouldBe(steps);
        foreach (Match step in shown)
        {
            string printed = "";
            foreach (string command in step.Groups["commands"].Value.TrimEnd().Split('\n'))
            {
                Finished finished = _shell.Gossip(command.Split(' ')[1..]);
                finished.Code.ShouldBe(0, finished.Error);
                printed = finished.Out;
            }
            bool isReal = step.Value.Contains("./gossip cluster", StringComparison.Ordinal);
            string output = step.Groups["output"].Value;
            if (output.Contains("\n…\n", StringComparison.Ordinal))
                Lasting(output.Replace("…\n", ""), isReal).ShouldBeSubsetOf(Lasting(printed, isReal));
            else
                Lasting(printed, isReal).ShouldBe(Lasting(output, isReal));
        }
    }

    [Fact]
    public void And_the_readme_show_the_file_of_the_quickstart()
    {
        string shown = File.ReadAllText(Repository.PathOf("README.md")).Split("```yaml\n")[1].Split("```")[0];
        File.ReadAllText(Repository.PathOf("examples/quickstart.yaml")).ShouldEndWith(shown);
    }

    /// <summary>The hospitals of each example would get the same model if they pooled their rows.</summary>
    [Theory]
    [InlineData("examples/quickstart.yaml", 1)]
    [InlineData("examples/cluster.yaml", 0)]
    [InlineData("deploy/helm/gossip/files/experiment.yaml", 0)]
    public void Reaches_the_fit_of_NumPy(string file, int freeIntercepts)
    {
        const string Distance = """
            import sys, numpy
            table = numpy.loadtxt(sys.argv[1], delimiter=",", skiprows=1)
            nodes = numpy.array([line.split(",")[3:] for line in open(sys.argv[2]) if line.split(",")[2] == "x"], float)
            a, y, l2 = table[:, :-1], 2 * table[:, -1] - 1, float(sys.argv[3])
            a = numpy.c_[(a - a.mean(0)) / a.std(0), numpy.ones(len(y))][:, : nodes.shape[1]]
            w = numpy.zeros(a.shape[1])
            l2 = l2 * (numpy.arange(len(w)) < len(w) - int(sys.argv[4]))
            for _ in range(30):
                p = 1 / (1 + numpy.exp(y * (a @ w)))
                w -= numpy.linalg.solve(a.T * p * (1 - p) @ a / len(y) + l2 * numpy.eye(len(w)), l2 * w - a.T @ (y * p) / len(y))
            print(((nodes - w) ** 2).sum(1).mean() / (w @ w))
            """;
        string table = Repository.PathOf("examples/data/breast_cancer.csv");
        string[] changes = ["--set", $"problem.data={table}", "--set", "runtime=sequential", "--set", "record.state=true"];
        _shell.Inside(["run", Repository.PathOf(file), "--out", "out", .. changes]).Code.ShouldBe(0);
        string l2 = Regex.Match(File.ReadAllText(Repository.PathOf(file)), @"l2: (\S+)").Groups[1].Value;

        using Process numpy = Process.Start(
            new ProcessStartInfo(Python.With("numpy"), ["-c", Distance, table, _shell["out/state.csv"], l2, $"{freeIntercepts}"])
            {
                RedirectStandardOutput = true,
            }
        )!;

        double.Parse(numpy.StandardOutput.ReadToEnd(), CultureInfo.InvariantCulture).ShouldBeLessThan(1.01e-8);
    }

    private static IEnumerable<string> Lasting(string output, bool isReal) =>
        output
            .TrimEnd()
            .Split('\n')
            .Select(line => isReal ? line.TrimStart().Split(' ')[0] : line)
            .Where(line => !OfMachine().IsMatch(line));

    [GeneratedRegex("```bash\n(?<commands>[^`]*)```\n\n```text\n(?<output>[^`]*)```")]
    private static partial Regex Step();

    [GeneratedRegex(@"^\s*(speed|seconds|busiest)\b")]
    private static partial Regex OfMachine();
}
