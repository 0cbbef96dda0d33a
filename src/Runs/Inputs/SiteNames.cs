using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Objectives;
using Gossip.Runs.Config.Yaml;
using YamlDotNet.RepresentationModel;

namespace Gossip.Runs.Inputs;

/// <summary>The sites of an experiment by name, so that weights, times and speeds need not rely on the order of files.</summary>
internal static class SiteNames
{
    /// <summary>What stands in the place of the data in an invitation: each site names its own table.</summary>
    public const string OwnTable = "own-table";

    /// <summary>What messages call the key that brings a site's own table.</summary>
    public const string PlaceOfOwnTable = "the table of";

    private const string Separator = Binder.SiteSeparator;

    /// <summary>The experiment with the client column that its file implies: each user of a LEAF data set is a client.</summary>
    public static Experiment WithImpliedClients(Experiment experiment)
    {
        bool isOpen = experiment.Problem is { Data: not null, ClientColumn: null, Split: null, IsOfNodes: false };
        return isOpen && LeafFile.IsAt(experiment.Locate(experiment.Problem.Data!))
            ? experiment with
            {
                Problem = experiment.Problem with { ClientColumn = LeafFile.ClientColumn },
            }
            : experiment;
    }

    /// <summary>The experiment with the lists that name sites as plain numbers, in the order of the nodes.</summary>
    public static Experiment WithOrderedLists(Experiment experiment)
    {
        ClientSettings clients = experiment.Clients;
        if (!IsByName(clients.Weights) && !IsByName(clients.RoundTimes))
            return experiment;
        IReadOnlyList<string>[] names = NamesOf(experiment);
        return experiment with
        {
            Clients = clients with
            {
                Weights = Order(clients.Weights, names, experiment.Place("clients", "weights")),
                RoundTimes = Order(clients.RoundTimes, names, experiment.Place("clients", "round-times")),
            },
        };
    }

    /// <summary>The names of the nodes in their order: one list from the graph and one from the data, where these have names.</summary>
    public static IReadOnlyList<string>[] NamesOf(Experiment experiment)
    {
        IReadOnlyList<string> nodes = experiment.Graph.Specs.Count == 0 ? [] : Networks.Graphs(experiment)[0].Graph.Names;
        return [.. ((IReadOnlyList<string>[])[nodes, InData(experiment, nodes)]).Where(names => names.Count > 0)];
    }

    /// <summary>The number of the node that has a name; −1 for none. Nodes without names are known by their numbers.</summary>
    public static int Find(IReadOnlyList<string>[] names, string site)
    {
        if (names.Length == 0)
            return int.TryParse(site, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : -1;
        return names.Select(list => list.ToList().IndexOf(SameText.Normalise(site))).FirstOrDefault(node => node >= 0, -1);
    }

    private static bool IsByName(IReadOnlyList<string>? list) =>
        list is [var first, ..] && first.Contains(Separator, StringComparison.Ordinal);

    private static IReadOnlyList<string> InData(Experiment experiment, IReadOnlyList<string> nodes)
    {
        if (experiment.Problem is not { Data: { } data, IsOfNodes: false, Table: var options })
            return [];
        if (data == OwnTable || GivenRows.IsName(data))
            return [];
        DataSource source = experiment.FindData(data);
        if (source.PerNode)
            return nodes.Count == 0 ? source.Sites
                : nodes.Count == source.Files.Count ? source.For(nodes).Sites
                : [];
        if (options.ClientColumn is null)
            return [];
        string[] clients = [.. TableSet.Read(source, null, options, null).Tables.Select(table => table.Owner!)];
        // Clients with the names of nodes stand in the order of the graph.
        return nodes.Intersect(clients).Any() ? [] : clients;
    }

    private static IReadOnlyList<string>? Order(IReadOnlyList<string>? list, IReadOnlyList<string>[] names, string place)
    {
        if (!IsByName(list))
            return list;
        string?[] numbers = new string?[names.Length > 0 ? names[0].Count : list!.Count];
        IReadOnlyList<string> known = names.LastOrDefault() ?? [.. numbers.Select((_, node) => $"{node}")];
        foreach (string entry in list!)
        {
            int end = entry.LastIndexOf(Separator, StringComparison.Ordinal);
            string site = entry[..end];
            int node = Find(names, site);
            if (node < 0 || node >= numbers.Length)
                throw InputException.At(place, $"site '{site}'", $"one of {WordList.Of(known)}{Nearest.Hint(site, known)}");
            numbers[node] = entry[(end + Separator.Length)..];
        }
        int missing = Array.IndexOf(numbers, null);
        return missing < 0
            ? [.. numbers.OfType<string>()]
            : throw InputException.At(place, $"no number for site '{known[missing]}'", "one for each site");
    }
}
