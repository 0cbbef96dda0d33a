using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Objectives;

/// <summary>The earlier name of <see cref="RemoteObjective"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Elsewhere : IObjective
{
    private readonly RemoteObjective _present;

    public Elsewhere(int dimension) => _present = new(dimension);

    private Elsewhere(RemoteObjective present) => _present = present;

    public int Dimension => _present.Dimension;

    public double L => _present.L;

    public double Mu => _present.Mu;

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => _present.Gradient(x, draw, gradient);

    public double Value(ReadOnlySpan<double> x) => _present.Value(x);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator RemoteObjective?(Elsewhere? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Elsewhere?(RemoteObjective? present) => present is null ? null : new(present);
}
