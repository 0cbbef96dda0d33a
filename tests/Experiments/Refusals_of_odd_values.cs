using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Families.Online;
using Gossip.Topology;

namespace Gossip.Experiments.Tests;

public sealed class Refusals_of_odd_values : IDisposable
{
    private readonly TempFolder _temp = new();

    public Refusals_of_odd_values()
    {
        File.WriteAllText(_temp["q.csv"], "1,0\n1,2\n2,1\n");
        File.WriteAllText(_temp["empty.csv"], "");
        File.WriteAllText(_temp["none.csv"], "time,event,i,j\n");
        File.WriteAllText(_temp["same.csv"], "a,y\n3,0\n3,1\n3,1\n3,0\n");
    }

    [Theory]
    [InlineData("edge-rates.total=1e-300", "larger rates: these are too small for the computation")]
    [InlineData("stop={accuracy: 90}", "--set stop.accuracy: found '90', expected a number ≤ 1")]
    [InlineData("edge-rates.total=1e13", "--set edge-rates.total: found a total rate of 1E+13, expected smaller rates: with so many exchanges, time hardly advances")]
    [InlineData("replay-events=none.csv", "none.csv: found no events, expected the events of an earlier run")]
    [InlineData("problem={ loss: softmax, data: same.csv, classes: 2000000000 }", "classes: found 2000000000, expected at most 100000")]
    [InlineData("replay-events=empty.csv", "empty.csv: found an empty file, expected the header time,event,i,j")]
    [InlineData("problem={ loss: logistic, data: same.csv, standardise: true }", "problem.data: found only features that are 0")]
    [InlineData("nodes.speed={ 7: 0.5 }", "--set nodes.speed: found node 7, expected 0 to 2")]
    public void Name_the_place_and_a_cure(string change, string expected) =>
        Should.Throw<InputException>(() => GossipSetup.Of(Parse(change))).Message.ShouldContain(expected);

    [Fact]
    public void Rows_of_nothing_but_zeros_teach_no_learner() =>
        Should.Throw<InputException>(() => Runner.Run(Experiment.Parse(Paper.Of(
            "problem: { stream: { file: same.csv, loss: softmax }, standardise: true }\nmethod: { name: sea-ensemble, domain: ball }"),
            _temp["run.yaml"]), new() { Folder = _temp["out"] }))
            .Message.ShouldContain("only features that are 0");

    [Fact]
    public void A_domain_of_one_point_leaves_a_learner_no_choice() =>
        Should.Throw<InputException>(() => OnlineSetup.Of(Experiment.Parse(Paper.Of(
            "problem: { stream: { file: same.csv, loss: least-squares } }\nmethod: { name: ader, domain: simplex, gradient-bound: 3 }"),
            _temp["run.yaml"])))
            .Message.ShouldContain("method.domain: found 'simplex' of 1 coordinate, which is a single point");

    [Theory]
    [InlineData("{ file: same.csv, loss: least-squares, batch: 2000000000 }", "the rows of all rounds: found 5 times 2,000,000,000 numbers")]
    [InlineData("{ file: same.csv, loss: least-squares, batch: [2147483647] }", "the rows of all rounds: found 5 times 2,147,483,647 numbers")]
    [InlineData("{ dimension: 2147483647 }", "the losses of a round: found 1 times 2,147,483,647 numbers")]
    public void Streams_of_more_than_there_is_room_for_are_refused(string stream, string expected) =>
        Should.Throw<InputException>(() => OnlineSetup.Of(
            Experiment.Parse(Paper.Of($"problem: {{ stream: {stream} }}\nmethod: sea-omd\nstop: {{ rounds: 5 }}"), _temp["run.yaml"])))
            .Message.ShouldContain(expected);

    [Theory]
    [InlineData(1)]
    [InlineData(double.PositiveInfinity)]
    public void An_order_for_more_exchanges_than_a_cluster_can_make_is_refused(double most)
    {
        RatedGraph smallest = UniformRates.Smallest(GraphSpec.Parse("ring:4", seed: 1));
        EpochRates rates = new(Parse("seed=1"), smallest, RateValidator.Kappa, most);
        rates.Of(smallest.Graph, default, RateOrder.Of(smallest.Scale(900), "rates")).TotalRate.ShouldBe(900 * smallest.TotalRate, 1e-6);
        Should.Throw<InputException>(() => rates.Of(smallest.Graph, default, RateOrder.Of(smallest.Scale(1100), "rates"))).Message.ShouldEndWith("1000 times the uniform rates' total");
    }

    [Fact]
    public void Nothing_is_no_section_but_the_default() => Parse("stop.time=").Stop.Time.ShouldBe(Parse("stop.time=null").Stop.Time);

    public void Dispose() => _temp.Dispose();

    private Experiment Parse(string change) =>
        Experiment.Parse(Paper.Of("problem: { loss: quadratic, data: q.csv }\ngraph: ring:3\nstop: { time: 5 }"), _temp["run.yaml"],
            [change]);
}
