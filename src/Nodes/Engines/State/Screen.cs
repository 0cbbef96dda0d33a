using Gossip.Nodes.Live;

namespace Gossip.Nodes.Engines.State;

/// <summary>Judges the vectors of each sender by their lengths, and reports a sender once.</summary>
/// <param name="rules">What is suspect.</param>
/// <param name="report">Told a sender, and what it has sent.</param>
internal sealed class Screen(Screening rules, Action<int, string> report)
{
    /// <summary>So many vectors show what is usual.</summary>
    private const int Learning = 20;

    private readonly Dictionary<int, (long Count, double Longest)> _seen = [];
    private readonly HashSet<int> _reported = [];

    /// <summary>Whether a length is suspect. Only the others are learnt from.</summary>
    public bool Suspects(int sender, double length)
    {
        (long count, double longest) = _seen.GetValueOrDefault(sender);
        if (IsForbidden(length) || count >= Learning && length > rules.Jump * longest) return true;
        if (length > 0) _seen[sender] = (count + 1, Math.Max(longest, length));
        return false;
    }

    /// <summary>Reports a suspect length, and says whether its vector is to be dropped.</summary>
    public bool Drops(int sender, double length)
    {
        if (_reported.Add(sender))
            report(sender, !double.IsFinite(length) ? "a vector without a finite length"
                : IsForbidden(length) ? FormattableString.Invariant($"a vector of length {length:G3}, above the limit of {rules.Longest:G3}")
                : FormattableString.Invariant($"a vector {length / _seen[sender].Longest:G3} times as long as any before"));
        return rules.Exclude || IsForbidden(length);
    }

    /// <summary>With other members the optimum moves, and honest vectors may be far longer than those before.</summary>
    public void Forget() => _seen.Clear();

    /// <summary>Whether a vector of this length is dropped in any case.</summary>
    public bool IsForbidden(double length) => !double.IsFinite(length) || length > rules.Longest;
}
