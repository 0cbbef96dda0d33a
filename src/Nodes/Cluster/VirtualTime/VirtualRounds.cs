using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Methods.Kernels;
using Gossip.Methods.Rounds;
using Gossip.Nodes.Engines.Rounds;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Virtual;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>A run in rounds in virtual time.</summary>
internal sealed record VirtualRounds : VirtualRun
{
    /// <summary>The method, the same at every node.</summary>
    public required RoundMethod Method { get; init; }

    /// <summary>Who talks to whom and when, with the weights of gossip steps as rates.</summary>
    public required TimeVaryingGraph Weights { get; init; }

    /// <summary>d.</summary>
    public required int Dimension { get; init; }

    /// <summary>The root seed of what local steps draw.</summary>
    public ulong Seed { get; init; }

    /// <inheritdoc/>
    public override int Nodes => Weights.Nodes;

    internal override int Numbers => Method.Rows.Length * Dimension;

    internal override int MessageLength => Padding.Of(Dimension) * Steps.Max(step => step.Takes.Length);

    internal override int EdgeCount => Lines.Edges.Length;

    /// <summary>Which nodes' messages others wait for in every part of a round: those of all where all are averaged, else those of neighbours.</summary>
    internal Graph Lines => Steps.Any(step => step.Kind == StepKind.Average) ? GraphSpec.Parse($"complete:{Nodes}", 0) : Weights.Union;

    private IEnumerable<RoundStep> Steps => Method.Rounds.SelectMany(round => round);

    /// <summary>The facts of a run.</summary>
    public static VirtualRounds Of(RoundRunDefinition definition, ReadOnlyMemory<byte> digest) => new() { Method = definition.Method, Weights = definition.Weights, Dimension = definition.Dimension, Digest = digest, Outbox = definition.Outbox, Seed = definition.Seed };

    internal override ProcessNodes Populate(IReadOnlyList<HostedNode> own, ITransport lane, uint incarnation, ActorOptions actors, TimeSpan patience, Action<RemoteProcess> lost) =>
        new RoundNodes(this, own, lane, incarnation, actors, patience, lost);

    /// <summary>Weights, and constants of the method.</summary>
    internal override unsafe string Fingerprint()
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        void Add(params ReadOnlySpan<double> numbers) => hash.AppendData(MemoryMarshal.AsBytes(numbers));
        Add(Dimension, Weights.Every);
        foreach (RatedGraph graph in Weights.Graphs)
        {
            hash.AppendData(MemoryMarshal.AsBytes(graph.Graph.Edges.AsSpan()));
            Add([.. graph.Rates]);
        }
        hash.AppendData(Weights.Rounds?.Digest() ?? []);
        foreach (RoundStep step in Steps)
        {
            double[] factors = new double[8 * RoundKernel.Count(step)];
            fixed (double* first = factors) RoundKernel.Write(step, first);
            hash.AppendData(Encoding.UTF8.GetBytes($"{step.Kind} {RoundKernel.Shape(step)}"));
            Add(factors);
        }
        Add([.. Method.Estimate, .. Method.Start]);
        if (!Method.IsLinear) hash.AppendData(BitConverter.GetBytes(Seed));
        if (Outbox is not null) hash.AppendData(Encoding.UTF8.GetBytes($"{Outbox}"));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }
}
