using System.Text;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>Writes docs/reference/support.md from the rule table and from the verdicts of the commands.</summary>
internal sealed class SupportPage(Commands commands)
{
    private const string Introduction = """
        # What runs where

        A test writes this page from the [rule table](../../src/Runs/Support), which every command asks before it reads data.
        Checks that need the data come later. `peers` stands here with a neural network, and the other methods with a linear loss. [Further papers](../methods/papers.md) have their own limits.

        - **yes**: the combination runs.
        - **no**: it could work, but is not built.
        - **unsound**: the result would be wrong, or a promise broken.
        - **no effect**: the key would change nothing.
        - **–**: the method does not have the key.

        *One process* is `gossip run`, `gossip sweep` or `Trainer`. A *virtual cluster* is `gossip cluster --time virtual`, and a *real cluster* is `gossip cluster`, `gossip node` or Kubernetes. *Sites* use `gossip join`.

        """;

    private readonly StringBuilder _page = new();

    public string Write()
    {
        _page.Append(Introduction);
        var methods = Pairs.Methods().ToArray();
        Table("Methods and places", "", Commands.Places.Select(NameOf), methods, alone =>
            Commands.Places.Select(place => Cell(OnNodes(alone, place), place))
        );
        string keys = string.Join("; ", Pairs.Features.Select(feature => $"{feature.Name}: `{feature.Change.Split('=')[0]}`"));
        Features("Methods and features in one process", $"The columns stand for these keys. {keys}.", methods, RunsOn.OneProcess);
        Features(
            "Methods and features on a real cluster and at sites",
            "",
            [.. methods.Where(method => commands.Refusal(method.Alone, RunsOn.RealCluster) is null)],
            RunsOn.RealCluster
        );
        return _page.ToString().ReplaceLineEndings("\n");
    }

    /// <summary>A single learner needs a graph to have several processes.</summary>
    private static Example OnNodes(Example alone, RunsOn place) =>
        alone.Family == "learner" && place != RunsOn.OneProcess ? alone.With("graph=ring:4").With("method.schedule=asynchronous") : alone;

    private static string NameOf(RunsOn place) =>
        place switch
        {
            RunsOn.OneProcess => "one process",
            RunsOn.VirtualCluster => "virtual cluster",
            RunsOn.RealCluster => "real cluster",
            RunsOn.Pool => "pool",
            _ => "sites",
        };

    private static string NameOf(Reason why) =>
        why switch
        {
            Reason.Unsound => "unsound",
            Reason.NoEffect => "no effect",
            _ => "no",
        };

    private void Features(string title, string text, (string Name, Example Alone)[] methods, RunsOn place) =>
        Table(title, text, Pairs.Features.Select(feature => feature.Name), methods, alone =>
            Pairs.Features.Select(feature => Cell(alone.With(feature.Change), place))
        );

    private string Cell(Example example, RunsOn place) =>
        commands.Refusal(example, place) is not { } message ? "yes"
        : commands.RuleOf(message, example, place) is { } rule ? NameOf(rule.Why)
        : "–";

    /// <summary>Methods with equal cells share a row.</summary>
    private void Table(
        string title,
        string text,
        IEnumerable<string> columns,
        (string Name, Example Alone)[] methods,
        Func<Example, IEnumerable<string>> cellsOf
    )
    {
        string[] head = ["Methods", .. columns];
        _page.Append($"\n## {title}\n\n{text}{(text.Length > 0 ? "\n\n" : "")}");
        _page.Append($"| {string.Join(" | ", head)} |\n|{string.Concat(head.Select(_ => "---|"))}\n");
        foreach (var row in methods.GroupBy(method => string.Join(" | ", cellsOf(method.Alone)), method => $"`{method.Name}`"))
            _page.Append($"| {string.Join(", ", row)} | {row.Key} |\n");
    }
}
