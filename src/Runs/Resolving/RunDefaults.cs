using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Fits;
using Gossip.Methods.Linear;
using Gossip.Methods.Online;
using Gossip.Methods.Online.Learners;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Building;
using Gossip.Runs.Support;
using MathNet.Numerics.Statistics;

namespace Gossip.Runs.Resolving;

/// <summary>The defaults that follow from the method, be it named or chosen: its weights, its constants and its goal.</summary>
internal static class RunDefaults
{
    /// <summary>The radius of a learner's ball: in deviations of a numeric target, and for classes.</summary>
    private const double RadiusOfNumbers = 3,
        RadiusOfClasses = 10;

    /// <summary>A learner without a <c>count-unit</c> hardly moves if all counts are below this.</summary>
    private const double LeastPlainCount = 0.01;

    /// <summary>The steps of <c>sea-omd</c> suit counts whose median is at most this.</summary>
    private const double LargestUsualCount = 4;

    private static readonly Default s_weights = new("clients.weights", "samples", "every row counts the same, as in one pooled table");

    public static Default LatestModels { get; } = new("method.combine", "latest-models", "settles at the optimum of all rows");

    /// <summary>The defaults of an experiment that has its method, and the defaults of its problem.</summary>
    public static IEnumerable<Default> Of(Givens given, Experiment draft) =>
        draft.Method switch
        {
            LearnerOptions => given.IsLive ? [] : OfLearner(given, draft),
            FitOptions fit => OfFit(given, draft, fit),
            _ when given.IsNetwork => OfNetwork(given, draft),
            ServerOptions => OfServer(given, draft),
            _ => OnGraph(given, draft),
        };

    private static IEnumerable<Default> OfNetwork(Givens given, Experiment draft)
    {
        if (draft.Profile.IsOfPeers)
            return [];
        IEnumerable<Default> weights =
            draft.Method is ServerOptions ? OfServer(given, draft)
            : given.MayDiffer && !given.IsPrivate && !given.Has("problem.perturbation") ? [s_weights]
            : [];
        return given.Has("problem.l") ? weights : [.. weights, .. given.OfNetworks.OfCourse(draft.Method is ServerOptions)];
    }

    private static IEnumerable<Default> OfFit(Givens given, Experiment draft, FitOptions fit)
    {
        if (given.IsForEstimates && !given.Has("problem.formula") && (draft.Problem.Bias || draft.Problem.OfRows is CoxLoss))
            yield return new("problem.reference", "first", "the levels of a text column are compared with its first");
        if (fit is LbfgsOptions && !given.IsSparse && Whitens(given, draft))
            yield return Whitening;
        // Standard errors take the targets for counts, so they grow as the unit shrinks.
        if (!given.Has("method.tolerance") && CountsOf(given, draft) is { } counts && counts.Average() is > 0 and < 1 and var mean)
            if (!Array.TrueForAll(counts, double.IsInteger))
                yield return Default.OfTargets("method.tolerance", Math.Sqrt(mean) * fit.Tolerance, "in the unit of the counts");
    }

    private static IEnumerable<Default> OfServer(Givens given, Experiment draft)
    {
        // A private run may tell no counts of rows.
        if (!given.IsPrivate && draft.Profile.Aggregator is not { TakesWeights: false })
            yield return s_weights;
        if (draft.Method is not AsyncFedAvg || given.IsNetwork)
            yield break;
        if (given.Method is not null)
            yield return LatestModels;
        foreach (Default each in OfWhitening(given, draft))
            yield return each;
    }

