using System.ComponentModel;
using System.Diagnostics;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Runs.Cache;

namespace Gossip.Runs.Config.Yaml;

/// <summary>
/// Makes a library of one C# file with the compiler of the .NET SDK, which is a second's work. The library is kept in the cache by a hash of the file and of
/// the program's own libraries, all of which the file may use.
/// </summary>
internal static partial class SourceCompiler
{
    /// <summary>An older compiler may not understand the libraries of the .NET that runs this program.</summary>
    private static readonly int s_oldestSdk = Environment.Version.Major;

    private const UnixFileMode Own = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>What files of SDK projects can use without saying so.</summary>
    private const string Usings = """
        global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq;
        global using System.Net.Http; global using System.Threading; global using System.Threading.Tasks;
        """;

    private static readonly string[] s_options = ["-nologo", "-target:library", "-optimize+", "-deterministic+", "-unsafe+", "-nullable:enable", "-langversion:latest", "-debug:embedded", "-warn:0", "-preferreduilang:en", "-utf8output"];

    /// <summary>The library's bytes. Throws <see cref="InputException"/> with the compiler's first error.</summary>
    /// <param name="path">The file, for messages.</param>
    /// <param name="source">Its bytes.</param>
    /// <param name="told">Told in words that the compiler runs.</param>
    public static byte[] Compile(string path, byte[] source, Action<string> told)
    {
        string? kept = PlanCache.Folder() is { } cache ? Path.Combine(cache, "plugins", $"{KeyOf(path, source)}.dll") : null;
        if (kept is not null && File.Exists(kept) && IsPrivate(kept)) return DiskFile.ReadBytes(kept);
        string name = Path.GetFileName(path), compiler = Compiler(name);
        told($"compiling {name}");
        string folder = Directory.CreateTempSubdirectory("gossip-").FullName;
        try
        {
            string library = Path.Combine(folder, Path.ChangeExtension(name, ".dll")), own = Path.Combine(folder, name), usings = Path.Combine(folder, ".usings.cs"), arguments = Path.Combine(folder, "arguments.rsp");
            File.WriteAllBytes(own, source);
            File.WriteAllText(usings, Usings);
            File.WriteAllLines(arguments, [.. s_options, $"-out:\"{library}\"", .. PluginContext.Program.Select(file => $"-r:\"{file}\""), $"\"{own}\"", $"\"{usings}\""]);
            string output = Dotnet(compiler, "-noconfig", $"@{arguments}")!;
            if (!File.Exists(library)) throw new InputException(Error().Match(output) is { Success: true } error ? $"{Shown(path)}:{error.Groups[1]}: {error.Groups[2].Value.Trim()}" : $"{Shown(path)}: {output.Trim()}");
            byte[] made = DiskFile.ReadBytes(library);
            if (kept is not null) Keep(kept, made);
            return made;
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Whether nobody else can have put a library there, which would run with this user's rights.</summary>
    private static bool IsPrivate(string library)
    {
        string folder = Path.GetDirectoryName(library)!;
        if (OperatingSystem.IsWindows()) return true;
        if ((File.GetUnixFileMode(folder) & ~Own) != 0) return false;
        try
        {
            // only its owner may do this
            File.SetUnixFileMode(folder, Own);
            return true;
        }
        catch (UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static void Keep(string path, byte[] library)
    {
        try
        {
            string folder = Path.GetDirectoryName(path)!;
            if (OperatingSystem.IsWindows()) Directory.CreateDirectory(folder);
            else Directory.CreateDirectory(folder, Own);
            AtomicFile.WriteBytes(path, to => to.Write(library));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // a full disk or a read-only home is no reason to stop
        }
    }

    /// <summary>The newest compiler here.</summary>
    private static string Compiler(string name)
    {
        MatchCollection sdks = Sdk().Matches(Dotnet("--list-sdks") ?? "");
        Match newest = sdks.LastOrDefault(sdk => int.Parse(sdk.Groups[2].ValueSpan, null) >= s_oldestSdk)
            ?? throw new InputException(
                $"{name}: found no .NET {s_oldestSdk} SDK, which compiles C# files; install it (https://dotnet.microsoft.com/download), "
                + "or name a library (.dll) that was built elsewhere");
        return Path.Combine(newest.Groups[3].Value, newest.Groups[1].Value, "Roslyn", "bincore", "csc.dll");
    }

    /// <summary>What <c>dotnet</c> prints; null where it is not installed.</summary>
    private static string? Dotnet(params string[] arguments)
    {
        try
        {
            ProcessStartInfo start = new("dotnet", arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
            ChildProcess.MakePortable(start);
            ProcessTextOutput printed = Process.RunAndCaptureText(start);
            return printed.StandardOutput + printed.StandardError;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }

    /// <summary>Another build of the program is another key.</summary>
    private static string KeyOf(string path, byte[] source)
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (string library in PluginContext.Program.Where(file => Path.GetFileName(file).StartsWith("Gossip.", StringComparison.Ordinal)).Order(StringComparer.Ordinal))
        {
            using PEReader file = new(DiskFile.OpenRead(library));
            MetadataReader facts = file.GetMetadataReader();
            sha.AppendData(facts.GetGuid(facts.GetModuleDefinition().Mvid).ToByteArray());
        }
        sha.AppendData(System.Text.Encoding.UTF8.GetBytes(Path.GetFileName(path)));
        sha.AppendData(source);
        return Convert.ToHexStringLower(sha.GetHashAndReset());
    }

    private static string Shown(string path) => Path.GetRelativePath(Environment.CurrentDirectory, path) is var near && near.StartsWith("..", StringComparison.Ordinal) ? path : near;

    [GeneratedRegex(@"\((\d+),\d+\): error \w+: (.+)")]
    private static partial Regex Error();

    [GeneratedRegex(@"^((\d+)\.\S+) \[(.+)\]\r?$", RegexOptions.Multiline)]
    private static partial Regex Sdk();
}
