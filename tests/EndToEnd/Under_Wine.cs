using System.Diagnostics;
using System.Runtime.Versioning;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>The build for Windows. Wine enforces Windows' sharing of files and its code pages, but cannot run our TLS.</summary>
[SupportedOSPlatform("linux")]
public sealed class Under_Wine : IClassFixture<Wine>, IDisposable
{
    private const string Fit = """
        problem: { data: rows.csv, target: y, loss: least-squares, bias: true }
        graph: complete:2
        method: newton
        """;

    private const string Training = """
        problem: { data: rows.csv, target: y, loss: least-squares, l2: 0.1 }
        graph: ring:4
        """;

    private readonly Wine _wine;
    private readonly Shell _shell;

    public Under_Wine(Wine wine)
    {
        Wine.SkipIfMissing();
        (_wine, _shell) = (wine, new());
        _shell.Write("rows.csv", "Größe,Łokieć,y\n" + string.Concat(Enumerable.Range(0, 40).Select(k => $"{k % 7},{k % 5},{k % 3}\n")));
        _shell.Write("fit.yaml", Fit);
        _shell.Write("train.yaml", Training);
    }

    public void Dispose() => _shell.Dispose();

    [LongFact]
    public void The_quickstart_has_the_digest_of_Linux()
    {
        Done("examples");
        string[] quickstart = ["run", "examples/quickstart.yaml", "--json"];
        string onWindows = (string)JsonNode.Parse(Done(quickstart))!["digest"]!;
        onWindows.ShouldBe((string)JsonNode.Parse(_shell.Gossip([.. quickstart, "--out", "linux"]).Out)!["digest"]!);
    }

    [LongFact]
    public void Printed_letters_are_those_of_Linux()
    {
        string facts = Done("graph", "ring:4");
        facts.ShouldContain("χ");
        facts.ReplaceLineEndings().ShouldBe(_shell.Gossip("graph", "ring:4").Out);
        Done("run", "fit.yaml").ShouldContain("Łokieć");
        Gossip("data", "Żuraw.csv").Error.ShouldContain("Żuraw.csv");
    }

    [LongFact]
    public void A_table_that_Excel_holds_is_read()
    {
        using Process excel = Hold("rows.csv");
        Done("run", "fit.yaml", "--out", "out");
        Close(excel);
        _shell.Gossip("run", "fit.yaml", "--out", "linux");
        _shell.Read("out/coefficients.csv").ShouldBe(_shell.Read("linux/coefficients.csv"));
    }

    [LongFact]
    public void A_result_that_Excel_holds_is_named_and_nothing_is_lost()
    {
        Done("run", "fit.yaml", "--out", "out");
        Done("score", "out", "rows.csv", "--out", "out/scores.csv");
        Dictionary<string, string> before = Contents();
        ShouldRefuse("coefficients.csv", "run", "train.yaml", "--out", "out", "--set", "stop.time=5");
        ShouldRefuse("scores.csv", "score", "out", "rows.csv", "--out", "out/scores.csv");
        Done("run", "train.yaml", "--out", "out", "--set", "stop.time=5");

        void ShouldRefuse(string held, params string[] arguments)
        {
            using Process excel = Hold($"out/{held}");
            Finished refused = Gossip(arguments);
            Close(excel);
            refused.Error.ShouldContain($"{held} is open in another program; close it there");
            refused.Code.ShouldBe(2);
            Contents().ShouldBe(before, ignoreOrder: true);
        }

        Dictionary<string, string> Contents() => Directory.GetFiles(_shell["out"]).ToDictionary(file => file, File.ReadAllText);
    }

    /// <summary>The run lasts until its input ends.</summary>
    [LongFact]
    public void A_running_run_is_plotted_and_writes_beside_a_file_that_is_opened_meanwhile()
    {
        _shell.Write("live.yaml", "problem: { stream: { input: stdin, loss: logistic, features: 2 } }\nmethod: adagrad");
        using Process run = _wine.Start(_shell, ["gossip.exe", "run", "live.yaml", "--out", "out"]);
        Shell.Until(Fed, "the run measures nothing");
        Done("plot", "out", "--out", "picture.svg");

        using Process excel = Hold("out/model.json");
        run.StandardInput.Close();
        Finished finished = Shell.Wait(run);
        Close(excel);
        finished.Error.ShouldContain("model.json is open in another program, and has its old content; the new one is in model.new.json");
        finished.Code.ShouldBe(1);
        JsonNode.Parse(_shell.Read("out/model.new.json"))!["outputs"].ShouldNotBeNull();
        File.Exists(_shell["out/summary.json"]).ShouldBeTrue();

        bool Fed()
        {
            run.StandardInput.WriteLine("""{"x": [1, 2], "y": 1}""");
            return _shell.HasLines("out/metrics.csv", 4);
        }
    }

