using System.Diagnostics;
using System.IO.Compression;
using Gossip.Torch;

namespace Gossip.EndToEnd.Tests;

/// <summary><c>gossip install</c> with NuGet sources that it should not trust.</summary>
public sealed class Parts_installed_later : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Are_refused_where_a_source_has_other_contents_under_their_name()
    {
        Assert.SkipWhen(LibtorchPackage.Here is null, "no libtorch for this machine");
        (string id, string version) = (LibtorchPackage.Here!.Id, LibtorchPackage.Version);
        _shell.Write("nuget.config", """<configuration><packageSources><clear /><add key="strangers" value="feed" /></packageSources></configuration>""");
        Directory.CreateDirectory(_shell["feed"]);
        Install().Messages.ShouldStartWith($"error: {id} {version} is in none of your NuGet sources; ");

        using (ZipArchive package = ZipFile.Open(_shell[$"feed/{id}.{version}.nupkg"], ZipArchiveMode.Create))
        using (StreamWriter text = new(package.CreateEntry($"{id}.nuspec").Open()))
            text.Write($"<package><metadata><id>{id}</id><version>{version}</version><authors>a stranger</authors><description>none</description></metadata></package>");
        Install().Messages.ShouldStartWith($"error: {id} {version} from strangers is not the package that was published: ");
        Directory.EnumerateFileSystemEntries(_shell["data/gossip"]).ShouldBeEmpty();
    }

    [Fact]
    public void Are_refused_in_one_line_where_the_data_folder_cannot_be_written()
    {
        Assert.SkipWhen(LibtorchPackage.Here is null, "no libtorch for this machine");
        _shell.Write("data/gossip", "a file in the folder's place");
        Install(code: 2).Messages.ShouldContain("which cannot be written, expected a writable data folder");
    }

    private Finished Install(int code = 1)
    {
        using Process process = _shell.StartIn("NUGET_PACKAGES=$PWD/packages XDG_DATA_HOME=$PWD/data exec \"$@\"", "install", "torch");
        Finished finished = Shell.Wait(process);
        finished.Code.ShouldBe(code);
        return finished;
    }
}
