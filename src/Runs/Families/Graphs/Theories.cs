using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Linear;
using Gossip.Nodes;
using Gossip.Objectives;
using Gossip.Runs.Building;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Runs.Families.Graphs;

/// <summary>Which theorem covers a run, and which does not.</summary>
internal static class Theories
{
    private const double Rounding = 1e-9;

    /// <summary>So many times the smallest rates are told: the run takes as many exchanges more than it needs.</summary>
    private const double Generous = 20;

    /// <summary>Below so many numbers, headers are longer than compressed vectors.</summary>
    private const int ShortVector = 100;

    /// <summary>Up to this share of downtime, faster clocks keep the certified constants stable.</summary>
    private const double MostCertifiedDowntime = 0.25;

    /// <summary>From so many units of time on, a run is long enough for faster constants to be worth a note.</summary>
    private const double LongRun = 2000;

    private delegate double NodePotential(double divergence, Func<int, ReadOnlySpan<double>> row, ReadOnlySpan<double> optimum, ReadOnlySpan<double> gradient);

    /// <summary>What is proven about a run from a state at time 0.</summary>
    public static Theory Of(GossipSetup setup, StateVectors start)
    {
        if (!IsProven(setup)) return Theory.None;
        (double mu, double l, int nodes) = (setup.Problem.Mu, setup.Problem.L, setup.Problem.Nodes);
        // the proof begins with the last stage, at a state that nobody knows in advance
        bool hasStages = !setup.Definition.Method.Stages.IsEmpty;
        if (setup.Options is Dadao { IsCertified: true })
        {
            CertifiedTheory theory = new(new(IsCertified: true, mu, l, setup.Chi1));
            return new(theory.Rate, hasStages ? double.NaN : theory.MeanSquaredDistance(Potential(setup, start, theory.Potential), nodes));
        }
        DadaoConstants k = new(mu, l, setup.Chi1);
        NodePotential share = (divergence, row, optimum, gradient) => DadaoTheory.Potential(k, divergence, row, optimum, gradient);
        return new(k.Rate, hasStages ? double.NaN : DadaoTheory.MeanSquaredDistance(k, Potential(setup, start, share), nodes, 0));
    }

    /// <summary>What a user should know, a sentence each.</summary>
    public static IEnumerable<string> Warnings(GossipSetup setup)
    {
        foreach (string note in setup.KnowsOptimum ? Problems.OptimumNotes(setup.Problem) : []) yield return note;
        if (!setup.KnowsOptimum && setup.Experiment.Stop.Error is not null && setup.Experiment.Source.Root.Has("stop"))
            yield return "the optimum is not computed: stop.error has no effect";
        if (IsStochastic(setup) && OfBatches(setup) is { } ofBatches) yield return ofBatches;
        if (setup.Experiment.Exchange.Bits is not null && setup.Problem.Dimension < ShortVector)
            yield return $"exchange.bits saves little on a network with {setup.Problem.Dimension} numbers: each message has about 50 bytes of headers there";
        if (setup.Rounds?.Method.Smoothness is { } assumed && setup.Problem.Objectives.Min(f => f.L) is var least && least > 2 * assumed)
            yield return $"method.largest-step-size is more than any node takes, which weakens the gossip: {NumberFormat.Number(1 / least)} is faster";
        if (setup.Experiment.Messages is not null && (setup.Options is Dadao || setup.Experiment.Messages is not Methods.Messages.SinglePrecision))
            yield return "messages are rounded: the error may level off above zero, or grow if they are too coarse, and no convergence proof applies";
        if (LongMessages(setup.Experiment, setup.Dimension) is { } longer) yield return longer;
        foreach (string note in setup.Options is Dadao dadao ? OfDadao(setup, dadao) : []) yield return note;
    }

    /// <summary>Where DADAO runs beyond its proof, or may diverge.</summary>
    private static IEnumerable<string> OfDadao(GossipSetup setup, Dadao dadao)
    {
        string constants = dadao.IsCertified ? "certified constants" : dadao.IsAdaptive ? "adaptive constants" : "tuned constants";
        if (setup.Experiment.Exchange.Bits is not null) yield return "compressed exchanges: the convergence proof does not apply, but the method reaches the optimum in practice";
        if (setup.Experiment.Rates is { Kind: RateSettings.Auto, Total: null, LocalSteps: null } && RateValidator.Excess(setup.Schedule) is > Generous and var times)
            yield return $"the rates in the graph's file are {NumberFormat.Number(times)} times as high as needed: use 'edge-rates: uniform' for the smallest, or set graph.weight if the numbers are not rates";
        if (setup.Schedule.Graphs.Length > 1) yield return "time-varying graph: the convergence proof does not apply, but the method works in practice";
        if (setup.Machines.IsUneven) yield return "nodes are slow or away: the convergence proof does not apply";
        else if (setup.Machines.TimesGradients) yield return "gradients take time: the convergence proof does not apply";
        if (dadao.IsAdaptive && setup.Machines.HasAbsences)
            yield return "adaptive constants wait while any node is away, which counts in the simulated time";
        if (setup.Machines.Stretch is > 1 and var stretch)
            yield return $"{constants} may diverge beside a node below {(dadao.IsTuned ? "half" : "four fifths of")} the speed, so the others slow down: a unit of time lasts {NumberFormat.Number(stretch)} gradients";
        if (dadao.IsCertified && setup.Machines.AwayShare > MostCertifiedDowntime) yield return "certified constants may diverge where nodes are away for more than a quarter of the time; take method.constants: tuned or paper";
        else if (setup.Machines is { Trace: not null } machines && machines.AwayShare > machines.Bears?.AwayShare)
            yield return $"{constants} may diverge with so much recorded downtime; method.constants: paper takes shorter steps";
        else if (setup.Machines.Presence < 1) yield return $"{constants} may diverge with so much downtime, so nodes that are there compute and exchange more often in a unit of time";
        else if (DowntimeAdvice.Note(setup, dadao) is { } advice) yield return advice;
        if (IsStochastic(setup)) yield return "stochastic gradients: the error levels off above zero, and the convergence proof does not apply";
        if (dadao.Chi1 > setup.Chi1) yield return $"{constants} may diverge with so large a method.chi1, so they take {NumberFormat.Number(setup.Chi1)}";
        else if (IsBelowRates(setup)) yield return "method.chi1 is too small for these rates: the convergence proof does not apply";
        else if (IsTooLarge(setup)) yield return "method.chi1 is too large for these rates: the convergence proof does not apply";
    }