    [LongFact]
    public void A_run_that_its_parent_interrupts_saves_its_state()
    {
        using Process parent = _wine.Start(_shell, ["parent.exe", "stop"]);
        parent.StandardOutput.ReadLine().ShouldBe("named");
        string[] endless = ["gossip.exe", "run", "train.yaml", "--out", "out", "--set", "stop={ time: 1e9 }"];
        using Process run = _wine.Start(_shell, endless, ("GOSSIP_INTERRUPT_EVENT", "stop"));
        Shell.Until(() => File.Exists(_shell["out/metrics.csv"]), "the run does not begin");
        Close(parent);
        Finished finished = Shell.Wait(run);
        finished.Code.ShouldBe(130, finished.Error);
        File.Exists(_shell["out/checkpoint.bin"]).ShouldBeTrue();
    }

    [LongFact]
    public void Python3_means_python_and_its_letters_arrive()
    {
        _shell.Write("own.yaml", "problem: { loss: process, command: [python3, loss.py] }\ngraph: ring:4\nstop: { time: 5 }");
        Gossip("run", "own.yaml").Error.ShouldContain("python in Łódź got loss.py");
        Gossip("launch", "--processes", "1", _shell.Write("loop.py", "")).Error.ShouldContain("[p0] python in Łódź got loop.py");
    }

    /// <summary>Wine turns an access control list into a mode, in which the owner's group counts as the owner.</summary>
    [LongFact]
    public void An_invitation_is_private()
    {
        Done("invite", "fit.yaml", "--seeds", "127.0.0.1:4053", "--out", "study.gossip");
        File.GetUnixFileMode(_shell["study.gossip"]).HasFlag(UnixFileMode.OtherRead).ShouldBeFalse();
    }

    [LongFact]
    public void The_doctor_names_a_missing_Visual_Cpp_runtime()
    {
        _shell.Write("torch/lib/torch_cpu.dll", "");
        _shell.Write("torch/build-version", "2.10.0");
        using Process doctor = _wine.Start(
            _shell,
            ["gossip.exe", "doctor"],
            ("GOSSIP_LIBTORCH", "torch"),
            ("WINEDLLOVERRIDES", "msvcp140=")
        );
        string told = Shell.Wait(doctor).Out;
        told.ShouldContain("msvcp140.dll is missing");
        told.ShouldContain("Visual C++ runtime");
    }

    [LongFact]
    public void The_launcher_builds_and_passes_on_arguments_and_the_exit_code()
    {
        File.Copy(Repository.PathOf("gossip.cmd"), _shell["gossip.cmd"]);
        Directory.CreateDirectory(_shell["src/Cli/bin/Release"]);
        Directory.CreateSymbolicLink(_shell[Repository.OutputOf("src/Cli")], _wine.Program);
        using Process launcher = _wine.Start(_shell, ["cmd", "/c", "gossip.cmd", "data", "two words.csv"]);
        Finished finished = Shell.Wait(launcher);
        finished.Error.ShouldContain("dotnet in Łódź got build");
        finished.Error.ShouldContain("two words.csv");
        finished.Code.ShouldBe(2);
    }

    private Finished Gossip(params string[] arguments)
    {
        using Process process = _wine.Start(_shell, ["gossip.exe", .. arguments]);
        return Shell.Wait(process);
    }

    private string Done(params string[] arguments)
    {
        Finished finished = Gossip(arguments);
        finished.Code.ShouldBe(0, finished.Error);
        return finished.Out;
    }

    /// <summary>Opens a file as Excel does: for writing, and others may only read.</summary>
    private Process Hold(string file)
    {
        Process excel = _wine.Start(_shell, ["excel.exe", file]);
        excel.StandardOutput.ReadLine().ShouldBe("held");
        return excel;
    }

    private static void Close(Process helper)
    {
        helper.StandardInput.Close();
        helper.WaitForExit();
    }
}
