using System.Text.Json.Nodes;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;

namespace Gossip.EndToEnd.Tests;

/// <summary>What the commands make of sites' files, and of the runs that were stored with earlier rules of reading.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Files_as_people_save_them : IDisposable
{
    private const string Server = "method: fedavg\nstop: { error: 1.0e-14, rounds: 500 }\n";
    private const string Sites = "problem: { data: sites, loss: least-squares }\n";
    private readonly Shell _shell = new();

    public Files_as_people_save_them()
    {
        Directory.CreateDirectory(_shell["sites"]);
        _shell.Write("sites/site-10.csv", "a,price\n1,10\n");
        _shell.Write("sites/site-2.csv", "a,price\n1,2\n");
    }

    public void Dispose() => _shell.Dispose();

    [Fact]
    public void Weights_name_sites_and_the_run_names_its_target()
    {
        Finished run = Run(Sites + Server + "clients: { weights: { site-10: 0.75, site-2: 0.25 } }");
        Coefficient().ShouldBe(0.75 * 10 + 0.25 * 2, 1e-5);
        run.Out.ShouldContain("target column   price");
        Run(Sites + Server + "clients: { weights: { site-1: 0.75, site-2: 0.25 } }")
            .Error.ShouldContain("found site 'site-1', expected one of site-2, site-10");
    }

    [Theory]
    [InlineData(
        "method: async-fedavg\nclients: { round-times: { site-10: 3, site-2: 1 } }",
        "method: async-fedavg\nclients: { round-times: [1, 3] }"
    )]
    [InlineData(
        "method: async-fedavg\nclients: { round-times: named.csv }",
        "method: async-fedavg\nclients: { round-times: numbered.csv }"
    )]
    [InlineData("graph: path:2\nnodes: { speed: { site-10: 0.5 } }", "graph: path:2\nnodes: { speed: [1, 0.5] }")]
    public void Times_and_speeds_name_sites(string named, string numbered)
    {
        _shell.Write("named.csv", "site,time\nsite-10,3\nsite-2,1\n");
        _shell.Write("numbered.csv", "1,3\n0,1\n");
        Digest(named).ShouldBe(Digest(numbered));

        string Digest(string keys)
        {
            Run($"{Sites}stop: {{ time: 10 }}\n{keys}").Code.ShouldBe(0);
            return (string)JsonNode.Parse(_shell.Read("o/summary.json"))!["digest"]!;
        }
    }

    [Fact]
    public void The_file_of_each_node_is_shown() =>
        _shell.Inside("data", "sites").Out.ShouldMatch(@"0 +site-2\.csv +1 .*\n1 +site-10\.csv +1");

    [Fact]
    public void A_guarded_text_is_announced_and_can_be_had_plain()
    {
        _shell.Write("t.csv", "a,y\n1,+ve\n-1,-ve\n");
        Run("problem: { data: t.csv, loss: logistic, l2: 0.1 }\nclients: 1\n" + Server);

        _shell.Inside("score", "o", "t.csv", "--out", "p.csv").Error.ShouldContain("+ve and similar texts got an apostrophe");
        _shell.Read("p.csv").ShouldContain("\n\"'+ve\",");
        _shell.Inside("score", "o", "t.csv", "--out", "p.csv", "--plain-text").Error.ShouldNotContain("apostrophe");
        _shell.Read("p.csv").ShouldContain("\n+ve,");
    }

    [Fact]
    public void Each_user_of_LEAF_is_a_client()
    {
        _shell.Write("train.json", """{"users":["u","v"],"user_data":{"u":{"x":[[1],[1]],"y":[2,2]},"v":{"x":[[1]],"y":[6]}}}""");
        Run("problem: { data: train.json, loss: least-squares }\n" + Server);
        Coefficient().ShouldBe(4, 1e-5);
    }

    [Fact]
    public void A_model_knows_None_as_a_category_in_new_rows()
    {
        _shell.Write("t.csv", "pain,y\nMild,1\nNone,5\nMild,1\nNone,5\n");
        _shell.Write("new.csv", "pain\nNone\n");
        Run("problem: { data: t.csv, loss: least-squares }\nclients: 1\n" + Server);
        _shell.Inside("score", "o", "new.csv", "--out", "p.csv").Code.ShouldBe(0);
        _shell.Inside("score", "o", "new.csv", "--out", "new.csv").Code.ShouldBe(2);
        _shell.Inside("score", "o", "new.csv", "--out", "o/model.json").Code.ShouldBe(2);
        _shell.Inside("score", "o", "new.csv", "--out", "p.csv").Code.ShouldBe(0);
        double.Parse(_shell.Read("p.csv").Split('\n')[1], System.Globalization.CultureInfo.InvariantCulture).ShouldBe(5, 1e-5);
    }

    [Fact]
    public void A_default_domain_that_holds_the_model_back_is_named()
    {
        _shell.Write("t.csv", "a,y\n1,40\n1,40\n1,40\n");
        const string Stream = "problem: { stream: { file: t.csv, loss: least-squares } }\n";
        Run(Stream + "method: ogd").Error.ShouldContain("the edge of the default domain, a ball of radius 1");
        Run(Stream + "method: { name: ogd, domain: { ball: 1 } }").Error.ShouldNotContain("default domain");
    }

    [Fact]
    public void Outputs_hold_no_absolute_path()
    {
        _shell.Write("net.edges", "0 1 2\n");
        Run(Sites + "graph: net.edges\nedge-rates: optimal\nstop: { time: 2 }").Code.ShouldBe(0);
        _shell.Inside("graph", "net.edges", "--svg", "o/graph.svg").Code.ShouldBe(0);
        Directory.GetFiles(_shell["o"]).Where(file => File.ReadAllText(file).Contains(_shell.Folder)).ShouldBeEmpty();
    }

    [Fact]
    public void A_run_of_absolute_paths_stores_none_and_is_resumed_and_replayed_after_a_move()
    {
        string rows = _shell[_shell.Write("one/rows.csv", "a,y\n1,2\n2,3\n3,5\n4,6\n")];
        string file = _shell.Write(
            "one/run.yaml",
            "problem: { loss: least-squares, l2: 1 }\ngraph: path:2\nstop: { time: 2000000 }\nrecord: { every: 10000 }"
        );
        Experiment experiment = Experiment.Read(_shell[file], [$"problem.data={rows}", $"problem.test={rows}"]);
        using CancellationTokenSource stop = new();
        RunOptions interrupted = new()
        {
            Folder = _shell["one/o"],
            Stop = stop.Token,
            Progress = _ => stop.Cancel(),
        };
        Runner.Run(experiment, interrupted).Summary.StopReason.ShouldBe(StopReason.Interrupted);
        Directory.GetFiles(_shell["one/o"]).Where(each => File.ReadAllText(each).Contains(_shell.Folder)).ShouldBeEmpty();
        // the processes of a cluster read the stored file, and have to agree with whoever wrote it
        Experiment.Read(_shell["one/o/experiment.yaml"]).Settings().ShouldBe(experiment.Settings());

        Directory.Move(_shell["one"], _shell["two"]);

        _shell.Inside("run", "--resume", "two/o").Code.ShouldBe(0);
        _shell.Inside("replay", "two/o").Code.ShouldBe(0);
    }

    [Fact]
    public void Rows_that_would_fill_the_disk_are_refused()
    {
        Finished run = Run(Sites + "graph: path:2\nrecord: { every: 1e-9 }");
        run.Code.ShouldBe(2);
        run.Error.ShouldContain("record.every: found '1e-9', expected at least 1E-05");
    }

    [Fact]
    public void Escape_sequences_do_not_reach_the_terminal()
    {
        _shell.Write("t.csv", "a\u001b[2J,y\n\u001b[31mred,1\nblue,2\n");
        Finished shown = _shell.Gossip("data", "t.csv");
        (shown.Out + shown.Error).ShouldNotContain('\u001b');
        shown.Out.ShouldContain(@"a\x1b[2J");
    }

    private Finished Run(string experiment) => _shell.Inside("run", _shell.Write("run.yaml", experiment), "--out", "o");

    private double Coefficient() =>
        (double)JsonNode.Parse(_shell.Read("o/model.json"))!["outputs"]![0]!["coefficients"]!.AsObject().First().Value!;
}
