using System.ComponentModel;

namespace Gossip.Topology;

/// <summary>The earlier name of <see cref="RateValidator"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class RateGuard
{
    public const double Kappa = Gossip.Topology.RateValidator.Kappa;

    public static void Require(Schedule schedule, double kappa = 0.5, string place = "rates") =>
        Gossip.Topology.RateValidator.Require(schedule, kappa, place);
}
