using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>The tables of SECURITY.md pair each promise with its tests, written as <c>Class.Method</c>.</summary>
public partial class The_threat_model
{
    [Fact]
    public void Names_tests_that_exist_for_each_promise()
    {
        string[] rows = [.. File.ReadLines(Repository.PathOf("SECURITY.md")).Where(IsPromise)];
        string[] projects = Directory.GetDirectories(Repository.PathOf("tests"));
        ILookup<string, string> sources = projects
            .SelectMany(project => Directory.GetDirectories(project).Where(folder => Path.GetFileName(folder) is not ("bin" or "obj")))
            .SelectMany(folder => Directory.GetFiles(folder, "*.cs", SearchOption.AllDirectories))
            .Concat(projects.SelectMany(project => Directory.GetFiles(project, "*.cs")))
            .ToLookup(path => Path.GetFileNameWithoutExtension(path));

        rows.ShouldNotBeEmpty();
        rows.Where(row => !TestName().IsMatch(row)).ShouldBeEmpty("promises without a test");
        rows.SelectMany(row => TestName().Matches(row)).Where(test => !Exists(test)).Select(test => test.Value).ShouldBeEmpty();

        static bool IsPromise(string line) => line.StartsWith("| ") && !line.StartsWith("| Promise |");

        bool Exists(Match test) =>
            sources[test.Groups[1].Value]
                .Any(path => Regex.IsMatch(File.ReadAllText(path), $@"\]\s+public ((async )?Task|void) {test.Groups[2].Value}\("));
    }

    [GeneratedRegex(@"`([A-Z]\w+)\.([A-Z]\w+)`")]
    private static partial Regex TestName();
}
