using Gossip.Core;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Trust;

/// <summary>What a private run has spent, or will spend.</summary>
/// <param name="Protects">rows or clients.</param>
/// <param name="Worst">The node with the largest ε.</param>
/// <param name="RenyiBound">The looser bound of that ε, which most other tools report.</param>
/// <param name="Delta">δ.</param>
/// <param name="Clip">C, or its first value.</param>
/// <param name="IsSimulated">Whether the noise follows from the seed.</param>
/// <param name="Nodes">All nodes, by number.</param>
public sealed record PrivacyFacts(string Protects, NodePrivacy Worst, double RenyiBound, double Delta, double Clip, bool IsSimulated, IReadOnlyList<NodePrivacy> Nodes)
{
    private const int MostNodes = 100;

    /// <summary>ε of the run.</summary>
    public double Epsilon => Worst.Epsilon;

    /// <summary>The run's most telling measure, beside that of the same run without privacy; null where they were not compared.</summary>
    public string? Price { get; init; }

    /// <summary>What an audit has measured; null without one.</summary>
    public AuditResult? Audit { get; init; }

    /// <summary>What a run will have spent at most at its end; null without privacy.</summary>
    /// <param name="setup">Made with <see cref="SetupOptions.OnlyPredicts"/>.</param>
    internal static PrivacyFacts? Planned(Setup setup) => setup.Account is not { } account ? null
        : double.IsNaN(account.Planned(0)) ? throw setup.Experiment.Refusal("stop.time", "a time: epsilon depends on the length of the run") : Of(setup, account.Count(account.Planned));

    /// <summary>The same as people read it.</summary>
    internal IEnumerable<ReportEntry> Entries()
    {
        yield return new("privacy", $"epsilon {NumberFormat.Number(Epsilon)}, delta {Delta:0.##e-0}, for {Protects}", $"worst at node {Worst.Name}; Rényi bound {NumberFormat.Number(RenyiBound)}");
        if (!double.IsNaN(Worst.Noise)) yield return new("noise", $"{NumberFormat.Number(Worst.Noise)} times the clip of {Key.Text(Clip)}", $"on {Worst.Releases:0.##} sums of that node, each with {Worst.SamplingRate:0.##%} of the {Protects}");
        if (Price is not null) yield return new("price", Price, "beside one run without privacy, so a small difference may be chance");
        if (Audit is not null) yield return new("audit", Audit.Verdict(), Audit.Evidence());
    }

    internal static PrivacyFacts? Of(Setup setup, CancellationToken stop) => setup.Account is { } account ? Of(setup, account) with { Audit = account.Audit?.Result(stop) } : null;

    /// <summary>The promise in plain words, and the nodes that have spent most.</summary>
    internal void Write(Markup page)
    {
        double sure = Math.Ceiling(1e4 / (1 + Math.Exp(-Epsilon))) / 100;
        page.Add($"<p>Somebody is 50 % sure that a given {Protects[..^1]} was used. After seeing all that is covered, they are at most {NumberFormat.Number(sure)} % sure, except with the probability delta.");
        page.Add($"{(IsSimulated ? " This run only simulates that: its noise follows from the seed." : "")}</p><details><summary>Each node</summary>");
        PageFrame.Table(page, ["node", "epsilon", "noisy sums", $"share of the {Protects} in each", "noise, in clips"], Nodes.OrderByDescending(node => node.Epsilon).Take(MostNodes)
            .Select(node => (string[])[node.Name, .. new[] { node.Epsilon, node.Releases, node.SamplingRate, node.Noise }.Select(value => Display.Number(value))]));
        page.Add($"</details>");
    }

    private static PrivacyFacts Of(Setup setup, PrivacyAccount account)
    {
        NodePrivacy[] nodes = [.. Enumerable.Range(0, account.Nodes).Select(i => new NodePrivacy(setup.NameOf(i), account.Epsilon(i), account.Releases(i), account[i].SamplingRate, account[i].Sigma))];
        int worst = account.Worst;
        return new(account.Settings.Protects, nodes[worst], account[worst].RenyiBound(nodes[worst].Releases), account.Settings.Delta, account.Settings.Clip, !setup.Experiment.HasSecretNoise, nodes);
    }
}
