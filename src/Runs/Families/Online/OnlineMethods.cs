using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Online;

namespace Gossip.Runs.Families.Online;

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
        OnlineMethod method = options.Build(new Recorded(facts, options, experiment.Source.Derived));
        if (method is LearnerMethod { Map: var map } && map.Refusal(options.Domain) is { } other)
            throw InputException.At(experiment.Place("method", "domain"), $"'{Catalogue.NameOf(options.Domain)}'", $"{other}: this method supports no other projection");
        return method;
    }

    /// <summary>Records the constants that a method asks for, unless the file gives them.</summary>
    private sealed class Recorded(ILearnerFacts facts, LearnerOptions given, Config.Yaml.DerivedValues derived) : ILearnerFacts
    {
        public int Dimension => facts.Dimension;

        public long Rounds => facts.Rounds;

        public double FiniteDiameter => Record("diameter", given.Diameter, facts.FiniteDiameter);

        public double GradientBound => Record("gradient-bound", given.GradientBound, facts.GradientBound);

        public double Smoothness => Record("smoothness", given.Smoothness, facts.Smoothness);

        public double StrongConvexity => Record("strong-convexity", given.StrongConvexity, facts.StrongConvexity);

        public double ExpConcavity => Record("exp-concavity", given.ExpConcavity, facts.ExpConcavity);

        private double Record(string key, double? ofFile, double value)
        {
            if (ofFile is null) derived.Add($"method.{key}", value);
            return value;
        }
    }
}
