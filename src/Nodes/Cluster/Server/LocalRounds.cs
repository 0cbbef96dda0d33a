using System.Collections.Concurrent;
using Gossip.Core;
using Gossip.Methods.Trust;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Pacing;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>Asks for the difference of the model in a client's slot. What the client keeps follows the padded model there.</summary>
internal sealed record RoundTask(int Client, long Round, double Time, double[] Slot);

/// <summary>The local rounds of a process's clients: their work, the memory for it, and how long it takes.</summary>
internal sealed class LocalRounds(Federation federation, IReadOnlyList<int> clients) : IDisposable
{
    private readonly LocalRound[] _workspaces = [.. clients.Take(Environment.ProcessorCount).Select(_ => new LocalRound(federation))];
    private readonly Dictionary<int, BusyShare> _busy = clients.ToDictionary(client => client, _ => new BusyShare());

    /// <summary>How many rounds can be done at the same time. Each worker has its own memory.</summary>
    public int Workers => _workspaces.Length;

    /// <summary>The usual seconds of a round, for the clients that have done one.</summary>
    public Dictionary<int, double> Seconds { get; } = [];

    /// <summary>The last slot of each client in a pool, which may be that of an earlier host; null outside a pool.</summary>
    public ConcurrentDictionary<int, double[]>? Earlier { get; init; }

    public Work WorkOf(RoundTask task) =>
        new(WorkKind.LocalRound, task.Client, () => Run(task)) { Gradients = federation.Method.Local.StepsOf(task.Client) };

    public void Count(WorkDone done, double now)
    {
        double before = Seconds.GetValueOrDefault(done.Node, done.Seconds);
        Seconds[done.Node] = before + (done.Seconds - before) / 8;
        _busy[done.Node].Add(done.Seconds, now);
    }

    /// <summary>The share of the time that a client has lately spent on its rounds.</summary>
    public double? BusyShare(int client, double now) => _busy[client].At(now);

    public void Dispose() => Array.ForEach(_workspaces, workspace => workspace.Dispose());

    /// <summary>A client that has stayed in its process goes on with its optimizer's state, which ends its slot.</summary>
    private void KeepOptimizer(RoundTask task)
    {
        if (Earlier is null || federation.Method.Local is not { KeepsState: true } local)
            return;
        int length = local.Optimizer.Rows * Padding.Of(federation.Dimension) + Padding.Lanes;
        if (Earlier.TryGetValue(task.Client, out double[]? slot) && slot != task.Slot)
            slot.AsSpan(^length..).CopyTo(task.Slot.AsSpan(^length..));
        Earlier[task.Client] = task.Slot;
    }

    private void Run(RoundTask task)
    {
        KeepOptimizer(task);
        Span<double> model = task.Slot.AsSpan(0, Padding.Of(federation.Dimension));
        _workspaces[task.Client % Workers].Run(task.Client, task.Round, task.Time, model, task.Slot.AsSpan(model.Length));
        // In real time, a liar sees no other update than its own.
        if (federation.Method.Distrust?.Attack is { } attack && attack.Has(task.Client))
            attack.Tell(task.Slot.AsSpan(0, federation.Dimension), new HonestDifferences(federation.Dimension).Add(model), 0);
    }
}
