using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Config;
using Gossip.Runs.Families.Fits;
using Gossip.Runs.Families.InCluster;
using ParquetSharp;

namespace Gossip.Torch.Tests;

/// <summary>A member of a pool builds its nodes anew for each assignment. Those that stay keep their rows, also on their card.</summary>
public sealed class Nodes_that_stay : OnTheStandIn
{
    private const int Rows = 8200;
    private const int Width = 64;
    private const string Linear = "problem: { data: rows.parquet, test: 0.2, loss: softmax, l2: 1, standardise: true, bias: true, ";
    private const string Whitened = Linear + "whiten: true, ";
    private const string Dadao = "graph: ring:8\nmethod: { name: dadao, constants: adaptive }";
    private const string Mlp = "problem: { data: rows.parquet, test: 0.2, loss: torch, model: mlp, hidden: [8], ";

    private readonly KeptParts _kept = new();

    [FullTheory]
    [InlineData(Whitened + "device: round-robin }\n" + Dadao)]
    [InlineData(Whitened + "device: cpu }\n" + Dadao)]
    [InlineData(Whitened + "device: round-robin }\nclients: { count: 8, weights: samples }\nmethod: async-fedavg")]
    [InlineData(Linear + "device: round-robin }\ngraph: ring:8\nmethod: lbfgs")]
    [InlineData(Linear + "device: cpu }\ngraph: ring:8\nmethod: lbfgs")]
    [InlineData(Mlp + "device: round-robin }\ngraph: ring:8\nmethod: { name: ad-psgd, step-size: 0.1 }")]
    public void Are_neither_read_nor_uploaded_again_and_answer_like_new_ones(string yaml)
    {
        WriteRows();
        StandIn.LeaveRoom(1L << 50);
        (long, long) empty = Held();
        double[] ofFour = Play(yaml, "0,1,2,5", KeptParts.None).Answers;
        double[] ofTwo = Play(yaml, "0,5", KeptParts.None).Answers;
        Play(yaml, "0,1", _kept);
        (long First, long Second) withTwo = Held();

        Play(yaml, "0,1,2,5", _kept).Answers.ShouldBe(ofFour);
        File.WriteAllText(Lab["rows.parquet"], "");
        (double[] answers, long uploads) = Play(yaml, "0,5", _kept);

        answers.ShouldBe(ofTwo);
        uploads.ShouldBe(0);
        (Held().First + Held().Second).ShouldBeLessThanOrEqualTo(withTwo.First + withTwo.Second);
        _kept.Clear();
        Held().ShouldBe(empty);
    }

    [FullFact]
    public void Refuse_a_file_that_has_changed_when_they_load_a_further_node()
    {
        const string Yaml = Whitened + "device: cpu }\n" + Dadao;
        WriteRows();
        Play(Yaml, "0", _kept);

        WriteRows(seed: 2);

        Should.Throw<InputException>(() => Play(Yaml, "0,1", _kept)).Message.ShouldContain("other rows than when the run began");
    }

    private static (long First, long Second) Held() => (StandIn.Counters.HeldFirst, StandIn.Counters.HeldSecond);

    /// <summary>Builds some nodes and gives them up. Returns their gradients, and how often rows were uploaded for them.</summary>
    private (double[] Answers, long Uploads) Play(string yaml, string nodes, KeptParts kept)
    {
        if (!kept.IsNone)
            kept.KeepFor(NodeList.Parse(nodes, 8, "--nodes", null));
        NodeSetup setup = NodeSetup.Of(Experiment.Parse(Paper.Of(yaml), Lab["run.yaml"]) with { Kept = kept }, nodes, "--nodes");
        double[] answers = [];
        Counters work = StandIn.Count(large: Rows / 16 * Width * sizeof(float), () => answers = AnswersOf(setup));
        setup.Release();
        return (answers, work.Uploads);
    }

    private static double[] AnswersOf(NodeSetup setup)
    {
        if (setup.InLobby is FitSetup fit)
        {
            SumRequest request = new([.. Enumerable.Repeat(0.01, fit.Dimension)], Wanted.Gradient);
            return FitParts.Total(fit.Parts.Answers(request, threads: 1));
        }
        Problem problem = setup.Model!.Problem!;
        double[] x = Padding.Copy([.. Enumerable.Repeat(0.01, problem.Dimension)]);
        return [.. problem.Objectives.Append(problem.TestRows!).SelectMany(rows => Made.Gradient(rows, x))];
    }

    private void WriteRows(int seed = 1)
    {
        Random random = new(seed);
        using ParquetFileWriter file = new(Lab["rows.parquet"], [new Column<float[]>("e"), new Column<int>("label")]);
        using RowGroupWriter group = file.AppendRowGroup();
        using (LogicalColumnWriter<float[]> lists = group.NextColumn().LogicalWriter<float[]>())
            lists.WriteBatch([.. Enumerable.Range(0, Rows).Select(_ => Enumerable.Range(0, Width).Select(Number).ToArray())]);
        using (LogicalColumnWriter<int> labels = group.NextColumn().LogicalWriter<int>())
            labels.WriteBatch([.. Enumerable.Range(0, Rows).Select(row => row % 3)]);
        file.Close();

        float Number(int column) => column + random.NextSingle();
    }
}
