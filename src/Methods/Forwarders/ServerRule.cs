using System.ComponentModel;
using Gossip.Methods.Online;

namespace Gossip.Methods.Federated;

public abstract partial record ServerRule
{
    /// <summary>The earlier form of <see cref="FederatedMethod.Server"/>: a learner that plays the models, or null for the plain step.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public static implicit operator ServerRule(LearnerMethod? learner) => learner is null ? new PlainServer() : new OfLearner(learner);

    private sealed record OfLearner(LearnerMethod Learner) : ServerRule
    {
        public override IServerStep Start(double rate, ReadOnlySpan<double> model, int dimension) =>
            new SeaServer.AtWork(Learner.Start(dimension, model));
    }
}
