using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Tests;

/// <summary>A round of all clients cannot be cut: who interrupts it leaves it, and goes on from a moment before it.</summary>
public sealed class A_slice_that_takes_too_long
{
    [Theory]
    [InlineData(1)]
    [InlineData(1L << 40)] // too large for memory: kept on disk
    public async Task Is_left_and_the_run_goes_on_from_what_was_before_it(long numbers)
    {
        using TempFolder temp = new();
        File.WriteAllText(temp["q.csv"], "1,0\n1,1\n1,2\n");
        GossipSetup any = GossipSetup.Of(Experiment.Parse("problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nrecord: { every: 1 }", temp["any.yaml"]));
        RunFolder folder = new(temp.Path);
        using CancellationTokenSource stop = new();
        Counting first = new(any, numbers, endless: 3), second = new(any, numbers, endless: 1000);
        Task run = Task.Run(() =>
        {
            using RowFile metrics = new(folder[RunFolder.Metrics], any.Columns, []);
            using Session session = new(any, first);
            session.Run(metrics, folder, new() { Folder = temp.Path, Stop = stop.Token, Late = stop.Token });
        }, TestContext.Current.CancellationToken);
        await first.Inside.Task;
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(run);

        using Session again = new(any, second);
        Checkpoint from = Checkpoint.Load(folder);
        again.Resume(folder, from, from.Recorded(folder, any.Columns));
        again.Run(TestContext.Current.CancellationToken).ShouldBe(StopReason.Time);
        second.Counted.ShouldBe(10); // none of them lost, and none counted twice
        first.Gate.SetResult();
    }

    /// <summary>Counts units of time; one of them does not end by itself.</summary>
    private sealed class Counting(GossipSetup setup, long numbers, int endless) : Runnable
    {
        public int Counted { get; private set; }

        public TaskCompletionSource Inside { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Gate { get; } = new();

        public override string Runtime => "counting";

        public override long Numbers => numbers;

        public override double Time => Counted;

        public override double End => 10;

        public override long Events => Counted;

        public override string Digest => "";

        public override void Advance(double until)
        {
            if (++Counted != endless) return;
            Inside.SetResult();
            Gate.Task.Wait();
        }

        public override Row Measure(CancellationToken stop) => setup.Columns.Row(("time", Time), ("relative_squared_distance", 1));

        public override void Load(BinaryReader from) => Counted = from.ReadInt32();

        public override void Save(BinaryWriter to) => to.Write(Counted);

        public override void Leave(RunFolder folder)
        {
        }

        public override Summary Add(Summary summary, Outcome run, CancellationToken stop) => summary;

        public override void Dispose()
        {
        }
    }
}
