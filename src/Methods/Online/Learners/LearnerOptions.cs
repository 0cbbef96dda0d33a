using Gossip.Core;
using Gossip.Methods.Online.Domains;

namespace Gossip.Methods.Online;

/// <summary>A learner that meets a stream of losses, one a round.</summary>
[Choice("an online learner", "reads problem.stream until stop.rounds")]
public abstract record LearnerOptions : MethodOptions, IChecked, IRunsOnNodes
{
    private const double UsualAveraging = 0.9;

    /// <summary>A constant η; null takes the method's own steps.</summary>
    [Key("a constant step size instead of the method's own", Name = "step-size", Above = 0)]
    public double? Rate { get; init; }

    /// <summary>What is known of the losses.</summary>
    [Key("the curvature of the losses: convex | strongly-convex (sea-omd, oftl, ogd) | exp-concave (sea-omd)")]
    public Convexity Curvature { get; init; }

    /// <summary>X.</summary>
    [Key("the feasible set; default a ball of radius 1, but all space for sea-omd on a file or a live stream", Word = "kind")]
    public Domain Domain { get; init; } = new Ball(1);

    /// <summary>M.</summary>
    [Key("the predicted next gradient: last-gradient (default; none for ogd, adagrad, ader) | none | average (of past gradients) | hint (a line's key hint) | middle-gradient")]
    public Expectation Optimism { get; init; }

    /// <summary>β of the average; null takes 0.9.</summary>
    [Key("the decay of the average per round; default 0.9", Least = 0, Below = 1)]
    public double? Averaging { get; init; }

    /// <summary>What steps are measured in.</summary>
    [Key("the geometry of the steps: euclidean | entropy (on the simplex) | diagonal (adagrad; the default of sea-omd in all space)")]
    public Distance Map { get; init; }

    /// <summary>D in the place of the domain's.</summary>
    [Key("the diameter D; default the domain's", Above = 0)]
    public double? Diameter { get; init; }

    /// <summary>G in the place of the stream's.</summary>
    [Key("the largest gradient norm G; default from the stream, unless it is live", Above = 0)]
    public double? GradientBound { get; init; }

    /// <summary>L in the place of the stream's.</summary>
    [Key("the smoothness L of the expected losses; default as for G", Least = 0)]
    public double? Smoothness { get; init; }

    /// <summary>λ in the place of the stream's.</summary>
    [Key("λ; default 1 for quadratic losses, none for others", Above = 0)]
    public double? StrongConvexity { get; init; }

    /// <summary>α in the place of the stream's.</summary>
    [Key("α; default from the stream", Above = 0)]
    public double? ExpConcavity { get; init; }

    /// <summary>β of Newton steps in the place of theory's.</summary>
    [Key("exp-concave: the weight of the gradient matrix; default ½ min(1/(4GD), α)", Above = 0)]
    public double? Beta { get; init; }

    /// <summary>ε of Newton steps in the place of theory's.</summary>
    [Key("exp-concave: the multiple of the identity; default 1 + βG²/2", Above = 0)]
    public double? Ridge { get; init; }

    /// <summary>On a graph: what is shared; null where nothing is said.</summary>
    [Key("on a graph (sea-omd, optimistic-ftrl, ogd, adagrad): adapt-then-combine (step, then average with the neighbours) | "
        + "gradient-tracking (average gradients too: two vectors; the default of optimistic steps in a domain) | "
        + "combine-then-adapt (average, then step; synchronous only)")]
    public Sharing? Mixing { get; init; }

    /// <summary>On a graph: when; null where nothing is said.</summary>
    [Key("on a graph: synchronous (default; all nodes in every round) | asynchronous (each by its own Poisson clock; also on a cluster)",
        Name = "schedule")]
    public LearnerSchedule? Pace { get; init; }

    /// <summary>On a graph, in step: whose V the steps are by; null where nothing is said.</summary>
    [Key("on a graph, synchronous: own (default; step sizes from the node's prediction errors) | shared (from their mean over all nodes, computed every round)")]
    public Deviation? Deviation { get; init; }

    /// <summary>Whether it has one vector that neighbours can share.</summary>
    public virtual bool SharesOneVector => true;

    /// <summary>What may be known of its losses.</summary>
    protected virtual Convexity[] Curvatures => [Convexity.Convex];

    /// <summary>Which of D, G and L its own steps and bounds need.</summary>
    protected abstract string[] Needed { get; }

    /// <summary>What it may expect.</summary>
    protected virtual Expectation[] Expectations => [Expectation.LastGradient, Expectation.None, Expectation.Average, Expectation.Hint];

    /// <summary>Which distances it has.</summary>
    protected virtual Distance[] Maps => [Distance.Euclidean];

