using Gossip.Experiments;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Runs.Support;

/// <summary>
/// The defaults of <c>sea-omd</c> on a live stream. Nobody knows the constants of rows that have yet to come, so its box grows.
/// </summary>
internal static class LiveDefaults
{
    /// <summary>The keys that the experiment's file leaves open.</summary>
    public static IEnumerable<Change> Of(Experiment experiment)
    {
        if (experiment is not { Method: SeaOmd method, Problem.Stream.IsLive: true, Privacy: null })
            yield break;
        Document file = experiment.Source;
        if (IsPlain(experiment, method))
        {
            yield return file.Default("method.domain", "all");
            yield return file.Default("method.map", "diagonal");
        }
        if (!experiment.Serves)
            yield break;
        if (!file.Has("record.state"))
            yield return file.Default("record.state", "false");
        if (experiment.Graph.Specs.Count > 0 && !file.Root.Child("method").Has("schedule"))
            yield return file.Default("method.schedule", "asynchronous");
    }

    /// <summary>Whether the file says nothing of the method's domain or steps.</summary>
    public static bool IsPlain(Experiment experiment, SeaOmd method) =>
        !experiment.Source.Root.Child("method").Has("domain")
        && !experiment.Source.Root.Child("method").Has("map")
        && method.Optimism is not (Expectation.Hint or Expectation.MiddleGradient)
        && method with
        {
            Pace = null,
            Mixing = null,
            Deviation = null,
        } == new SeaOmd { Optimism = method.Optimism, Averaging = method.Averaging };

    /// <summary>Whether the rows of a file go through the learner of live lines.</summary>
    public static bool LearnsFile(Experiment experiment) =>
        experiment is { Method: SeaOmd { Map: Distance.Diagonal } method, Problem.Stream.File: not null, Privacy: null }
        && SuitsSharing(method);

    /// <summary>The same for an experiment as its file has it, before its defaults.</summary>
    public static bool WillLearnFile(Experiment experiment) =>
        experiment.Method is SeaOmd method
        && LearnsFile(IsPlain(experiment, method) ? experiment with { Method = method with { Map = Distance.Diagonal } } : experiment);

    /// <summary>Whether the learner can take counts in another unit. Its intercept then carries that unit.</summary>
    public static bool TakesCountUnit(Experiment experiment) => experiment.Problem.Bias && WillLearnFile(experiment);

    /// <summary>Whether neighbours are to share only their weights, as that learner can.</summary>
    public static bool SuitsSharing(SeaOmd method) => method is { Mixing: not Sharing.GradientTracking, Deviation: not Deviation.Shared };
}
