using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Constraints;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Runs.Building;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;
using Gossip.Topology;

namespace Gossip.Runs.Families.Graphs;

/// <summary>What a method on a graph is made from, with messages that name the keys that are missing.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="curvature">Of the problem.</param>
/// <param name="chi1">χ₁ of the rates, or what stands for it.</param>
/// <param name="chi2">χ₂ of the rates; asked for at need.</param>
/// <param name="weights">The graphs with the weights of gossip steps; null for methods without rounds.</param>
internal sealed class GossipFacts(Experiment experiment, Curvature curvature, double chi1, Func<double> chi2, TimeVaryingGraph? weights = null) : IGossipFacts
{
    /// <summary>The last answer of <see cref="Step"/>; null while no method has asked.</summary>
    private double? _step;

    public double Mu => Math.Max(Constants().Mu, OfBatches?.Mu ?? 0);

    public double L => Constants().L;

    /// <summary>Those of this process, where the method runs in rounds.</summary>
    public IReadOnlyList<IObjective> Objectives { get => field ?? throw new NotSupportedException("only methods in rounds know the objectives"); init; }

    public int Nodes => weights?.Nodes ?? Objectives.Count;

    public InputException Refusal(string key, string expected) => experiment.Refusal(key, expected);

    public double Chi1 => chi1;

    public double Chi2 => chi2();

    public double Haste => Absences() is ( > 0 and var share, var duration) ? (1 + duration / Chi2) / (1 - share) : 1;

    private (double Share, double Duration) Absences() =>
        experiment.Nodes.Downtime switch
        {
            { File: not null } => Inputs.DowntimeFile.Read(experiment, Networks.Graphs(experiment)[0].Graph)!.Means(experiment.Stop.Time),
            { } random => (random.Fraction, random.MeanDuration),
            null => (0, 0),
        };

    public LaplacianRange Range => LaplacianRange.Of(weights!.Graphs);

    /// <summary>A node with a set of its own holds back the steps of all n. Unless the set is convex, only a step up to 1/L is sure to be projected back to the optimum.</summary>
    public double Step(double share)
    {
        if (!double.IsFinite(curvature.L)) throw Problems.NoStepSize(experiment, "step-size");
        _step = curvature.Step(share) / (weights is not null && Terms.IsLocalAndNotConvex(experiment) ? weights.Nodes : 1);
        return _step.Value;
    }

    /// <summary>Records the default step size of the method that was built last, which has divided <see cref="Step"/> by a number.</summary>
    public void RecordStep(double divisor)
    {
        if (_step is not { } step || experiment.Method is Methods.Rounds.Nids { LargestStepSize: not null }) return;
        bool hasKey = Catalogue.Of<GossipOptions>().Any(entry => entry.Name == experiment.Method.Name && entry.Keys.Any(key => key.Name == "step-size"));
        if (hasKey) experiment.Source.Derived.Add("method.step-size", step / divisor);
    }

    public double Accelerated(double tolerance) => OfBatches?.L ?? curvature.ForAcceleration(tolerance);

    /// <summary>The constants that <c>constants: auto</c> runs with for the noise of batches; null for all other runs.</summary>
    private (double Mu, double L)? OfBatches =>
        AutoConstants.YieldToBatches(experiment) && double.IsFinite(curvature.L) ? curvature.WithoutAcceleration() : null;

    /// <summary>The beginning of the advice for a penalty or a domain that a fit takes; else empty.</summary>
    private string FitInstead() =>
        Terms.KeyOf(experiment) is not null && FamilyList.Alternative(experiment, dimension: 1) is { } fit ? $"method: {fit}; or " : "";

    /// <summary>What methods for strongly convex and smooth objectives cannot do without.</summary>
    private (double Mu, double L) Constants()
    {
        (double mu, double l) = (experiment.ProtectsRows && experiment.Problem.Program is null ? curvature.Pooling.Bound(experiment.Problem.Mu ?? experiment.Problem.L2 ?? 0) : curvature.Mu, curvature.L);
        string place = experiment.Source.Root.Place("problem");
        if (!(mu > 0 && double.IsFinite(l)) && AdaptiveRules.Allow(experiment))
            throw experiment.Refusal("method.constants", $"adaptive, or problem.{(mu > 0 ? "l" : "mu")}: a proof needs this constant");
        string where = experiment.ProtectsRows ? "with clipped rows" : "on these data";
        if (!(mu > 0 || OfBatches?.Mu > 0))
            throw InputException.At(place, $"mu = 0: this loss is not strongly convex {where}",
            experiment.Problem.IsDispatch || Terms.KeyOf(experiment) is not null ? $"{FitInstead()}{Dispatch.Exact}, which need no mu"
            : experiment is { Problem.Program: not null, HasSecretNoise: true } ? "problem.mu, or l2 in your program: a private run takes no constants that may come from rows"
            : experiment.Problem.Program is not null ? "mu, the strong convexity, in your program or as problem.mu"
            : experiment.Problem is { Network: null, OfRows: not NonlinearLoss } ? "l2 above zero, such as problem.l2 = 0.01" : "a method for any loss, such as a2cid2 or ad-psgd: no l2 makes a network convex");
        if (!double.IsFinite(l))
            throw InputException.At(place, "no l: the smoothness of this loss is unknown",
                FitInstead() + "problem.l, or another method with a step size, such as method: { name: extra, step-size: 0.01 }");
        if (mu > l) throw InputException.At(place, FormattableString.Invariant($"mu = {mu} above L = {l}"), "mu ≤ l");
        if (experiment.Problem.Mu is null && mu > 0) experiment.Source.Derived.Add("problem.mu", mu);
        if (experiment.Problem.L is null) experiment.Source.Derived.Add("problem.l", l);
        return (mu, l);
    }
}
