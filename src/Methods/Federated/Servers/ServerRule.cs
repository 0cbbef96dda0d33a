using Gossip.Objectives;
using Gossip.Objectives.Programs;

namespace Gossip.Methods.Federated;

/// <summary>
/// What a server makes of D = Σ ωᵢ δᵢ, the displacement that a round has gathered. A round without updates changes nothing.
/// </summary>
public abstract partial record ServerRule
{
    /// <summary>η_g where nobody says another.</summary>
    public virtual double UsualRate => 1;

    /// <summary>Whether the usual rate is for fresh models only, and shrinks with their <see cref="Overlap"/>.</summary>
    public virtual bool SlowsWhenStale => false;

    /// <summary>
    /// How much a displacement counts in all rounds after it, its signs left aside: 1/(1 − β) with momentum. Models are stale by so much
    /// more (<see cref="Overlap"/>).
    /// </summary>
    public virtual double Lasting => 1;

    /// <summary>What tells its largest stable rate; null where nothing does.</summary>
    public virtual MomentumLimit? Limit => null;

    /// <summary>Whether the length of its steps does not follow from D.</summary>
    public virtual bool IsNormalised => false;

    /// <summary>The rule with what it has to know of the problem, before the run. On a cluster, the objectives of other processes are <see cref="RemoteObjective"/>.</summary>
    /// <param name="problem">What the clients minimise.</param>
    /// <param name="seed">The root seed.</param>
    /// <exception cref="Core.InputException">It cannot work on this problem.</exception>
    public virtual ServerRule ForProblem(Problem problem, ulong seed) => this;

    /// <summary>The rule at work on a model of so many numbers.</summary>
    /// <param name="rate">η_g.</param>
    /// <param name="model">The first model, padded.</param>
    /// <param name="dimension">d.</param>
    public abstract IServerStep Start(double rate, ReadOnlySpan<double> model, int dimension);
}
