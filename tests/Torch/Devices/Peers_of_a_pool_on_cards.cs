using System.Collections.Concurrent;
using System.Diagnostics;

namespace Gossip.Torch.Tests;

/// <summary>Real processes, each with two cards of the stand-in. The member <c>a</c> stays, and the others come and go.</summary>
public sealed class Peers_of_a_pool_on_cards : OnTheStandIn
{
    private const string Job = """
        problem: { data: rows.csv, loss: torch, model: mlp, hidden: [512], scale: 1, device: round-robin }
        graph: complete:4
        method: peers
        stop: { time: 10000000 }
        """;

    private const int BytesOfModel = sizeof(float) * (65 * 512 + 513 * 3);

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    private readonly List<Process> _members = [];
    private readonly ConcurrentQueue<string> _said = [];

    private Processes Processes => field ??= new(Lab);

    private string Said => string.Join('\n', _said);

    [LongFact]
    public void Are_two_on_two_cards_whose_memory_does_not_grow_over_ten_changes()
    {
        Paper.Write(Lab["job.yaml"], Job);
        // Slow cards leave the processor to the newcomers.
        Processes.Variables["STANDIN_PRODUCT_MICROSECONDS"] = "2000";
        try
        {
            Start("a");
            Await("a: job: time .*, 2 peers");
            Await(() => Directory.GetFiles(Lab["out/checkpoints"], "*.gossip-snapshot") is [_, ..], "a snapshot is written");
            (long First, long Second) early = LeastHeld();

            foreach (string name in (string[])["b", "c", "d", "e", "f"])
            {
                Process newcomer = Start(name);
                foreach (int card in (int[])[0, 1])
                    Await($"{name}: {name}/cuda:{card}: took the model of");
                Await($"a: a/cuda:1: {name}/cuda:1 has joined");
                using Process signal = Process.Start("sh", ["-c", $"kill -{(name == "d" ? "KILL" : "TERM")} {newcomer.Id}"]);
                Await($"a: a/cuda:1: {name}/cuda:1 has left");
            }

            // A card has the weights, their gradient and AdamW's two moments.
            foreach (long held in (long[])[early.First, early.Second])
                held.ShouldBeInRange(4 * BytesOfModel, 6 * BytesOfModel);
            Await(() => LeastHeld() is var late && late.First <= early.First && late.Second <= early.Second, $"a holds only {early}");
        }
        finally
        {
            foreach (Process member in _members)
            {
                member.Kill();
                member.WaitForExit();
                member.Dispose();
            }
        }
    }

    /// <summary>The bytes on the cards of a. The tensors of a step come and go.</summary>
    private (long First, long Second) LeastHeld()
    {
        Counters[] seen = [.. Enumerable.Range(0, 500).Select(_ => Look())];
        return (seen.Min(each => each.HeldFirst), seen.Min(each => each.HeldSecond));

        Counters Look()
        {
            Thread.Sleep(2);
            return Processes.Counted[_members[0].Id];
        }
    }

    private void Await(string line) => Await(() => System.Text.RegularExpressions.Regex.IsMatch(Said, line), $"a line says '{line}'");

    private void Await(Func<bool> condition, string what)
    {
        long began = Stopwatch.GetTimestamp();
        while (!condition())
        {
            if (Stopwatch.GetElapsedTime(began) > s_patience || _members[0].HasExited)
                Assert.Fail($"expected that {what}; the cards of a hold {LeastHeld()}\n{Said}");
            Thread.Sleep(50);
        }
    }

    private Process Start(string name)
    {
        Process member = Processes.Start("node", "job.yaml", "--nodes", "any", "--name", name, "--out", "out");
        _members.Add(member);
        member.OutputDataReceived += Hear;
        member.ErrorDataReceived += Hear;
        member.BeginOutputReadLine();
        member.BeginErrorReadLine();
        return member;

        void Hear(object sender, DataReceivedEventArgs line) => _said.Enqueue($"{name}: {line.Data}");
    }
}
