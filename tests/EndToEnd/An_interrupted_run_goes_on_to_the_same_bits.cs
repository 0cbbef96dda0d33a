using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class An_interrupted_run_goes_on_to_the_same_bits : IDisposable
{
    private const int Interrupt = 2, Kill = 9, Terminate = 15;
    private static readonly string Experiment = $$"""
        problem: { data: {{Repository.Data("linear_n16_s0")}} }
        graph: ring:16
        stop: { time: 1.0e12 }
        record: { every: 0.1, state: true }
        """;

    private readonly Shell _shell = new();

    public An_interrupted_run_goes_on_to_the_same_bits() => _shell.Write("long.yaml", Experiment);

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData(Interrupt, "sequential", "sequential")]
    [InlineData(Terminate, "actors", "sequential")]
    public void After_a_signal_but_no_different_experiment_which_is_refused_by_the_name_of_the_key(int signal, string first, string second)
    {
        string copy = Directory.CreateDirectory(_shell["copy"]).FullName, changed = Path.Combine(copy, "node-03.csv");
        foreach (string file in Directory.GetFiles(Repository.Data("linear_n16_s0"))) File.Copy(file, Path.Combine(copy, Path.GetFileName(file)));
        _shell.Write("long.yaml", Experiment.Replace(Repository.Data("linear_n16_s0"), "copy", StringComparison.Ordinal));
        string[] run = ["run", "long.yaml", "--json", "--set", $"runtime={first}"];
        Finished interrupted = _shell.Interrupt(signal, () => _shell.HasLines("runs/long/metrics.csv", 50), run);
        interrupted.Code.ShouldBe(130);
        interrupted.Error.ShouldContain("gossip run --resume runs/long");
        JsonNode.Parse(interrupted.Out)!["stop_reason"]!.GetValue<string>().ShouldBe("interrupted");

        string before = _shell.Read("runs/long/summary.json");
        Refused("problem.l2: found '0.5', expected 'nothing', as in the interrupted run", "--set", "problem.l2=0.5");
        Refused("graph: found 'star:16', expected 'ring:16', as in the interrupted run", "--set", "graph=star:16");
        // the same settings on other data: one digit of one row
        string rows = File.ReadAllText(changed);
        File.WriteAllText(changed, string.Join('\n', rows.Split('\n').Select((line, row) => row == 5 ? line.Replace('1', '2') : line)));
        Refused("problem.data: found different contents, expected the contents of the interrupted run");
        File.WriteAllText(changed, rows);
        _shell.Read("runs/long/summary.json").ShouldBe(before);

        _shell.ShouldGoOnToTheSameBits("runs/long", 100, $"runtime={second}");

        void Refused(string expected, params string[] changes)
        {
            Finished finished = _shell.Inside(["run", "long.yaml", "--resume", "runs/long", .. changes]);
            (finished.Code, finished.Out).ShouldBe((2, ""));
            finished.Error.ShouldContain(expected);
        }
    }

    [FullFact]
    public void After_kill_9_from_the_last_checkpoint_and_where_that_is_damaged_from_the_one_before()
    {
        bool HasTwo() => File.Exists(_shell["runs/long/checkpoint.previous.bin"]) && File.Exists(_shell["runs/long/checkpoint.bin"]);
        string[] run = ["run", "long.yaml", "--set", "checkpoint.every=20", "--set", "record.events=true"];
        _shell.Interrupt(Kill, HasTwo, run).Code.ShouldBe(137);
        using (FileStream newest = File.Open(_shell["runs/long/checkpoint.bin"], FileMode.Open))
        {
            newest.Position = newest.Length / 2;
            int there = newest.ReadByte();
            newest.Position--;
            newest.WriteByte((byte)~there);
        }

        _shell.ShouldGoOnToTheSameBits("runs/long", 100);
    }
}
