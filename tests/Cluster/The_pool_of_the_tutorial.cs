using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

public sealed partial class The_pool_of_the_tutorial : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    /// <summary>Until the end, the numbers follow the real clocks, so only the words around them are compared.</summary>
    [LongFact]
    public void Prints_what_the_page_shows_and_predicts_new_rows_from_Python()
    {
        string page = File.ReadAllText(Repository.PathOf("docs/tutorial.md"));
        Match step = Step().Match(page);
        string[] command = [.. Word().Matches(step.Groups["command"].Value).Select(word => word.Value.Trim('\''))];
        Directory.CreateSymbolicLink(_lab["examples"], Repository.PathOf("examples"));
        Running writer = _lab.Start(Writing().Match(page).Groups[1].Value.Split(' '));
        writer.Code().ShouldBe(0, writer.Said);

        Running first = _lab.Start(command);
        first.Tells("^pool: a has nodes 0-7");
        first.Tells("^rented: time");
        Running second = _lab.Start([.. command.Select(word => word == "a" ? "b" : word)]);
        first.Tells("b came, which cost");
        Running.Signal((int)JsonNode.Parse(second.Prints("^{"))!["pid"]!, Running.Kill);

        first.Code(600).ShouldBe(0, first.Said);
        string[] shown = step.Groups["output"].Value.TrimEnd().Split('\n');
        shown.Select(Words).ShouldBeSubsetOf(first.Said.Split('\n').Select(Words));
        first.Said.ShouldContain(shown[^1].Split(" with ")[1]);
        string untilTheKill = first.Said.Split("b went")[0];
        Last("loss", untilTheKill).ShouldBeGreaterThan(Last("loss", shown[^1]), "the model still learns when b is killed");
        Last("gradient norm", first.Said).ShouldBeLessThan(Last("gradient norm", untilTheKill) / 10);
        ShouldPrintItsComments(page.Split("```python\n")[1].Split("```")[0]);
    }

    private static string Words(string line) => Number().Replace(line, "N");

    private static double Last(string figure, string text) =>
        double.Parse(Regex.Matches(text, $@"(?<={figure} )\d[\d.e-]*")[^1].Value, CultureInfo.InvariantCulture);

    private void ShouldPrintItsComments(string script)
    {
        _lab.Write("predict.py", script);
        string package = Path.Combine(AppContext.BaseDirectory, "python");

        using Running python = Running.Of("env", "-C", _lab.Folder, $"PYTHONPATH={package}", Python.With("numpy", "pandas"), "predict.py");

        python.Code().ShouldBe(0, python.Said);
        python.Out.ShouldBe(script.Split('\n').Where(line => line.StartsWith("print(")).Select(line => line.Split("# ")[1]));
    }

    [GeneratedRegex("```sh\n./gossip (?<command>node .*--nodes any.*)\n```\n\n.*\n\n```text\n(?<output>[^`]*)```")]
    private static partial Regex Step();

    [GeneratedRegex(@"\./gossip (new .*--network pool.*)")]
    private static partial Regex Writing();

    [GeneratedRegex(@"'[^']*'|\S+")]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<=time |cost |loss |accuracy |norm )\d[\d.e-]*")]
    private static partial Regex Number();
}
