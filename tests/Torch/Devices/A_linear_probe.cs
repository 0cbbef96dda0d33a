using System.Diagnostics;
using System.Globalization;
using Gossip.Experiments;
using Gossip.Experiments.Inspection;

namespace Gossip.Torch.Tests;

/// <summary>From a file of embeddings to a model on four devices, by the commands of the manual.</summary>
public sealed class A_linear_probe : OnTheStandIn
{
    [Theory]
    [InlineData(null, "ring:4", "problem.device=cuda", "dadao", "float32")]
    [InlineData(null, "ring:4", "problem.device=auto", "dadao", "float32")]
    [InlineData(null, "server:4", "problem.device=cuda", "fedavg", "float32")]
    [InlineData("ad-psgd", "ring:4", "problem.device=cuda", "ad-psgd", "float32")]
    [InlineData("lbfgs", "ring:4", "problem.device=cuda", "lbfgs", null)]
    [InlineData(null, "ring:4", "problem.device=cuda;problem.dtype=float64", "newton", "float64")]
    [InlineData(null, "ring:4", "problem.device=cpu", "newton", null)]
    public void Gets_float32_with_a_GPU_unless_it_is_a_fit(string? asked, string network, string changes, string method, string? type)
    {
        File.WriteAllLines(Lab["small.csv"], Enumerable.Range(0, 40).Select(r => $"{r % 7}.5,{r % 5}.5,{r % 2}").Prepend("a,b,y"));
        FirstExperiment first = new("small.csv", null, network, 10) { Method = asked, Changes = changes.Split(';') };

        Experiment written = Experiment.Parse(first.Text(Lab["new.yaml"], new()), Lab["new.yaml"]);

        written.Method.Name.ShouldBe(method);
        written.Problem.Type.ShouldBe(type);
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

        foreach (string command in (string[])[commands[0] + option, commands[1]])
        {
            (int code, string output, string error) = processes.Gossip(command.Split(' ')[1..]);
            code.ShouldBe(0, output + error);
        }

        // The stand-in counts all devices after the first as one.
        string[] touched = [.. processes.Counted.Values.Select(counted => counted.Touched).Where(devices => devices != "")];
        touched.ShouldBe(["0", "1", "1", "1"], ignoreOrder: true);
        double[] accuracies =
        [
            .. Ask("judge", "runs/probe/model.json").Split(' ').Select(text => double.Parse(text, CultureInfo.InvariantCulture)),
        ];
        accuracies[0].ShouldBe(accuracies[1], tolerance: 0.005);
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
