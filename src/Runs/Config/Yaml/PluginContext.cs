using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.Loader;
using Gossip.Core;

namespace Gossip.Runs.Config.Yaml;

/// <summary>Where a plug-in finds other libraries: what the program has is shared with it, and the rest lies beside its file.</summary>
internal sealed class PluginContext(string path) : AssemblyLoadContext(Path.GetFileName(path))
{
    private static readonly Version s_own = typeof(Catalogue).Assembly.GetName().Version!;

    /// <summary>The files of all libraries that the program has, .NET's own among them.</summary>
    public static IReadOnlyList<string> Program { get; } = (AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") as string ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);

    private readonly AssemblyDependencyResolver? _beside = Path.GetExtension(path) == ".dll" ? new(path) : null;

    /// <summary>The libraries beside a plug-in that it uses, and those that these use, by name.</summary>
    public static IEnumerable<string> Beside(string path)
    {
        SortedSet<string> found = new(StringComparer.Ordinal);
        Stack<string> open = new([path]);
        while (open.TryPop(out string? library))
        {
            using PEReader file = new(DiskFile.OpenRead(library));
            if (!IsLibrary(file)) continue;
            MetadataReader facts = file.GetMetadataReader();
            foreach (AssemblyReferenceHandle used in facts.AssemblyReferences)
            {
                string name = facts.GetString(facts.GetAssemblyReference(used).Name), own = Path.Combine(Path.GetDirectoryName(path)!, $"{name}.dll");
                if (File.Exists(own) && Program.All(file => Path.GetFileNameWithoutExtension(file) != name) && found.Add(own)) open.Push(own);
            }
        }
        return found;
    }

    /// <summary>Loads a library in a context of its own.</summary>
    /// <param name="path">The file that it comes from.</param>
    /// <param name="library">Its bytes.</param>
    /// <param name="place">Where it was named, for messages.</param>
    public static Assembly Load(string path, byte[] library, string place)
    {
        string name = Path.GetFileName(path);
        try
        {
            Assembly assembly = new PluginContext(path).LoadFromStream(new MemoryStream(library));
            if (assembly.GetReferencedAssemblies().FirstOrDefault(used => IsOwn(used.Name!) && used.Version > s_own) is { Version: { } other })
                throw InputException.At(place, $"'{name}' for gossip {other.ToString(3)}", $"a plug-in for {s_own.ToString(3)}: build it with the packages of this version");
            return assembly.GetTypes().Any(type => type.IsDefined(typeof(ChoiceAttribute), inherit: false)) ? assembly
                : throw InputException.At(place, $"'{name}' without any [Choice]", "a plug-in; docs/how-to/plug-ins.md shows one");
        }
        catch (BadImageFormatException)
        {
            throw InputException.At(place, $"'{name}', which is no .NET library", "a plug-in");
        }
        catch (Exception error) when (error is ReflectionTypeLoadException or TypeLoadException or IOException or InvalidOperationException)
        {
            string why = (error as ReflectionTypeLoadException)?.LoaderExceptions.FirstOrDefault()?.Message ?? error.Message;
            throw InputException.At(place, $"'{name}', which does not load ({why.ReplaceLineEndings(" ").TrimEnd('.')})", "a plug-in with all libraries that it needs beside it, built for this version of gossip");
        }
    }

    /// <inheritdoc/>
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        try
        {
            // a second copy of the program's types would be other types
            return Default.LoadFromAssemblyName(assemblyName);
        }
        catch (IOException)
        {
            return _beside?.ResolveAssemblyToPath(assemblyName) is { } own ? LoadFromAssemblyPath(own) : null;
        }
    }

    /// <inheritdoc/>
    protected override nint LoadUnmanagedDll(string unmanagedDllName) => _beside?.ResolveUnmanagedDllToPath(unmanagedDllName) is { } own ? LoadUnmanagedDllFromPath(own) : 0;

    private static bool IsLibrary(PEReader file)
    {
        try
        {
            return file.HasMetadata;
        }
        catch (BadImageFormatException)
        {
            return false;
        }
    }

    private static bool IsOwn(string name) => name.StartsWith("Gossip.", StringComparison.Ordinal) && Program.Any(file => Path.GetFileNameWithoutExtension(file) == name);
}
