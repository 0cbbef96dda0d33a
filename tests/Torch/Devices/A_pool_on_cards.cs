using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Gossip.Runs.Config;

namespace Gossip.Torch.Tests;

/// <summary>Real processes of a pool, each with two cards of the stand-in. The member <c>a</c> stays, and the others move.</summary>
public sealed class A_pool_on_cards : OnTheStandIn
{
    private const int Nodes = 8;
    private const int Rows = 16_384;
    private const int Features = 64;
    private const long BytesOfNode = Rows / Nodes * (Features + 1) * sizeof(double);

    /// <summary>What a card may hold beside rows, such as the vectors of its nodes and of their gradients.</summary>
    private const long Others = BytesOfNode / 3;

    private const string Job = """
        problem: { data: rows.parquet, loss: logistic, l2: 0.01, whiten: true, device: round-robin }
        graph: ring:8
        method: { name: dadao, constants: adaptive }
        stop: { time: 1500 }
        """;

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    private readonly Dictionary<char, Process> _members = [];
    private readonly ConcurrentQueue<string> _said = [];

    private Processes Processes => field ??= new(Lab);

    private string Said => string.Join('\n', _said);

    [LongFact]
    public void Is_scaled_from_two_to_four_and_to_one_and_ends_at_the_fit_of_numpy_while_no_card_fills_up()
    {
        string python = Python.With("numpy", "pyarrow");
        Ask(python, "write", $"{Rows}", $"{Features}");
        Paper.Write(Lab["job.yaml"], Job);
        // Slow cards keep the run from its end until all moves are done.
        Processes.Variables["STANDIN_PRODUCT_MICROSECONDS"] = "25000";
        try
        {
            Move("a", () => Start('a'));
            Move("ab", () => Start('b'));
            Move("abc", () => Start('c'));
            Move("abcd", () => Start('d'));
            Move("abc", _members['d'].Kill);
            Move("ab", () => Terminate('c'));
            (long First, long Second) early = Move("a", () => Terminate('b'));
            foreach (char name in "efg")
            {
                Move($"a{name}", () => Start(name));
                Move("a", () => Terminate(name));
            }

            Await(() => Held('a') is var late && late.First <= early.First && late.Second <= early.Second, $"a holds only {early}");
            SpeedUp('a');
            _members['a'].WaitForExit(s_patience).ShouldBeTrue(Said);
            _members['a'].ExitCode.ShouldBe(0, Said);
            double.Parse(Ask(python, "judge", "out/model.json", "0.01"), CultureInfo.InvariantCulture).ShouldBeLessThan(1e-6);
        }
        finally
        {
            foreach (Process member in _members.Values)
            {
                member.Kill();
                member.WaitForExit();
                member.Dispose();
            }
        }
    }

    /// <summary>Makes a change, and waits until some members train with only their rows on their cards. Returns the bytes of a.</summary>
    private (long First, long Second) Move(string members, Action change)
    {
        int earlier = _said.Count;
        change();
        string deal = "^a: pool: " + string.Join("; ", members.Select(name => $"{name} has nodes? (?<{name}>[-,0-9]+)"));
        string trains = _members.Count == 1 ? "^a: job: time " : "^a: pool: all nodes train again";
        Match dealt = Match.Empty;
        Await(() => (dealt = Regex.Match(string.Join('\n', _said.Skip(earlier)), $"(?ms){deal}$.*{trains}")).Success, $"{members} train");
        foreach (char name in members)
        {
            long rows = CountOf(dealt.Groups[$"{name}"].Value) * BytesOfNode;
            Await(() => Held(name) is var (first, second) && first + second - rows is >= 0 and < 2 * Others, $"{name} holds {rows} bytes");
        }
        // The tensors of a gradient come and go.
        (long First, long Second)[] seen = [.. Enumerable.Range(0, 100).Select(_ => HeldAfterPause('a'))];
        (long, long) least = (seen.Min(held => held.First), seen.Min(held => held.Second));
        TestContext.Current.TestOutputHelper!.WriteLine($"{members}: a has nodes {dealt.Groups["a"].Value} and {least} bytes");
        return least;
    }

    private static int CountOf(string nodes) => NodeList.Parse(nodes, Nodes, "the deal", null).Count;

    private (long First, long Second) Held(char name) =>
        Processes.Counted.GetValueOrDefault(_members[name].Id) is var counters ? (counters.HeldFirst, counters.HeldSecond) : default;

    private (long First, long Second) HeldAfterPause(char name)
    {
        Thread.Sleep(20);
        return Held(name);
    }

    private void Await(Func<bool> condition, string what)
    {
        long began = Stopwatch.GetTimestamp();
        while (!condition())
        {
            if (Stopwatch.GetElapsedTime(began) > s_patience || _members['a'].HasExited)
                Assert.Fail($"expected that {what}; the cards hold {string.Join(", ", _members.Keys.Select(Held))}\n{Said}");
            Thread.Sleep(20);
        }
    }

    private void Start(char name)
    {
        Process member = _members[name] = Processes.Start("node", "job.yaml", "--nodes", "any", "--name", $"{name}", "--out", "out");
        member.OutputDataReceived += Hear;
        member.ErrorDataReceived += Hear;
        member.BeginOutputReadLine();
        member.BeginErrorReadLine();

        void Hear(object sender, DataReceivedEventArgs line) => _said.Enqueue($"{name}: {line.Data}");
    }

    private void Terminate(char name)
    {
        using Process kill = Process.Start("sh", ["-c", $"kill -TERM {_members[name].Id}"]);
        _members[name].WaitForExit(s_patience).ShouldBeTrue(Said);
        _members[name].ExitCode.ShouldBe(130, Said);
    }

    /// <summary>The stand-in reads its settings from the file of its counters.</summary>
    private void SpeedUp(char name)
    {
        using FileStream file = new(Lab[$"counters/{_members[name].Id}"], FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        file.Position = Marshal.OffsetOf<Counters>(nameof(Counters.ProductMicroseconds));
        file.Write(new byte[sizeof(long)]);
    }

    private string Ask(string python, params string[] task)
    {
        ProcessStartInfo start = new(python, [Repository.PathOf("tests/Torch/data/pooled.py"), .. task])
        {
            WorkingDirectory = Lab.Folder,
            RedirectStandardOutput = true,
        };
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        process.ExitCode.ShouldBe(0);
        return output;
    }
}
