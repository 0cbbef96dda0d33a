using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Federated.Servers;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Programs;
using Gossip.Runs.Building;
using Gossip.Runs.Features.Privacy;

namespace Gossip.Runs.Families.Federated;

/// <summary>From the section <c>method.local</c> to what a client does, with steps that are stable where none are given (docs/methods/federated.md).</summary>
internal static class LocalUpdates
{
    private const double Proximal = 0.1;

    /// <summary>The clients' part of a federation whose weights are known.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="problem">What the clients minimise.</param>
    /// <param name="federation">Who is heard how often, and what it counts.</param>
    /// <param name="start">The server's first model; null for the origin.</param>
    /// <param name="sites">The processes of the clients that are not here.</param>
    public static LocalUpdate Of(Experiment experiment, Problem problem, Federation federation, double[]? start, ISites? sites = null)
    {
        LocalOptions local = ((ServerOptions)experiment.Method).Local;
        double overlap = federation.ExpectedOverlap() * (BearsMomentum(experiment, problem, federation) ? 1 : federation.Method.Server.Lasting);
        LocalCorrection gentle = local.Correction.With(local.Correction.Pull ?? Proximal);
        // a memory lags by the rounds between two updates of a client, and is stable by a strong pull alone
        double lag = overlap / federation.UpdatesPerRound.SelectMany(φ => φ).Where(φ => φ > 0).DefaultIfEmpty(1).Min();
        bool lags = lag > 1 + Overlap.Slack || federation.Method.Trigger is CohortTrigger { Sampling.Kind: SamplingKind.Multinomial };
        bool pullsHarder = lags && local is { Correction: { PullsHarder: true, Pull: null }, Rate: null };
        int[]? each = local.Epochs is { } epochs ? [.. problem.Objectives.Select(f => epochs * BatchesOf(experiment, f))] : null;
        int steps = each?.Max() ?? local.Steps;
        double reach = local.Optimizer.Reach(steps, local.State == OptimizerState.Keep);
        LocalUpdate update = new()
        {
            Steps = steps,
            StepsEach = each,
            Rate = local.Rate ?? double.NaN,
            Schedule = experiment.StepSchedule,
            Growth = local.BatchNoise is { } θ ? new(local.Batch!.Value, problem.Objectives.Max(f => ((Minibatch)f).Full.Rows), θ) : null,
            Clip = local.Clip ?? double.PositiveInfinity,
            Optimizer = local.Optimizer,
            KeepsState = local.State == OptimizerState.Keep,
            Correction = pullsHarder ? local.Correction.With(Math.Max(Proximal, 2 * lag * reach * Steepest(gentle, problem.Curvature.L))) : gentle,
        };
        if (update.Growth is { } growth && growth.First >= growth.Largest)
            throw InputException.At(experiment.Place("method", "local.batch"), $"{growth.First} with batch-noise", $"fewer than the {growth.Largest} rows of the largest client, so that batches can grow");
        string? missed = local.Optimizer.HasOwnDirection && experiment.Privacy is not null ? "another optimizer, or no privacy: it covers plain gradients only"
            : problem.Objectives.Where(f => f is not RemoteObjective).Select(local.Optimizer.Misses).FirstOrDefault(each => each is not null);
        if (missed is not null) throw experiment.Refusal("method.local.optimizer", missed);
        if (local.Optimizer is ProgramOptimizer)
            return problem.Objectives.All(f => f is ITrainer { CanTrain: true } or RemoteObjective) ? WithState(experiment, problem, update)
                : throw InputException.At(experiment.Place("method", "local.optimizer"), "'program'", "another optimizer, or problem.loss: process and a model with a method train(x, draw, steps)");
        if (local.Rate is not null) return update;
        if (!double.IsFinite(problem.Curvature.L)) throw Problems.NoStepSize(experiment, "local.step-size");
        double rate = federation.Method.KeepsLatestModels
            ? RateOfLatestModels(update, reach, problem.Curvature, federation)
            : RateOfDifferences(update, reach, problem.Curvature, gentle.HasControls ? 2 * lag : overlap, federation.Method);
        if (local.NeedsAll) rate *= experiment.HasSecretNoise ? PublicCurvature.Slope(experiment, problem.Dimension) : Slope(problem, start, sites);
        return update with { Rate = rate };
    }

    /// <summary>Tells that several exact local steps of the default size go no further than one; else null.</summary>
    public static string? NoteOnSteps(Experiment experiment, Problem problem)
    {
        bool isDivided = experiment.Profile.Local is { Steps: > 1, Rate: null, Optimizer: Sgd, Correction: NoCorrection or Scaffold };
        // Several steps average the noise of batches, and of privacy.
        bool isExact = problem.Curvature.Batch == 0 && experiment.Privacy is null;
        return isDivided && isExact && experiment.Method is not FedAvg { Protocol: not null }
            ? $"{experiment.Profile.Local!.Steps} local steps go no further than one, since the default step size is divided by them; "
                + "set method.local.step-size, or remove method.local.steps"
            : null;
    }

    /// <summary>Whether every round is an exact gradient step of all clients. Momentum is then stable at the plain step size.</summary>
    private static bool BearsMomentum(Experiment experiment, Problem problem, Federation federation) =>
        experiment is { Privacy: null, Compression: null, Messages: null or Methods.Messages.SinglePrecision }
        && experiment.Method is FedAvg { Protocol: null, Aggregator: null, Local: { Rate: null, Optimizer: Sgd, Correction: not FedSpeed } }
        && federation.Method is { Server: ServerMomentum or ServerNesterov, Trigger: CohortTrigger { Sampling.Kind: SamplingKind.All } }
        && problem.Curvature.Batch == 0;

