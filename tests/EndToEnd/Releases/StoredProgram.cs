using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Gossip.EndToEnd.Tests;

/// <summary>The C# program of 2f12b770, compiled at its first use against the present libraries.</summary>
public sealed class StoredProgram : IDisposable
{
    private readonly Shell _output = new();

    /// <summary>Runs it in the folder of <paramref name="shell"/>, requires code 0, and returns what it printed.</summary>
    public string Run(Shell shell, params string[] arguments)
    {
        if (!File.Exists(_output["Program.dll"]))
            Compile();
        return Dotnet(shell, [_output["Program.dll"], .. arguments]);
    }

    public void Dispose() => _output.Dispose();

    private void Compile()
    {
        string sdks = Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../sdk");
        string sdk = Path.Combine(sdks, Dotnet(_output, "--version").Trim());
        string[] libraries = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(
            Path.PathSeparator,
            StringSplitOptions.RemoveEmptyEntries
        );
        File.WriteAllLines(_output["references"], libraries.Select(library => $"-r:\"{library}\""));
        string source = Repository.Data("releases", "2f12b770", "programs", "Program.cs");
        Dotnet(
            _output,
            Path.Combine(sdk, "Roslyn/bincore/csc.dll"),
            "-nullable",
            "-nowarn:1701",
            "-out:Program.dll",
            "@references",
            source
        );

        foreach (string library in Directory.GetFiles(AppContext.BaseDirectory, "*.dll"))
            File.CreateSymbolicLink(_output[Path.GetFileName(library)], library);
        File.Copy(Path.Combine(AppContext.BaseDirectory, "gossip.runtimeconfig.json"), _output["Program.runtimeconfig.json"]);
    }

    private static string Dotnet(Shell shell, params string[] arguments)
    {
        using Process process = shell.StartAs("dotnet", arguments);
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(0, finished.Out + finished.Error);
        return finished.Out;
    }
}
