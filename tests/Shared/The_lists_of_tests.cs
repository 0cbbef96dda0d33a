using System.Reflection;

namespace Gossip.Tests;

/// <summary>Each project checks its own lines of the lists, since a filter that finds no test fails nothing.</summary>
public sealed class The_lists_of_tests
{
    private static readonly Assembly s_assembly = typeof(The_lists_of_tests).Assembly;

    [Theory]
    [InlineData("tests/quick-tests", @"^\w+ +[+-] \S+$")]
    [InlineData("tests/long-tests", @"^\w+ +\S+$")]
    public void Name_only_tests_that_exist(string list, string formOfLines)
    {
        string[] tests = [.. s_assembly.GetTypes().Where(type => !type.IsAbstract).SelectMany(TestsOf)];
        foreach (string line in File.ReadLines(Repository.PathOf(list)))
        {
            string[] words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0 || line.StartsWith('#'))
                continue;

            string place = $"{list}: '{line}'";
            line.ShouldMatch(formOfLines, $"{place} must have the form that the top of the list describes");
            string project = $"Gossip.{words[0]}.Tests";
            File.Exists(Repository.PathOf($"tests/{words[0]}/{project}.csproj")).ShouldBeTrue($"{place} names no project");
            if (project != s_assembly.GetName().Name)
                continue;

            bool exists = tests.Any(test => test.StartsWith($"{project}.{words[^1]}", StringComparison.Ordinal));
            exists.ShouldBeTrue($"{place} names no test; write its new name, or delete the line");
        }
    }

    private static IEnumerable<string> TestsOf(Type type) =>
        type.GetMethods(BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(method => method.IsDefined(typeof(FactAttribute)))
            .Select(method => $"{type.FullName}.{method.Name}");
}
