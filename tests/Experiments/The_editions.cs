using System.Reflection;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Tests;

public sealed partial class The_editions : IDisposable
{
    private const string Rows = "a,b,y\n1,0,1.1\n0,1,2\n1,1,2.9\n2,1,4.2\n1,2,5.1\n2,2,5.8\n";
    private const string Timed = "graph=net.csv;links={ latencies: graph, gradient-ms: 20 }";

    /// <summary>The rules that correct no wrong result. This list is closed.</summary>
    private const string ChangedDefaults = """
        SiteOrder NamedTarget HeaderInComment ExportedTables UnifiedTexts MatchedFiles UsersOfLeaf SparseRows ConstantColumns
        StoredKinds FactorsOfR TruthsAsFactor RemovedColumns NearTimes SmallGroups LinkTables NamedMatrices DotDefaults
        NumberedLabels AdjacencyLines CellsWithUnits BlankCells ZeroTimes SpacedNames ClearSeparators GrowingDomain
        LiveLearnerOnFiles RegretOnFiles TrackedLearners CheapMeasurements FreshHessians OwnDSgd PeersByDefault BoundsByWork
        LazyWeights MomentumStep LatestShares SlowClients DiagonalWhitening RowsInFile CheapLaunchers RoomOfServices StaleAdvice
        """;

    private readonly Bench _bench = new(
        "problem: { data: rows.csv, loss: least-squares, l2: 0.1 }\ngraph: ring:3\nmethod: extra\nstop: { time: 20 }"
    );

    public The_editions() => _bench.Write("rows.csv", Rows);

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void Gain_only_rules_that_correct_a_wrong_result()
    {
        IEnumerable<string> others = typeof(Editions)
            .GetFields(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static)
            .Where(field => field.GetValue(null) is EditionRule { IsCorrection: false })
            .Select(field => field.Name);
        string[] closed = ChangedDefaults.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);

