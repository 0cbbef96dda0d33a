using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Node;
using Gossip.Runs.Families.InCluster;
using Gossip.Wire;
using YamlDotNet.RepresentationModel;

namespace Gossip.Sites;

/// <summary>
/// The list of who may come. Each member is one line, <c>NAME ROLE FINGERPRINT</c>: <c>gossip key</c> prints it, <c>gossip invite</c>
/// reads a file of such lines, and the invitation holds them.
/// </summary>
internal static class InvitedMembers
{
    private const string Site = "site";
    private const string Relay = "relay";
    private const string ExpectedLine = $"a name, '{Site}' or '{Relay}', and a fingerprint on one line, as 'gossip key' prints them";
    private const int LongestFile = 1_000_000;

    public static string LineOf(ListedMember member) => $"{member.Name} {(member.IsRelay ? Relay : Site)} {member.Fingerprint}";

    /// <summary>Who may take part, for a site that checks an invitation before it joins.</summary>
    public static string Admitted(Invitation invitation) =>
        invitation.Members is { } members ? string.Join("\n  ", members.Select(LineOf).Prepend("Only these may take part:"))
        : invitation.Authority is not null ? "Holders of certificates from the invitation's authority may take part."
        : "Whoever has the invitation may take part, under any name.";

    /// <summary>The members in a file, which must be the sites of an experiment and any relays. <c>#</c> begins a line of comment.</summary>
    /// <exception cref="InputException">A line is invalid, or the sites are not those of the experiment.</exception>
    public static IReadOnlyList<ListedMember> Read(string path, Experiment experiment)
    {
        string[] lines = InputFile.Text(path, "the lines that 'gossip key' has printed at the sites", LongestFile).Split('\n');
        IReadOnlyList<ListedMember> members = Parse(
            lines
                .Select((line, index) => (Text: line.Trim(), Place: $"{path}:{index + 1}"))
                .Where(line => line.Text is not ("" or ['#', ..]))
        );
        string[] sites = [.. members.Where(member => !member.IsRelay).Select(member => member.Name)];
        if (NodeCount.Of(experiment) is { } count && sites.Length != count)
            throw InputException.At(path, $"{sites.Length} sites ({WordList.Of(sites)})", $"the experiment's {count} sites");
        IReadOnlyList<string> nodes = NodeCount.GraphOf(experiment)?.Names ?? [];
        // Sites of other names altogether take the nodes in their order. One other name among the graph's is a slip.
        if (sites.Intersect(nodes).Any() && sites.Except(nodes).FirstOrDefault() is { } other)
            throw InputException.At(path, $"the site '{other}'", $"a name of the graph: {WordList.Of([.. nodes.Except(sites)])}");
        return members;
    }

    /// <summary>The members in an invitation's list.</summary>
    /// <exception cref="InputException">The list is invalid.</exception>
    public static IReadOnlyList<ListedMember> Read(YamlNode list, string path) =>
        list is YamlSequenceNode { Children.Count: > 0 } lines
            ? Parse(lines.Select(line => ($"{line}", $"{path}:{line.Start.Line}")))
            : throw InputException.At($"{path}: members", "no list", "a line for each member");

    private static List<ListedMember> Parse(IEnumerable<(string Text, string Place)> lines)
    {
        List<ListedMember> members = [];
        foreach ((string text, string place) in lines)
        {
            if (text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is not [_, .., Site or Relay, _] words)
                throw InputException.At(place, "another kind of line", ExpectedLine);
            string name = ProcessSettings.Name(string.Join(' ', words[..^2]), place);
            ListedMember member = new(name, words[^2] == Relay, SiteKey.ParseFingerprint(words[^1], place));
            if (members.Contains(member))
                continue;
            if (members.Any(other => other.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
                throw InputException.At(place, $"a second line for '{name}'", "one line for each member; remove the outdated one");
            if (members.Find(other => other.Fingerprint == member.Fingerprint) is { } twin)
                throw InputException.At(place, $"the key of '{twin.Name}' again", $"a key that '{name}' has made for itself");
            members.Add(member);
        }
        return members;
    }
}