    /// <summary>Whether its steps are its own, also where a rate is given.</summary>
    protected virtual bool HasOwnSteps => (Rate is null && Map != Distance.Entropy) || Curvature == Convexity.ExpConcave;

    /// <summary>Whether its own steps become shorter by what its expectations miss.</summary>
    protected virtual bool FollowsHints => false;

    /// <summary>The method for a stream.</summary>
    public virtual OnlineMethod Build(ILearnerFacts facts)
    {
        LearnerMethod method = Map == Distance.Entropy ? Entropic(facts) : Own(facts);
        return method with
        {
            Steps = Rate is { } η ? new ConstantStep(η) : method.Steps,
            Optimism = Predictor,
        };
    }

    /// <summary>Whether its steps keep their length while the gradients are as expected, however large these are.</summary>
    internal bool KeepsStepsWithoutSurprises =>
        FollowsHints && this is { Rate: null, Curvature: Convexity.Convex, Optimism: not Expectation.None, Map: not Distance.Diagonal };

    /// <summary>β of the average.</summary>
    internal double Decay => Averaging ?? UsualAveraging;

    /// <summary>What makes M of past gradients.</summary>
    private protected Online.Optimism Predictor => Optimism switch
    {
        Expectation.LastGradient => Online.Optimism.LastGradient,
        Expectation.Average => Online.Optimism.Average(Decay),
        _ => Online.Optimism.None,
    };

    /// <summary>What is proven of its regret where it takes its own Euclidean steps and expects the last gradient; NaN where nothing is.</summary>
    /// <param name="sea">What has been seen of the losses.</param>
    /// <param name="facts">What is known of them.</param>
    /// <param name="rounds">Rounds so far.</param>
    public virtual double Bound(in SeaFacts sea, ILearnerFacts facts, long rounds) => double.NaN;

    /// <inheritdoc/>
    public virtual IEnumerable<Mistake> Mistakes()
    {
        string name = Name;
        if (!Curvatures.Contains(Curvature)) yield return new("curvature", $"{string.Join(" or ", Curvatures.Select(Word))}: {name} supports no others");
        if (!Expectations.Contains(Optimism)) yield return new("optimism", $"{string.Join(", ", Expectations.Select(Word))}: {name} supports no others");
        if (!Maps.Contains(Map)) yield return new("map", $"{string.Join(" or ", Maps.Select(Word))}: {name} supports no others");
        if (Optimism != Expectation.Average && Averaging is not null) yield return new("averaging", Expectations.Contains(Expectation.Average) ? "optimism: average as well" : Unused("averaging"));
        if (Map == Distance.Entropy && Maps.Contains(Map) && Domain is not Simplex) yield return new("map", "domain: simplex for entropy");
        foreach ((string key, double? given) in ((string, double?)[])[("beta", Beta), ("ridge", Ridge), ("exp-concavity", ExpConcavity)])
            if (Curvature != Convexity.ExpConcave && given is not null) yield return new(key, Curvatures.Contains(Convexity.ExpConcave) ? "curvature: exp-concave as well" : Unused(key));
        if (Curvature != Convexity.StronglyConvex && StrongConvexity is not null)
            yield return new("strong-convexity", Curvatures.Contains(Convexity.StronglyConvex) && HasOwnSteps ? "curvature: strongly-convex as well" : Unused("strong-convexity"));
        if (Deviation == Online.Deviation.Shared && !(FollowsHints && Rate is null && Curvature == Convexity.Convex)) yield return new("deviation", $"own: {name} does not use prediction errors here");
        if (!HasOwnSteps && Curvature == Convexity.StronglyConvex && Curvatures.Length > 1) yield return new("curvature", "convex: a constant step ignores curvature");
        foreach ((string key, double? given) in ((string, double?)[])[("diameter", Diameter), ("gradient-bound", GradientBound), ("smoothness", Smoothness)])
            if (given is not null && !(HasOwnSteps && Needed.Contains(key))) yield return new(key, Unused(key));

        string Unused(string key) => $"no {key}: {name} does not use it here";
        static string Word<T>(T value) where T : struct, Enum => Key.Text(value);
    }

    /// <summary>The method with its own steps in Euclidean distance.</summary>
    protected abstract LearnerMethod Own(ILearnerFacts facts);

    /// <summary>The method on the simplex, where steps multiply.</summary>
    protected virtual LearnerMethod Entropic(ILearnerFacts facts) =>
        Sea.Hedge(facts.Dimension) with { Name = Name, Anchor = Centering.Hidden, Steps = new ConstantStep(Math.Sqrt(8 * Math.Log(facts.Dimension) / facts.Rounds)) };
}
