using Gossip.Core;
using Gossip.Methods.Online;

namespace Gossip.Experiments.Online;

/// <summary>From the section <c>method</c> to an online method.</summary>
internal static class OnlineMethods
{
    public static OnlineMethod Of(Experiment experiment, OnlineFacts facts)
    {
        LearnerOptions options = (LearnerOptions)experiment.Method;
        if (options.Domain.Refusal(facts.Dimension) is { } wrong)
            throw InputException.At(experiment.Place("method", "domain"), wrong, $"{facts.Dimension}, one for each coordinate");
        if (options.Domain.Diameter(facts.Dimension) == 0)
            throw InputException.At(experiment.Place("method", "domain"), $"'{Catalogue.NameOf(options.Domain)}' of {facts.Dimension} coordinate, which is a single point", "a domain with more than one point");
        OnlineMethod method = options.Build(facts);
        if (method is LearnerMethod { Map: var map } && map.Refusal(options.Domain) is { } other)
            throw InputException.At(experiment.Place("method", "domain"), $"'{Catalogue.NameOf(options.Domain)}'", $"{other}: this method supports no other projection");
        return method;
    }
}
