using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Core.Randomness;
using Gossip.Experiments;
using Gossip.Experiments.Trust;
using Gossip.Methods.Federated;
using Gossip.Methods.Trust;
using Gossip.Nodes.Engines.Federated;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Privacy;

namespace Gossip.Runs.Features.Privacy;

/// <summary>
/// An attack within one run (Steinke, Nasr and Jagielski, NeurIPS 2023). Canaries go through the run's own clipping, coins and noise, as often as
/// its data do. Two attackers see every release and guess which canaries are in: one as they are, the other after subtracting the noise of the seed.
/// </summary>
internal sealed class Audit
{
    private readonly (AuditOptions Options, ulong Seed, PrivacyAccount Account) _of;
    private readonly bool[] _isIn;
    private readonly double[][] _scores;
    private readonly double[] _seen;
    private readonly Canaries _canaries;
    private Action<CancellationToken> _afterwards = _ => { };
    private double? _influence;

    public Audit(AuditOptions options, Experiment experiment, PrivacyAccount account)
    {
        (_of, _isIn) = ((options, experiment.Seed, account), RandomNumberGenerator.GetItems<bool>([false, true], options.Canaries));
        (_scores, _seen, _canaries) = ([new double[K], new double[K]], new double[Padding.Of(K)], new(_isIn, account.Settings.Clip));
    }

    private int K => _isIn.Length;

    private int Node => _of.Account.Settings.IsOfRows ? 0 : _of.Account.Worst;

    /// <summary>The mechanism of node 0, which releases the canaries whenever it releases its rows.</summary>
    public GaussianMechanism Tap(GaussianMechanism mechanism) => new Tapped(mechanism, this);

    /// <summary>The same for a learner: canaries are released as often as its most used row was.</summary>
    public void Learn(GaussianMechanism mechanism) => _afterwards = _ =>
    {
        for (int use = 0; use < _of.Account.Releases(Node); use++) Release(mechanism, use);
    };

    /// <summary>Canaries are the clients of a server with the run's privacy, for as many rounds as the worst client has cost. Attackers see its models.</summary>
    public void Serve(ClientPrivacy privacy) => _afterwards = stop =>
    {
        int m = (int)(_of.Account[Node].SamplingRate * K);
        FederatedMethod method = FederatedMethod.FedAvg(new() { Rate = 1 }, m is 0 || m == K ? default : new(SamplingKind.Poisson, m))
            with { Privacy = new(privacy.Clip, privacy.SigmaOfSum, _of.Options.Fault == AuditFault.SeededNoise ? null : privacy.Secret) { Limit = _of.Account.Releases(Node) } };
        Federation federation = Federation.ForHorizon(method, [.. Enumerable.Range(0, K).Select(_canaries.Only)], ClientDurations.Spread(K, 0), 1, _of.Seed);
        using FederationState state = FederationState.Start(federation);
        using SequentialFederation run = new(federation, state);
        for (long round; m > 0 && (round = run.Rounds) + 1 <= method.Privacy.Limit + 1e-9; stop.ThrowIfCancellationRequested())
        {
            state.Server.Model.CopyTo(_seen);
            run.Advance(run.Time + 1);
            for (int k = 0; k < K; k++) _seen[k] = (_seen[k] - state.Server.Model[k]) * m;
            Score(new SeededNoise(_of.Seed, ~0), round, privacy.SigmaOfSum);
        }
    };

    public AuditResult Result(CancellationToken stop)
    {
        _afterwards(stop);
        _afterwards = _ => { };
        return AuditResult.Of(_isIn, _scores, _of.Account.Settings.Delta) with { Node = Node, Proven = _of.Account.Epsilon(Node), LargestInfluence = _influence, Fault = _of.Options.Fault };
    }

    private void Release(GaussianMechanism mechanism, long draw)
    {
        SeededNoise seeded = new(_of.Seed, 0);
        if (_of.Options.Fault == AuditFault.SeededNoise) mechanism = mechanism with { Noise = seeded };
        mechanism.Release(_of.Options.Fault == AuditFault.ClipOfMean ? new Canaries.ClippedAsOne(_canaries) : new RowByRow(_canaries), _seen, draw, K, _seen);
        if (_seen.AsSpan().ContainsAnyExcept(0)) Score(seeded, draw, -mechanism.Sigma);
    }

    /// <summary>Adds each canary's log-likelihood ratio, before and after adding a multiple of the seed's noise.</summary>
    private void Score(Noise seeded, long draw, double multiple)
    {
        (double q, double σ, double C) = (_of.Account[Node].SamplingRate, _of.Account[Node].Sigma, _of.Account.Settings.Clip);
        foreach (double[] scores in _scores)
        {
            for (int k = 0; k < K; k++) scores[k] += (_seen[k] / C - 0.5) / (σ * σ) is var u && (q == 1 || u > 500) ? u : Math.Log(1 - q + q * Math.Exp(u));
            seeded.Add(draw, multiple * C, _seen.AsSpan(0, K));
        }
    }

    /// <summary>Each loss clips its rows in its own way, which canaries do not pass. So this measures what one real row adds to a sum of a few.</summary>
    private void Weigh(IClippedRows rows, ReadOnlySpan<double> x, long draw, double clip)
    {
        int[] some = [.. Enumerable.Range(0, Math.Min(4, rows.Rows)).Select(k => (int)((draw + k) % rows.Rows))];
        double[] with = new double[x.Length], without = new double[x.Length];
        rows.AddClipped(x, some, clip, with);
        rows.AddClipped(x, some.AsSpan(1), clip, without);
        _influence = double.MaxNumber(_influence ?? 0, Math.Sqrt(Methods.Vectors.SquaredDistance(with, without)) / clip);
    }

    private sealed record Tapped(GaussianMechanism Real, Audit Audit) : GaussianMechanism(Real)
    {
        public override void Release(IClippedRows rows, ReadOnlySpan<double> x, long draw, int dimension, Span<double> sum)
        {
            Real.Release(rows, x, draw, dimension, sum);
            // a start is computed more than once, and released once
            if (draw < 0) return;
            Audit.Release(Real, draw);
            Audit.Weigh(rows, x, draw, Clip);
        }
    }
}
