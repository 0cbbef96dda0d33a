namespace Gossip.Methods.Federated;

/// <summary>A rule that turns the clients' weights into others. All lists have a number for each client, and sum to 1.</summary>
public abstract record Reweighting
{
    /// <summary>pᵢ of the function that the run minimises and is measured by.</summary>
    /// <param name="given">What <c>clients.weights</c> says.</param>
    public abstract IReadOnlyList<double> Goal(IReadOnlyList<double> given);

    /// <summary>What clients count in a round (from 0 on) on the way there, or null for the goal's weights. Null where that is so in all rounds.</summary>
    /// <param name="given">What <c>clients.weights</c> says.</param>
    public virtual Func<long, double[]?>? Detour(IReadOnlyList<double> given) => null;
}
