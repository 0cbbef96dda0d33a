using Gossip.Methods.Trust;

namespace Gossip.Methods.Federated;

/// <summary>(Σω)·rule(δ). It keeps the last result, and then the updates of the open round. A round below the rule's quorum changes nothing.</summary>
internal sealed class RobustSum(ServerState state, Aggregator rule) : RoundSum(state)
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
        if ((_updates.Count = State.Gathered) < rule.Quorum) return false;
        Span<double> result = State.Kept.AsSpan(0, State.Sum.Length);
        rule.Apply(_updates, result);
        double weight = 0;
        foreach (int client in State.Next.AsSpan(0, State.Gathered)) weight += State.Pending[client];
        Vectors.Add(weight, result, State.Sum);
        return true;
    }
}
