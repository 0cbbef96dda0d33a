using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;

namespace Gossip.Runs.Families.Online;

/// <summary>From the keys of a live stream to the form of its lines.</summary>
internal static class LiveLines
{
    private const int UsualHashBits = 16;

    /// <summary>The form of the lines. A model to start from gives the labels and the bits that the file leaves open.</summary>
    public static LineOptions OptionsOf(Experiment experiment, ModelStart? start)
    {
        (ProblemSettings problem, StreamSettings stream) = (experiment.Problem, experiment.Problem.Stream!);
        Labels kind = stream.OfRows!.Labels;
        IReadOnlyList<string>? labels = stream.ClassLabels ?? start?.Classes;
        int classes = stream.Classes ?? stream.ClassLabels?.Count ?? 2;
        bool takesNew = experiment.Graph.Specs.Count == 0 && !experiment.DeclaresLevels;
        return new(stream.Features)
        {
            Names = stream.Names,
            HashBits = stream.IsHashed ? stream.HashBits ?? start?.HashBits ?? UsualHashBits : null,
            Classes = kind is Labels.Signs or Labels.Classes ? new(kind, classes, labels, takesNew) : null,
            Skips = stream.OnInvalidLine == "skip",
            TakesIds = stream.IsServed,
            TakesHints = experiment.Method is LearnerOptions { Optimism: Expectation.Hint },
            LargestNumber = experiment.Method is SeaOmd { Map: Distance.Diagonal } ? SparseLearner.LargestNumber : double.MaxValue,
            Scale = problem.Scale,
            Standardise = problem.Standardise,
            Bias = problem.Bias,
        };
    }

    /// <summary>The loss of one such line.</summary>
    public static RowLoss LossOf(Experiment experiment, LineOptions lines) =>
        experiment.Problem.Stream!.OfRows!.OfRow(lines.Classes is { Kind: Labels.Classes } classes ? classes.Names.Count : 0);
}
