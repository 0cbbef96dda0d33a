using System.Text;
using Gossip.Experiments.Support;
using Gossip.Experiments.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>Writes docs/reference/support.md from the rule table and from the verdicts of the commands.</summary>
internal sealed class SupportPage(Commands commands)
{
    private const string Introduction = """
        # What runs where

        This page is written from the rule table in [`src/Experiments/Support`](../../src/Experiments/Support), and a test keeps it current.
        Every command asks that table before it reads data. A few checks need the data, such as the one for a strongly convex loss; they come later.
        [Further papers](../methods/papers.md) gives the limits of their methods.

        | Word | Meaning |
        |---|---|
        | yes | The combination runs. |
        | unsound | The result would be wrong, or a promise would be broken. |
        | no effect | A key would change nothing. |
        | not built | The combination could work, but the code for it does not exist. |
        | – | The method does not have the key. |

        | Place | Commands |
        |---|---|
        | one process | `gossip run`, `gossip sweep`, and `Trainer` in C# |
        | virtual cluster | `gossip cluster --time virtual` |
        | real cluster | `gossip cluster`, `gossip node`, and Kubernetes |
        | sites | `gossip invite` and `gossip join` |

        """;

    private readonly StringBuilder _page = new();

    public string Write()
    {
        _page.Append(Introduction);
        var methods = Pairs.Methods().ToArray();
        Table(
            "Methods and places",
            "",
            ["Method", .. Commands.Places.Select(NameOf)],
            methods.Select(method =>
                (string[])[$"`{method.Name}`", .. Commands.Places.Select(place => Cell(OnNodes(method.Alone, place), place))]
            )
        );
        string keys = string.Join("; ", Pairs.Features.Select(feature => $"{feature.Name}: `{feature.Change}`"));
        Features("Methods and features in one process", $"The columns stand for these keys. {keys}.", methods, RunsOn.OneProcess);
        Features(
            "Methods and features on a real cluster and at sites",
            "",
            [.. methods.Where(method => commands.Refusal(method.Alone, RunsOn.RealCluster) is null)],
            RunsOn.RealCluster
        );
        Table(
            "The examples' files",
            "Each rule below has an example: one of these files, with changes as for `--set`.",
            ["Example", "File"],
            Commands.Plain.Select(plain => (string[])[plain.Key, $"`{plain.Value}`"])
        );
        Table(
            "All rules",
            "The user hears of the first rule that is broken.",
            ["Rule", "Where", "Why", "Example", "The message expects"],
            SupportTable.Rules.Select(RowOf)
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
            RunsOn.Sites => "sites",
            RunsOn.Anywhere => "anywhere",
            _ => string.Join(", ", Commands.Places.Where(each => place.HasFlag(each)).Select(NameOf)),
        };

    private static string NameOf(Reason why) =>
        why switch
        {
            Reason.Unsound => "unsound",
            Reason.NoEffect => "no effect",
            _ => "not built",
        };

    private void Features(string title, string text, (string Name, Example Alone)[] methods, RunsOn place) =>
        Table(
            title,
            text,
            ["Method", .. Pairs.Features.Select(feature => feature.Name)],
            methods.Select(method =>
                (string[])[$"`{method.Name}`", .. Pairs.Features.Select(feature => Cell(method.Alone.With(feature.Change), place))]
            )
        );

    private string Cell(Example example, RunsOn place) =>
        commands.Refusal(example, place) is not { } message ? (commands.Read(example, place).Choices.Any(IsIgnored) ? "no effect" : "yes")
        : commands.RuleOf(message, example, place) is { } rule ? NameOf(rule.Why)
        : "–";

    public static bool IsIgnored(string note) => note.Contains(" is ignored: ", StringComparison.Ordinal);

    private string[] RowOf(Rule rule)
    {
        RunsOn place = Commands.Places.First(each => rule.Where.HasFlag(each));
        Objection objection = commands.Ask(rule, rule.Example, place)!;
        string changes = string.Concat(rule.Example.Changes.Select(change => $", `{change}`"));
        string ignored = commands.Refusal(rule.Example, place) is null ? "; ignored with a note" : "";
        return
        [
            rule.Name,
            NameOf(rule.Where),
            NameOf(rule.Why) + ignored,
            rule.Example.Family + changes,
            $"`{objection.Key}`: {objection.Expected}",
        ];
    }

    private void Table(string title, string text, string[] head, IEnumerable<string[]> rows)
    {
        _page.Append($"\n## {title}\n\n{text}{(text.Length > 0 ? "\n\n" : "")}");
        foreach (string[] row in rows.Prepend([.. head.Select(_ => "---")]).Prepend(head))
            _page.Append($"| {string.Join(" | ", row)} |\n");
    }
}
