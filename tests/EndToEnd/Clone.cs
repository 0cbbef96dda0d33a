using System.Diagnostics;
using Gossip.Core;

namespace Gossip.EndToEnd.Tests;

/// <summary>A small clone with the real <c>./gossip</c>, and where wanted a stand-in for <c>dotnet</c> whose program prints the sources it was made of.</summary>
public sealed class Clone : IDisposable
{
    private const string Dotnet = """
        #!/bin/sh
        [ "$1" = build ] || exit 9
        echo "$DOTNET_TieredPGO $DOTNET_gcConcurrent $DOTNET_GCgen0size" >>"$CLONE/builds"
        echo "$@" >"$CLONE/options"
        [ ! -e "$CLONE/killed" ] || kill -9 $$
        [ ! -e "$CLONE/slow" ] || while [ ! -e "$CLONE/go" ]; do sleep 0.02; done
        if grep -q mistake "$CLONE"/src/Cli/*.cs; then echo "Program.cs(1,1): error CS1002: ; expected"; exit 1; fi
        out="$CLONE/$OUTPUT"; mkdir -p "$out"
        { echo '#!/bin/sh'; echo "echo '$(cat "$CLONE"/src/Cli/*.cs "$CLONE"/Directory.Build.props)' \"\$@\""; } >"$out/new"
        cat >>"$out/new" <<'END'
        echo "$DOTNET_GCgen0size" >"$CLONE/settings"
        [ "$1" != wait ] || while [ -d "$CLONE" ] && [ ! -e "$CLONE/go" ]; do sleep 0.02; done
        END
        echo intermediate >"$out/gossip.dll"
        case "$*" in *CompileAhead=false*) ;; *) [ -e "$CLONE/offline" ] || echo ahead | tee "$CLONE/src/Cli/obj/ahead/gossip.dll" >"$out/gossip.dll" ;; esac
        chmod +x "$out/new"; mv "$out/new" "$out/gossip"
        """;

    private readonly bool _isReal;

    public Clone(bool isReal = false)
    {
        _isReal = isReal;
        File.Copy(Repository.PathOf("gossip"), this["gossip"]);
        Write(".editorconfig", "root = true\n");
        Write("global.json", File.ReadAllText(Repository.PathOf("global.json")));
        Write("Directory.Build.props", isReal ? "<Project />" : "one");
        if (!isReal) WriteTool("dotnet", Dotnet);
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("gossip-clone-").FullName;

    public string this[string file] => Path.Combine(Folder, file);

    /// <summary>How often it has been built.</summary>
    public int Builds => File.Exists(this["builds"]) ? File.ReadAllLines(this["builds"]).Length : 0;

    public bool IsCompiledAhead => File.ReadAllText(this[$"{Repository.OutputOf("src/Cli")}/gossip.dll"]) == "ahead\n";

    /// <summary>Writes a file that seems to be from long ago, as after <c>cp -p</c> or from an archive.</summary>
    public void WriteOld(string file, string text)
    {
        Write(file, text);
        File.SetLastWriteTimeUtc(this[file], new DateTime(2001, 1, 1, 0, 0, 0, DateTimeKind.Utc));
    }

    public void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[file])!);
        File.WriteAllText(this[file], text);
    }

    /// <summary>Writes a program that is found before the machine's own.</summary>
    public void WriteTool(string name, string text)
    {
        Write($"tools/{name}", text);
        if (!OperatingSystem.IsWindows()) File.SetUnixFileMode(this[$"tools/{name}"], UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    public Process Start(params string[] arguments)
    {
        ProcessStartInfo start = new("bash", [this["gossip"], .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = Folder, // other tests change that of this process
            Environment = { ["CLONE"] = Folder, ["OUTPUT"] = Repository.OutputOf("src/Cli") },
        };
        if (!_isReal) start.Environment["PATH"] = $"{this["tools"]}:{Environment.GetEnvironmentVariable("PATH")}";
        return ChildProcess.Start(start);
    }

    public Finished Gossip(params string[] arguments)
    {
        using Process process = Start(arguments);
        return Shell.Wait(process);
    }

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
