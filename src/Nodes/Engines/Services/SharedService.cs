using Gossip.Methods.Online;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.Services;

/// <summary>
/// A service in the place of a node's objective. Where the node's gradient actor asks for a gradient, the service learns the rows that wait,
/// takes in what the exchanges have brought, and answers with the change of its <see cref="SharedWeights"/>.
/// </summary>
internal sealed class SharedService : IObjective
{
    private readonly bool _isResumed;
    private long _merges;

    /// <summary>Shares a service whose checkpoint, if it has one, is loaded.</summary>
    public SharedService(LearnerService service)
    {
        (Service, Weights) = (service, service.Share());
        _isResumed = Weights.HasRows;
    }

    public LearnerService Service { get; }

    public SharedWeights Weights { get; }

    /// <summary>How often the gradient actor has called.</summary>
    public long Merges => Interlocked.Read(ref _merges);

    /// <summary>Whether its model is its own from before, or has the word of its neighbours.</summary>
    public bool HasModel => _isResumed || Merges > 0;

    public int Dimension => Weights.Length;

    public double Mu => 0;

    public double L => double.PositiveInfinity;

    public double Value(ReadOnlySpan<double> x) => double.NaN;

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        Service.LearnWaiting();
        Service.Merge(Weights, x, gradient);
        Interlocked.Increment(ref _merges);
    }
}
