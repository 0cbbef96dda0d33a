using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Gossip.EndToEnd.Tests;

/// <summary>The pages of a member, of its seeds and of its folder, and the reports, in one real browser.</summary>
public sealed class Pages_are_true_at_each_moment(Tabs tabs) : IClassFixture<Tabs>, IDisposable
{
    private const int Terminate = 15;

    private static readonly string[] s_page = ["--http", "127.0.0.1:0"];

    private readonly Shell _shell = new();
    private readonly List<Process> _started = [];
    private readonly int _port = Ports.Reserve();

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }
        _shell.Dispose();
    }

    [FullFact]
    public void A_pool_that_fits_shows_its_passes_on_all_pages_through_a_loss_and_ends_well()
    {
        Browser.Require();
        WriteValley();
        Directory.CreateDirectory(_shell["out"]);
        Tab folder = PageOf("folder", Start(["dashboard", "out", .. s_page]));
        folder.Until("waiting").Words.ShouldBe("no run has begun in this folder yet");
        Process stays = Member("valley.yaml");
        Process goes = Drained(Start("node", "valley.yaml", "--nodes", "any", "--name", "b", "--out", "out"));
        Tab own = PageOf("own", stays);
        Tab seeds = SeedsPage();

        foreach (Tab tab in (Tab[])[own, seeds, folder])
        {
            TabView fits = tab.Until(view => view is { State: "running", Corners: > 2 } && view["exchanges"] > 2);
            fits.Title.ShouldBe("valley");
            fits["passes"].ShouldBeGreaterThan(2);
            fits["training loss"].ShouldBeInRange(1, 20);
        }
        seeds.ShouldFit("fit");
        double exchanges = own.Do("glance")["exchanges"];
        goes.Kill(entireProcessTree: true);
        File.Delete(_shell["slow"]);

        ShouldEnd(stays, code: 0);
        JsonNode summary = JsonNode.Parse(_shell.Read("out/summary.json"))!;
        foreach (Tab tab in (Tab[])[own, seeds, folder])
        {
            TabView end = tab.Until("done");
            (end.Words, end.IsGreen, end.CrossedOut).ShouldBe(((string)summary["outcome"]!, true, 0));
            end["passes"].ShouldBe((double)summary["fit"]!["passes"]!);
            end["exchanges"].ShouldBeGreaterThanOrEqualTo(exchanges);
            end.Events.ShouldNotContain("Akka");
        }
        folder.ShouldFit("fitted-folder");
    }

    [FullFact]
    public void A_job_that_ends_well_is_done_on_the_page_of_its_seeds()
    {
        Browser.Require();
        WriteValley();
        Process job = Drained(Start("node", "valley.yaml", "--nodes", "0-1", "--port", $"{_port}", "--out", "out"));
        Tab seeds = SeedsPage();
        seeds.Until(view => view is { State: "running", Corners: > 2 });
        _shell.HasLines("out/metrics.csv", 3).ShouldBeTrue();

        File.Delete(_shell["slow"]);

        ShouldEnd(job, code: 0);
        TabView end = seeds.Until("done");
        (end.IsGreen, end.CrossedOut).ShouldBe((true, 0));
    }

    [FullFact]
    public void A_launched_run_that_ends_well_is_done_on_the_page_of_its_seeds()
    {
        Browser.Require();
        WriteValley();
        Run("secret", "--out", "secret.txt");
        string[] keys = ["--set", "method={ name: ad-psgd, step-size: 0.1 }", "--set", "stop={ time: 400 }"];
        Process launcher = Start(["cluster", "valley.yaml", .. keys, "--processes", "2", "--secret-file", "secret.txt", "--out", "out"]);
        IEnumerable<string?> lines = Enumerable.Range(0, 100).Select(_ => launcher.StandardError.ReadLine());
        string addresses = lines.First(line => line!.Contains("use --seeds"))!.Split(' ')[^1];
        Drained(launcher);
        Tab seeds = PageOf("seeds", Start(["dashboard", "--seeds", addresses, "--secret-file", "secret.txt", .. s_page]));
        seeds.Until("running");

        File.Delete(_shell["slow"]);

        ShouldEnd(launcher, code: 0);
        TabView end = seeds.Until("done");
        (end.IsGreen, end.CrossedOut, end["time"]).ShouldBe((true, 0, 400));
    }

    [FullFact]
    public void A_launched_fit_shows_its_passes_on_its_page_and_in_its_folder()
    {
        Browser.Require();
        WriteValley();
        Process launcher = Start(["cluster", "valley.yaml", "--processes", "2", "--out", "out", .. s_page]);
        Tab own = PageOf("own", launcher);
        own.Until("running");
        Tab folder = PageOf("folder", Start(["dashboard", "out", .. s_page]));

        foreach (Tab tab in (Tab[])[own, folder])
            tab.Until(view => view is { State: "running", Title: "valley", Corners: > 2 })["passes"].ShouldBeGreaterThan(2);
        File.Delete(_shell["slow"]);

        ShouldEnd(launcher, code: 0);
        own.Until("done").IsGreen.ShouldBeTrue();
    }

    [FullFact]
    public void A_pool_is_paused_stopped_started_again_and_left()
    {
        Browser.Require();
        string[] command = [Repository.PathOf("examples/cluster.yaml"), "--set", "stop={time: 1.0e+9}", "--set", "graph=ring:4"];
        command = [.. command, "--set", "cluster.min-time-scale=0.1"];
        Process first = Member(command);
        Tab own = PageOf("own", first);
        own.Until(view => view["time"] > 10);
        Tab seeds = SeedsPage();
        Tab folder = PageOf("folder", Start(["dashboard", "out", .. s_page]));
        seeds.Until("running").Title.ShouldBe("cluster");

        own.Do("click", "#pause");
        folder.Until("paused");
        seeds.Do("click", "#stop");
        seeds.Do("click", "#sure button[value=yes]");

        ShouldEnd(first, code: 0);
        double stoppedAt = (double)JsonNode.Parse(_shell.Read("out/summary.json"))!["time"]!;
        foreach (Tab tab in (Tab[])[own, seeds, folder])
            tab.Until("stopped").Words.ShouldStartWith("stopped on request at time");
        seeds.ShouldFit("stopped");

        Process second = Member(command);
        own = PageOf("own", second);
        own.Until(view => view["time"] > 0)["time"].ShouldBeGreaterThan(stoppedAt - 1);
        foreach (Tab tab in (Tab[])[seeds, folder])
            tab.Until(view => view.State == "running" && view["time"] > stoppedAt).Events.ShouldNotContain("stopped on request");

        Shell.Signal(second, Terminate);
        own.Until("left");
        seeds.Until("lost");
    }

    [FullFact]
    public void A_folder_shows_a_missed_target_with_its_report_and_then_only_the_next_run()
    {
        Browser.Require();
        string quickstart = Repository.PathOf("examples/quickstart.yaml");
        Run("run", quickstart, "--set", "stop.time=20", "--out", "out");
        string address = The_page_in_a_browser.AddressOf(Start(["dashboard", "out", .. s_page]), []);
        Tab folder = tabs.Open("folder", address);

        TabView missed = folder.Until("missed");
        missed.IsGreen.ShouldBeFalse();
        missed.Words.ShouldContain("far from the optimum");
        missed["node-weighted training accuracy"].ShouldBeInRange(0.5, 1);
        missed["training loss"].ShouldBeInRange(0.1, 0.7);
        folder.ShouldFit("missed");
        folder.Do("click", "#report a");
        TabView report = folder.Until(view => view.Words.StartsWith("Target missed: stopped at time 20", StringComparison.Ordinal));
        report.IsGreen.ShouldBeFalse();
        folder.ShouldFit("report");
        folder.Do("resize", "320").LegendSize.ShouldBeGreaterThanOrEqualTo(13);

        folder = tabs.Open("folder", address);
        folder.Until("missed");
        Run("run", quickstart, "--set", "name=next", "--set", "seed=2", "--set", "stop.error=1e-3", "--out", "out");

        TabView next = folder.Until("done");
        (next.Title, next.IsGreen).ShouldBe(("next", true));
        next.Corners.ShouldBe(File.ReadLines(_shell["out/metrics.csv"]).Count() - 1);
        next.Events.ShouldNotContain("stopped at time 20");
    }

    [FullFact]
    public void A_sweep_that_reaches_no_target_is_not_green_and_its_table_fits()
    {
        Browser.Require();
        _shell.Write(
            "sweep.yaml",
            $$"""
            experiment:
              problem: { loss: least-squares, l2: 1, data: "{{Repository.PathOf("examples/data/breast_cancer.csv")}}", standardise: true }
              stop: { error: 1.0e-6, time: 3 }
            sweep:
              graph: [ring:8, "small-world:8,4,0.1"]
              method: [dadao, ad-psgd]
              links.latency: [0.5, 2]
            seeds: 2
            """
        );
        Run("sweep", "sweep.yaml", "--out", "out");

        Tab report = tabs.Open("report", new Uri(_shell["out/report.html"]).AbsoluteUri);

        report.ShouldFit("sweep");
        TabView view = report.Do("glance");
        view.IsGreen.ShouldBeFalse();
        view.Words.ShouldStartWith("Target missed");
        view.Ticks.Distinct().ShouldBe(["0"]);
        view.Links.ShouldContain("curves.csv");
    }

    [FullFact]
    public void A_pool_of_a_network_shows_its_peer_and_a_curve_on_all_pages()
    {
        Browser.Require();
        Assert.SkipUnless(RuntimeInformation.OSArchitecture == Architecture.X64, "no libtorch for this machine");
        _shell.Write(
            "network.yaml",
            $$"""
            problem: { loss: torch, model: mlp, data: "{{Repository.PathOf("examples/data/breast_cancer.csv")}}", standardise: true }
            graph: complete:2
            method: { name: peers, step-size: 0.001 }
            stop: { time: 1.0e+7 }
            record: { every: 50 }
            """
        );
        Tab own = PageOf("own", Member("network.yaml"));
        own.Until("running");
        Tab seeds = SeedsPage();
        Tab folder = PageOf("folder", Start(["dashboard", "out", .. s_page]));

        foreach (Tab tab in (Tab[])[own, seeds, folder])
        {
            TabView trains = tab.Until(view => view is { State: "running", Corners: > 2 });
            (trains.Title, trains.Peers).ShouldBe(("network", tab == folder ? 0 : 1));
            trains.Tiles.Keys.ShouldContain("batch loss");
        }
        own.ShouldFit("network");
    }

    [FullFact]
    public void A_pool_of_own_loops_shows_its_peer_and_ends_well()
    {
        Browser.Require();
        _shell.Write(
            "loop.py",
            $$"""
            import os, sys, time
            sys.path.insert(0, "{{Path.Combine(AppContext.BaseDirectory, "python")}}")
            import gossip, torch
            model = torch.nn.Linear(10, 5)
            optimizer = torch.optim.SGD(model.parameters(), lr=0.01)
            with gossip.join(model, optimizer, folder="pool", port={{_port}}):
                print("trains", flush=True)
                while not os.path.exists("enough"):
                    model(torch.randn(4, 10)).square().mean().backward()
                    optimizer.step()
                    time.sleep(0.05)
            """
        );
        _started.Add(_shell.StartAs(Python.With("torch"), ["loop.py"]));
        Process loop = Drained(_started[^1]);
        loop.StandardOutput.ReadLine().ShouldBe("trains");
        Tab seeds = SeedsPage();
        seeds.Until(view => view.State == "running" && view["steps"] > 0).Peers.ShouldBe(1);

        _shell.Write("enough", "");

        ShouldEnd(loop, code: 0);
        seeds.Until("done").IsGreen.ShouldBeTrue();
        seeds.ShouldFit("loops");
    }

    private static void ShouldEnd(Process process, int code)
    {
        process.WaitForExit(Effort.Patience(60)).ShouldBeTrue();
        process.ExitCode.ShouldBe(code);
    }

    /// <summary>A full pipe would hold the process up.</summary>
    private static Process Drained(Process process)
    {
        process.StandardError.BaseStream.CopyToAsync(Stream.Null, TestContext.Current.CancellationToken);
        return process;
    }

    /// <summary>Writes a fit that needs hundreds of passes, which are slow while the file "slow" exists.</summary>
    private void WriteValley()
    {
        _shell.Write("slow", "");
        _shell.Write(
            "model.py",
            """
            import os, time, numpy as np, gossip
            curvature = np.logspace(-3, 0, 100)
            class Valley:
                def __init__(self, node): self.node = node
                def start(self): return np.zeros(100)
                def gradient(self, x, draw):
                    time.sleep(0.3 * os.path.exists("slow"))
                    return curvature * (x - self.node - 1)
                def measure(self, x): return curvature @ (x - self.node - 1) ** 2 / 2
            gossip.serve(Valley)
            """
        );
        _shell.Write(
            "valley.yaml",
            $$"""
            problem: { loss: process, command: [{{Python.With("numpy")}}, model.py] }
            graph: complete:2
            method: lbfgs
            stop: { excess-loss: 1.0e-12, time: 5000 }
            """
        );
    }

    private void Run(params string[] arguments)
    {
        Finished run = _shell.Inside(arguments);
        run.Code.ShouldBe(0, run.Error);
    }

    private Process Start(params string[] arguments)
    {
        _started.Add(_shell.Start(arguments));
        return _started[^1];
    }

    private Process Member(params string[] experiment) =>
        Start(["node", .. experiment, "--nodes", "any", "--name", "a", "--port", $"{_port}", "--out", "out", .. s_page]);

    private Tab SeedsPage() => PageOf("seeds", Start(["dashboard", "--seeds", $"127.0.0.1:{_port}", .. s_page]));

    private Tab PageOf(string name, Process process)
    {
        string address = The_page_in_a_browser.AddressOf(process, []);
        Drained(process);
        return tabs.Open(name, address);
    }
}
