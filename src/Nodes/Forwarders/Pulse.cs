using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Vitals;

/// <summary>The earlier name of <see cref="StatusSampler"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Pulse : IDisposable
{
    private readonly StatusSampler _present;

    public Pulse(ProcessHost host) => _present = new(host);

    private Pulse(StatusSampler present) => _present = present;

    public ProcessReport? Last => _present.Last;

    public double Silence => _present.Silence;

    public void Dispose() => _present.Dispose();

    public double Realised(int node, int peer) => _present.Realised(node, peer);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator StatusSampler?(Pulse? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Pulse?(StatusSampler? present) => present is null ? null : new(present);
}
