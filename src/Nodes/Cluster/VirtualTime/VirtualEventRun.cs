using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Gossip.Methods.Linear;
using Gossip.Nodes.Engines.Clocks;
using Gossip.Nodes.Engines.State;
using Gossip.Nodes.Virtual;
using Gossip.Topology;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.VirtualTime;

/// <summary>A run by events in virtual time.</summary>
internal sealed record VirtualEventRun : VirtualRun
{
    /// <summary>The method, the same at every node.</summary>
    public required LinearMethod Method { get; init; }

    /// <summary>Who talks to whom, how often, and when.</summary>
    public required TimeVaryingGraph Schedule { get; init; }

    /// <summary>d.</summary>
    public required int Dimension { get; init; }

    /// <summary>The root seed of all clocks.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Events to replay instead of drawing them, or null.</summary>
    public RecordedClocks? Recorded { get; init; }

    /// <inheritdoc/>
    public override int Nodes => Schedule.Nodes;

    internal override int Numbers => Method.Rows.Length * Dimension + (Method.Compression is null ? 0 : new EdgeReferences(new(Schedule, Seed), 0, Dimension).Most);

    internal override int MessageLength => Dimension;

    internal override int EdgeCount => Schedule.Union.Edges.Length;

    internal override ProcessNodes Populate(IReadOnlyList<HostedNode> own, ITransport lane, uint incarnation, ActorOptions actors, TimeSpan patience, Action<RemoteProcess> lost) =>
        new EventNodes(this, own, lane, incarnation, actors, patience, lost);

    /// <summary>Rates, constants of the method, clocks.</summary>
    internal override string Fingerprint()
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        void Add(params ReadOnlySpan<double> numbers) => hash.AppendData(MemoryMarshal.AsBytes(numbers));
        hash.AppendData(BitConverter.GetBytes(Seed));
        Add(Dimension, Schedule.Every);
        foreach (RatedGraph graph in Schedule.Graphs)
        {
            hash.AppendData(MemoryMarshal.AsBytes(graph.Graph.Edges.AsSpan()));
            Add([.. graph.Rates]);
        }
        foreach (double[,] matrix in (double[][,])[Method.GradientMatrix, .. ((double[])[0.01, 0.3, 1, 7]).Select(span => Method.Flow.Matrix(span, Method.Rows.Length))])
            Add([.. matrix.Cast<double>()]);
        Add([.. Method.GradientGain, .. Method.ExchangeGain, .. Method.Message, .. Method.Estimate]);
        foreach (RecordedEvent e in Recorded?.Events ?? []) Add(e.Time, e.I, e.J);
        Add([.. Method.ExchangeMatrix?.Cast<double>() ?? []]);
        hash.AppendData(Encoding.UTF8.GetBytes($"{Outbox}{Method.Schedule}{Method.Compression}"));
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>The facts of a run.</summary>
    public static VirtualEventRun Of(RunDefinition definition, ReadOnlyMemory<byte> digest) => new()
    {
        Method = definition.Method,
        Schedule = definition.Schedule,
        Dimension = definition.Dimension,
        Seed = definition.Seed,
        Recorded = definition.Recorded,
        Outbox = definition.Outbox,
        Digest = digest,
    };
}
