using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Real processes with one command and shared folders, which find each other without seeds, and take over the locks of the dead.
/// </summary>
public sealed class A_pool_of_processes : IDisposable
{
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void Ends_at_the_optimum_after_a_kill_and_a_notice_and_gives_a_late_process_its_result()
    {
        Running[] all = [Start("a"), Start("b"), Start("c")];
        all[0].Tells("^pool: a has nodes .*; b has nodes .*; c has nodes");
        Array.ForEach(all, member => member.Tells("^lab: time"));
        string seed = JsonNode.Parse(all[0].Prints("^{"))!["address"]!.GetValue<string>();

        all[1].Signal(Running.Kill);
        all[0].Tells("^pool: a has nodes [^;]*; c has nodes");
        all[2].Signal(Running.Terminate);

        all[2].Code().ShouldBe(130, all[2].Said);
        all[0].Tells("^pool: all nodes train again; .* went, which cost");
        _lab.Start("status", "--seeds", seed).Prints("^note: pool: at time .* went, which cost");
        all[0].Code().ShouldBe(0, all[0].Said);
        JsonNode model = JsonNode.Parse(File.ReadAllText(_lab["out/model.json"]))!["outputs"]![0]!["coefficients"]!;
        Lab.Distance(
                [
                    [.. "abc".Select(name => (double)model[$"{name}"]!)],
                ],
                Lab.All
            )
            .ShouldBeLessThan(1e-12);

        Running late = Start("d");
        late.Code().ShouldBe(0, late.Said);
        late.Said.ShouldContain("this is a stored result");
        Directory.Exists(_lab["out/earlier"]).ShouldBeFalse();
    }

    /// <summary>A stopped process stands for a machine that has vanished, whose locks its file server keeps.</summary>
    [Fact]
    public void A_job_takes_over_the_folder_of_one_that_has_fallen_silent()
    {
        string[] command = ["node", "lab.yaml", "--nodes", "0-7", "--out", "out", "--set", "stop={ time: 100000 }"];
        Running first = _lab.Start(command);
        first.Prints("^{");

        first.Signal(Running.Freeze);
        Running second = _lab.Start(command);

        second.Prints("^{");
        first.Signal(Running.Thaw);
        first.Code().ShouldBe(1, first.Said);
        first.Said.ShouldContain("another process has taken its folder over");
        Running third = _lab.Start(command);
        third.Code().ShouldBe(2, third.Said);
        third.Said.ShouldContain("another process writes to this folder");
    }

    [Fact]
    public void A_job_that_wakes_leaves_the_files_of_its_successor_as_they_are()
    {
        string[] command = ["node", "lab.yaml", "--nodes", "0-7", "--out", "out", "--set", "stop={ time: 600 }"];
        Running first = _lab.Start(command);
        first.Tells("^lab: time");
        first.Signal(Running.Freeze);
        Running second = _lab.Start(command);
        second.Code().ShouldBe(0, second.Said);
        string[] before = Contents();

        first.Signal(Running.Thaw);

        first.Code().ShouldBe(1, first.Said);
        first.Said.ShouldContain("another process has taken its folder over");
        Contents().ShouldBe(before);

        string[] Contents() =>
            [
                .. Directory
                    .GetFiles(_lab["out"], "*", SearchOption.AllDirectories)
                    .Where(file => Path.GetExtension(file) != ".tmp")
                    .Order()
                    .Select(file => $"{file} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"),
            ];
    }

    private Running Start(string name) =>
        _lab.Start(
            "node",
            "lab.yaml",
            "--nodes",
            "any",
            "--name",
            name,
            "--checkpoint",
            "kept",
            "--out",
            "out",
            "--set",
            "stop={ time: 600 }"
        );
}