        others.Except(closed).ShouldBeEmpty("a better default is no rule, but a new value of a key, which 'gossip new' writes");
        closed.Except(others).ShouldBeEmpty("these names would admit new rules");
    }

    [Fact]
    public void Are_the_table_of_the_manual()
    {
        string path = Repository.PathOf("docs/reference/editions.md");
        IEnumerable<string> rows = Editions.All.Select(rule =>
            $"| {(rule.IsCorrection ? $"**{rule.Subject}**" : rule.Subject)} | {rule.Since} | {rule.Before} | {rule.After} |\n"
        );
        string page = Table().Replace(File.ReadAllText(path), table => $"{table.Groups[1]}|---|---|---|---|\n{string.Concat(rows)}");
        if (Environment.GetEnvironmentVariable("GOSSIP_APPROVE") == "1")
            File.WriteAllText(path, page);

        page.ShouldContain(rows.Last());
        File.ReadAllText(path).ShouldBe(page, "GOSSIP_APPROVE=1 ./test.sh -class '*The_editions' writes the table anew");
        Editions.All.ShouldAllBe(rule => rule.Since > 1 && rule.Since <= Editions.Latest);
    }

    [Theory]
    [InlineData(nameof(Editions.SkippedLines), "rows.csv", Rows + "7,7,21.1\n", "")]
    [InlineData(nameof(Editions.SpeltCodes), "rows.csv", "a,y\n038,1\n38,2\nV1,3\n038,4\n38,5\nV1,6\n", "problem.categories=9")]
    [InlineData(nameof(Editions.NoneAmongTexts), "rows.csv", "a,y\nsome,1\nmuch,2\nNone,3\nsome,4\nmuch,5\n", "problem.missing=drop")]
    [InlineData(nameof(Editions.StartAtMean), "rows.csv", "a,y\n1,1001\n2,1003\n4,1004\n", "problem.standardise=true;problem.bias=true")]
    [InlineData(nameof(Editions.BothDirections), "net.csv", "source,target,latency\n0,1,5\n1,0,9\n1,2,5\n2,1,5\n", "graph=net.csv")]
    [InlineData(nameof(Editions.FailedLinks), "net.csv", "source,target,latency\n0,1,5\n1,2,5\n0,2,-1\n", "graph=net.csv")]
    [InlineData(nameof(Editions.NamedColumns), "net.csv", "day,from,dst,rtt\nmon,0,1,5\nmon,1,2,5\nmon,0,2,5\n", "graph=net.csv")]
    [InlineData(nameof(Editions.LostPings), "net.csv", "source,target,loss,rtt\n0,1,0,5\n1,2,0,5\n0,2,100,0\n", "graph=net.csv")]
    [InlineData(nameof(Editions.RepeatedPings), "net.csv", "source,target,rtt\n0,1,5\n0,1,9\n0,1,9\n1,2,5\n", "graph=net.csv")]
    [InlineData(nameof(Editions.LinkTimes), "net.csv", "source,target,rtt,length\n0,1,300,9\n1,2,300,9\n", Timed)]
    [InlineData(nameof(Editions.LinkTimes), "net.csv", "", "method=gradient-tracking;links={ bandwidth: 0.1, gradient-ms: 20 }")]
    [InlineData(nameof(Editions.AwaitedNodes), "net.csv", "", "method={ name: dadao, constants: adaptive };nodes.downtime.fraction=0.1")]
    public void Warn_exactly_while_a_wrong_rule_holds(string name, string file, string text, string keys)
    {
        EditionRule rule = (EditionRule)typeof(Editions).GetField(name)!.GetValue(null)!;
        string[] changes = keys.Split(';', StringSplitOptions.RemoveEmptyEntries);
        _bench.Write(file, text);

        foreach (int edition in Enumerable.Range(1, Editions.Latest))
        {
            string notes = Notes([.. changes, $"reading={edition}"]);
            notes
                .Contains($"reading: {edition} {rule.Before}, which gives wrong results")
                .ShouldBe(edition < rule.Since, $"{edition}: {notes}");
        }
    }

    [Fact]
    public void Give_no_warning_to_a_run_that_no_wrong_rule_concerns()
    {
        _bench.Write("net.csv", "source,target,latency\n0,1,5\n1,0,5\n1,2,7\n2,1,7\n");

        foreach (int edition in Enumerable.Range(1, Editions.Latest))
            Notes([.. Timed.Split(';'), "links.bandwidth=1", $"reading={edition}"]).ShouldNotContain("reading");
    }

    [Fact]
    public void Tell_a_file_without_an_edition_that_its_default_step_has_changed()
    {
        string[] server = ["graph=null", "clients=3", "method={ name: fedavg, server: nesterov }"];

        Notes(server).ShouldContain("reading: 4 shrinks it with the momentum");
        Notes([.. server, "reading=5"]).ShouldNotContain("reading");
        Notes([.. server, "method.local.step-size=0.01"]).ShouldNotContain("reading");
    }

    [Fact]
    public void Stay_with_a_stored_run_unless_the_file_names_a_later_one()
    {
        using Setup open = Setup.Of(_bench.Read());
        RunIdentity then = new([.. open.Identity.Parts.Select(part => part.Key == "reading" ? part with { Value = "5" } : part)]);
        int? edition = StoredEdition.Of(new([new("member", then, RunPhase.Training)], null, null, HasEnded: false), results: null);
        List<string> notes = [];

        using Setup kept = Setup.Of(StoredEdition.Keep(_bench.Read(), edition, notes.Add)!);
        using Setup named = Setup.Of(_bench.Read($"reading={Editions.Latest}"));

        kept.Experiment.Reading.ShouldBe(5);
        kept.Identity.DifferenceFrom(then).ShouldBeNull();
        notes.ShouldHaveSingleItem().ShouldContain("keeps its reading: 5");
        StoredEdition.Keep(named.Experiment, edition, notes.Add).ShouldBeNull();
        named.Identity.DifferenceFrom(then).ShouldNotBeNull().Part.Key.ShouldBe("reading");
    }

    [Fact]
    public void Refuse_unread_numbers_where_times_matter_and_earlier_ones_warn()
    {
        _bench.Write("net.csv", "source,target,p50_rtt_ms,bandwidth_mbps\n0,1,30,9\n1,2,40,9\n0,2,50,9\n");
        string[] timed = ["graph=net.csv", "method=dadao", "nodes.overlap=false"];

        Notes(["graph=net.csv"]).ShouldContain("ignored: p50_rtt_ms");
        Should.Throw<InputException>(() => Notes(timed)).Message.ShouldContain("graph.columns: [p50_rtt_ms, bandwidth_mbps] reads");
        Should.Throw<InputException>(() => Notes(["links.latencies=net.csv"])).Message.ShouldContain("links.columns: [p50_rtt_ms, b");
        foreach (int edition in Enumerable.Range(1, Editions.UnreadNumbers.Since - 1))
            Notes([.. timed, $"reading={edition}"]).ShouldContain($"reading: {edition} {Editions.UnreadNumbers.Before}, which gives wrong");
    }

    [Theory, InlineData("round_trip_latency_ms"), InlineData("p50_latency_ms"), InlineData("network_distance_ms")]
    public void Leave_round_trips_in_a_chosen_column_of_links(string name)
    {
        _bench.Write("net.csv", $"source,target,{name}\n0,1,30\n1,2,40\n0,2,50\n");
        _bench.Write("clean.csv", "source,target,rtt_ms\n0,1,30\n1,2,40\n0,2,50\n");
        double Time(params string[] changes)
        {
            _bench.Run([.. changes, "links.gradient-ms=20"]);
            return _bench.Column("metrics.csv", "simulated_time")[^1];
        }

        double clean = Time("links.latencies=clean.csv");

        Time("links.latencies=net.csv", $"links.columns=[{name}]").ShouldBe(clean);
        Time("links.latencies=net.csv", $"links.columns=[{name}]", "reading=6").ShouldBe(clean);
    }

    [Fact]
    public void Tell_where_they_take_the_name_of_D_SGD_for_dgd()
    {
        Notes(["method=d-sgd", "reading=6"]).ShouldMatch("the method is dgd, since reading: 6 .*; reading: 7 runs D-SGD");
        Notes(["method=dgd", "reading=6"]).ShouldNotContain("d-sgd");
        Notes(["method=d-sgd", "reading=7"]).ShouldNotContain("the method is dgd");
    }

    [Fact]
    public void May_differ_among_members_only_where_the_run_stays_the_same()
    {
        string[] atMean = ["problem.standardise=true", "problem.bias=true"];
        int Rules(string[] changes, int edition) => StoredEdition.CountSharedRules(_bench.Read([.. changes, $"reading={edition}"]));

        Rules([], 7).ShouldBe(Rules([], 1));
        Rules(atMean, 7).ShouldBe(Rules(atMean, 6));
        Rules(atMean, 6).ShouldBeGreaterThan(Rules(atMean, 5));
    }

    private string Notes(string[] changes)
    {
        using Setup setup = Setup.Of(_bench.Read(changes));
        return string.Join('\n', setup.Warnings);
    }

    [GeneratedRegex(@"(\| Subject \| Edition \|.*\n)(?:\|.*\n)*")]
    private static partial Regex Table();
}
