using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Process;
using Gossip.Nodes.Cluster.Reports;
using Microsoft.Extensions.Time.Testing;

namespace Gossip.Nodes.Tests;

public sealed class Checkpoints_are_written_aside : IDisposable
{
    private readonly FakeTimeProvider _wall = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-aside-").FullName;
    private readonly TaskCompletionSource _disk = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _disk.TrySetResult();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_checkpoint_is_copied_only_when_it_has_changed_and_written_again_when_it_is_gone()
    {
        CheckpointWriter writer = new(_folder, _ => { }, _wall);
        List<double[]> buffers = [];
        await Write(1);
        _wall.Advance(TimeSpan.FromSeconds(30));
        writer.Age([0]).ShouldBe(30);
        await Write(1);
        (buffers.Count, Directory.GetFiles(_folder).Length, writer.Age([0])).ShouldBe((1, 1, 0));
        await Write(2);
        Array.ForEach(Directory.GetFiles(_folder), File.Delete);
        await Write(2);

        NodeCheckpoint.Find(_folder, 0, 1, new byte[32]).ShouldNotBeNull().X.ShouldBe([2]);
        buffers.Count.ShouldBe(2);
        buffers[1].ShouldBeSameAs(buffers[0]);

        Task Write(int version)
        {
            writer.WriteLater(0, version, numbers: 1, State, new byte[32]);
            return writer.Flush();

            NodeCheckpoint State(double[] copy)
            {
                buffers.Add(copy);
                copy[0] = version;
                return new(0, 1, 0, version, copy);
            }
        }
    }

    [Fact]
    public async Task A_write_that_must_be_durable_comes_after_the_earlier_copy()
    {
        CheckpointWriter writer = new(_folder, _ => { }, _wall);
        string path = Path.Combine(_folder, "state");
        writer.WriteLater(0, version: 1, numbers: 0, path, _ => () => WriteSlowly(path, "earlier"));
        writer.TryBeginRound().ShouldBeFalse();

        Task<bool> promise = Task.Run(() => writer.Write(0, _ => File.WriteAllText(path, "promise")), Token);
        await Task.Delay(100, Token);
        _disk.SetResult();

        (await promise).ShouldBeTrue();
        await writer.Flush();
        File.ReadAllText(path).ShouldBe("promise");
    }

    [Fact]
    public async Task Nodes_go_on_beside_a_disk_that_hangs_and_a_stop_waits_for_it()
    {
        await using Hosts hosts = new("path:2");
        LiveHost host = await hosts.Start("one", [0, 1], change: options =>
            options with
            {
                CheckpointFolder = _folder,
                CheckpointEvery = 1e6,
            }
        );
        string path = Path.Combine(_folder, "other");
        Task stop;
        long gradients;
        try
        {
            host.Checkpoints!.WriteLater(-1, version: 1, numbers: 0, path, _ => () => WriteSlowly(path, ""));
            await hosts.Reach(1e-3, [0, 1]);
            gradients = (await host.Report(Detail.Counts)).Nodes.Single(node => node.Node == 1).Gradients;
            stop = host.Stop();
            await hosts.Tell("waiting for the nodes' checkpoints");
            stop.IsCompleted.ShouldBeFalse();
        }
        finally
        {
            _disk.SetResult();
        }
        await stop;
        NodeCheckpoint.Find(_folder, 1, 3, new byte[32]).ShouldNotBeNull().Gradients.ShouldBeGreaterThanOrEqualTo(gradients);
    }

    private void WriteSlowly(string path, string text)
    {
        _disk.Task.Wait();
        File.WriteAllText(path, text);
    }
}
