using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Hosting;
using TorchSharp;

namespace Gossip.Torch.Tests;

/// <summary>A module with BatchNorm or dropout gets peers, whose nodes keep their own statistics.</summary>
public sealed class A_module_without_a_method : NeedsLibtorch, IDisposable
{
    private const string Yaml = "problem: { loss: torch, module: normed.pt, data: rows.csv }\ngraph: complete:2";

    private readonly Lab _lab = new();

    public A_module_without_a_method()
    {
        foreach (string file in (string[])["normed.pt", "traced.pt", "mlp.pt", "recurrent.pt"])
            File.Copy(Repository.PathOf($"tests/Torch/data/{file}"), _lab[file]);
    }

    public void Dispose() => _lab.Dispose();

    [Theory]
    [InlineData("seed=1", "peers")]
    [InlineData("runtime=cluster", "peers")]
    [InlineData("problem.module=mlp.pt", "ad-psgd")]
    [InlineData("problem.module=traced.pt", "ad-psgd")]
    [InlineData("problem.module=recurrent.pt", "ad-psgd")]
    [InlineData("problem.module=rows.csv", "ad-psgd")]
    [InlineData("problem.module=missing.pt", "ad-psgd")]
    [InlineData("method.step-size=0.1", "ad-psgd")]
    [InlineData("exchange.bits=4", "ad-psgd")]
    [InlineData("purpose=predictions", "peers")]
    [InlineData("purpose=predictions;method=ad-psgd", "ad-psgd")]
    [InlineData("purpose=predictions;problem.data=row*.csv", "ad-psgd")]
    [InlineData("purpose=predictions;problem.split={ kind: dirichlet, alpha: 0.1 }", "ad-psgd")]
    [InlineData("runtime=cluster;stop.accuracy=0.9", "ad-psgd")]
    [InlineData("graph=null;clients=2", "fedavg")]
    public void Gets_peers_unless_its_file_asks_for_something_else(string changes, string method) =>
        Read(changes.Split(';')).Method.Name.ShouldBe(method);

    [Fact]
    public void Trains_its_statistics_and_leaves_a_file_that_names_the_method()
    {
        List<string> notes = [];

        Summary run = Runner.Run(Read("stop.time=300"), new() { Folder = _lab["out"], Notice = notes.Add }).Summary;

        run.Accuracy!.Value.ShouldBeGreaterThan(0.95);
        Safetensors.Read(_lab["out/model.safetensors"], [new("norm.running_var", [40])]).ShouldAllBe(variance => variance < 0.9);
        notes.ShouldContain(note => note.StartsWith("no method is given: peers"));
        Experiment.Read(_lab["out/experiment.yaml"]).Method.Name.ShouldBe("peers");
    }

    [Theory]
    [InlineData(true, "peers")]
    [InlineData(false, "ad-psgd")]
    public void Gets_peers_from_a_program_too(bool hasDropout, string method)
    {
        GossipNodeOptions options = new()
        {
            Nodes = [0, 1],
            Module = () =>
                torch.nn.Sequential(torch.nn.Linear(64, 3), hasDropout ? torch.nn.Sequential(torch.nn.Dropout()) : torch.nn.Tanh()),
        };

        ProcessPlan.Of(Read("problem.module=given"), options).Experiment.Method.Name.ShouldBe(method);
    }

    [Fact]
    public void Is_learned_without_peers_as_an_earlier_task_unless_it_names_them()
    {
        Paper.Write(_lab["first.yaml"], Yaml + "\nstop: { time: 5 }");
        Paper.Write(_lab["peers.yaml"], Yaml + "\nmethod: peers");

        Summary run = Runner.Run(Read("problem.after=first.yaml", "stop.time=5"), new() { Folder = _lab["out"] }).Summary;

        run.StopReason.ShouldBe(StopReason.Time);
        _lab.Refusal(Yaml.Replace("rows.csv", "rows.csv, after: peers.yaml")).ShouldContain("a task with another method than peers");
    }

    private Experiment Read(params string[] changes) => Experiment.Parse(Paper.Of(Yaml), _lab["experiment.yaml"], changes);
}
