using System.Runtime.Intrinsics;
using Gossip.Core;
using Gossip.Methods.Trust;

namespace Gossip.Methods.Federated.Sums;

/// <summary>The sum of <see cref="ClientPrivacy"/>. It keeps the releases of each client, the logarithm of the clip's growth, and the count of short updates.</summary>
internal sealed class PrivateSum(ServerState state, ClientPrivacy privacy, Noise noise, double largestWeight, ClientSampling sampling) : RoundSum(state)
{
    private const double Adaptation = 0.2, Rounding = 1e-9;

    private bool IsSampled => sampling.Kind == SamplingKind.Poisson;

    private double Clip => privacy.Clip * VectorMath.Exp(Vector512.Create(State.Kept[^2]))[0];

    public override void Add(int client, double ω, ReadOnlySpan<double> δ)
    {
        double length = Vectors.Norm(δ), C = Clip;
        if (!double.IsFinite(length)) return;
        if (length <= C) State.Kept[^1]++;
        base.Add(client, length <= C ? ω : ω * C / length, δ);
    }

    public override bool Close()
    {
        (double ω, bool isAdmitted) = (largestWeight, true);
        for (int i = 0; i < State.Clients; i++)
        {
            if (!IsSampled && State.Pending[i] == 0) continue;
            // estimated weights, or two updates of one client, may exceed the planned largest
            ω = Math.Max(ω, State.Pending[i]);
            isAdmitted &= (State.Kept[i] += Cost(State.Pending[i])) <= privacy.Limit + Rounding;
        }
        Span<double> count = [State.Kept[^1]];
        State.Kept[^1] = 0;
        if (!isAdmitted) privacy.Exhausted?.Invoke();
        if (!isAdmitted || !IsSampled && State.Gathered == 0) return false;
        Noise z = noise.For(State.Sum).For([count[0], Clip, ω, privacy.SigmaOfSum]);
        z.Add(State.Rounds, privacy.SigmaOfSum * Clip * ω, State.Sum[..State.Dimension]);
        if (privacy.CountNoise is not { } σ) return true;
        z.Add(~State.Rounds, σ, count);
        State.Kept[^2] -= Adaptation * (count[0] / (sampling.Kind == SamplingKind.All ? State.Clients : sampling.Size) - 0.5);
        return true;
    }

    private double Cost(double ω) => IsSampled || privacy.CountNoise is not null ? 1 : Math.Min(1, ω * ω / (largestWeight * largestWeight));
}
