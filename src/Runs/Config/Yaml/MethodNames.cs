using Gossip.Core;
using Gossip.Methods;

namespace Gossip.Runs.Config.Yaml;

/// <summary>Accepts the names of methods as papers spell them, such as DADAO, FedAvg, ADOM+ and D-PSGD.</summary>
internal static class MethodNames
{
    /// <summary>Other names, in small letters and without hyphens.</summary>
    private static readonly Dictionary<string, string> s_synonyms = new()
    {
        ["dpsgd"] = "dgd",
        ["asynchronousfedavg"] = "async-fedavg",
        ["sea"] = "sea-omd",
    };

    /// <summary>The catalogue's name of a method; the word itself where it names none.</summary>
    public static string Usual(string word)
    {
        string[] names = [.. Catalogue.Of<MethodOptions>().Select(entry => entry.Name)];
        if (names.Contains(word))
            return word;
        return Array.Find(names, name => Plain(name) == Plain(word)) ?? s_synonyms.GetValueOrDefault(Plain(word), word);
    }

    private static string Plain(string name) =>
        string.Concat(name.Replace("+", "plus", StringComparison.Ordinal).Where(c => c is not ('-' or '_' or ' '))).ToLowerInvariant();
}
