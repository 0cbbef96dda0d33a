using System.ComponentModel;
using System.Reflection;
using System.Text.RegularExpressions;
using PublicApiGenerator;

namespace Gossip.EndToEnd.Tests;

/// <summary>
/// What programs of others can call. tests/data/api has two files for each package: its frozen API, and what was approved since.
/// No line of either may go or change. New types and members need no approval until a release (<c>./test.sh --long</c>).
/// </summary>
public class The_public_api
{
    private const string Approve = "GOSSIP_APPROVE=1 ./test.sh -class '*The_public_api' approves it";

    private static readonly ApiGeneratorOptions Options = new() { IncludeAssemblyAttributes = false, DenyNamespacePrefixes = [] };

    public static TheoryData<string> Packages => [.. Directory.GetFiles(Path.Combine(Repository.Root, "src"), "Gossip.*.csproj", SearchOption.AllDirectories).Select(path => Path.GetFileNameWithoutExtension(path)).Where(name => name != "Gossip.Cli").Order()];

    [Theory]
    [MemberData(nameof(Packages))]
    public void Keeps_what_was_approved(string package)
    {
        string frozen = File.ReadAllText(Repository.Data("api", $"{package}.txt"));
        string now = Assembly.Load(package).GeneratePublicApi(Options).ReplaceLineEndings("\n");
        bool approves = Environment.GetEnvironmentVariable("GOSSIP_APPROVE") == "1";
        string[] unapproved = Compare(frozen, Repository.Data("api", $"{package}.added.txt"), now, approves);
        if (Effort.IsLong) unapproved.ShouldBeEmpty($"{package} has this in addition. {Approve}");
    }

    [Fact]
    public void Hides_its_plumbing_from_editors_and_from_the_site()
    {
        string[] plumbing = ["Nodes.Wire", "Nodes.Live", "Nodes.Vitals", "Nodes.Federated.Live", "Dashboard", "Experiments.Processes", "Experiments.Outside", "Experiments.Yaml"];
        Type[] types = [.. ((string[])["Nodes", "Experiments", "Dashboard"]).SelectMany(package => Assembly.Load($"Gossip.{package}").GetExportedTypes())
            .Where(type => !type.IsNested && plumbing.Any(name => $"{type.Namespace}.".StartsWith($"Gossip.{name}.", StringComparison.Ordinal)))];
        types.ShouldNotBeEmpty();
        types.Where(type => type.GetCustomAttribute<EditorBrowsableAttribute>()?.State != EditorBrowsableState.Never).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("public class A\n{\n}")]
    [InlineData("public class A\n{\npublic void M(int x, int y = 0) { }\n}")]
    [InlineData("public sealed class A\n{\npublic void M(int x) { }\n}")]
    public void Approval_cannot_remove_or_change_a_line(string now)
    {
        const string Frozen = "public class A\n{\npublic void M(int x) { }\n}";
        string added = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        Should.Throw<ShouldAssertException>(() => Compare(Frozen, added, now, approves: true)).Message.ShouldContain("is gone or changed");
        File.Exists(added).ShouldBeFalse();
    }

    /// <summary>Fails if the API <paramref name="now"/> breaks a program. Returns the new members, unless it approves them.</summary>
    private static string[] Compare(string frozen, string addedPath, string now, bool approves)
    {
        string[] approved = [.. Members(frozen), .. File.Exists(addedPath) ? File.ReadAllLines(addedPath) : []], found = [.. Members(now)];
        (approved, found) = (Array.ConvertAll(approved, WithoutHelp), Array.ConvertAll(found, WithoutHelp));
        approved = Array.ConvertAll(approved, Widened);
        approved.Except(found).ShouldBeEmpty("This is gone or changed. Keep it, and add the new form beside it");
        string[] added = [.. found.Except(approved)];
        // whoever implements an interface or a base class has to write what is new there
        HashSet<string> types = [.. approved.Select(TypeOf)];
        added.Where(member => IsOwed(member) && types.Contains(TypeOf(member))).ShouldBeEmpty("Implementations of others lack this. Put it into a new interface");
        if (!approves || added.Length == 0) return added;
        File.AppendAllLines(addedPath, added);
        return [];
    }

    /// <summary>The help text of a key or a choice follows the product, and so does its scope in the identity of a run. Its name, default and limits stay.</summary>
    private static string WithoutHelp(string member) =>
        Regex.Replace(Regex.Replace(member, @", Scope=Gossip\.Core\.KeyScope\.\w+", ""), @"(Gossip\.Core\.(?:Key\(|Choice\(""[^""]*"", ))@?""(?:[^""\\]|\\.)*""", "$1…");

    /// <summary>The section <c>nodes</c> and its key <c>speed</c> have come to admit learners too, which breaks no program.</summary>
    private static string Widened(string member) => member.Contains("NodeSettings", StringComparison.Ordinal)
        ? member.Replace("For=typeof(Gossip.Methods.GossipOptions?), Most=1D", "For=typeof(Gossip.Methods.IRunsOnNodes?), Most=1D", StringComparison.Ordinal)
        : member;

    /// <summary>The namespace and the type.</summary>
    private static string TypeOf(string member) => string.Join(Separator, member.Split(Separator).Take(2));

    private static bool IsOwed(string member) => member.Split(Separator) is [_, string type, .., string last] && (last.Contains(" abstract ", StringComparison.Ordinal) || type.Contains(" interface ", StringComparison.Ordinal));

    private const string Separator = " ▸ ";

    /// <summary>Each member with the types that it stands in, and what each of these is derived from.</summary>
    private static IEnumerable<string> Members(string text)
    {
        // long texts are written in pieces
        text = Regex.Replace(text, "\" \\+\n *\"", "");
        string[] lines = [.. text.Split('\n').Select(line => line.Trim()).Where(line => line.Length > 0)];
        Stack<string> outer = [];
        for (int k = 0; k < lines.Length; k++)
        {
            bool isOuter = k + 1 < lines.Length && lines[k + 1] == "{";
            string[] bases = isOuter ? lines[k].Split(" : ", 2) : [lines[k]];
            string place = string.Join(Separator, outer.Reverse().Append(bases[0]));
            if (lines[k] == "}") outer.Pop();
            else if (isOuter)
            {
                outer.Push(bases[0]);
                k++;
                foreach (string each in bases.Skip(1).SelectMany(all => all.Split(", ")).Prepend("")) yield return $"{place} : {each}";
            }
            else yield return place;
        }
    }
}
