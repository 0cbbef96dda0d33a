using System.Diagnostics;
using Gossip.Experiments.Running;
using Gossip.Runs.Inputs;
using Gossip.Runs.Running;
using Gossip.Topology;

namespace Gossip.Experiments.Tests;

public sealed class A_graph_in_every_format : IDisposable
{
    /// <summary>The path 2 - 0 - 1, as NetworkX numbers it in GML.</summary>
    private const string Shuffled = """
        graph [ node [ id 0 label "2" ] node [ id 1 label "0" ] node [ id 2 label "1" ]
        edge [ source 0 target 1 ] edge [ source 1 target 2 ] ]
        """;

    private readonly Bench _bench = new("problem: { data: rows.csv, loss: least-squares, l2: 0.1, split: sorted }\nstop: { time: 5 }");

    public A_graph_in_every_format() => _bench.Write("rows.csv", "x,y\n1,0\n2,1\n1,10\n3,11\n1,20\n2,25");

    public void Dispose() => _bench.Dispose();

    /// <summary>The 24 seeds combine four kinds of names, cells with and without units, and three kinds of gaps.</summary>
    [Fact]
    public void Gives_the_same_run_as_NetworkX_writes_it()
    {
        const int Seeds = 24;
        string script = Repository.PathOf("tests/Experiments/networkx_files.py");
        using Process python = Process.Start(Python.With("networkx", "pandas"), [script, _bench[""], $"{Seeds}"]);
        python.WaitForExit();
        python.ExitCode.ShouldBe(0);
        for (int seed = 0; seed < Seeds; seed++)
        {
            string[] nodes = File.ReadAllLines(_bench[$"{seed}/nodes.txt"]);
            string[] paths = Directory.GetFiles(_bench[$"{seed}/graphs"]);
            paths.Length.ShouldBe(11);
            Dictionary<(bool, bool), Summary> firsts = [];
            foreach (string path in paths)
            {
                string kept = Path.GetFileName(path).Split('.')[0];
                GraphFile file = GraphFile.Read(path, new(Weight: kept == "latency" ? LinkWeight.Latency : null));
                // A list of edges has no order of nodes, so rows find named nodes by their names.
                bool goesByName = !int.TryParse(nodes[0], out _) && path.Contains(".edges", StringComparison.Ordinal);
                Enumerable.Range(0, file.Graph.Nodes).Select(file.Graph.NameOf).ShouldBe(nodes, ignoreOrder: goesByName, path);
                CheckLinks(file, kept, File.ReadAllLines(_bench[$"{seed}/links.tsv"]), path);
                Summary run = Run(seed, path, kept, goesByName);
                if (!firsts.TryGetValue((goesByName, kept == "all"), out Summary? first))
                    firsts[(goesByName, kept == "all")] = first = Run(
                        seed,
                        _bench[$"{seed}/graphs/all.graphml"],
                        kept == "all" ? kept : "none",
                        goesByName
                    );
                run.Error.ShouldBe(first.Error, 1e-12, path);
                if (kept == "all")
                    run.SimulatedTime!.Value.ShouldBe(first.SimulatedTime!.Value, 1e-9, path);
            }
        }
    }

    [Fact]
    public void Has_its_nodes_in_the_order_of_their_numbers()
    {
        _bench.Write("net.gml", Shuffled);
        _bench.Write("now.edges", "2 0\n0 1");
        _bench.Run("graph=net.gml").Error.ShouldBe(_bench.Run("graph=now.edges").Error);
        Notes("graph=net.gml").ShouldContain("ascending order of their labels");
    }

    [Theory]
    [InlineData("method=dadao")]
    [InlineData("method=dadao", "edge-rates=uniform")]
    [InlineData("method=ad-psgd")]
    [InlineData("method=dgd")]
    [InlineData("method=extra")]
    [InlineData("method=gradient-tracking")]
    [InlineData("method=msda")]
    [InlineData("method=adom-plus")]
    [InlineData("method=fedavg")]
    [InlineData("method=newton")]
    public void Is_said_to_have_rates_only_where_they_change_the_run(params string[] changes)
    {
        _bench.Write("one.edges", "0 1 3\n1 2 4");
        _bench.Write("other.edges", "0 1 9\n1 2 3");
        bool areUsed = _bench.Run([.. changes, "graph=one.edges"]).Loss != _bench.Run([.. changes, "graph=other.edges"]).Loss;
        string notes = Notes([.. changes, "graph=one.edges"]);
        notes.Contains("read as rates").ShouldBe(areUsed);
        notes.Contains("are not used").ShouldBe(!areUsed);
    }

    private static void CheckLinks(GraphFile file, string kept, string[] lines, string path)
    {
        string[][] links = [.. lines.Select(line => line.Split('\t'))];
        double fastest = links.Max(link => Reference.Number(link[3]));
        file.Graph.Edges.Length.ShouldBe(links.Length, path);
        file.Graph.Places.ShouldBeEmpty(path);
        foreach (string[] link in links)
        {
            int edge = file.Graph.IndexOf(file.Graph.Find(link[0]), file.Graph.Find(link[1]));
            edge.ShouldBeGreaterThanOrEqualTo(0, path);
            if (kept != "none")
                file.Milliseconds().ShouldNotBeNull(path)[edge].ShouldBe(Reference.Number(link[2]), 1e-9, path);
            if (kept == "all")
                file.Costs.ShouldNotBeNull(path)[edge].ShouldBe(fastest / Reference.Number(link[3]), 1e-9, path);
        }
    }

    /// <summary>Random clocks follow the numbers of the nodes, so a run by name takes a method in rounds.</summary>
    private Summary Run(int seed, string path, string kept, bool goesByName)
    {
        string[] rows = goesByName ? ["method=extra", "problem.split=null", "problem.client-column=site"] : ["problem.drop=site"];
        string[] links = kept switch
        {
            "all" => ["links={ latencies: graph, gradient-ms: 20 }"],
            "latency" => ["graph.weight=latency"],
            _ => [],
        };
        using Setup setup = Setup.Of(
            _bench.Read([$"problem.data={seed}/rows.csv", $"graph.spec={path}", .. rows, .. links]),
            new() { Predicts = false }
        );
        using Session session = new(setup);
        CancellationToken stop = TestContext.Current.CancellationToken;
        return Summaries.Of(setup, session.Outcome(session.Run(stop)), "", stop);
    }

    private string Notes(params string[] changes) => string.Join('\n', Networks.Graphs(_bench.Read(changes))[0].Notes);
}
