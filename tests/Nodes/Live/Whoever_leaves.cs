using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Objectives;

namespace Gossip.Nodes.Tests;

/// <summary>A process that is to end does so whatever its nodes are busy with.</summary>
[Collection("cluster")]
public class Whoever_leaves
{
    [Fact]
    public async Task Waits_for_no_gradient()
    {
        Endless objective = new();
        await using Hosts hosts = new("ring:2");
        LiveHost host = await hosts.Start("busy", [0, 1], objective: objective);
        try
        {
            await objective.Begun.Task.WaitAsync(Effort.Patience(10), TestContext.Current.CancellationToken);
            await host.Stop().WaitAsync(Effort.Patience(10), TestContext.Current.CancellationToken);
        }
        finally
        {
            objective.End.SetResult();
        }
    }

    private sealed class Endless : IObjective
    {
        public TaskCompletionSource Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource End { get; } = new();

        public int Dimension => 3;

        public double Mu => 1;

        public double L => 1;

        public double Value(ReadOnlySpan<double> x) => 0;

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
        {
            Begun.TrySetResult();
            End.Task.Wait();
        }
    }
}
