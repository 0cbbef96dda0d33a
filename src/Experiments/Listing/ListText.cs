using System.Globalization;
using System.Text;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Listing;

/// <summary>What an experiment file can choose, in words.</summary>
internal static class ListText
{
    /// <summary>A method stands under the first of these that it derives from.</summary>
    private static readonly (Type Base, string Heading)[] s_families =
    [
        (typeof(Methods.Linear.EventOptions), "on a graph, with Poisson clocks"),
        (typeof(Methods.Rounds.RoundOptions), "on a graph, in synchronous rounds"),
        (typeof(Methods.Federated.ServerOptions), "federated, with a server"),
        (typeof(Methods.Online.LearnerOptions), "online, on a stream"),
        (typeof(Methods.Fits.FitOptions), "fits of the pooled rows, by sums"),
        (typeof(Methods.Peers.PeerMethod), "neural networks as peers"),
        (typeof(MethodOptions), "others"),
    ];

    private static string[] Sections => Catalogue.Derive<string[]>(static () => [.. KnownKey.All.Select(known => known.Section).Distinct().Where(section => section != "")]);

    /// <summary>Every key of an experiment file, with its default and its meaning.</summary>
    public static string Keys() => KeyText.Reference();

    /// <summary>Everything, or what goes by a name. Throws <see cref="InputException"/> where nothing does.</summary>
    public static string Of(string? name)
    {
        if (name == GraphGallery.Name) return GraphGallery.Text();
        StringBuilder text = new();
        if (name is null)
        {
            foreach (Group group in Group.All) Add(text, group);
            return text.Append(CultureInfo.InvariantCulture, $"Sections of an experiment file: {string.Join(", ", Sections.Where(section => !section.Contains('.')))}.\n'gossip list NAME' shows the keys of each, and 'gossip list graphs' the graph families.\n").ToString();
        }
        name = MethodNames.Usual(name);
        foreach (Group group in Group.All)
        {
            if (IsNamed(group.Path, name) || IsNamed($"{group.Path}s", name) && !Sections.Contains(name) || IsNamed($"{group.Path}es", name)) Add(text, group);
            foreach (Entry choice in group.Choices.Where(choice => choice.Name == name)) Add(text, group.Path, choice);
        }
        if (text.Length == 0 && Sections.Contains(name)) KeyText.AddSection(text.Append(CultureInfo.InvariantCulture, $"{name}:\n"), name, "  ");
        return text.Length > 0 ? text.ToString() : throw Unknown(name);
    }

    private static bool IsNamed(string path, string name) => path == name || path.EndsWith($".{name}", StringComparison.Ordinal);

    private static void Add(StringBuilder text, Group group)
    {
        if (group.Path != "method")
        {
            Add(text, group.Path, group.Choices);
            return;
        }
        ILookup<int, Entry> families = group.Choices.ToLookup(choice => Array.FindIndex(s_families, family => choice.Type.IsAssignableTo(family.Base)));
        foreach (IGrouping<int, Entry> family in families.OrderBy(family => family.Key)) Add(text, $"method: {s_families[family.Key].Heading}", family);
    }

    private static void Add(StringBuilder text, string heading, IEnumerable<Entry> choices)
    {
        text.Append(CultureInfo.InvariantCulture, $"{heading}\n");
        foreach (Entry choice in choices) text.Append(CultureInfo.InvariantCulture, $"  {choice.Name,-20} {choice.Meaning}{(Catalogue.AddedBy(choice.Type) is { } file ? $" ({file})" : "")}\n");
        text.Append('\n');
    }

    private static void Add(StringBuilder text, string path, Entry choice)
    {
        text.Append(CultureInfo.InvariantCulture, $"{path}: {choice.Name}\n  {choice.Meaning}\n");
        Add(text, choice, "  ");
        text.Append('\n');
    }

    private static void Add(StringBuilder text, Entry entry, string indent)
    {
        foreach (Key key in entry.Keys)
        {
            KeyText.AddLine(text, $"{indent}{key.Name}: {(key.IsNeeded ? "(required)" : key.Usual)}", KeyText.Meaning(key));
            if (key.IsSection) Add(text, Catalogue.Section(key.Type), indent + "  ");
        }
    }

    private static InputException Unknown(string name)
    {
        string[] all = [.. Group.All.SelectMany(group => group.Choices.Select(choice => choice.Name).Append(group.Path)), .. Sections, GraphGallery.Name];
        return new($"list: found '{name}', an unknown name{Nearest.Hint(name, all)}; 'gossip list' shows all names");
    }
}