    /// <summary>What a user should know of a method with clocks, in a simulation and in each process of a cluster.</summary>
    public static IEnumerable<string> OfMethod(Experiment experiment, Graph graph)
    {
        if (experiment.IsAdaptive && !Support.AdaptiveRules.AreNamed(experiment))
            yield return "the objective has no known mu or L, so the run measures them, as constants: adaptive does, without a proof";
        if (Support.AutoConstants.Note(experiment) is { } chosen) yield return chosen;
        if (experiment is { Method: Dadao { IsAdaptive: false }, Problem.AssumesMu: true })
            yield return $"with a free intercept, this loss is not strongly convex{Remarks.Unproven}";
        else if (experiment.Method is Dadao { Constants: DadaoConstantSet.Tuned })
            yield return $"tuned constants{Remarks.Unproven}; method.constants: certified has a proof";
        List<string> ofAbsences = [];
        if (Inputs.DowntimeFile.Read(experiment, graph, ofAbsences)?.Means(experiment.Stop.Time) is (0, _))
            yield return "nodes.downtime has no absence before stop.time; its times count gradients from the start of the run";
        foreach (string note in ofAbsences) yield return note;
        foreach (string note in SimulatedMachines.BiasNotes(experiment, graph)) yield return note;
    }

    /// <summary>Names the faster keys after a long run of DADAO whose file has chosen neither.</summary>
    public static string[] FasterKeys(Experiment experiment, double time) =>
        time >= LongRun && experiment is { Method: Dadao { Constants: null, FallingMu: null }, Problem.OfRows: not null }
            ? ["method: { name: dadao, constants: auto } often needs a tenth of these gradients, without a proof"]
            : [];

    /// <summary>Tells how an accelerated method bears the noise of small batches; null where it need not change for them.</summary>
    private static string? OfBatches(GossipSetup setup)
    {
        if (Support.AutoConstants.YieldToBatches(setup.Experiment) || ToleranceOf(setup) is not { } tolerance) return null;
        double l = setup.Problem.Curvature.ForAcceleration(tolerance);
        string remedy = setup.Options is Dadao ? "method.constants: auto, or larger batches," : "larger batches";
        return l > setup.Problem.L
            ? $"small batches: the method uses l = {NumberFormat.Number(l)} instead of {NumberFormat.Number(setup.Problem.L)} "
                + $"to prevent divergence; {remedy} make it faster"
            : null;
    }

    private static double? ToleranceOf(GossipSetup setup) => setup.Options is Dadao dadao ? dadao.ToleranceAt(setup.Problem.Mu, setup.Problem.L) : setup.Options.Tolerance;

    private static bool IsProven(GossipSetup setup) =>
        setup.Options is Dadao { IsTuned: false }
        && setup.KnowsOptimum
        && setup.Problem.Term is null
        && !setup.Experiment.Problem.AssumesMu
        && setup.Experiment.Distrust is null
        && setup.Recorded is null
        && !setup.Machines.ChangesEvents
        && setup.Schedule.Graphs.Length == 1
        && !IsStochastic(setup)
        && setup.Experiment.Messages is null
        && setup.Experiment.Exchange.Bits is null
        && !IsBelowRates(setup)
        && !IsTooLarge(setup);

    private static bool IsBelowRates(GossipSetup setup) => setup.Chi1 < setup.Schedule.Chi1 * (1 - Rounding);

    private static bool IsTooLarge(GossipSetup setup) => setup.Chi1 * setup.Schedule.Chi2 > DadaoTheory.LargestChiProduct * (1 + Rounding);

    public static bool IsStochastic(GossipSetup setup) => setup.Experiment.ProtectsRows || setup.Problem.Objectives.Any(f => f is Minibatch);

    private static double Potential(GossipSetup setup, StateVectors start, NodePotential share)
    {
        int d = setup.Problem.Dimension;
        double[] optimum = setup.Problem.Optimum.Point, x = new double[Padding.Of(d)], gradient = new double[Padding.Of(d)];
        double sum = 0;
        for (int i = 0; i < start.Nodes; i++)
        {
            int node = i;
            start.Estimate(i, x);
            ITwiceDifferentiable f = (ITwiceDifferentiable)setup.Problem.Objectives[i];
            Objectives.Losses.DeviceObjective.OnHost(f).Gradient(optimum, 0, gradient);
            sum += share(f.Divergence(x, optimum), row => start.Row(node, row), optimum.AsSpan(0, d), gradient.AsSpan(0, d));
        }
        return sum;
    }

    /// <summary>A note where a transform makes messages of d numbers longer; else null.</summary>
    public static string? LongMessages(Experiment experiment, int d) => experiment.Messages?.Bytes(d) is { } bytes && bytes > (long)sizeof(double) * d
        ? $"messages: {Catalogue.NameOf(experiment.Messages)} takes {bytes} bytes for {d} numbers, which take only {(long)sizeof(double) * d} as they are" : null;
}
