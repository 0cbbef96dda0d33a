using Gossip.Methods.Federated;
using Gossip.Topology;

namespace Gossip.Nodes.Engines.Federated;

/// <summary>
/// Which models count for the mean, where that is the last share of all that there will be until some time. The schedule says how many
/// these are, and is played only as far as it takes to tell.
/// </summary>
/// <param name="left">The share of the first models, which do not count.</param>
/// <param name="horizon">How long the run is at most.</param>
/// <param name="method">The method.</param>
/// <param name="times">The clients' times.</param>
/// <param name="importance">pᵢ.</param>
/// <param name="seed">The root seed.</param>
/// <param name="graph">Who hears whom; null for one server.</param>
internal sealed class AveragedShare(
    double left, double horizon, FederatedMethod method, ClientDurations times, IReadOnlyList<double> importance, ulong seed,
    Graph? graph) : IDisposable
{
    private readonly Lock _gate = new();
    private readonly FederationSchedule.Play _play = new(method, times, graph, _ => importance, seed);
    private double _time;
    private long _first;

    /// <summary>The time from which models count, for runs whose rounds no schedule foretells.</summary>
    internal double From => left * horizon;

    /// <summary>Whether the model after so many rounds counts.</summary>
    public bool Has(long model)
    {
        lock (_gate)
        {
            while (model >= _first && _time < horizon)
            {
                _time = Math.Min(horizon, _time + Math.Max(1, 16 * _time / (_play.Rounds[0] + 1)));
                _play.Run(_time);
                _first = Math.Max(1, (long)(left * _play.Rounds[0] + 1e-9));
            }
            return model >= _first;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _play.Dispose();
}
