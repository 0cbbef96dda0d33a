using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Launch;
using static TorchSharp.torch;

namespace Gossip.Torch.Tests;

/// <summary>The gradient of the model's bias is constant, so each step of AdamW lowers that bias by the step's learning rate.</summary>
public sealed class A_network_in_a_pool : NeedsLibtorch, IDisposable
{
    private readonly Lab _lab = new();
    private string _schedule = "decay: 0, warm-up: 0";

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Goes_on_with_the_schedule_at_the_count_of_the_job()
    {
        _schedule = "decay: 1, warm-up: 0";
        await LeaveSnapshot();

        TrainingResult resumed = await Run("pool", 250, () => 1);
        TrainingResult untrained = await Run("untrained", 1, () => 0);

        // The rate falls from 0.01 to 0 in 1,000 steps. A schedule that began again after 400 would add 2.4.
        (untrained.Parameters[^1] - resumed.Parameters[^1]).ShouldBe(5, tolerance: 0.1);
    }

    [FullFact]
    public async Task Ends_at_a_snapshot_beyond_its_stop_and_else_goes_on_with_the_stored_optimizer()
    {
        await LeaveSnapshot();

        TrainingResult shortened = await Run(Copy("shortened"), 50, () => 1);
        TrainingResult coasting = await Run(Copy("coasting"), 250, () => 0);

        shortened.Summary.Time.ShouldBe(StoredTime(), tolerance: 1);
        // Without a gradient, the stored momentum adds up to 0.9 + 0.9² + … = 9 steps.
        (shortened.Parameters[^1] - coasting.Parameters[^1]).ShouldBe(0.09, tolerance: 0.01);
    }

    [FullTheory]
    [InlineData(2, 1, "other rows")]
    [InlineData(1, 2, "runs another experiment")]
    public async Task Refuses_other_rows_or_another_module_before_any_snapshot(double feature, int outputs, string difference)
    {
        using CancellationTokenSource over = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        using ReservedPort seed = new();
        GossipNodeOptions seeded = new() { Seeds = string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{seed.Number}") };
        int steps = 0;
        Task first = Run(null, 1e6, () => SlopeAfter(Math.Min(++steps, 20)), seeded with { Port = seed.Number }, stop: over.Token);
        await Until(() => steps > 30 || first.IsCompleted);

        over.CancelAfter(TimeSpan.FromMinutes(2));
        Task stranger = Run(null, 1e6, () => SlopeAfter(20), seeded with { Name = "stranger" }, feature, outputs, over.Token);

        (await Should.ThrowAsync<InputException>(stranger)).Message.ShouldContain(difference);
        first.IsCompleted.ShouldBeFalse();
        await over.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(first);
    }

    /// <summary>The slope of a slow step.</summary>
    private static double SlopeAfter(int milliseconds)
    {
        Thread.Sleep(milliseconds);
        return 1;
    }

    private static async Task Until(Func<bool> holds)
    {
        for (int waited = 0; !holds(); waited++)
        {
            waited.ShouldBeLessThan(6000);
            await Task.Delay(20, Stop);
        }
    }

    /// <summary>Stops a job of 1,000 steps after about 400, in the folder "pool".</summary>
    private async Task LeaveSnapshot()
    {
        using CancellationTokenSource lost = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        int steps = 0;
        Task first = Run("pool", 250, () => SlopeAfter(++steps > 400 ? 50 : 0), stop: lost.Token);
        await Until(() => StoredTime() >= 95 || first.IsCompleted);
        await lost.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(first);
    }

    private double StoredTime() =>
        Directory
            .EnumerateFiles(_lab.Folder, "*.gossip-snapshot", SearchOption.AllDirectories)
            .Where(file => file.StartsWith(_lab["pool"], StringComparison.Ordinal))
            .Select(file => double.Parse(Regex.Match(Path.GetFileName(file), @"(?<=-time)[\d.]+").Value, CultureInfo.InvariantCulture))
            .DefaultIfEmpty()
            .Max();

    /// <summary>A new folder with the snapshots of the first one.</summary>
    private string Copy(string folder)
    {
        string to = Directory.CreateDirectory(_lab[$"{folder}/checkpoints"]).FullName;
        foreach (string file in Directory.GetFiles(_lab["pool/checkpoints"]))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        return folder;
    }

    private async Task<TrainingResult> Run(
        string? folder,
        double time,
        Func<double> slope,
        GossipNodeOptions? given = null,
        double feature = 1,
        int outputs = 1,
        CancellationToken? stop = null
    )
    {
        string job = $$"""
            problem: { data: given, loss: torch, module: given, returns: loss }
            graph: complete:4
            method: { name: peers, step-size: 0.01, weight-decay: 0, {{_schedule}} }
            cluster: { checkpoint-every: 0.2 }
            stop: { time: {{time.ToString(CultureInfo.InvariantCulture)}} }
            """;
        Paper.Write(_lab["job.yaml"], job);
        GossipNodeOptions options = (given ?? new()) with
        {
            AnyNodes = true,
            Folder = folder is null ? null : _lab[folder],
            RowsOf = node => new([.. Enumerable.Range(0, 4).Select(row => (double[])[feature, row])], [0, 1, 0, 1]),
            Module = () => nn.Linear(2, outputs),
            Loss = (scores, _) => scores.mean() * slope() + 100,
        };
        await using GossipNode node = new(Experiment.Read(_lab["job.yaml"]), options);
        return await node.RunAsync(stop ?? Stop);
    }
}
