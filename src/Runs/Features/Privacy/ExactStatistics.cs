using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Preparations of data that use the rows without noise. They shape the model, so a run with secret noise refuses them.</summary>
internal static class ExactStatistics
{
    private const string PublicMoments = "public numbers in problem.means and problem.deviations, or in problem.scale";

    /// <summary>The keys that ask for such a preparation.</summary>
    public static IEnumerable<string> Keys(Experiment experiment) => Of(experiment).Select(mistake => mistake.Key);

    /// <summary>Why a run with secret noise may not begin; null where it may. An audit may: it attacks the noise alone.</summary>
    public static Objection? Objection(Experiment experiment) =>
        experiment is { HasSecretNoise: true, Audit: null }
            ? Of(experiment).Select(mistake => new Objection(mistake.Key, mistake.Expected)).FirstOrDefault()
            : null;

    private static IEnumerable<Mistake> Of(Experiment experiment)
    {
        if (experiment.Problem.Standardise)
            yield return new("problem.standardise", $"false, and {PublicMoments}: a private model would contain exact means of the rows");
        if (experiment.Choices.Any(choice => choice.StartsWith("problem.scale", StringComparison.Ordinal)))
            yield return new("problem.scale", $"{PublicMoments}: the default is the largest value of the rows");
        if (experiment.Problem.Missing is not (MissingValues.Refuse or MissingValues.Drop))
            yield return new("problem.missing", "drop, or gaps filled with public numbers: a private model would contain exact statistics");
        if (experiment.Problem.Split is { Kind: not (SplitKind.Iid or SplitKind.Quantity) })
            yield return new(
                "problem.split.kind",
                "iid, quantity, or a file per node: one private label would move other rows to other nodes"
            );
    }
}
