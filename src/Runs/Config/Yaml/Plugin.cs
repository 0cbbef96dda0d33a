using System.Reflection;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Objectives.Measures;
using Gossip.Objectives.Programs;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// A file that adds choices to those of the program: a .NET library, or one C# file, which becomes one. It stays for as long as the process runs, and
/// may do what the user may.
/// </summary>
/// <param name="Path">The whole path of the file.</param>
/// <param name="Hash">SHA-256 of its bytes, and of the libraries beside it that it uses: two runs agree on it, wherever the file is.</param>
internal sealed record Plugin(string Path, string Hash)
{
    private static readonly Lock s_gate = new();
    private static readonly Dictionary<string, Plugin> s_loaded = new(StringComparer.Ordinal);

    private static readonly AsyncLocal<IReadOnlyList<string>?> s_given = new();

    /// <summary>Files that experiments get beside those that they name, with whole paths: <c>--plugin</c>. It holds for what is called from here.</summary>
    public static IReadOnlyList<string> Given
    {
        get => s_given.Value ?? [];
        set => s_given.Value = value;
    }

    /// <summary>Told in words what takes long before it begins.</summary>
    public static Action<string> Told { get; set; } = _ => { };

    /// <summary>Adds what a file brings. Throws <see cref="InputException"/> where it is no plug-in for this program.</summary>
    /// <param name="path">The file.</param>
    /// <param name="place">Where it was named, for messages.</param>
    public static Plugin Load(string path, string place)
    {
        string name = System.IO.Path.GetFileName(path);
        bool isSource = System.IO.Path.GetExtension(path) == ".cs";
        if (!isSource && System.IO.Path.GetExtension(path) != ".dll") throw InputException.At(place, $"'{name}'", "a .NET library (.dll) or a C# file (.cs)");
        Consent.Require(place, name);
        byte[] content = InputFile.Bytes(path, "a plug-in");
        string hash = Convert.ToHexStringLower(SHA256.HashData(isSource ? content : [.. content, .. PluginContext.Beside(path).SelectMany(library => SHA256.HashData(DiskFile.ReadBytes(library)))]));
        lock (s_gate)
        {
            if (s_loaded.TryGetValue(hash, out Plugin? known)) return known with { Path = path };
            Assembly assembly = PluginContext.Load(path, isSource ? SourceCompiler.Compile(path, content, Told) : content, place);
            foreach (Type type in assembly.GetTypes())
                if (type.GetCustomAttribute<ChoiceAttribute>()?.Name is { } choice && IsTaken(type, choice))
                    throw InputException.At(place, $"'{choice}' ({type.Name} of {name}), which means something else there already", "another name");
            Catalogue.Add(assembly, name);
            return s_loaded[hash] = new(path, hash);
        }
    }

    /// <summary>Takes all of them back, with what was given: the next command in this process begins like one in a new process.</summary>
    public static void Forget()
    {
        Given = [];
        lock (s_gate)
        {
            if (s_loaded.Count == 0) return;
            s_loaded.Clear();
            Catalogue.Forget();
        }
    }

    /// <summary>Whether a name is a word of the program itself where such a type may be chosen. Names of other choices are those of the <see cref="Catalogue"/>.</summary>
    private static bool IsTaken(Type type, string name) =>
        typeof(Measure).IsAssignableFrom(type) && Measure.All.All(measure => measure.Name != name) && Column.IsKnown(name.Replace('-', '_'))
        || KnownKey.All.Any(known => known.Key.Type.IsAssignableFrom(type) && known.Key.Facts.Words?.Split(" | ").Contains(name) == true);
}