    private static IEnumerable<Default> OnGraph(Givens given, Experiment draft)
    {
        if (!given.IsPrivate && !given.Has("problem.perturbation") && !draft.Profile.Is(Methods.Traits.Averages))
            yield return s_weights;
        if ((given.Has("nodes.speed") || given.Has("links")) && !given.Has("links.timing") && !draft.Profile.IsInRounds)
            yield return new("nodes.timed-gradients", "true", "gradients take time, as they do in rounds");
        if (draft.Method is not Dadao dadao)
            yield break;
        bool lacksMu = draft.Problem is { Regulariser: not null, L2: null, OfRows.IsCurved: false };
        if (lacksMu && !given.IsForEstimates && given.Facts is { } facts)
            yield return Default.OfTargets("problem.l2", 1.0 / facts.Rows, "with a regulariser, DADAO needs a small one");
        bool isFalling = dadao.FallingMu == true;
        Default constants = new("method.constants", isFalling ? "tuned" : "auto", "finds its own step sizes");
        yield return constants;
        if (!given.Has(constants.Key) && !isFalling && AdaptiveRules.Allow(draft))
            draft = AdaptiveRules.Adapted(draft);
        if (!draft.IsAdaptive)
            yield break;
        foreach (Default each in OfWhitening(given, draft))
            yield return each;
        if (AdaptiveRules.WouldHeedSeparation(draft) && (!given.Has("stop") || given.Has("stop.excess-loss")))
            yield return new("start.far-levels", "true", "in case a level separates the classes");
        if (given.Has("stop"))
            yield break;
        // The rounding floor of float32 is higher.
        yield return new(
            "stop.excess-loss",
            draft.Problem.IsSingle ? "1.0e-6" : "1.0e-9",
            "the share of the first excess loss that is left"
        );
        yield return new("stop.at-once", "true", Why: null);
    }

    private static IEnumerable<Default> OfLearner(Givens given, Experiment draft)
    {
        if (draft is { Runtime.IsReal: true, Graph.Specs.Count: > 0 })
            yield return new("method.schedule", "asynchronous", "no learner waits for another machine");
        if (!given.Has("problem.stream.count-unit") && CountsOf(given, draft) is { } counts)
        {
            double[] positive = Array.FindAll(counts, count => count > 0);
            if (LiveDefaults.TakesCountUnit(draft) && positive is [_, ..])
                yield return Default.OfTargets(
                    "problem.stream.count-unit",
                    Math.Max(positive.Min(), positive.Median() / LargestUsualCount),
                    "the least count, or a quarter of the usual one"
                );
            else if (counts.Max() is > 0 and < LeastPlainCount and var most)
                throw InputException.At(
                    draft.Source.PlaceOf("method"),
                    string.Create(CultureInfo.InvariantCulture, $"a learner, and counts of at most {most:G3}"),
                    "sea-omd with an intercept and no domain, or the target in whole counts"
                );
        }
        if (draft.Method is SeaOmd || given.Has("method.domain"))
            yield break;
        const string Ball = "method.domain.ball",
            Why = "the greatest length of the coefficients";
        if (draft.Problem.Stream?.OfRows?.Labels is Labels.Signs or Labels.Classes)
            yield return new(Ball, Core.Key.Text(RadiusOfClasses), Why);
        else if (given.Facts?.Targets.PopulationStandardDeviation() is { } deviation)
            yield return Default.OfTargets(Ball, RadiusOfNumbers * (deviation > 0 ? deviation : 1), Why);
    }

    private static Default Whitening => new("problem.whiten", "true", "trains on decorrelated columns; the model stays the same");

    private static IEnumerable<Default> OfWhitening(Givens given, Experiment draft)
    {
        if (given.Has(Whitening.Key) || !Whitens(given, draft))
            yield break;
        yield return Whitening;
        if (!given.IsSparse || given.Facts is not { } facts)
            yield break;
        int nodes = Families.InCluster.NodeCount.Of(draft) ?? given.Files!.Files.Count;
        bool isCheap = FullWhitening.IsCheap(facts.Rows, facts.Width, facts.Entries, nodes);
        yield return new(
            "problem.decorrelate",
            Core.Key.Text(isCheap),
            "true takes costlier steps, and far fewer if columns are correlated"
        );
    }

    /// <summary>
    /// Sites would have to send the products of their columns. The penalty of large counts is so far above the squares of standardised
    /// columns that whitening would only shrink them beside the intercept.
    /// </summary>
    private static bool Whitens(Givens given, Experiment draft) =>
        !given.IsOfSites
        && !given.Has(Whitening.Key)
        && Whitenings.WhyNot(draft) is null
        && !(draft.Problem.ChoosesL2 && CountsOf(given, draft) is { } counts && counts.Average() > 10 * counts.Length);

    /// <summary>The targets of Poisson's loss; null for other losses, and where they are not known.</summary>
    private static double[]? CountsOf(Givens given, Experiment draft) =>
        (draft.Problem.OfRows ?? draft.Problem.Stream?.OfRows) is { Labels: Labels.Counts } && given.Facts is { Targets: [_, ..] counts }
            ? counts
            : null;
}
