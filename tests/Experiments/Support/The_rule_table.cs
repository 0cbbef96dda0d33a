using System.Text.RegularExpressions;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

public sealed partial class The_rule_table : IDisposable
{
    private readonly Commands _commands = new();

    public static TheoryData<string> Rules => [.. SupportTable.Rules.Select(rule => rule.Name)];

    public static TheoryData<string> Methods => [.. Pairs.Methods().Select(method => method.Name)];

    [Theory]
    [MemberData(nameof(Rules))]
    public void Refuses_the_example_of_a_rule_before_data_are_read(string name)
    {
        Rule rule = SupportTable.Rules.Single(each => each.Name == name);
        RunsOn[] places = [.. Commands.Places.Where(place => rule.Where.HasFlag(place))];
        Objection objection = _commands.Ask(rule, rule.Example, places[0]).ShouldNotBeNull();
        string?[] messages = [.. places.Select(place => _commands.Refusal(rule.Example, place))];
        messages.ShouldAllBe(message => message != null);
        messages.ShouldContain(message => Commands.Says(message!, objection), string.Join('\n', messages));
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void Gives_cluster_node_and_join_one_verdict_for_every_feature(string name)
    {
        Example alone = Pairs.Methods().Single(method => method.Name == name).Alone;
        foreach (Example example in Pairs.Features.Select(feature => alone.With(feature.Change)).Append(alone))
        {
            string pair = string.Join(' ', example.Changes);
            string? ofCluster = _commands.Refusal(example, RunsOn.RealCluster);
            Reason(_commands.Refusal(example, RunsOn.Sites)).ShouldBe(Reason(ofCluster), pair);
            // A node reads its file before it knows the place, so it may name another of several broken rules.
            (_commands.RefusalOfNode(example) is null).ShouldBe(ofCluster is null, pair);
        }

        static string? Reason(string? message) => message is null ? null : BeforeReason().Replace(message, "");
    }

    [Theory]
    [MemberData(nameof(Methods))]
    public void Accepts_only_pairs_that_run(string name)
    {
        Example alone = Pairs.Methods().Single(method => method.Name == name).Alone;
        _commands.Refusal(alone, RunsOn.OneProcess).ShouldBeNull("every method runs at least in one process");
        // The network has two inputs, 128 hidden units and two classes.
        bool isNetwork = alone.Family == "network";
        int parameters = isNetwork ? (2 + 1) * 128 + (128 + 1) * 2 : 2;
        double Target(int row) => isNetwork ? row % 2 : Math.Sin(row) + 0.1 * Math.Sin(7 * row);
        using Bench bench = new(Commands.TextOf(alone));
        bench.Write("rows.csv", Enumerable.Range(1, 80).Select(row => (double[])[Math.Sin(row), Math.Cos(3 * row), Target(row)]));
        foreach (Example example in Pairs.Features.Select(feature => alone.With(feature.Change)).Append(alone))
        {
            if (_commands.Refusal(example, RunsOn.OneProcess) is not null)
                continue;
            TrainingResult result = Should.NotThrow(() => Trainer.Run(bench.Read([.. example.Changes])), string.Join(' ', example.Changes));
            result.Parameters.Count.ShouldBe(parameters);
            result.Parameters.ShouldAllBe(x => double.IsFinite(x));
        }
    }

    [Fact]
    public void Is_the_page_of_what_runs_where()
    {
        string path = Path.Combine(Repository.Root, "docs", "reference", "support.md");
        string page = new SupportPage(_commands).Write();
        if (Environment.GetEnvironmentVariable("GOSSIP_APPROVE") == "1")
            File.WriteAllText(path, page);
        File.ReadAllText(path).ShouldBe(page, "GOSSIP_APPROVE=1 ./test.sh -class '*The_rule_table' writes the page anew");
    }

    public void Dispose() => _commands.Dispose();

    [GeneratedRegex("^.*?(?=expected|does not apply)")]
    private static partial Regex BeforeReason();
}
