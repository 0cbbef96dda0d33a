using System.Collections.Immutable;
using Gossip.Methods.Federated;
using Gossip.Methods.Rounds;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Engines.Simulated;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Timing;

/// <summary>
/// Rounds: a node takes its gradient when it is there and has all that the step before needs; a gossip step waits for the messages of
/// all neighbours, an average for those of all nodes, up a tree and down again. Node i is done at Tᵢ: gradient Tᵢ += ξ/sᵢ, gossip
/// Tᵢ = max(Tᵢ, maxⱼ Tⱼ + ℓᵢⱼ), average T = max Tⱼ + 2⌈log₂ n⌉ max ℓ. Without <see cref="Machines.Overlap"/>, a node's exchanges of a step follow
/// each other: Tᵢ = max(Tᵢ, maxⱼ Tⱼ) + Σⱼ 2ℓᵢⱼ, where 2ℓ is the time of an exchange; a message in one direction takes ℓ at both ends.
/// </summary>
internal sealed class RoundTimingModel : TimingModel
{
    private readonly RoundRunDefinition _definition;
    private readonly (int From, int To, int Edge)[][] _messages;
    private readonly double[][] _latencies;
    private readonly ClientDurations _times;
    private readonly OutageModel _spells;
    private readonly ulong _seed;
    private readonly double _hops;
    private readonly bool _overlap;
    private readonly long[] _gradients;
    private double[] _done, _next;
    private long _round;

    /// <summary>The clock of a run in rounds.</summary>
    public RoundTimingModel(RoundRunDefinition definition, Machines machines)
    {
        (_definition, _seed, _overlap) = (definition, machines.Seed, machines.Overlap);
        Graph union = definition.Weights.Union;
        ImmutableArray<double> latency = _overlap ? machines.Latency : [.. union.Edges.Select((_, e) => (machines.ExchangeTimes.IsDefault ? 1 : machines.ExchangeTimes[e]) / 2)];
        _messages = [.. definition.Laplacians().Select(weights => weights.Shares().Select(share => (share.From, share.To, union.IndexOf(share.From, share.To))).ToArray())];
        // by the number of vectors in a message
        int most = definition.Method.Rounds.SelectMany(round => round).Max(step => step.Takes.Length);
        _latencies = [.. Enumerable.Range(0, most + 1).Select(vectors => latency.Select((time, e) => time + Math.Max(0, vectors - 1) * machines.TimeOfVector.ElementAtOrDefault(e)).ToArray())];
        _times = new([.. machines.Speeds.Select(s => 1 / s)], machines.Law);
        _spells = new(machines, definition.Nodes);
        _hops = 2 * Math.Ceiling(Math.Log2(definition.Nodes));
        (_gradients, _done, _next) = (new long[definition.Nodes], new double[definition.Nodes], new double[definition.Nodes]);
    }

    /// <inheritdoc/>
    public override double At(double time)
    {
        for (; _round < (long)time; _round++) Run(_definition.Method.Round(_round));
        return _done.Max();
    }

    private void Run(ImmutableArray<RoundStep> steps)
    {
        int sends = steps.Count(step => step.Sends), sent = 0;
        foreach (RoundStep step in steps)
        {
            if (!step.Sends)
            {
                for (int i = 0; i < _done.Length; i++)
                    for (int k = 0; k < step.Evaluations; k++)
                        _done[i] = _spells.End(i, _done[i], _times.Draw(_seed, i, _gradients[i]++).Time);
                continue;
            }
            int graph = _definition.GraphOf(_round, sent++, sends);
            double[] latency = _latencies[step.Takes.Length];
            if (step.Kind == StepKind.Average) Array.Fill(_done, _done.Max() + _hops * latency.DefaultIfEmpty(0).Max());
            else Exchange(_messages[graph], latency);
        }
    }

    private void Exchange((int From, int To, int Edge)[] messages, double[] latency)
    {
        _done.CopyTo(_next, 0);
        foreach ((int from, int to, int e) in messages) _next[to] = Math.Max(_next[to], _done[from] + (_overlap ? latency[e] : 0));
        foreach ((int from, int to, int e) in _overlap ? [] : messages) (_next[from], _next[to]) = (_next[from] + latency[e], _next[to] + latency[e]);
        (_done, _next) = (_next, _done);
    }
}
