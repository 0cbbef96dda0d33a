namespace Gossip.Sdp.Proof;

/// <summary>What a check has found so far.</summary>
internal sealed class Findings
{
    public List<string> Sentences { get; } = [];

    public List<Comparison> Compared { get; } = [];

    public void Add(string sentence) => Sentences.Add(sentence);

    /// <summary>Notes both numbers, and complains if they are further apart than <paramref name="within"/>, except on the <paramref name="safeSide"/> (1 or −1).</summary>
    public void Compare(string what, double found, double computed, double within, int safeSide = 0)
    {
        bool agrees = double.IsFinite(computed) && Math.Abs(found - computed) <= within || safeSide * (found - computed) > 0;
        Compared.Add(new(what, found, computed, agrees));
        if (!agrees) Add(FormattableString.Invariant($"{what} is {found:R}, but should be {computed:R}"));
    }
}
