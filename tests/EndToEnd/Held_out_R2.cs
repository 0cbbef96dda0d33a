using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>The R² of held-out rows is 1 less their mean squared error over the variance of their own targets.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Held_out_R2 : IDisposable
{
    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("run", "graph: path:2\nmethod: dadao")]
    [InlineData("run", "graph: path:2\nmethod: newton")]
    [InlineData("run", "clients: 2\nmethod: fedavg")]
    [InlineData("node --nodes 0-1 --port 0", "graph: path:2\nmethod: dadao")]
    public void Stands_beside_that_of_the_training_rows(string command, string method)
    {
        (int A, int Y)[] held = [(1, 1010), (4, 1003), (6, 1019), (9, 1022)];
        _shell.Write("rows.csv", "a,y\n" + string.Concat(Enumerable.Range(0, 40).Select(k => $"{k % 9},{1000 + 2 * (k % 9) + k % 4}\n")));
        _shell.Write("held.csv", "a,y\n" + string.Concat(held.Select(row => $"{row.A},{row.Y}\n")));
        const string Problem = "data: rows.csv, test: held.csv, loss: least-squares, standardise: true, bias: true, free-intercept: true";
        _shell.Write("run.yaml", $"problem: {{ {Problem}, l2: 0.1 }}\n{method}\nstop: {{ time: 30 }}\n");

        string[] arguments = [.. command.Split(' '), "run.yaml", "--out", "out"];
        Finished run = command == "run" ? _shell.Inside(arguments) : _shell.Gossip(arguments);

        run.Code.ShouldBe(0, run.Error);
        JsonNode line = JsonNode.Parse(_shell.Read("out/model.json"))!["outputs"]![0]!;
        double mean = held.Average(row => row.Y);
        double error = held.Sum(row => Math.Pow(row.Y - (double)line["intercept"]! - row.A * (double)line["coefficients"]!["a"]!, 2));
        double r2 = 1 - error / held.Sum(row => Math.Pow(row.Y - mean, 2));
        ((double)JsonNode.Parse(_shell.Read("out/summary.json"))!["test_r2"]!).ShouldBe(r2, 1e-8);
        if (command == "run")
            run.Out.ShouldMatch(@"R² .* on the nodes' rows, \S+ on the test set");
    }
}
