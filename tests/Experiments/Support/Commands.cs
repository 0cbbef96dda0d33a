using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;
using Gossip.Sites;

namespace Gossip.Experiments.Tests;

/// <summary>Hands experiments to what stands behind each command, in a folder without data. A command that looks for the data has accepted the experiment.</summary>
internal sealed class Commands : IDisposable
{
    private const string Rows = "problem: { data: rows.csv, loss: least-squares, l2: 0.1 }";

    private readonly TempFolder _temp = new();

    /// <summary>The plain experiment of each family, which examples change.</summary>
    public static IReadOnlyDictionary<string, string> Plain { get; } =
        new Dictionary<string, string>
        {
            ["graph"] = $"{Rows}, graph: ring:4, stop: {{ time: 2 }}",
            ["server"] = $"{Rows}, method: fedavg, clients: {{ count: 4 }}, stop: {{ time: 2 }}",
            ["learner"] = "problem: { stream: { file: rows.csv, loss: least-squares } }, method: sea-omd, stop: { rounds: 4 }",
            ["network"] =
                "problem: { data: rows.csv, loss: torch, model: mlp }, method: { name: ad-psgd, step-size: 0.1 }, graph: ring:4, stop: { time: 2 }",
        };

    public static RunsOn[] Places => [RunsOn.OneProcess, RunsOn.VirtualCluster, RunsOn.RealCluster, RunsOn.Sites, RunsOn.Pool];

    public static string TextOf(Example example) => $"{{ purpose: paper, {Plain[example.Family]} }}";

    /// <summary>The message of <c>gossip run</c>, <c>gossip cluster</c> or <c>gossip invite</c>, whichever serves the place; null if it accepts.</summary>
    public string? Refusal(Example example, RunsOn place) =>
        Refusal(() =>
        {
            File.WriteAllText(_temp["run.yaml"], TextOf(example));
            if (place == RunsOn.Pool)
                new GossipNode(Read(example, place), new() { AnyNodes = true }).Dispose();
            if (place == RunsOn.Sites)
                Invitations.Make(_temp["run.yaml"], example.Changes.Select(Change.OfOption), [], null);
            else
                Runner.Run(
                    Read(example, place),
                    new()
                    {
                        Folder = _temp["out"],
                        Cluster = new() { Command = ["unused"] },
                    }
                );
        });

    /// <summary>The message of <c>gossip node</c> for a file that names no runtime; null if it accepts.</summary>
    public string? RefusalOfNode(Example example) =>
        Refusal(() =>
        {
            // The command settles a network's defaults with the other processes. Here they count as given.
            Experiment settled = Read(example, RunsOn.OneProcess) with { Defaults = [] };
            NodeSetup.Of(settled, "0", "--nodes", new() { Ledger = new(_temp["checkpoints"]) });
        });

    public Experiment Read(Example example, RunsOn place) =>
        Experiment.Parse(TextOf(example), _temp["run.yaml"], ChangesOf(example, place));

    /// <summary>What a rule says of an example, whatever other rules say.</summary>
    public Objection? Ask(Rule rule, Example example, RunsOn place) => rule.Ask(Bound(example, place));

    /// <summary>The rule whose message a command gave; null if a single key was wrong.</summary>
    public Rule? RuleOf(string message, Example example, RunsOn place)
    {
        Experiment bound = Bound(example, place);
        return SupportTable.Rules.FirstOrDefault(rule => rule.Where.HasFlag(place) && Says(message, rule.Ask(bound)));
    }

    /// <summary>Whether a message is that of an objection. Messages reword the start "no KEY".</summary>
    public static bool Says(string message, Objection? objection) =>
        objection is { Expected: var expected }
        && message.EndsWith(
            expected.StartsWith("no ", StringComparison.Ordinal) ? expected[expected.IndexOf(' ', 3)..] : expected,
            StringComparison.Ordinal
        );

    public void Dispose() => _temp.Dispose();

    private Experiment Bound(Example example, RunsOn place) =>
        ExperimentReader.Bind(Document.Parse(TextOf(example), _temp["run.yaml"], ChangesOf(example, place)), _temp["run.yaml"]);

    private static string[] ChangesOf(Example example, RunsOn place) =>
        place switch
        {
            RunsOn.OneProcess => [.. example.Changes],
            RunsOn.VirtualCluster => [.. example.Changes, "runtime={ kind: cluster, time: virtual }"],
            _ => [.. example.Changes, "runtime=cluster"],
        };

    private static string? Refusal(Action command)
    {
        try
        {
            command();
            return null;
        }
        catch (InputException refusal)
        {
            return refusal.Message.Contains("rows.csv", StringComparison.Ordinal) ? null : refusal.Message;
        }
    }
}
