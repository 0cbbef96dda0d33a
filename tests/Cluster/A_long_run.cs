using System.Globalization;
using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

/// <summary>A cluster runs, for minutes with <c>./test.sh --long</c>, grows nowhere, and ends when it is told to.</summary>
public sealed class A_long_run : IDisposable
{
    private static readonly TimeSpan Look = TimeSpan.FromSeconds(Effort.Of(0, 3));
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Takes_no_more_memory_files_or_threads_at_its_end_and_leaves_its_numbers_a_recording_that_runs_again_and_no_process()
    {
        Running run = _lab.Start("cluster", "lab.yaml", "--processes", "2", "--json", "--out", "out", "--set", "stop={ error: 1e-300 }", "--set", "record.every=10",
            "--set", "record.events=true", "--set", "nodes={ speed: { 3: 0.5 } }");
        int[] processes = [run.Id, run.Child("p0"), run.Child("p1")];
        // what just-in-time compilation and first buffers take is there after a while
        _lab.WaitForTime("out", 100, run);
        Usage[] early = await Highest(run, processes);
        _lab.WaitForTime("out", 2 * _lab.Time("out"), run);
        Usage[] late = await Highest(run, processes);
        for (int k = 0; k < processes.Length; k++)
        {
            string story = $"process {k}: {early[k]} early, {late[k]} late\n{run.Said}";
            late[k].Megabytes.ShouldBeLessThan(Effort.Of(1.3, 1.1) * early[k].Megabytes + 10, story);
            late[k].Files.ShouldBeLessThanOrEqualTo(early[k].Files + 5, story);
            late[k].Threads.ShouldBeLessThanOrEqualTo(early[k].Threads + 10, story);
        }

        run.Signal(Running.Interrupt);
        run.Code().ShouldBe(130, run.Said);
        processes.ShouldAllBe(process => !Running.Lives(process));
        JsonNode summary = _lab.Summary("out");
        summary["stop_reason"]!.GetValue<string>().ShouldBe("interrupted");
        summary["digest"]!.GetValue<string>().Length.ShouldBe(64);
        JsonNode.Parse(string.Concat(run.Out))!["digest"]!.GetValue<string>().ShouldBe(summary["digest"]!.GetValue<string>());
        Directory.GetFiles(_lab["out/checkpoints"], "node-*.checkpoint").Length.ShouldBe(Lab.Nodes);
        Lab.Distance(_lab.Estimates("out").Values, Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(Effort.Of(1e-3, 1e-9));

        // the rows of metrics are measured a little before the end of the recording
        string[] events = [.. File.ReadLines(_lab["out/events.csv"]).Skip(1).Select(line => line.Split(',')[1])];
        events.Count(e => e == "gradient").ShouldBeGreaterThanOrEqualTo(summary["gradients"]!.GetValue<int>());
        events.Count(e => e == "exchange").ShouldBeGreaterThanOrEqualTo(summary["exchanges"]!.GetValue<int>());
        Finished again = InProcess.Gossip(_lab.Folder, "run", "lab.yaml", "--out", "again", "--set", "replay-events=out/events.csv", "--set", $"stop={{ time: {summary["time"]} }}");
        again.Code.ShouldBe(0, again.Error);
        // exchanges had delays in real time and have none here, so errors are alike and not the same
        Lab.Distance(_lab.Estimates("again").Values, Enumerable.Range(0, Lab.Nodes)).ShouldBeLessThan(Effort.Of(1e-3, 1e-8));
    }

    private static async Task<Usage[]> Highest(Running run, int[] processes)
    {
        Usage[] highest = new Usage[processes.Length];
        for (int looks = 0; looks < 20; looks++)
        {
            processes.ShouldAllBe(process => Running.Lives(process), run.Said);
            for (int k = 0; k < processes.Length; k++) highest[k] = Usage.Of(processes[k]).Max(highest[k]);
            await Task.Delay(Look, TestContext.Current.CancellationToken);
        }
        return highest;
    }

    private readonly record struct Usage(double Megabytes, int Files, int Threads)
    {
        public static Usage Of(int process)
        {
            string[] status = File.ReadAllLines($"/proc/{process}/status");
            return new(Number("VmRSS:") / 1024.0, Directory.GetFiles($"/proc/{process}/fd").Length, Number("Threads:"));

            int Number(string name) => int.Parse(status.First(line => line.StartsWith(name, StringComparison.Ordinal)).Split(':')[1].Replace("kB", "").Trim(), CultureInfo.InvariantCulture);
        }

        public Usage Max(Usage other) => new(Math.Max(Megabytes, other.Megabytes), Math.Max(Files, other.Files), Math.Max(Threads, other.Threads));
    }
}
