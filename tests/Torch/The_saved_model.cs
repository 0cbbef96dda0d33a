using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.Torch.Tests;

/// <summary>PyTorch loads the file that a run has saved, and measures it on the run's rows.</summary>
public sealed class The_saved_model : IDisposable
{
    private const string Rows = "data: rows.csv, test: test.csv, loss: torch, scale: 1, batch: 8";
    private const string Mlp = $"{Rows}, model: mlp, hidden: [16]";
    private const string OnGraph = "graph: ring:4\nmethod: { name: ad-psgd, step-size: 0.05 }\nstop: { gradients: 80, time: 100000 }";
    private const string WithServer =
        "clients: { count: 4 }\nmethod: { name: async-fedavg, local: { steps: 4, step-size: 0.05 } }\nstop: { time: 6 }";
    private const string AsPeers = "graph: ring:4\nmethod: { name: peers, step-size: 0.01 }\nstop: { time: 20 }";
    private const string OnCluster = "\nruntime: { kind: cluster, processes: 2 }";
    private const string AtSite = "\n# measured by sums, as at the sites of a study";

    private static readonly string s_script = Repository.PathOf("tests/Torch/data/saved_models.py");

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public void Has_the_figures_that_its_run_reports_however_it_was_trained()
    {
        string python = Python.With("torch", "numpy");
        File.WriteAllLines(_lab["test.csv"], File.ReadLines(_lab["rows.csv"]).TakeLast(50));
        using (Process scripting = Process.Start(new ProcessStartInfo(python, [s_script, "script"]) { WorkingDirectory = _lab.Folder })!)
            scripting.WaitForExit();
        string[] ways = [.. Ways(python)];
        string[] folders = [.. ways.Select((_, k) => $"out-{k}")];
        foreach ((string yaml, string folder) in ways.Zip(folders))
            Train(yaml, folder);

        ProcessStartInfo start = new(python, [s_script, "measure", .. folders])
        {
            WorkingDirectory = _lab.Folder,
            RedirectStandardOutput = true,
        };
        using Process measuring = Process.Start(start)!;
        JsonNode measured = JsonNode.Parse(measuring.StandardOutput.ReadToEnd())!;

        foreach ((string yaml, string folder) in ways.Zip(folders))
        {
            JsonNode reported = JsonNode.Parse(File.ReadAllText(_lab[$"{folder}/summary.json"]))!;
            foreach ((string name, JsonNode? expected) in measured[folder]!.AsObject())
                ((double)reported[name]!).ShouldBe((double)expected!, 1e-5, $"{name} of {yaml}");
        }

        string ofProgram = folders.First(folder => File.Exists(_lab[$"{folder}/model.pt"]));
        File.WriteAllText(_lab[$"{folders[0]}/model.pt"], "the user's own");
        Directory.CreateDirectory(_lab["overwritten"]);
        foreach (string file in Directory.GetFiles(_lab[ofProgram]))
            File.Copy(file, _lab[$"overwritten/{Path.GetFileName(file)}"]);
        File.WriteAllText(_lab["overwritten/model.pt"], "tuned by the user");
        Train(ways[0], "overwritten");
        File.ReadAllText(_lab["overwritten/model.pt"]).ShouldBe("tuned by the user");
        Train(ways[0], ofProgram);
        Train(ways[0], folders[0]);
        File.Exists(_lab[$"{ofProgram}/model.pt"]).ShouldBeFalse("the module of the run before is gone");
        File.ReadAllText(_lab[$"{folders[0]}/model.pt"]).ShouldBe("the user's own");
    }

    private static IEnumerable<string> Ways(string python)
    {
        string script = $"problem: {{ {Rows}, module: '{Repository.PathOf("tests/Torch/data/normed.pt")}' }}";
        string program = $"problem: {{ loss: process, command: ['{python}', '{s_script}', serve] }}";
        yield return $"problem: {{ {Mlp} }}\ngraph: ring:4\nmethod: {{ step-size: 0.05 }}\nstop: {{ time: 20 }}\nrecord: {{ one-process: false }}";
        yield return $"problem: {{ {Mlp}, mixed-precision: bfloat16 }}\n{WithServer}";
        yield return $"problem: {{ {Mlp} }}\n{WithServer}\nrecord: {{ average-from: 0.5 }}";
        yield return $"{script}\n{AsPeers}";
        yield return $"problem: {{ {Rows}, module: own.pt }}\n{AsPeers}";
        yield return $"{program}\n{WithServer}";
        if (!Effort.IsFull)
            yield break;
        yield return $"problem: {{ {Mlp} }}\n{OnGraph}{OnCluster}";
        // Real time passes also while a busy machine trains nothing, so this run counts its rounds.
        yield return $"problem: {{ {Mlp} }}\n{WithServer.Replace("time: 6", "rounds: 24, time: 100000", StringComparison.Ordinal)}{OnCluster}";
        yield return $"{script}\n{AsPeers}{OnCluster}";
        yield return $"{program}\n{OnGraph}{OnCluster}";
        yield return $"problem: {{ {Mlp} }}\n{OnGraph}{AtSite}";
    }

    private void Train(string yaml, string folder)
    {
        bool isAtSite = yaml.EndsWith(AtSite, StringComparison.Ordinal);
        if (!isAtSite && !yaml.EndsWith(OnCluster, StringComparison.Ordinal))
        {
            _lab.Run(yaml, folder);
            return;
        }
        Paper.Write(_lab["run.yaml"], yaml);
        string[] command = isAtSite ? ["node", "--nodes", "0-3", "--port", "0"] : ["run"];
        (int code, _, string error) = new Processes(_lab).Gossip([.. command, "run.yaml", "--out", folder]);
        code.ShouldBe(0, error);
    }
}
