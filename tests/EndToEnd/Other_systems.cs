using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>What Windows and macOS refuse, as far as Linux can show it. <see cref="Under_Wine"/> runs the build for Windows.</summary>
public sealed class Other_systems
{
    [Theory]
    [InlineData(@"(?<![\w.])File\.(OpenRead|OpenText|Read\w+|Move|Replace|Delete)\b", "DiskFile MemoryLimit OpenFiles SharedFile")]
    [InlineData("UnixCreateMode", "OwnerOnly SharedFile")]
    [InlineData(@"\bProcess\.Start\(", "ChildProcess LaunchCommand")]
    [InlineData("\"python3\"", "ChildProcess")]
    public void What_differs_between_systems_is_done_in_few_places(string call, string places) =>
        Lines(call, "*.cs", "src").Select(line => line.File).Distinct().Order().ShouldBe(places.Split(' '));

    /// <summary>Schannel and Apple's TLS take a key only from PKCS#12, and only if it is not loaded as ephemeral.</summary>
    [Fact]
    public void Every_key_for_TLS_passes_through_PKCS12()
    {
        Lines("EphemeralKeySet", "*.cs", "src").ShouldBeEmpty();
        (string File, string Text)[] inMemory = Lines("CreateFrom(Encrypted)?Pem|CreateSelfSigned|CopyWithPrivateKey", "*.cs", "src");
        inMemory.ShouldNotBeEmpty();
        inMemory.ShouldAllBe(line => line.Text.Contains("ForTls("));
    }

    [Fact]
    public void Python_names_the_encoding_of_every_text()
    {
        const string OpensFile = @"(?<![\w.])open\(|\.(read|write)_text\(|\.(load|save)txt\(|TemporaryFile\(""|text=True";
        (string File, string Text)[] opening = Lines(OpensFile, "*.py", "python", "examples");
        opening.ShouldNotBeEmpty();
        opening.ShouldAllBe(line => Regex.IsMatch(line.Text, """encoding="utf-8"|"[rwax]\+?b"[,)]"""));
    }

    [Fact]
    public void A_table_that_another_program_keeps_to_itself_is_named()
    {
        using Shell shell = new();
        shell.Write("rows.csv", "x,y\n1,2\n");
        using FileStream held = new(shell["rows.csv"], FileMode.Open, FileAccess.Read, FileShare.None);
        shell.ShouldRefuse("rows.csv: found a file that another program keeps to itself…close it there", shell.Gossip, "data", "rows.csv");
    }

    private static (string File, string Text)[] Lines(string pattern, string kind, params string[] folders) =>
        [
            .. from folder in folders
            from file in Directory.EnumerateFiles(Repository.PathOf(folder), kind, SearchOption.AllDirectories)
            where !Regex.IsMatch(Path.GetRelativePath(Repository.Root, file), "/(bin|obj)/")
            from text in File.ReadLines(file)
            where Regex.IsMatch(text, pattern)
            select (Path.GetFileNameWithoutExtension(file), text),
        ];
}
