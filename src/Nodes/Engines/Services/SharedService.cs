using Gossip.Methods.Online;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.Services;

/// <summary>
/// A service in the place of a node's objective. Where the node's gradient actor asks for a gradient, the service learns the rows that wait,
/// takes in what the exchanges have brought, and answers with the change of its <see cref="SharedWeights"/>.
/// </summary>
/// <param name="service">The service, with its checkpoint loaded.</param>
/// <param name="isResumed">Whether it had one.</param>
internal sealed class SharedService(LearnerService service, bool isResumed) : IObjective
{
    private long _merges;

    public LearnerService Service => service;

    public SharedWeights Weights { get; } = service.Share();

    /// <summary>How often the gradient actor has called.</summary>
    public long Merges => Interlocked.Read(ref _merges);

    /// <summary>Whether its model is its own from before, or has the word of its neighbours.</summary>
    public bool HasModel => isResumed || Merges > 0;

    public int Dimension => Weights.Length;

    public double Mu => 0;

    public double L => double.PositiveInfinity;

    public double Value(ReadOnlySpan<double> x) => double.NaN;

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        service.LearnWaiting();
        service.Merge(Weights, x, gradient);
        Interlocked.Increment(ref _merges);
    }
}
