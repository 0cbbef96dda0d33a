using Gossip.Core;
using Gossip.Topology.Generators;

namespace Gossip.Topology;

/// <summary>Graphs by name, such as <c>ring:16</c> or <c>geometric:64,r=0.25</c>. Each <see cref="GraphGenerator"/> is a family, and all its graphs are connected.</summary>
public static class GraphSpec
{
    private static readonly Dictionary<string, string> s_synonyms = new() { ["cycle"] = "ring", ["line"] = "path", ["chain"] = "path", ["clique"] = "complete" };

    /// <summary>The generators' names.</summary>
    public static IEnumerable<string> Generators => Catalogue.Of<GraphGenerator>().Select(entry => entry.Name);

    /// <summary>
    /// The graph that <paramref name="text"/> names. Random ones depend on <paramref name="seed"/> and nothing else.
    /// Throws <see cref="InputException"/>, with <paramref name="place"/> in front, on an unknown generator, size or parameter.
    /// </summary>
    public static Graph Parse(string text, ulong seed, string place = "graph") => Generate(new(Respelt(text.Trim()), seed, place, Environment.CurrentDirectory)).Graph;

    /// <summary>
    /// A generator's graph, or else the graph of a file, its path relative to <paramref name="folder"/>. Throws <see cref="InputException"/> where the text is neither.
    /// </summary>
    /// <param name="text">The generator or the file.</param>
    /// <param name="seed">The seed of random graphs.</param>
    /// <param name="folder">Where relative paths begin.</param>
    /// <param name="place">Where the text stands, for messages.</param>
    /// <param name="reading">How the network of a file becomes a graph.</param>
    /// <param name="isPart">Whether a file's graph need not be connected, as it is one of several.</param>
    public static GraphFile Resolve(string text, ulong seed, string folder, string place = "graph", GraphReading? reading = null, bool isPart = false)
    {
        string name = text.Trim().Split(':', ',')[0].TrimEnd();
        if (Generators.Contains(name))
            return (reading ?? GraphReading.Usual) == GraphReading.Usual ? Generate(new(text.Trim(), seed, place, folder))
                : throw InputException.At(place, $"the generator '{text.Trim()}' with parallel, part or weight", "a graph file, or none of these keys");
        string path = UserPath.Combine(folder, text.Trim());
        if (File.Exists(path)) return GraphFile.Read(path, reading, isPart);
        if (Respelt(text.Trim()) is var usual && usual != text.Trim()) return Resolve(usual, seed, folder, place, reading, isPart);
        throw InputException.At(place, $"'{text.Trim()}', neither a generator nor a file in {Path.GetFullPath(folder)}",
            "a graph file or one of " + string.Join(" ", Generators) + (Nearest.Hint(name, Generators) + UserPath.Hint(text) is { Length: > 0 } hint ? hint : "; docs/how-to/plug-ins.md shows how to add one"));
    }

    /// <summary>The edges as long as there is room for them.</summary>
    internal static IEnumerable<Edge> Limited(IEnumerable<Edge> edges, string place)
    {
        long count = 0;
        foreach (Edge edge in edges)
        {
            GraphFile.RequireRoom(++count, place);
            yield return edge;
        }
    }

    /// <summary>The text with the generator's own name in the place of another usual one, such as <c>Ring</c> or <c>cycle</c>.</summary>
    private static string Respelt(string text)
    {
        string given = text.Split(':', ',')[0];
        string name = given.TrimEnd().Replace('_', '-').ToLowerInvariant();
        name = s_synonyms.GetValueOrDefault(name, name);
        return !Generators.Contains(given) && Generators.Contains(name) ? name + text[given.Length..] : text;
    }

    private static GraphFile Generate(GraphArguments given)
    {
        Entry family = Catalogue.Of<GraphGenerator>().FirstOrDefault(entry => entry.Name == given.Name)
            ?? throw InputException.At(given.Place, $"unknown generator '{given.Name}'", "one of " + string.Join(" ", Generators) + Nearest.Hint(given.Name, Generators));
        GraphFile made = ((GraphGenerator)family.Make(_ => null)).Make(given);
        given.Finish();
        // the program's own graphs are connected by their making, and may have millions of nodes
        if (made.Rounds is not null || Catalogue.AddedBy(family.Type) is not null) Connectivity.Require(made.Graph, given.Place);
        return made;
    }
}
