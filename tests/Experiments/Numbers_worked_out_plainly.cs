using System.Text.Json.Nodes;
using Gossip.Experiments.Running;
using Gossip.Experiments.Tests.Drawn;
using MathNet.Numerics.LinearAlgebra;
using MathNet.Numerics.LinearAlgebra.Double;

namespace Gossip.Experiments.Tests;

/// <summary>Small experiments drawn by chance, against programs that only follow the formulas.</summary>
public sealed class Numbers_worked_out_plainly
{
    [Theory]
    [InlineData("dadao")]
    [InlineData("ad-psgd")]
    [InlineData("a2cid2")]
    [InlineData("dgd")]
    [InlineData("extra")]
    [InlineData("gradient-tracking")]
    [InlineData("allreduce-gd")]
    [InlineData("fedavg")]
    [InlineData("fedfix")]
    public void Come_out(string name)
    {
        for (int seed = 0; seed < Effort.Of(12, 400); seed++) Check(name, new(seed));
    }

    private static void Check(string name, Dice dice)
    {
        bool hasServer = name.StartsWith("fed", StringComparison.Ordinal), hasEvents = name is "dadao" or "ad-psgd" or "a2cid2";
        int nodes = dice.Between(2, 6), features = dice.Between(1, 4), steps = dice.Between(1, 4);
        string loss = dice.Pick("least-squares", "logistic");
        double l2 = dice.Scale(0.05, 1), time = dice.Pick(3, 7, 12);
        double[] times = [.. Enumerable.Range(0, nodes).Select(_ => dice.Pick(0.1, 0.25, 0.5, 1, 2))], equal = [.. Enumerable.Repeat(1.0 / nodes, nodes)];
        IReadOnlyList<(int I, int J)> edges = Graphs.Edges(dice, nodes);
        Draft draft = new(dice);
        PlainObjective[] f = [.. Enumerable.Range(0, nodes).Select(i => Node(draft, i, loss, features, l2))];
        double rate = 0.1 / f.Max(node => node.L);
        JsonObject method = new() { ["name"] = name };
        draft.Text["problem"] = new JsonObject { ["loss"] = loss, ["l2"] = l2, ["data"] = "shards" };
        if (hasServer)
        {
            method["local"] = new JsonObject { ["steps"] = steps, ["step-size"] = rate };
            if (name == "fedfix") method["interval"] = 0.3;
            draft.Text["clients"] = new JsonObject { ["round-times"] = new JsonArray([.. times.Select(t => (JsonNode)t)]) };
        }
        else
        {
            draft.Files["g.edges"] = Graphs.File(dice, edges, isRated: false);
            draft.Text["graph"] = "g.edges";
        }
        draft.Text["method"] = method;
        draft.Text["stop"] = new JsonObject { ["time"] = time };
        draft.Text["record"] = new JsonObject { ["every"] = time, ["optimum"] = "always", ["state"] = true, ["events"] = hasEvents };

        using TempFolder temp = new();
        RunResult run = Runner.Run(Experiment.Read(draft.WriteTo(temp.Path)), new() { Folder = temp["out"], Predicts = false });
        PlainServer server = new(f, equal, times, steps, rate);
        Vector<double>[] x = name switch
        {
            "fedavg" => [server.FedAvg(time)],
            "fedfix" => [server.FedFix(time, 0.3)],
            _ when hasEvents => PlainMethods.Events(name, f, File.ReadLines(temp["out/events.csv"]), run.Summary),
            _ => PlainMethods.Rounds(name, f, edges, (int)time, run.Summary.L),
        };
        string which = draft.Text.ToJsonString();
        Vector<double>[] found = [.. File.ReadLines(temp["out/state.csv"]).Select(line => line.Split(',')).Where(cells => cells[2] == "x").Select(cells => (Vector<double>)DenseVector.OfEnumerable(cells.Skip(3).Select(Reference.Number)))];
        found.Length.ShouldBe(x.Length);
        for (int i = 0; i < x.Length; i++) (found[i] - x[i]).L2Norm().ShouldBeLessThan(1e-8 * (1 + x[i].L2Norm()), which);

        Vector<double> optimum = PlainObjective.Optimum(f, equal), mean = x.Aggregate((s, v) => s + v) / x.Length;
        double distance = x.Average(v => (v - optimum) * (v - optimum));
        double gap = PlainObjective.Sum(f, equal, mean) - PlainObjective.Sum(f, equal, optimum);
        run.Summary.MeanSquaredDistance.ShouldBe(distance, 1e-8 * (1 + distance), which);
        run.Summary.Suboptimality.ShouldBe(gap, 1e-8 * (1 + gap), which);
        run.Summary.L.ShouldBe(f.Max(node => node.L), 1e-9 * run.Summary.L, which);
    }

    private static PlainObjective Node(Draft draft, int node, string loss, int features, double l2)
    {
        // two programs agree to eight digits only where the data are of one size
        string text = Drawn.Problems.Rows(draft.Dice, loss, draft.Dice.Between(4, 9), features, odd: 0);
        draft.Files[$"shards/{node}.csv"] = text;
        Matrix<double> rows = DenseMatrix.OfRowArrays(text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1).Select(line => line.Split(',').Select(Reference.Number).ToArray()));
        Vector<double> target = rows.Column(features);
        return new(loss, rows.SubMatrix(0, rows.RowCount, 0, features), loss == "logistic" ? 2 * target - 1 : target, l2);
    }
}
