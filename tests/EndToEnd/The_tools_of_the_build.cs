using System.Diagnostics;

namespace Gossip.EndToEnd.Tests;

public sealed class The_tools_of_the_build : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    /// <summary>NuGet gives the folder as the variable <c>NUGET_PACKAGES</c> spells it.</summary>
    [Theory]
    [InlineData("packages")]
    [InlineData("packages/")]
    public void Find_the_compiler_of_machine_code_with_and_without_a_final_slash(string packages)
    {
        string compiler = _shell.Write("packages/microsoft.netcore.app.crossgen2.linux-x64/1.2.3/tools/crossgen2", "");
        // This mark of an earlier search forbids a download.
        _shell.Write("ahead/sought-1.2.3", "");
        _shell.Write(
            "ahead.proj",
            $"""
            <Project>
              <PropertyGroup>
                <CompileAhead>true</CompileAhead>
                <NuGetPackageRoot>{_shell[packages]}</NuGetPackageRoot>
                <NETCoreSdkPortableRuntimeIdentifier>linux-x64</NETCoreSdkPortableRuntimeIdentifier>
                <BundledNETCoreAppPackageVersion>1.2.3</BundledNETCoreAppPackageVersion>
              </PropertyGroup>
              <Import Project="{Repository.PathOf("src/Cli/Ahead/Ahead.targets")}" />
            </Project>
            """
        );

        Finished found = Run("dotnet", "msbuild", "ahead.proj", "-nodeReuse:false", "-t:FindCrossgen", "-getProperty:Crossgen");

        found.Out.Trim().ShouldBe(_shell[compiler], found.Error);
    }

    [Fact]
    public void Refuse_an_added_line_of_141_columns_but_no_older_one()
    {
        // Python's zlib.crc32 gives this checksum for 150 times the letter x.
        _shell.Write("older-lines", "# a comment\n00000000 7096bba4\n");
        string[] lines = ["    " + new string('x', 150), new string('μ', 140)];
        File.WriteAllLines(_shell["a.cs"], lines);
        CheckWidths().ShouldBe(new Finished(0, "", ""));

        File.AppendAllLines(_shell["a.cs"], [new string('x', 141)]);
        Finished refused = CheckWidths();
        refused.Code.ShouldBe(1);
        refused.Error.ShouldStartWith("a.cs:3: found 141 columns, expected at most 140; break the line");

        Finished CheckWidths() => Run(Python.With("zlib"), Repository.PathOf(".ci/widths.py"), "older-lines", "a.cs");
    }

    private Finished Run(string program, params string[] arguments)
    {
        using Process process = _shell.StartAs(program, arguments);
        return Shell.Wait(process);
    }
}
