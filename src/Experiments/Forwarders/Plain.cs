using System.ComponentModel;

namespace Gossip.Experiments.Running;

/// <summary>The earlier name of <see cref="NumberFormat"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Plain
{
    public static string Number(double value) => Gossip.Experiments.Running.NumberFormat.Number(value);
}
