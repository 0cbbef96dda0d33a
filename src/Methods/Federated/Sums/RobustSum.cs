using Gossip.Methods.Trust;

namespace Gossip.Methods.Federated.Sums;

/// <summary>(Σω)·rule(δ). It keeps the last result, the updates of the open round, and the number of rounds below the rule's quorum, which change nothing.</summary>
internal sealed class RobustSum(ServerState state, Aggregator rule, Func<double[]> importance) : RoundSum(state)
{
    private readonly Updates _updates = new(state.Kept.AsMemory(state.Sum.Length), state.Sum.Length);

    public override void Add(int client, double ω, ReadOnlySpan<double> δ)
    {
        // distances to it would overflow, and its sender could as well have sent zeros
        if (Vectors.Norm(δ) < 1e150) δ.CopyTo(_updates[State.Gathered]);
        else _updates[State.Gathered].Clear();
    }

    public override bool Close()
    {
        Aggregator now = rule;
        // excluded clients count as liars only where the others are too few otherwise
        while (State.Gathered < now.Quorum && now.Liars > Math.Max(0, rule.Liars - State.Excluded)) now = now with { Liars = now.Liars - 1 };
        if ((_updates.Count = State.Gathered) < now.Quorum)
        {
            if (State.Gathered > 0) State.Kept[^1]++;
            return false;
        }
        Span<double> result = State.Kept.AsSpan(0, State.Sum.Length);
        _updates.Weigh(State.Next.AsSpan(0, State.Gathered), importance(), now.Liars);
        now.Apply(_updates, result);
        double weight = 0;
        foreach (int client in State.Next.AsSpan(0, State.Gathered)) weight += State.Pending[client];
        Vectors.Add(weight, result, State.Sum);
        return true;
    }
}
