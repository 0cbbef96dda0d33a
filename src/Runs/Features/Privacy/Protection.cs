using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives;
using Gossip.Objectives.Privacy;
using Gossip.Objectives.Programs;
using Gossip.Objectives.Streams;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using MathNet.Numerics.Distributions;

namespace Gossip.Runs.Features.Privacy;

/// <summary>Puts the noise into a run of each kind, and opens the accounts of its nodes.</summary>
internal sealed class Protection(Experiment experiment, PrivacyAccount account, SetupOptions options)
{
    /// <summary>How often a Poisson clock of some node ticks more often than planned. Its last gradients then see no rows.</summary>
    private const double Overrun = 0.01;

    /// <summary>The releases of a node on a graph that has had so many gradient events.</summary>
    public static long OfEvents(Experiment experiment, long gradients) => gradients + (experiment.Start.Kind == StartSettings.Gradient ? 1 : 0);

    /// <summary>The releases of a client, or about it.</summary>
    public static double OfClient(FederatedMethod method, FederationState state, int client) =>
        method.Protocol is { } facts ? facts.Protocol.Releases(state.Server.Rounds)
        : method.Privacy is null ? state.FinishedRounds(client) * method.Local.StepsOf(client) * method.Local.Correction.GradientsEach : state.Releases(client);

    /// <summary>The objective of a node on a graph.</summary>
    public IObjective OnGraph(IObjective f, int node)
    {
        double t = experiment.Stop.Time ?? double.NaN, z = -Normal.InvCDF(0, 1, Overrun / account.Nodes);
        double events = experiment.Profile.LocalSteps * Math.Ceiling(experiment.Profile.IsInRounds ? t : t + z * Math.Sqrt(t) + z * z / 6);
        return Private(f, node, events + OfEvents(experiment, 0), draw => OfEvents(experiment, draw + 1));
    }

    /// <summary>A federation with private rows or clients. Its schedule tells how many releases there will be.</summary>
    public Federation WithServer(Federation federation)
    {
        if (!account.Settings.IsOfRows) return OfClients(federation);
        if (federation.Method.Protocol is { } facts) return OfProtocol(federation, facts);
        (double[] planned, LocalUpdate local) = (Plan(federation), federation.Method.Local);
        return federation with { Objectives = [.. federation.Objectives.Select((f, i) => f is RemoteObjective ? f : Private(f, i, planned[i], draw => Used(i, Math.Max(draw, ~draw))))] };

        long Used(int client, long draw) => (draw / local.Steps * local.StepsOf(client) + draw % local.Steps + 1) * local.Correction.GradientsEach;
    }

    /// <summary>Protects the stream of a learner, of so many rows.</summary>
    public void Online(RowStream stream, int node, int rows)
    {
        account.Open(node, rows, 1, stream.Uses(stream.Length ?? 1));
        stream.Privacy = Mechanism(node) with { Admits = options.Ledger?.Once(node) ?? (_ => true) };
        if (node == 0 && experiment.Audit is { } audit) (account.Audit = new(audit, experiment, account)).Learn(stream.Privacy);
    }

    private PrivateGradient Private(IObjective f, int node, double planned, Func<long, long> used)
    {
        options.Begin("choosing the noise");
        int m = RowByRow.Of(f)?.Rows ?? throw experiment.Refusal("problem.loss", experiment.Problem.Program is null
            ? "a loss that is a mean over rows: privacy protects rows" : "a program with rows and row_gradients (docs/how-to/privacy.md): privacy clips the gradient of each row");
        account.Open(node, m, Math.Min(1, (double)(PrivateGradient.BatchOf(f) ?? m) / m), planned);
        double limit = account.Limit(node);
        GaussianMechanism mechanism = Mechanism(node) with { Admits = options.Ledger?.Counting(node, limit) ?? (draw => used(draw) <= limit) };
        return new(f, node == 0 && experiment.Audit is { } audit ? (account.Audit = new(audit, experiment, account)).Tap(mechanism) : mechanism);
    }

    private GaussianMechanism Mechanism(int node) =>
        new(account[node].SamplingRate, account.Settings.Clip, account[node].Sigma, experiment.HasSecretNoise ? options.SecretNoise?.Invoke(node) ?? new SystemNoise() : new SeededNoise(experiment.Seed, node));

    /// <summary>The server's noise covers the rows of all clients, so all have the same account.</summary>
    private Federation OfProtocol(Federation federation, ProtocolFacts facts)
    {
        (int rows, double planned) = (Enumerable.Range(0, facts.Clients).Sum(i => facts.Rows(i).Rows), Plan(federation)[0]);
        for (int i = 0; i < facts.Clients; i++) account.Open(i, rows, 1, planned, facts.Protocol.Releases(1));
        ClientPrivacy privacy = new(account.Settings.Clip, account[0].Sigma, Mechanism(0).Noise) { Limit = account.Limit(0) };
        return federation with { Method = federation.Method with { Protocol = facts with { Privacy = privacy } } };
    }

    private Federation OfClients(Federation federation)
    {
        (int M, bool adapts) = (federation.Clients, account.Settings.AdaptiveClip);
        ClientSampling sampling = (federation.Method.Trigger as CohortTrigger)?.Sampling ?? default;
        double m = sampling.Kind == SamplingKind.All ? M : sampling.Size, planned = Plan(With(new(1, 1) { CountNoise = adapts ? 2 : null })).Max();
        for (int i = 0; i < M; i++) account.Open(i, M, sampling.Kind == SamplingKind.Poisson ? m / M : 1, planned);
        double σ = account[0].Sigma;
        if (adapts && 3 * σ > m) throw experiment.Refusal("privacy.adaptive-clip", $"false, or {Math.Ceiling(3 * σ)} clients in a round: with {m}, noise would drown the count of short updates");
        Noise? secret = !experiment.HasSecretNoise ? null : options.SecretNoise?.Invoke(0) ?? new KeyedNoise(options.Secret is { } shared ? Encoding.UTF8.GetBytes(shared) : RandomNumberGenerator.GetBytes(32));
        ClientPrivacy privacy = new(account.Settings.Clip, σ, secret) { CountNoise = adapts ? Math.Max(m / 20, 3 * σ) : null, Limit = account.Limit(0), Exhausted = () => options.Ledger?.Exhausted() };
        if (experiment.Audit is { } audit) (account.Audit = new(audit, experiment, account)).Serve(privacy);
        return With(privacy);

        Federation With(ClientPrivacy some) => federation with { Method = federation.Method with { Privacy = some } };
    }

    /// <summary>The releases of each client at the measurement that ends the run; NaN where no time or round does.</summary>
    private double[] Plan(Federation federation)
    {
        double end = experiment.Stop.Time ?? double.PositiveInfinity, rounds = experiment.Stop.Asks("rounds") ? experiment.Stop.Goals!["rounds"] : double.PositiveInfinity;
        if (double.IsInfinity(Math.Min(end, rounds)) || account.Settings.Epsilon is null && !options.OnlyPredicts) return [.. Enumerable.Repeat(double.NaN, federation.Clients)];
        return FederationSchedule.At(federation, Times(), rounds, state => Enumerable.Range(0, state.Clients).Select(i => OfClient(federation.Method, state, i)).ToArray());

        IEnumerable<double> Times()
        {
            MeasurementSchedule agenda = new(experiment.Record.Every, experiment.Record.At, end);
            for (double time = 0; time < end; options.Begin("choosing the noise")) yield return time = agenda.After(time);
        }
    }
}
