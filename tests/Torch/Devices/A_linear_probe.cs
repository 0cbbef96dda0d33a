using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;
using ParquetSharp;

namespace Gossip.Torch.Tests;

/// <summary>From a file of embeddings to a model on four devices, by the commands of the manual.</summary>
public sealed class A_linear_probe : OnTheStandIn
{
    [Theory]
    [InlineData(null, "ring:4", "problem.device=cuda", "dadao", "float32")]
    [InlineData(null, "ring:4", "problem.device=auto", "dadao", "float32")]
    [InlineData(null, "server:4", "problem.device=cuda", "async-fedavg", "float32")]
    [InlineData("ad-psgd", "ring:4", "problem.device=cuda", "ad-psgd", "float32")]
    [InlineData("lbfgs", "ring:4", "problem.device=cuda", "lbfgs", null)]
    [InlineData(null, "ring:4", "problem.device=cuda;problem.dtype=float64", "dadao", "float64")]
    [InlineData(null, "", "problem.device=cpu", "newton", null)]
    public void Gets_float32_with_a_GPU_unless_it_is_a_fit(string? asked, string network, string changes, string method, string? type)
    {
        File.WriteAllLines(Lab["small.csv"], Enumerable.Range(0, 40).Select(r => $"{r % 7}.5,{r % 5}.5,{r % 2}").Prepend("a,b,y"));
        FirstExperiment first = new("small.csv", null, network, 10) { Method = asked, Changes = changes.Split(';') };

        Experiment written = Experiment.Parse(first.Text(Lab["new.yaml"], new()), Lab["new.yaml"]);

        written.Method.Name.ShouldBe(method);
        written.Problem.Type.ShouldBe(type);
    }

    [Theory]
    [InlineData(3, "cpu", "1.0e-9")]
    [InlineData(40, "cuda", "1.0e-6")]
    public void Gets_a_goal_that_its_precision_can_reach(int classes, string device, string goal)
    {
        IEnumerable<string> rows = File.ReadLines(Lab["rows.csv"]).Select((row, r) => $"{row[..row.LastIndexOf(',')]},c{r % classes}");
        File.WriteAllLines(Lab["named.csv"], rows.Prepend(string.Join(',', Enumerable.Range(0, 64).Select(k => $"x{k}")) + ",y"));
        FirstExperiment first = new("named.csv", "y", "ring:4", 10) { Method = "dadao", Changes = [$"problem.device={device}"] };

        first.Text(Lab["new.yaml"], new()).ShouldContain($"excess-loss: {goal}");
    }

    [Theory]
    [LongData("")]
    [LongData(" --method lbfgs")]
    public void Of_768_features_and_1000_classes_has_the_accuracy_of_scikit_learn(string option)
    {
        string python = Python.With("numpy", "pyarrow", "sklearn");
        string Ask(params string[] task) => Output(python, [Repository.PathOf("tests/Torch/data/probe.py"), .. task]);
        Processes processes = new(Lab);
        processes.Variables["STANDIN_DEVICES"] = "4";
        string section = File.ReadAllText(Repository.PathOf("docs/how-to/use-gpus.md")).Split("## Embeddings")[1];
        string[] commands = section.Split("```sh\n")[1].Split('\n')[..2];
        Ask("write");

        Run(commands[0] + option);
        int[] earlier = [.. processes.Counted.Keys];
        Run(commands[1]);

        double[] accuracies =
        [
            .. Ask("judge", "runs/probe/model.json").Split(' ').Select(text => double.Parse(text, CultureInfo.InvariantCulture)),
        ];
        TestContext.Current.TestOutputHelper!.WriteLine($"accuracies: {accuracies[0]}, and {accuracies[1]} by scikit-learn");
        accuracies[0].ShouldBe(accuracies[1], tolerance: 0.005);
        // The stand-in counts all devices after the first as one.
        IEnumerable<string> touched = processes.Counted.ExceptBy(earlier, each => each.Key).Select(each => each.Value.Touched);
        touched.Where(devices => devices != "").ShouldBe(["0", "1", "1", "1"], ignoreOrder: true);

        void Run(string command)
        {
            (int code, string output, string error) = processes.Gossip(command.Split(' ')[1..]);
            code.ShouldBe(0, output + error);
        }
    }

    /// <summary>The rows stay in their file. The devices sum the Gram matrix, and score the models for the launcher.</summary>
    [FullFact]
    public void Has_the_scores_of_the_host_on_a_cluster()
    {
        Random random = new(1);
        using (ParquetFileWriter file = new(Lab["rows.parquet"], [new Column<float[]>("e"), new Column<int>("label")]))
        {
            using RowGroupWriter group = file.AppendRowGroup();
            using (LogicalColumnWriter<float[]> lists = group.NextColumn().LogicalWriter<float[]>())
                lists.WriteBatch([.. Enumerable.Range(0, 8200).Select(Embedding)]);
            using (LogicalColumnWriter<int> labels = group.NextColumn().LogicalWriter<int>())
                labels.WriteBatch([.. Enumerable.Range(0, 8200).Select(row => row % 3)]);
            file.Close();
        }
        const string Probe = """
            problem: { data: rows.parquet, test: 0.2, loss: softmax, l2: 0.001, standardise: true, bias: true, whiten: true }
            graph: complete:2
            method: { name: dadao, constants: auto }
            stop: { excess-loss: 1.0e-6, time: 2000 }
            record: { optimum: never }
            """;
        File.WriteAllText(Lab["probe.yaml"], Probe);
        Processes processes = new(Lab);

        JsonNode ofHost = SummaryOf("run probe.yaml --out host --set problem.missing=median");
        JsonNode ofCluster = SummaryOf("cluster probe.yaml --out cluster --processes 2 --set problem.device=cuda");

        foreach (string measure in (string[])["loss", "test_loss", "accuracy", "test_accuracy"])
            ((double)ofCluster[measure]!).ShouldBe((double)ofHost[measure]!, measure == "loss" ? 1e-5 : 2e-3, measure);
        ofCluster["confusion_matrix"]!.AsArray().Sum(row => row!.AsArray().Sum(count => (int)count!)).ShouldBe(1640);

        float[] Embedding(int row) => [.. Enumerable.Range(0, 64).Select(k => k + random.NextSingle() + (k % 3 == row % 3 ? 0.05f : 0))];

        JsonNode SummaryOf(string command)
        {
            (int code, string output, string error) = processes.Gossip(command.Split(' '));
            code.ShouldBe(0, output + error);
            return JsonNode.Parse(File.ReadAllText(Lab[$"{command.Split(' ')[3]}/summary.json"]))!;
        }
    }

    private string Output(string program, string[] arguments)
    {
        ProcessStartInfo start = new(program, arguments) { WorkingDirectory = Lab.Folder, RedirectStandardOutput = true };
        using Process process = Process.Start(start)!;
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        process.ExitCode.ShouldBe(0);
        return output;
    }
}
