using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Experiments.Inspection;
using Gossip.Experiments.Running;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Resolving;
using Gossip.Runs.Running;
using Gossip.Runs.Support;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Experiments.Tests;

/// <summary>The graph or the server that <c>gossip new</c> writes, and the nodes that it gives a pool.</summary>
public sealed class The_network_of_a_first_file : IDisposable
{
    private readonly Bench _bench = new("");

    public void Dispose() => _bench.Dispose();

    [Theory]
    [InlineData(2, "complete:2"), InlineData(15, "ring:15"), InlineData(16, "exponential:16"), InlineData(128, "exponential:128")]
    public void Is_exponential_from_sixteen_nodes_on(int nodes, string graph) => MethodDefaults.GraphOf(nodes).ShouldBe(graph);

    [Fact]
    public void Gets_a_note_with_the_cost_that_a_run_then_counts()
    {
        WriteSorted("rows.csv", rows: 800, columns: 2);

        string note = New("ring:32", "dadao").Notes.Single(note => note.Contains("exponential:32"));

        double told = Reference.Number(Regex.Match(note, @"about (\d+) times").Groups[1].Value);
        (ExchangesOn("ring:32") / ExchangesOn("exponential:32")).ShouldBe(told, tolerance: 0.2 * told);

        double ExchangesOn(string graph) => Run(New(graph, "dadao", "stop={ time: 30 }").File).Communications;
    }

    [Theory]
    [InlineData("ring:8", "dadao"), InlineData("complete:32", "dadao"), InlineData("ring:32", "newton"), InlineData("server:32", "fedavg")]
    public void Gets_no_note_where_it_costs_little(string network, string method)
    {
        WriteSorted("rows.csv", rows: 800, columns: 2);
        New(network, method).Notes.ShouldAllBe(note => !note.Contains("exponential"));
    }

    [Theory]
    [InlineData("dadao", 40_000, 1, 64), InlineData("async-fedavg", 40_000, 1, 64), InlineData("lbfgs", 15_000, 2, 64)]
    [InlineData(null, 12_000, 2, 64), InlineData("dadao", 12_000, 4, 24), InlineData("fedbuff", 12_000, 4, 24)]
    [InlineData("dadao", 1500, 40, 8), InlineData("newton", 400, 2, 8), InlineData("sea-omd", 400, 2, 8)]
    public void Has_in_a_pool_as_many_nodes_as_its_rows_bear_and_says_how_many(string? method, int rows, int columns, int nodes)
    {
        WriteSorted("rows.csv", rows, columns);

        (Experiment file, string[] notes) = New("pool", method);

        NodeCount.Of(file).ShouldBe(nodes);
        notes.ShouldContain(note => note.StartsWith($"the pool has {nodes} nodes"));
        SupportTable.Require(file, RunsOn.Pool);
        file.Source.Has("clients.round-times").ShouldBeFalse();
    }

    [Fact]
    public void Is_no_classifier_of_amounts()
    {
        _bench.Write("rows.csv", string.Join('\n', Enumerable.Range(0, 300).Select(row => $"{row % 7},{1000 * row}").Prepend("a,y")));
        Should.Throw<InputException>(() => New("ring:8", null, "problem.loss=torch")).Message.ShouldContain("classes for a first network");
    }

    [Fact]
    public void Gives_the_nodes_of_a_pool_equal_shares_from_all_over_a_sorted_table()
    {
        WriteSorted("rows.csv", rows: 64 * 250, columns: 1);

        var nodes = DataInspection.Read(New("pool", null).File, new()).Nodes;

        nodes.Select(node => node.Rows).ShouldBe(Enumerable.Repeat(250, 64));
        // The mean of 250 evenly drawn lines has a deviation of 290.
        nodes.ShouldAllBe(node => Math.Abs(node.Lines!.Average() - 8000) < 1200);
    }

    [Fact]
    public void Keeps_in_a_pool_the_nodes_of_a_folder_and_of_the_user()
    {
        foreach (int site in Enumerable.Range(0, 3))
            WriteSorted($"sites/{site}.csv", rows: 50, columns: 2);
        WriteSorted("rows.csv", rows: 200, columns: 2);

        NodeCount.Of(Write(new("sites", "y", "pool", 100)).File).ShouldBe(3);
        NodeCount.Of(New("pool", "dadao", "graph=complete:5").File).ShouldBe(5);
    }

