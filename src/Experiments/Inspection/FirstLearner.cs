using Gossip.Methods.Online.Learners;
using Gossip.Runs.Resolving;

namespace Gossip.Experiments.Inspection;

/// <summary>The keys that make a stream of a table, so that an online learner ends with a model of all its rows.</summary>
internal static class FirstLearner
{
    public const string Passes = "problem.stream.passes";

    /// <summary>A learner passes over a small table until it has played so many rounds.</summary>
    private const int LeastRounds = 20_000;

    /// <summary>On a table with hardly more rows than columns, <c>sea-omd</c> predicts new rows best after about so many passes.</summary>
    private const int PassesOfWideTables = 2;

    /// <summary>The keys for an experiment that would take the rows once, in their order.</summary>
    public static IEnumerable<(string Key, string Value)> Keys(Experiment plain, TableFacts? facts, bool isSparse)
    {
        bool isAlone = plain.Graph.Specs.Count == 0;
        bool isSea = plain.Method is SeaOmd;
        yield return ("problem.stream.order", "random");
        // In one pass, new rows count as much as those that a start has learned.
        if (facts is not null && !(isSea && plain.Start.IsModel))
        {
            long passes = (LeastRounds + facts.Rows - 1) / facts.Rows;
            // Without a ball or a penalty, only an early stop keeps a learner from overfitting. A single one then tries its passes.
            yield return (
                Passes,
                $"{(isSea ? Math.Min(passes, Math.Max(isAlone ? PassesOfWideTables : 1, facts.Rows / facts.Width)) : passes)}"
            );
        }
        // The mean of recent gradients has less noise.
        if (isSea && !isAlone)
            yield return ("method.optimism", "average");
        // sea-omd has its own mean for probabilities. This one would make a sparse row cost all columns.
        if (isAlone && (!isSea || (plain.Problem.Stream!.Loss is not ("logistic" or "softmax") && !isSparse)))
            yield return ("record.average-from", "0.5");
    }
}
