using Gossip.Core;
using Gossip.Methods.Predictions;
using Gossip.Objectives;
using Gossip.Topology;
using Gossip.Topology.Spectra;

namespace Gossip.Methods.Rounds;

/// <summary>A method made for rounds with given weights.</summary>
/// <param name="Method">The method.</param>
/// <param name="Rounds">The weights of its gossip steps, in turn.</param>
/// <param name="Hops">How many rounds of messages each gossip step of the published method takes.</param>
/// <param name="Note">What the user should know; null for nothing.</param>
internal sealed record FittedRounds(RoundMethod Method, MixingRounds Rounds, int Hops, string? Note)
{
    /// <summary>A default step size is stable even if it is so many times as large.</summary>
    private const double Margin = 1.5;

    private const int MostHalvings = 30;

    /// <summary>The default step size is shorter than usual by this factor.</summary>
    internal double Damping { get; private init; } = 1;

    /// <summary>
    /// A method that bears changing graphs takes one round for each gossip step, and its default step size is halved until it is stable, if it is linear.
    /// A method that needs one symmetric matrix takes the product of a cycle.
    /// (I + W)/2 stands for a matrix W that would force short steps.
    /// </summary>
    /// <exception cref="InputException">the rounds reach no consensus</exception>
    public static FittedRounds Of(RoundOptions options, IGossipFacts facts, MixingRounds rounds, string place)
    {
        MixingRounds cycle = CycleProduct.Contracting(rounds, place);
        bool needsOne = (options.Traits & (Traits.OneGraph | Traits.NeedsConnected | Traits.SendsDifferences)) != 0;
        if (needsOne || cycle is { Count: 1, IsDirected: false }) return OnProduct(options, facts, cycle);
        Facts first = new(facts, new(1, 1), 1);
        RoundMethod method = options.Build(first).Checked();
        if (!first.HasChosenStep || !method.IsLinear || !method.Rounds[^1].Any(step => step.Kind == StepKind.Gossip)) return new(method, rounds, 1, null);
        double share = 1;
        for (int k = 0; k < MostHalvings && StabilityProbe.Grows(With(Margin * share), cycle, 1 / facts.Step(1)); k++) share /= 2;
        return new(With(share), rounds, 1, share == 1 ? null : FormattableString.Invariant($"{options.Name} may diverge with these weights at its usual step size, so it takes 1/{1 / share:0} of that")) { Damping = 1 / share };

        RoundMethod With(double factor) => options.Build(new Facts(facts, first.Range, factor));
    }

    private static FittedRounds OnProduct(RoundOptions options, IGossipFacts facts, MixingRounds cycle)
    {
        bool isSymmetric = CycleProduct.IsSymmetric(cycle);
        if (!isSymmetric) cycle = cycle.ThereAndBack();
        LaplacianRange range = CycleProduct.Range(cycle);
        double scale = options.Weights == GossipWeights.Rates ? 1 / range.Greatest : 1;
        Facts given = new(facts, new(scale * range.Least, scale * range.Greatest), 1);
        RoundMethod method = options.Build(given).Checked();
        if (given is { HasChosenStep: true, HasReadRange: true } && scale == 1 && cycle.Count == 1 && ForcesShortSteps(cycle, range))
        {
            RoundMethod lazy = options.Build(new Facts(facts, new(range.Least / 2, range.Greatest / 2), 1)).Checked();
            string note = FormattableString.Invariant($"these weights W have the eigenvalue {1 - range.Greatest:0.##}, ")
                + $"which would force short steps, so {options.Name} takes the lazy matrix (I + W)/2; with a method.step-size, it takes W";
            return new(WholeCycles.Of(lazy, 1, 0.5), cycle, 1, note);
        }
        return new(WholeCycles.Of(method, cycle.Count, scale), cycle, cycle.Count, cycle.Count == 1 ? null
            : $"{options.Name} needs one symmetric matrix, so each of its gossip steps takes {cycle.Count} rounds of messages: {(isSymmetric ? "a whole cycle" : "a cycle forwards and backwards")}");
    }

    /// <summary>Whether the least eigenvalue of one matrix is negative, and clearly below that of the default weights on its graph.</summary>
    private static bool ForcesShortSteps(MixingRounds matrix, LaplacianRange range) =>
        range.Greatest > 0.01 + Math.Max(1, LaplacianRange.Of(MixingWeights.AsRates(new Graph(matrix.Nodes, matrix.Pairs(0)))).Greatest);

    /// <summary>The facts with other eigenvalues, and a factor on step sizes.</summary>
    private sealed class Facts(IGossipFacts others, LaplacianRange range, double factor) : IGossipFacts
    {
        public bool HasChosenStep { get; private set; }

        public bool HasReadRange { get; private set; }

        public double Mu => others.Mu;

        public double L => others.L;

        public double Chi1 => others.Chi1;

        public double Chi2 => others.Chi2;

        public int Dimension => others.Dimension;

        public int Nodes => others.Nodes;

        public IReadOnlyList<IObjective> Objectives => others.Objectives;

        public InputException Refusal(string key, string expected) => others.Refusal(key, expected);

        public double Haste => others.Haste;

        public LaplacianRange Range
        {
            get
            {
                HasReadRange = true;
                return range;
            }
        }

        public double Step(double share)
        {
            HasChosenStep = true;
            return factor * others.Step(share);
        }

        public double Accelerated(double tolerance) => others.Accelerated(tolerance);
    }
}
