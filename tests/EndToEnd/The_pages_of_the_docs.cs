using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>The pages as they are in the repository; <c>docs/build.sh</c> makes a site of them.</summary>
public partial class The_pages_of_the_docs
{
    /// <summary>Its tables are the navigation of the site.</summary>
    private const string Start = "docs/README.md";

    [Fact]
    public void Link_to_files_and_headings_that_exist()
    {
        string[] broken =
        [
            .. from page in Pages()
               from Match link in Link().Matches(Text(page))
               let target = link.Groups[1].Value
               where !target.Contains("://", StringComparison.Ordinal) && !Exists(page, target)
               select $"{page}: {target}",
        ];
        broken.ShouldBeEmpty();
    }

    [Fact]
    public void Are_all_in_the_tables_of_the_first_one()
    {
        string[] listed = [.. Listed()];
        Pages().Where(page => page.StartsWith("docs/", StringComparison.Ordinal) && page != Start).Except(listed).ShouldBeEmpty();
        listed.ShouldBeUnique();
    }

    [Fact]
    public void Exist_wherever_a_message_or_a_comment_names_one()
    {
        string[] named =
        [
            .. from folder in new[] { "src", "python", "deploy", "examples", "benchmarks" }
               from file in Directory.EnumerateFiles(Repository.PathOf(folder), "*", SearchOption.AllDirectories)
               where Path.GetExtension(file) is ".cs" or ".py" or ".yaml" or ".tpl" or ".targets"
               where !Path.GetRelativePath(Repository.Root, file).Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj")
               from Match page in PageName().Matches(File.ReadAllText(file))
               select page.Value,
        ];
        named.ShouldNotBeEmpty();
        named.Where(page => !Exists("README.md", page)).ShouldBeEmpty();
    }

    private static IEnumerable<string> Listed() => Row().Matches(Text(Start))
        .Select(match => Path.GetFullPath(match.Groups[1].Value, Path.GetDirectoryName(Repository.PathOf(Start))!))
        .Select(path => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/'));

    private static bool Exists(string page, string target)
    {
        string[] parts = target.Split('#');
        string path = parts[0].Length == 0 ? Repository.PathOf(page) : Path.GetFullPath(parts[0], Path.GetDirectoryName(Repository.PathOf(page))!);
        return parts.Length == 1 ? Path.Exists(path) : File.Exists(path) && Headings(File.ReadAllText(path)).Contains(parts[1]);
    }

    /// <summary>As GitHub names them: small letters, blanks as hyphens, no other signs.</summary>
    private static IEnumerable<string> Headings(string text) => Heading().Matches(text).Select(heading =>
        Sign().Replace(LinkText().Replace(heading.Groups[1].Value, "$1").Trim().ToLowerInvariant(), "").Replace(' ', '-'));

    private static IEnumerable<string> Pages() => new[] { "docs", "deploy", "examples", "tests/data" }
        .SelectMany(folder => Directory.GetFiles(Repository.PathOf(folder), "*.md", SearchOption.AllDirectories))
        .Concat(Directory.GetFiles(Repository.Root, "*.md"))
        .Concat(Directory.GetFiles(Repository.PathOf("benchmarks"), "*.md"))
        .Select(path => Path.GetRelativePath(Repository.Root, path).Replace('\\', '/'));

    private static string Text(string page) => File.ReadAllText(Repository.PathOf(page));

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"^\| \[[^]]+\]\(([^)\s]+)\) \|", RegexOptions.Multiline)]
    private static partial Regex Row();

    [GeneratedRegex(@"\b(docs|deploy)/[\w/-]+\.md(#[\w-]+)?")]
    private static partial Regex PageName();

    [GeneratedRegex(@"^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"\[([^]]*)\]\([^)]*\)")]
    private static partial Regex LinkText();

    [GeneratedRegex(@"[^\p{L}\p{N}_ -]")]
    private static partial Regex Sign();
}
