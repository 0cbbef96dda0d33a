using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

public sealed partial class The_kill_of_the_tutorial : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    /// <summary>Numbers follow the real clocks, so only the words around them are compared.</summary>
    [FullFact]
    public void Prints_what_the_page_shows()
    {
        Match step = Step().Match(File.ReadAllText(Repository.PathOf("docs/tutorial.md")));
        Directory.CreateSymbolicLink(_lab["examples"], Repository.PathOf("examples"));
        Running run = _lab.Start(step.Groups["command"].Value.Replace(":8080", ":0").Split(' '));
        _lab.WaitForTime("runs/killed", 100, run);
        Running.Signal(run.Child("p3"), Running.Kill);
        run.Code(300).ShouldBe(0, run.Said);
        string[] shown = [.. step.Groups["output"].Value.TrimEnd().Split('\n').Where(line => line != "…").Select(Words)];
        shown.Length.ShouldBeGreaterThan(3);
        shown.ShouldBeSubsetOf(run.Said.Split('\n').Select(Words));
        run.Said.ShouldNotContain("bottleneck");
        run.Said.Split('\n').Where(line => line.Contains("train on, without")).ShouldAllBe(line => line.Contains("without 6-7;"));
        run.Said.ShouldNotContain("their own optimum");
    }

    private static string Words(string line) => Number().Replace(line, "N");

    [GeneratedRegex("```sh\n./gossip (?<command>cluster .*--restart.*)\n```[^\n]*\n\n.*\n\n```text\n(?<output>[^`]*)```")]
    private static partial Regex Step();

    [GeneratedRegex(@"\d[\d.,]*(e-\d+)?")]
    private static partial Regex Number();
}
