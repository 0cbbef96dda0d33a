using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed partial class The_tutorial : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    /// <summary>Speeds follow the machine, and all numbers of a cluster follow its clocks, so there only the words are compared.</summary>
    [FullTheory]
    [InlineData("docs/tutorial.md", 5)]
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
            Lasting(printed, isReal).ShouldBe(Lasting(step.Groups["output"].Value, isReal));
        }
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
