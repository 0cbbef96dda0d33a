using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

/// <summary>
/// Real processes with one command and shared folders, which find each other without seeds. Jobs take over the locks of the dead.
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

    [FullFact]
    public async Task Leaves_an_unfinished_folder_that_commands_treat_as_that_of_an_unfinished_job()
    {
        foreach ((string folder, string nodes) in ((string, string)[])[("job", "0-7"), ("pool", "any")])
        {
            Running run = _lab.Start("node", "lab.yaml", "--nodes", nodes, "--out", folder, "--set", "stop={ time: 100000 }");
            run.Tells("^lab: time [1-9]");
            run.Signal(Running.Terminate);
            run.Code().ShouldBe(130, run.Said);
        }

        Answer("pool", "export", "--results", "pool", "--out", "copy")
            .ShouldBe(Answer("job", "export", "--results", "job", "--out", "copy"));
        Answer("pool", "score", "pool", "shards/node-00.csv").ShouldBe(Answer("job", "score", "job", "shards/node-00.csv"));
        // A page takes a folder for alive in the first seconds after its last file.
        foreach (string file in Directory.GetFiles(_lab["job"]).Concat(Directory.GetFiles(_lab["pool"])))
            File.SetLastWriteTimeUtc(file, DateTime.UtcNow.AddMinutes(-1));
        (JsonNode job, JsonNode pool) = (await Page("job"), await Page("pool"));
        ($"{job["present"]!["state"]}", $"{pool["present"]!["state"]}").ShouldBe(("lost", "lost"));
        pool["points"]!.AsArray().Count.ShouldBeGreaterThan(1);

        (int, string) Answer(string folder, params string[] command)
        {
            Running running = _lab.Start(command);
            return (running.Code(), Regex.Replace(running.Said, $@"(?<!the )\b{folder}\b", "FOLDER"));
        }

        async Task<JsonNode> Page(string folder) =>
            JsonNode.Parse((await _lab.Start("dashboard", folder, "--http", "127.0.0.1:0").Get("/api/state")).Body)!;
    }

    /// <summary>The optimizer's state counts the rounds of its client.</summary>
    [FullFact]
    public void Keeps_a_program_and_the_state_of_its_optimizer_on_the_member_that_stays()
    {
        _lab.Write(
            "model.py",
            """
            import os, numpy as np, gossip
            log = open(os.environ["MEMBER"] + ".log", "a", buffering=1)
            log.write("start\n")
            class Parabola:
                state_size = 1
                def __init__(self, node): self.node = node
                def start(self): return np.zeros(2)
                def gradient(self, x, draw): return x - self.node
                def measure(self, x): return ((x - self.node) ** 2).sum() / 2
                def train(self, x, draw, steps, state):
                    log.write(f"{self.node} {state[0]:.0f}\n")
                    state += 1
                    return x - 0.1 * (x - self.node)
            gossip.serve(Parabola)
            """
        );
        _lab.Write(
            "own.yaml",
            $$"""
            problem: { loss: process, command: [{{Python.With("numpy")}}, model.py] }
            clients: { count: 4 }
            method: { name: fedavg, local: { optimizer: program, state: keep } }
            stop: { time: 1.0e+9 }
            cluster: { min-time-scale: 0.05 }
            """
        );
        Running stays = Member("a");
        AwaitRounds("a", node: 0);
        int starts = Log("a").Count(line => line == "start");

        Running goes = Member("b");
        stays.Tells("^pool: a has nodes 0-1; b has nodes 2-3");
        stays.Tells("b came, which cost");
        AwaitRounds("b", node: 3);
        goes.Signal(Running.Terminate);
        goes.Code().ShouldBe(130, goes.Said);
        stays.Tells("b went, which cost");
        AwaitRounds("a", node: 3);
        AwaitRounds("a", node: 0);

        Log("a").Count(line => line == "start").ShouldBe(starts);
        int[] counted = [.. Rounds("a", node: 0).SkipWhile(round => round == 0)];
        counted.ShouldBeInOrder();
        counted[^1].ShouldBeGreaterThanOrEqualTo(9);

        Running Member(string name) =>
            _lab.Start(
                new Dictionary<string, string> { ["MEMBER"] = name },
                "node",
                "own.yaml",
                "--nodes",
                "any",
                "--name",
                name,
                "--out",
                "out"
            );

        string[] Log(string name) => File.Exists(_lab[$"{name}.log"]) ? File.ReadAllText(_lab[$"{name}.log"]).Split('\n')[..^1] : [];

        int[] Rounds(string name, int node) =>
            [.. Log(name).Where(line => line.StartsWith($"{node} ")).Select(line => int.Parse(line[2..]))];

        void AwaitRounds(string name, int node)
        {
            int before = Rounds(name, node).Length;
            Wait.Until(() => Rounds(name, node).Length >= before + 10, 60, () => $"{name} does not train node {node}\n{stays.Said}");
        }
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