    /// <summary>The update by a program's optimizer, with room for the state that clients keep.</summary>
    private static LocalUpdate WithState(Experiment experiment, Problem problem, LocalUpdate update)
    {
        if (!update.KeepsState)
            return update;
        return problem.Objectives.OfType<IKeepingTrainer>().FirstOrDefault() is { StateRows: > 0 and var rows }
            ? update with { Optimizer = new ProgramOptimizer { StateRows = rows } }
            : throw experiment.Refusal("method.local.state", "restart, or a model with state_size and train(x, draw, steps, state)");
    }

    /// <summary>How many gradients see as many rows as a client has.</summary>
    private static int BatchesOf(Experiment experiment, IObjective objective) => objective switch
    {
        Minibatch { Full.Rows: var rows, Batch: var batch } => (rows + batch - 1) / batch,
        IFiniteSum => 1,
        RemoteObjective { Rows: { } rows } => (((ServerOptions)experiment.Method).Local.Batch ?? experiment.Problem.Batch) is { } batch ? (int)((rows + batch - 1) / batch) : 1,
        RemoteObjective when experiment.Privacy is not null => throw InputException.At(experiment.Place("method", "local.epochs"), "epochs", "steps: with privacy, sites do not tell how many rows they have"),
        _ => throw InputException.At(experiment.Place("method", "local.epochs"), "epochs", "steps: these clients have no rows"),
    };

    private static double RateOfDifferences(LocalUpdate local, double reach, Curvature curvature, double overlap, FederatedMethod method)
    {
        double bearable = method.Server.IsNormalised ? double.PositiveInfinity : Overlap.Bearable(overlap) / method.ServerRate;
        double share = bearable < 1 ? Math.Min(0.5, bearable / reach) : 0.5;
        return Rate(local, reach, curvature, share);
    }

    /// <summary>FedAvg's step size, whatever the clients' times are. Controls arrive one local round late, and need a shorter one.</summary>
    private static double RateOfLatestModels(LocalUpdate local, double reach, Curvature curvature, Federation federation)
    {
        double share = (local.Correction.HasControls ? 0.3 : 0.5) / Math.Max(1, reach * federation.Method.ServerRate);
        // momentum amplifies the noise of batches, and the mean over the clients damps it
        double noise = Math.Max(1, federation.Importance.Max() / (1 - federation.Method.Momentum));
        return Rate(local, reach * noise, curvature, share);
    }

    /// <summary>The step size at which a local round goes a share of the way to its client's optimum, or less for small batches.</summary>
    private static double Rate(LocalUpdate local, double reach, Curvature curvature, double share)
    {
        LocalCorrection c = local.Correction;
        double l = Steepest(c, curvature.L), batch = local.Optimizer.IsNormalised || curvature.Batch == 0 ? 0 : reach * Math.Max(curvature.BatchUphill(c.Mix * c.Ascent), c.Proximal);
        return Math.Min(share / (l * local.Steps), 2 * share / (batch * local.Steps));
    }

    /// <summary>The smoothness of what a client goes down, where that of its objective is <paramref name="l"/>.</summary>
    private static double Steepest(LocalCorrection c, double l) => l > 0 ? Math.Max(l * (1 + c.Mix * c.Ascent * l), c.Proximal) : 0;

    /// <summary>|∇F(x₀)|/√d: a step of so much in every coordinate is as long as a gradient step of length 1.</summary>
    private static double Slope(Problem problem, double[]? start, ISites? sites)
    {
        double[] x = new double[Padding.Of(problem.Dimension)], gradient = new double[x.Length];
        start?.CopyTo(x, 0);
        bool isShared = sites is { NodesMove: true } || problem.Objectives.Any(f => f is RemoteObjective);
        if (isShared) gradient = GradientOfSites(problem, x, sites!);
        else problem.Gradient(x, gradient);
        return Vectors.Norm(gradient) is > 0 and var norm ? norm / Math.Sqrt(problem.Dimension) : 1;
    }

    /// <summary>∇F(x) of the clients at all sites. Behind masks, the sites tell nothing openly and learn only the total.</summary>
    private static double[] GradientOfSites(Problem problem, double[] x, ISites sites)
    {
        const string Topic = "first gradient";
        double[] own = sites.IsMasked ? Weighted(sites.Own.Select(client => new NodeShare<double[]>("", client, GradientOf(client)))) : [];
        IReadOnlyList<NodeShare<double[]>> shares = sites.IsMasked ? sites.Gather<double[]>(Topic, _ => [], total: (_, sum) => sum(own))
            : sites.Gather(Topic, GradientOf, kept: all => [new("", -1, Weighted(all)), .. all.Select(share => share with { Value = [] })]);
        // Earlier releases stored each site's gradient.
        return shares[0].Node < 0 ? shares[0].Value : Weighted(shares);

        double[] Weighted(IEnumerable<NodeShare<double[]>> gradients)
        {
            double[] sum = new double[x.Length];
            foreach ((_, int client, double[] gradient) in gradients) Vectors.Add(problem.Weight(client), gradient, sum);
            return sum;
        }

        double[] GradientOf(int client)
        {
            double[] gradient = new double[x.Length];
            Minibatch.WholeOf(problem.Objectives[client]).Gradient(x, 0, gradient);
            return gradient;
        }
    }
}
