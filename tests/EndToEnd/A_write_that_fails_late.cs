using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>The kernel fails <c>fsync</c> or <c>close</c> of one file, as it does on NFS over quota.</summary>
public sealed class A_write_that_fails_late : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData("fsync", "model.json"), LongData("close", "model.json")]
    [LongData("fsync", "/metrics.csv"), InlineData("close", "/metrics.csv")]
    [InlineData("fsync", "checkpoint.bin"), InlineData("close", "summary.json")]
    public void Ends_a_run_with_the_quota_and_costs_no_earlier_model(string call, string file)
    {
        byte[] first = Train();
        Finished second = OverQuota(call, file, "run run.yaml --out out --replace --set problem.l2=1 --set checkpoint.every=2");

        second.Code.ShouldBe(1);
        second.Error.ShouldContain("error: your quota on the disk is used up");
        second.Error.ShouldContain(file);
        File.ReadAllBytes(_shell["out/earlier/model.json"]).ShouldBe(first);
    }

    [FullTheory]
    [LongData("fsync"), InlineData("close")]
    public void Leaves_the_file_that_it_would_replace(string call)
    {
        Train();
        _shell.Gossip("score", "out", "rows.csv", "--out", "scored.csv").Code.ShouldBe(0);
        string before = _shell.Read("scored.csv");
        _shell.Write("new.csv", "x,y\n9,1\n");

        Finished again = OverQuota(call, "scored.csv", "score out new.csv --out scored.csv");

        again.Code.ShouldNotBe(0);
        again.Error.ShouldContain("quota");
        _shell.Read("scored.csv").ShouldBe(before);
        Directory.GetFiles(_shell.Folder, "*.tmp").ShouldBeEmpty();
    }

    /// <summary>Only files that are read back at once, and then deleted, are written in other ways.</summary>
    [Fact]
    public void Is_noticed_by_every_writer()
    {
        string[] scratch = ["InvitedSecurity", "OutputFile", "PackageSources", "PipedLoop", "RunTrials", "SourceCompiler"];
        Regex unfinished = new(@"\bFile\.(WriteAll|AppendAll|Create\(|CreateText|AppendText|OpenWrite)|ExtractToFile|flushToDisk: true");
        IEnumerable<string> writers =
            from file in Directory.EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.cs", SearchOption.AllDirectories)
            where unfinished.IsMatch(File.ReadAllText(file))
            select Path.GetFileNameWithoutExtension(file);
        writers.ShouldBe(scratch, ignoreOrder: true);
    }

    private byte[] Train()
    {
        _shell.Write("rows.csv", "x,y\n1,0\n2,1\n3,0\n4,1\n");
        _shell.Write("run.yaml", "{ problem: { data: rows.csv, loss: logistic, l2: 0.1 }, graph: 'path:2', stop: { time: 5 } }");
        _shell.Gossip("run", "run.yaml", "--out", "out").Code.ShouldBe(0);
        return File.ReadAllBytes(_shell["out/model.json"]);
    }

    private Finished OverQuota(string call, string file, string command)
    {
        string source = Path.Combine(Repository.Root, "tests", "EndToEnd", "mount", "over-quota.c");
        bool isBuilt = OperatingSystem.IsLinux() && _shell.Other("cc", "-shared", "-fPIC", source, "-o", "quota.so") is not null;
        Assert.SkipUnless(isBuilt, "a mount over quota is imitated on Linux with cc");
        using Process process = _shell.StartIn($"LD_PRELOAD=$PWD/quota.so QUOTA_CALL={call} QUOTA_FILE={file} \"$@\"", command.Split(' '));
        return Shell.Wait(process);
    }
}
