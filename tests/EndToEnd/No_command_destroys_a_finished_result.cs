using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Runs.Running;

namespace Gossip.EndToEnd.Tests;

[Collection(nameof(InsideThisProcess))]
public sealed class No_command_destroys_a_finished_result : IDisposable
{
    private readonly Shell _shell = new();

    public No_command_destroys_a_finished_result()
    {
        _shell.Write(
            "rows.csv",
            "a,b,y\n" + string.Concat(Enumerable.Range(1, 40).Select(k => $"{k % 9},{k * k % 7},{3 * (k % 9) + k % 5}\n"))
        );
        _shell.Write("run.yaml", "{ problem: { data: rows.csv, loss: least-squares, l2: 0.1 }, graph: 'ring:4', stop: { time: 9 } }");
        _shell.Write("sweep.yaml", "{ experiment: run.yaml, sweep: { problem.l2: [0.1, 1] }, seeds: 1 }");
    }

    public void Dispose() => _shell.Dispose();

    [Theory]
    [InlineData("--set problem.l2=1", 0), InlineData("--set method={name:_dgd,step-size:_1e5}", 1)]
    [InlineData("--set method={name:_dgd,step-size:_1e5} --replace", 1)]
    public void Another_run_moves_it_aside_whole_and_says_so(string change, int code)
    {
        Do("run run.yaml --out out");
        Dictionary<string, string> first = Results("out");

        Do($"run run.yaml --out out {change}", code).Error.ShouldContain($"kept in {Path.Combine("out", "earlier")}");

        Results("out/earlier").ShouldBe(first);
        Do("replay out/earlier");
    }

    [Theory]
    [InlineData("run run.yaml"), InlineData("run run.yaml --set method=newton --set record.formats=[csv,parquet,tensorboard]")]
    [InlineData("sweep sweep.yaml --fresh"), InlineData("export --results first")]
    public void A_command_that_repeats_it_keeps_no_copy(string command)
    {
        Do("run run.yaml --out first");
        Do($"{command} --out out");
        Do($"{command} --out out").Error.ShouldNotContain("earlier");
        Directory.Exists(_shell["out/earlier"]).ShouldBeFalse();
    }

    [Fact]
    public void The_same_keys_on_other_rows_repeat_nothing()
    {
        Do("run run.yaml --out out");
        string first = _shell.Read("out/model.json");
        File.AppendAllText(_shell["rows.csv"], "1,1,1\n");
        Do("run run.yaml --out out");
        _shell.Read("out/earlier/model.json").ShouldBe(first);
    }

    [Theory]
    [InlineData("run run.yaml", "problem.l2=1"), InlineData("sweep sweep.yaml", "seeds=2")]
    public void An_option_replaces_it(string command, string change)
    {
        Do($"{command} --out out");
        Do($"{command} --out out --replace --set {change}").Error.ShouldNotContain("earlier");
        Directory.Exists(_shell["out/earlier"]).ShouldBeFalse();
    }

    [Fact]
    public void A_fresh_sweep_moves_another_aside_where_it_still_opens()
    {
        Do("sweep sweep.yaml --out out");
        string first = _shell.Read("out/results.csv");
        Do("sweep sweep.yaml --out out --fresh --set seeds=2").Error.ShouldContain("earlier");

        Do("sweep --resume out/earlier").Error.ShouldContain("2 of 2 cells were already done");
        _shell.Read("out/earlier/results.csv").ShouldBe(first);
    }

    [Fact]
    public void An_export_moves_it_aside()
    {
        Do("run run.yaml --out out");
        Do("run run.yaml --out other --set problem.l2=1");
        string first = _shell.Read("out/model.json");

        Do("export --results other --out out").Error.ShouldContain("earlier");

        _shell.Read("out/earlier/model.json").ShouldBe(first);
        _shell.Read("out/model.json").ShouldBe(_shell.Read("other/model.json"));
    }

    [FullFact]
    public void A_pool_keeps_other_commands_out_of_its_folders()
    {
        Do("run run.yaml --out other");
        _shell
            .Gossip("node", "run.yaml", "--nodes", "any", "--set", "method=newton", "--checkpoint", "kept", "--out", "pool")
            .Code.ShouldBe(0);
        string[] commands =
        [
            "run run.yaml --out pool",
            "run run.yaml --out kept",
            "run run.yaml --out pool --replace",
            "sweep sweep.yaml --out pool",
            "cluster run.yaml --out pool",
            "cluster run.yaml --out new --checkpoint kept",
            "node run.yaml --nodes 0-3 --out pool",
            "node run.yaml --nodes 0-3 --out new --checkpoint kept",
            "export --results other --out pool",
            "worth pool",
            "plot other --out pool/convergence.svg",
        ];
        Dictionary<string, string> result = Results("pool");
        foreach (string command in commands)
            _shell.ShouldRefuse("a folder of a pool", _shell.Gossip, command.Split(' '));
        Results("pool").ShouldBe(result);
    }

    /// <summary>A copy of the folder is what <c>kill -9</c> would leave at that moment.</summary>
    [Fact]
    public void A_long_run_saves_checkpoints_unasked()
    {
        Experiment experiment = Experiment.Read(_shell["run.yaml"], ["stop={time: 1e9}"]);
        using CancellationTokenSource stop = new(Effort.Patience(60));
        RunOptions options = new()
        {
            Folder = _shell["out"],
            CheckpointPause = TimeSpan.FromMilliseconds(50),
            Progress = _ => CopyOnceSaved(),
            Stop = stop.Token,
        };
        Runner.Run(experiment, options);

        Checkpoint.Load(new(_shell["killed"])).Seconds.ShouldBeGreaterThan(0);
        new RunOptions { Folder = "" }.CheckpointPause.ShouldBe(TimeSpan.FromMinutes(1));

        void CopyOnceSaved()
        {
            if (stop.IsCancellationRequested || !File.Exists(_shell["out/checkpoint.bin"]))
                return;
            Directory.CreateDirectory(_shell["killed"]);
            File.Copy(_shell["out/checkpoint.bin"], _shell["killed/checkpoint.bin"]);
            stop.Cancel();
        }
    }

    private Finished Do(string command, int code = 0)
    {
        Finished finished = _shell.Inside([.. command.Split(' ').Select(word => word.Replace('_', ' '))]);
        finished.Code.ShouldBe(code, finished.Error);
        return finished;
    }

    /// <summary>The texts of a folder's files, but for the experiment, whose paths begin at its folder.</summary>
    private Dictionary<string, string> Results(string folder) =>
        Directory
            .GetFiles(_shell[folder])
            .Where(file => Path.GetFileName(file) != "experiment.yaml")
            .Order()
            .ToDictionary(file => Path.GetFileName(file), File.ReadAllText);
}