    [Theory]
    [InlineData("sea-omd", "method.schedule=synchronous", "expected asynchronous")]
    [InlineData("fedavg", "exchange.secure=true", "each member of a pool can read all rows")]
    public void Is_no_pool_for_what_cannot_move(string method, string change, string told)
    {
        WriteSorted("rows.csv", rows: 200, columns: 2);
        Should.Throw<InputException>(() => New("pool", method, change)).Message.ShouldContain(told);
    }

    [Theory]
    [InlineData("problem.l2=0.1", "async-fedavg"), InlineData("clients.count=3", "async-fedavg"), InlineData("stop.time=9", "async-fedavg")]
    [
        InlineData("method.local.steps=2", "async-fedavg"),
        InlineData("exchange.secure=true", "fedavg"),
        InlineData("stop.rounds=9", "fedavg")
    ]
    public void Has_a_server_with_rounds_only_for_keys_that_may_count_on_them(string change, string method)
    {
        WriteSorted("rows.csv", rows: 200, columns: 2);
        New("server:4", null, change).File.Method.Name.ShouldBe(method);
    }

    [Fact]
    public void Has_a_server_that_reaches_the_loss_of_Newton_on_correlated_columns()
    {
        File.Copy(Repository.PathOf("examples/data/breast_cancer.csv"), _bench["rows.csv"]);

        LossOn("server:8").ShouldBe(LossOn(""), tolerance: 1e-5);

        double LossOn(string network) => Run(Write(new("rows.csv", "benign", network, 1000)).File).Loss!.Value;
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Starts_separating_levels_far_out_where_DADAO_has_no_penalty(bool isForEstimates)
    {
        _bench.Write("rows.csv", "ward,y\n" + string.Concat(Enumerable.Repeat("a,yes\na,no\nb,no\n", 20)));

        string purpose = isForEstimates ? "estimates" : "predictions";

        Experiment file = Write(new("rows.csv", "y", "ring:4", 100) { Method = "dadao", Purpose = purpose }).File;

        file.Start.FarLevels.ShouldBe(isForEstimates);
    }

    [Theory]
    [InlineData("seed=1", true), InlineData("method.local.step-size=0.1", false), InlineData("method.local.batch=4", false)]
    public void Gets_a_note_where_local_steps_gain_nothing(string change, bool isNoted)
    {
        WriteSorted("rows.csv", rows: 200, columns: 2);
        Experiment five = New("server:4", "fedavg", "stop.time=3", "method.local.steps=5", change).File;

        using Setup setup = Setup.Of(five);

        setup.Warnings.Any(note => note.StartsWith("5 local steps go no further than one")).ShouldBe(isNoted);
        if (isNoted)
            Run(five).Suboptimality.ShouldBeGreaterThanOrEqualTo(Run(New("server:4", "fedavg", "stop.time=3").File).Suboptimality);
    }

    [FullTheory]
    [InlineData("server:4", null), LongData("server:4", "async-fedavg"), InlineData("ring:4", null)]
    public void Trains_a_neural_network_where_the_loss_asks_for_one(string network, string? method)
    {
        File.Copy(Repository.PathOf("examples/data/digits.csv"), _bench["rows.csv"]);
        FirstExperiment first = new("rows.csv", "digit", network, 30)
        {
            Method = method,
            Changes = ["problem.loss=torch", "problem.test=0.2"],
        };

        Run(Write(first).File).TestAccuracy!.Value.ShouldBeGreaterThan(0.9);
    }

    private Summary Run(Experiment file) => Runner.Run(file, new() { Folder = _bench["out"], Predicts = false }).Summary;

    private (Experiment File, string[] Notes) New(string network, string? method, params string[] changes) =>
        Write(new("rows.csv", "y", network, 100) { Method = method, Changes = changes });

    private (Experiment File, string[] Notes) Write(FirstExperiment first)
    {
        string path = _bench["new.yaml"];
        (string text, _, string[] notes) = first.Write(path, new());
        return (Experiment.Parse(text, path), notes);
    }

    /// <summary>A table in the order of its target.</summary>
    private void WriteSorted(string file, int rows, int columns)
    {
        Random random = new(rows);
        double[][] table =
        [
            .. from row in Enumerable.Range(0, rows)
            let x = Enumerable.Range(0, columns).Select(_ => random.NextDouble()).ToArray()
            let y = x.Sum() + random.NextDouble()
            orderby y
            select (double[])[.. x, y],
        ];
        string header = string.Concat(Enumerable.Range(0, columns).Select(k => $"x{k},")) + "y\n";
        _bench.Write(file, header + string.Join('\n', table.Select(row => string.Join(',', row.Select(cell => Key.Text(cell))))));
    }
}
