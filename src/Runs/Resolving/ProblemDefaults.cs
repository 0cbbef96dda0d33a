using Gossip.Core;
using Gossip.Data.Preparation;

namespace Gossip.Runs.Resolving;

/// <summary>
/// The defaults of the section <c>problem</c>, for predictions and for estimates. The set-up chooses l2, and leaves ids out.
/// </summary>
internal static class ProblemDefaults
{
    private const string Dates = "problem.dates";

    /// <summary>Those with which the rows are read.</summary>
    public static IEnumerable<Default> OfColumns(Givens given)
    {
        if (given.IsLive)
            yield break;
        bool isLearner = given.IsStream && given.Method is null or "sea-omd" && !given.Has("problem.formula");
        yield return given.IsPrivate ? new("problem.missing", "drop", "only complete rows, since a private model must not contain means")
        : given.IsForEstimates ? new("problem.missing", "drop", "only complete rows, as in R; mean, median or indicator fills gaps")
        : isLearner ? new("problem.missing", "indicator", "the learner knows a gap for what it is; or mean, drop")
        : new("problem.missing", "mean", "fills gaps, so that every row counts; or median, indicator, drop");
        // Nothing would scale the days of a private run.
        if (!given.IsPrivate)
            yield return new(Dates, "days", "dates are numbers of days; text makes categories of them");
    }

    /// <summary>The loss, where other keys or the target tell it.</summary>
    /// <exception cref="InputException">The target allows several readings, or none.</exception>
    public static IEnumerable<Default> OfLoss(Givens given)
    {
        string key = $"{given.Section}.loss";
        if (given.Has(key) || given.IsLive || given.Has("models"))
            return [];
        if (ByKeys(given) is var (implied, cause))
            return [new(key, implied, $"follows from {cause}")];
        if (given.IsPrivate)
            throw InputException.At(given.PlaceOf(key), "nothing", "a loss, such as logistic: the rows of a private run choose nothing");
        if (given.OwnFacts is { HasDaysAsTarget: true })
            given.OfColumns = Array.FindAll(given.OfColumns, each => each.Key != Dates);
        if (given.OwnFacts is not { } facts)
        {
            if (!given.IsOfSites && !given.Has("graph") && !given.Has("method"))
                given.RequireFiles();
            return [];
        }
        if (facts.Flaw is { } flaw)
            throw new InputException($"{given.Word("problem.data") ?? given.Word("problem.stream.file")}: {flaw}");
        return facts.Loss.Question is { } question
            ? throw given.Refusal(question)
            : [new(key, facts.Loss.Loss, $"the target has {facts.Loss.Values}") { IsOfTargets = true }];
    }

    /// <summary>Those of the model with a loss.</summary>
    public static IEnumerable<Default> OfModel(Givens given, string? loss)
    {
        if (given.IsNetwork)
        {
            if (!given.Has("problem.module"))
                yield return new("problem.model", "mlp", "a small neural network");
            yield break;
        }
        if (loss != "cox" && !given.Has("problem.formula"))
            yield return new("problem.bias", "true", "adds an intercept");
        if (given.IsLive)
            yield break;
        // Centred columns would give a model through the origin an intercept after all.
        bool passesOrigin = loss != "cox" && given.Word("problem.bias") == "false";
        if (loss != "cox" && !passesOrigin && !given.Has("problem.perturbation"))
            yield return new("problem.free-intercept", "true", "leaves it out of l2, so that the target's zero does not matter");
        if (!passesOrigin && !given.IsPrivate && !given.Has("problem.scale") && !given.IsSparse && !MeasuresItself(given))
            yield return new("problem.standardise", "true", "gives each column of numbers the mean 0 and the deviation 1");
        if (loss == "huber" && !given.Has($"{given.Section}.delta") && given.Facts is { Targets: [_, ..] targets })
            yield return Default.OfTargets(
                $"{given.Section}.delta",
                Spread.Of(targets) ?? 1,
                "the median distance of the targets from their median"
            );
    }

    /// <summary>The learner of live lines measures numbers itself. It cuts wild ones, or on a graph refuses them.</summary>
    private static bool MeasuresItself(Givens given) =>
        given is { IsStream: true, Method: null or "sea-omd" }
        && !(
            (string[])
                ["method.domain", "method.mixing", "method.deviation", "method.map", "method.step-size", "problem.stream.feature-rotation"]
        ).Any(given.Has);

    private static (string Loss, string Cause)? ByKeys(Givens given) =>
        given.Word("problem.formula")?.TrimStart() switch
        {
            ['S', 'u', 'r', 'v', '(', ..] => ("cox", "Surv(…)"),
            ['c', 'b', 'i', 'n', 'd', '(', ..] => ("logistic", "cbind(…)"),
            _ when given.Has("problem.time") => ("cox", "problem.time"),
            _ when given.Has("problem.positive") => ("logistic", "problem.positive"),
            _ when given.Has("problem.classes") => ("softmax", "problem.classes"),
            _ => null,
        };
}
