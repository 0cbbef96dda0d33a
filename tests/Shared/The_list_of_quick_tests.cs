using System.Reflection;

namespace Gossip.Tests;

/// <summary>Each project checks its own lines of tests/quick-tests, since a filter that finds no test fails nothing.</summary>
public sealed class The_list_of_quick_tests
{
    private static readonly Assembly s_assembly = typeof(The_list_of_quick_tests).Assembly;

    [Fact]
    public void Names_only_tests_that_exist()
    {
        string[] tests = [.. s_assembly.GetTypes().Where(type => !type.IsAbstract).SelectMany(TestsOf)];
        foreach (string line in File.ReadLines(Repository.PathOf("tests/quick-tests")))
        {
            string[] words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words.Length == 0 || line.StartsWith('#'))
                continue;

            string place = $"tests/quick-tests: '{line}'";
            (words is [_, "+" or "-", _]).ShouldBeTrue($"{place} must have a project, + or -, and a name");
            string project = $"Gossip.{words[0]}.Tests";
            File.Exists(Repository.PathOf($"tests/{words[0]}/{project}.csproj")).ShouldBeTrue($"{place} names no project");
            if (project != s_assembly.GetName().Name)
                continue;

            bool exists = tests.Any(test => test.StartsWith($"{project}.{words[2]}", StringComparison.Ordinal));
            exists.ShouldBeTrue($"{place} names no test; write its new name, or delete the line");
        }
    }

    private static IEnumerable<string> TestsOf(Type type) =>
        type.GetMethods(BindingFlags.Instance | BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            .Where(method => method.IsDefined(typeof(FactAttribute)))
            .Select(method => $"{type.FullName}.{method.Name}");
}
