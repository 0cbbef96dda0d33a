using System.ComponentModel;

namespace Gossip.Objectives.Streams;

public sealed partial record SyntheticOptions
{
    /// <summary>The earlier name of <see cref="Drift"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Regime Regime
    {
        get => Drift;
        init => Drift = value;
    }
}
