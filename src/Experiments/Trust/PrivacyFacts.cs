using Gossip.Core;
using Gossip.Experiments.Report;
using Gossip.Experiments.Running;
using Gossip.Objectives;
using Gossip.Objectives.Measures;

namespace Gossip.Experiments.Trust;

/// <summary>What a private run has spent, or will spend, at its worst node.</summary>
/// <param name="Protects">rows or clients.</param>
/// <param name="Epsilon">ε, by the exact accountant.</param>
/// <param name="RenyiBound">The looser bound that most other tools report.</param>
/// <param name="Delta">δ.</param>
/// <param name="WorstNode">The name or number of the node with that ε.</param>
/// <param name="Releases">Its noisy gradients, the uses of its most used row, or its rounds.</param>
/// <param name="SamplingRate">q there.</param>
/// <param name="Noise">σ there.</param>
/// <param name="Clip">C, or its first value.</param>
/// <param name="IsSimulated">Whether the noise follows from the seed.</param>
/// <param name="NodeEpsilons">ε of every node.</param>
public sealed record PrivacyFacts(string Protects, double Epsilon, double RenyiBound, double Delta, string WorstNode, double Releases, double SamplingRate, double Noise, double Clip, bool IsSimulated, IReadOnlyList<double> NodeEpsilons)
{
    /// <summary>The run's most telling measure, beside that of the exact optimum; null where that is not known.</summary>
    public string? Price { get; init; }

    /// <summary>What an audit has measured; null without one.</summary>
    public AuditResult? Audit { get; init; }

    /// <summary>What a run will have spent at most at its end; null without privacy.</summary>
    /// <param name="setup">Made with <see cref="SetupOptions.OnlyPredicts"/>.</param>
    public static PrivacyFacts? Planned(Setup setup) => setup.Account is not { } account ? null
        : double.IsNaN(account.Planned(0)) ? throw setup.Experiment.Refusal("stop.time", "a time: epsilon depends on the length of the run") : Of(setup, account.Count(account.Planned));

    /// <summary>The same as people read it.</summary>
    public IEnumerable<ReportEntry> Entries()
    {
        yield return new("privacy", $"epsilon {NumberFormat.Number(Epsilon)}, delta {Delta:0.##e-0}, for {Protects}", $"worst at node {WorstNode}; Rényi bound {NumberFormat.Number(RenyiBound)}");
        yield return new("noise", $"{NumberFormat.Number(Noise)} times the clip of {Key.Text(Clip)}", $"{Releases:0.##} releases there, with {SamplingRate:0.##%} of the {Protects} each");
        if (Price is not null) yield return new("price", Price, "beside the optimum without privacy");
        if (Audit is not null) yield return new("audit", Audit.Verdict(), Audit.Evidence());
    }

    internal static PrivacyFacts? Of(Setup setup, Summary run, CancellationToken stop) =>
        setup.Account is { } account ? Of(setup, account) with { Price = setup.KnowsOptimum ? PriceOf(setup.Data!, run) : null, Audit = account.Audit?.Result(stop) } : null;

    private static PrivacyFacts Of(Setup setup, PrivacyAccount account)
    {
        int i = account.Worst;
        return new(account.Settings.Protects, account.Epsilon(i), account[i].RenyiBound(account.Releases(i)), account.Settings.Delta, setup.Drawn?.Graph.NameOf(i) ?? $"{i}", account.Releases(i),
            account[i].SamplingRate, account[i].Sigma, account.Settings.Clip, !setup.Experiment.HasSecretNoise, [.. Enumerable.Range(0, account.Nodes).Select(account.Epsilon)]);
    }

    private static string? PriceOf(Problem problem, Summary run)
    {
        ModelMetrics best = new ModelEvaluator(problem).Of(problem.Optimum.Point, onTraining: true);
        return new[] { ("test accuracy", run.TestAccuracy, best.TestAccuracy), ("accuracy", run.Accuracy, best.Accuracy), ("test loss", run.TestLoss, best.TestLoss), ("loss", run.Loss, best.Loss) }
            .Where(each => each.Item2 is not null).Select(each => $"{each.Item1} {NumberFormat.Number(each.Item2!.Value)} instead of {NumberFormat.Number(each.Item3)}").FirstOrDefault();
    }
}
