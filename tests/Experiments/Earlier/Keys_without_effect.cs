using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Runs.Config.Yaml;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Tests;

/// <summary>The first release ran each of these experiments, and gave the same numbers with the key as without.</summary>
public sealed class Keys_without_effect : IDisposable
{
    private const string Stored = "folder: .\ncluster: { float32: false }\n";
    private const string Table = "problem: { data: two.csv, loss: logistic, l2: 0.01 }\nstop: { time: 3 }\n";
    private const string Graph = Table + "graph: ring:4\n";
    private const string Server = Table + "clients: 4\n";
    private const string Synthetic = "stop: { rounds: 12 }\nmethod: sea-omd\n";
    private const string Rows = "problem: { stream: { file: two.csv, loss: logistic } }\nstop: { rounds: 12 }\n";
    private const string Quadratic = "problem: { data: centres.csv, loss: quadratic }\nstop: { time: 3 }\ngraph: path:2\n";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-").FullName;

    public Keys_without_effect()
    {
        string table = Repository.Data("releases", "ca0e37a", "data", "two.csv");
        Directory.CreateDirectory(Path.Combine(_folder, "nodes"));
        foreach (string copy in (string[])["two.csv", "nodes/0.csv", "nodes/1.csv"])
            File.Copy(table, Path.Combine(_folder, copy));
        File.WriteAllText(Path.Combine(_folder, "centres.csv"), "a,c\n1,0\n2,1\n");
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(Synthetic, "problem.standardise=true")]
    [InlineData(Synthetic, "problem.bias=true")]
    [InlineData(Synthetic, "problem.scale=2")]
    [InlineData(Synthetic, "problem.label-column=y")]
    [InlineData(Synthetic, "problem.split={ kind: iid, alpha: 0.5 }")]
    [InlineData(Synthetic, "problem.stream.par=2")]
    [InlineData(Synthetic, "record.events=true")]
    [InlineData(Synthetic, "record.optimum=never")]
    [InlineData(Synthetic, "record.predictions=true")]
    [InlineData(Synthetic, "record.comparators=2")]
    [InlineData(Rows + "method: sea-omd", "problem.split=sorted")]
    [InlineData(Rows + "method: { name: ogd }", "method.smoothness=2")]
    [InlineData(Rows + "method: { name: adagrad }", "method.gradient-bound=2")]
    [InlineData(Rows + "method: { name: sea-omd, rate: 0.1 }", "method.diameter=2")]
    [InlineData(Rows + "method: { name: sea-omd, rate: 0.1 }", "method.curvature=strongly-convex", "method.strong-convexity=0.1")]
    [InlineData(Rows + "method: { name: sea-omd, optimism: none }", "method.optimism=hint")]
    [InlineData(Graph, "problem.classes=2")]
    [InlineData(Graph, "problem.split.alpha=2")]
    [InlineData(Graph, "nodes.times=log-normal", "nodes.sigma=0.2")]
    [InlineData(Graph, "nodes.away.for=2")]
    [InlineData(Graph + "method: ad-psgd", "start=gradient")]
    [InlineData(Graph + "method: gossip", "problem.batch=4", "problem.mu=0.01", "problem.l=50", "nodes.speed={ 0: 0.5 }")]
    [InlineData(Graph + "method: chebyshev-gossip", "nodes.away.share=0.1", "nodes.times=exponential")]
    [InlineData("problem: { data: nodes, loss: logistic, l2: 0.01 }\nstop: { time: 3 }\ngraph: path:2", "problem.split=sorted")]
    [InlineData(Quadratic, "problem.split={ kind: iid, alpha: 0.5 }", "problem.l2=0.1", "problem.standardise=true")]
    [InlineData(Server + "method: { name: fedavg, local: { batch: 4 } }", "problem.batch=2")]
    [InlineData(Server + "method: { name: fedavg, server: { kind: sea-omd, diameter: 2, gradient-bound: 2 } }", "method.server-rate=1")]
    public void Are_dropped_from_a_stored_file_and_refused_in_any_other(string file, params string[] changes)
    {
        YamlMappingNode keys = (YamlMappingNode)Document.Load(file, "a file");
        foreach (string[] change in changes.Select(change => change.Split('=', 2)))
            Put(keys, change[0].Split('.'), Document.Load(change[1], "a change"));
        string today = YamlText.Of(Document.Parse(Stored + YamlText.Of(keys), "a file").Given);

        Experiment stored = Read(Stored + YamlText.Of(keys));

        Run(stored).ShouldBe(Run(Read(Stored + file)));
        Read(stored.ResolvedFor(_folder)).Settings().ShouldBe(stored.Settings());
        Should.Throw<InputException>(() => Read(today));

        static void Put(YamlMappingNode section, string[] path, YamlNode value)
        {
            if (path.Length > 1)
                section.Children.TryAdd(path[0], new YamlMappingNode());
            if (path.Length > 1)
                Put((YamlMappingNode)section[path[0]], path[1..], value);
            else
                section.Children[path[0]] = value;
        }
    }

    [Fact]
    public void Include_the_classes_of_a_live_regression() =>
        Read(Stored + "problem: { stream: { input: stdin, loss: least-squares, features: 2, classes: 3 } }\nmethod: adagrad")
            .Settings()
            .Keys.ShouldNotContain("problem.stream.classes");

    [Fact]
    public void Are_refused_as_a_change_of_a_stored_file() =>
        Should.Throw<InputException>(() => Read(Stored + Graph, "problem.classes=2")).Message.ShouldContain("problem.classes");

    [Theory]
    [InlineData(Graph, "method.diameter=2")]
    [InlineData(Graph + "method: extra", "start=gradient")]
    [InlineData(Synthetic, "problem.l2=0.1")]
    [InlineData(Synthetic, "problem.columns=a")]
    public void Are_refused_where_no_release_accepted_them(string file, string change) =>
        Should.Throw<InputException>(() => Read(file, change));

    private Experiment Read(string file, params string[] changes) => Experiment.Parse(file, Path.Combine(_folder, "run.yaml"), changes);

    private string Run(Experiment experiment) =>
        Runner.Run(experiment, new() { Folder = Path.Combine(_folder, "out"), Predicts = false }).Summary.Digest;
}
