using System.ComponentModel;

namespace Gossip.Methods.Online;

/// <summary>The earlier name of <see cref="Centering"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct Anchor
{
    public const Centering Hidden = Gossip.Methods.Online.Centering.Hidden;
    public const Centering Start = Gossip.Methods.Online.Centering.Start;
    public const Centering Mean = Gossip.Methods.Online.Centering.Mean;

    private readonly Centering _present;

    private Anchor(Centering present) => _present = present;

    public static implicit operator Centering(Anchor earlier) => earlier._present;

    public static implicit operator Anchor(Centering present) => new(present);

    public override string ToString() => _present.ToString();
}
