using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Runs.Families.InCluster;
using Gossip.Torch.Devices;
using Gossip.Torch.LinearLosses;

namespace Gossip.Torch.Tests;

/// <summary>A process of a cluster deals its nodes over its cards, and frees their rows when it gives them up.</summary>
public sealed class Nodes_that_come_and_go : OnTheStandIn
{
    private const string Linear = "problem: { data: rows.csv, test: 0.2, loss: softmax, l2: 1, device: round-robin }\n";
    private const string Mlp = "problem: { data: rows.csv, test: 0.2, loss: torch, model: mlp, hidden: [8], device: round-robin }\n";
    private const string Ring = "graph: ring:8\nmethod: { name: ad-psgd, step-size: 0.1 }";

    [Theory]
    [InlineData(Linear + Ring)]
    [InlineData(Mlp + Ring)]
    [InlineData(Linear + "clients: { count: 8, weights: samples }\nmethod: fedavg")]
    [InlineData(Linear + "graph: ring:8\nmethod: lbfgs")]
    public void Take_the_emptiest_card_whatever_their_numbers(string yaml)
    {
        NodeSetup first = Build(yaml, "0,2,4");
        NodeSetup second = Build(yaml, "6");
        first.Release();
        NodeSetup third = Build(yaml, "1,3");
        second.Release();
        third.Release();

        first.Warnings.ShouldContain("this process computes on cuda:0 for nodes 0, 4; cuda:1 for node 2");
        second.Warnings.ShouldContain("this process computes on cuda:1 for node 6");
        third.Warnings.ShouldContain("this process computes on cuda:0 for node 1; cuda:1 for node 3");
    }

    [Theory, InlineData("0", "cuda:0"), InlineData("1", "cuda:1"), InlineData("7", "cuda:1")]
    public void Take_the_card_of_their_number_where_each_has_a_process(string node, string card)
    {
        NodeSetup alone = Build(Linear + Ring, node);
        alone.Release();

        alone.Warnings.ShouldContain($"this process computes on {card} for node {node}");
    }

    [Theory, InlineData(Linear + Ring), InlineData(Mlp + Ring)]
    public void Leave_nothing_on_the_cards(string yaml)
    {
        // No setup is collected, so only its release can free anything.
        List<NodeSetup> setups = [];
        StandIn.LeaveRoom(1L << 50);
        (long first, long second) = (StandIn.Counters.HeldFirst, StandIn.Counters.HeldSecond);
        for (int life = 0; life < 10; life++)
        {
            setups.Add(Build(yaml, "0,4"));
            Problem problem = setups[^1].Model!.Problem!;
            foreach (IObjective rows in problem.Objectives.Append(problem.TestRows!))
                Made.Gradient(rows, new double[Padding.Of(problem.Dimension)]);
            StandIn.Counters.HeldFirst.ShouldBeGreaterThan(first);
            StandIn.Counters.HeldSecond.ShouldBeGreaterThan(second);

            setups[^1].Release();

            (StandIn.Counters.HeldFirst, StandIn.Counters.HeldSecond).ShouldBe((first, second));
        }
    }

    [Fact]
    public void Keep_their_rows_until_the_last_use_has_ended()
    {
        HeldRows<MemoryStream> held = new(() => new());
        MemoryStream rows = held.Value;
        using (held.Keep())
        {
            held.Free();
            rows.CanRead.ShouldBeTrue();
        }
        rows.CanRead.ShouldBeFalse();
    }

    [Fact]
    public void Have_their_whitened_models_turned_on_their_card()
    {
        const int Width = 20;
        const int Classes = 3;
        Table table = Made.Table(60, Width, Classes);
        LinearClassifier loss = LinearClassifier.OfSoftmax(table, Classes, l2: 0.1);
        LinearRows rows = (LinearRows)new LinearDevices("cuda:1", "device", true).Hold(new(table, new SoftmaxLoss(), Classes), 0)!;
        double[] gram = FullWhitening.GramOf([loss]);
        double[] expected = DeviceCheck.Normals(Width * Classes);
        double[] found = [.. expected];
        rows.HasFailedCheck.ShouldBeFalse();

        new FullWhitening(gram, 1, WhitenedModel.Of(loss)).Turn(expected);
        Counters work = StandIn.Count(1, () => new FullWhitening(gram, 1, WhitenedModel.Of(loss)) { Device = rows }.Turn(found));

        work.Touched.ShouldBe("1");
        Difference(found, expected).ShouldBeLessThan(1e-14);
    }

    [Fact]
    public void Have_the_products_of_their_file_summed_on_their_card()
    {
        const int Width = 5;
        float[][] rows = [.. DeviceCheck.Normals(30 * Width).Select(number => 100 + (float)number).Chunk(Width)];
        IProductSum onCard = new LinearDevices("cuda:1", "device", true).NewProductSum(Width + 1)!;

        double[] found = [];
        StandIn.Count(1, () => found = Total(onCard)).Downloads.ShouldBe(1);

        Difference(found, Total(device: null)).ShouldBeLessThan(1e-14);

        double[] Total(IProductSum? device)
        {
            using ProductSums sums = new(Width, stretch: 8, device);
            foreach ((int k, float[] row) in rows.Index())
                sums.Add(row, root: 1 + k % 3);
            return sums.Total().Triangle;
        }
    }

    private NodeSetup Build(string yaml, string nodes) => NodeSetup.Of(Experiment.Parse(Paper.Of(yaml), Lab["run.yaml"]), nodes, "--nodes");
}
