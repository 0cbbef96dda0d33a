using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public sealed class Peers_on_a_cluster
{
    private const string Peers = """
        problem: { data: tables, target: benign, loss: torch, model: mlp, hidden: [80], test: 0.2 }
        graph: complete:3
        method: peers
        stop: { time: 300 }

        """;

    public Peers_on_a_cluster() =>
        Assert.SkipWhen(
            !(OperatingSystem.IsLinux() && RuntimeInformation.OSArchitecture == Architecture.X64),
            "no libtorch for this machine"
        );

    [FullFact]
    public void Learn_with_several_nodes_in_a_process_and_save_their_mean()
    {
        using ThreeSites sites = new(apart: false);
        Paper.Write(sites["run.yaml"], Peers);

        Running run = sites.Start(
            "cluster",
            "run.yaml",
            "--processes",
            "2",
            "--set",
            "method={ name: peers, step-size: 0.01 }",
            "--out",
            "out"
        );

        run.Code().ShouldBe(0, run.Said);
        JsonNode summary = sites.Json("out/summary.json");
        ((double)summary["time"]!).ShouldBe(300, 15);
        // At any pace: a node that falls behind is pulled along by the others' clocks, and none goes on beyond its own 300.
        ((double)summary["gradients"]!).ShouldBeInRange(300, 1050);
        ((double)summary["test_accuracy"]!).ShouldBeGreaterThan(0.9);
        summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
        sites.Start("score", "out", "tables/bern.csv").Prints(@"accuracy +(0\.9|1)");
    }

    [FullFact]
    public void End_with_one_model_at_all_sites_although_one_is_killed_and_returns()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(
            Peers
                .Replace("{ time: 300 }", "{ time: 1.0e+9 }\nrecord: { every: 100 }", StringComparison.Ordinal)
                .Replace("method: peers", "method: { name: peers, decay: 0, warm-up: 0 }", StringComparison.Ordinal)
        );
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

        graz.Tells("step [1-9][0-9]{2,} of");
        graz.Signal(Running.Kill);
        graz.Code();
        graz = sites.Join("graz");
        graz.Tells("took the model of (bern|oslo) at step [1-9]");
        sites.Start("stop", "study.gossip").Code().ShouldBe(0);

        foreach (Running site in (Running[])[bern, graz, oslo])
            site.Code().ShouldBe(0, site.Said);
        SiteFolders
            .Names.Select(name => Convert.ToHexString(File.ReadAllBytes(sites[$"{name}/out/model.safetensors"])))
            .Distinct()
            .ShouldHaveSingleItem();
        JsonNode summary = sites.Json("graz/out/summary.json");
        ((string)summary["stop_reason"]!).ShouldBe("stopped_by_operator");
        ((double)summary["test_accuracy"]!).ShouldBeGreaterThan(0.9);
        summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
    }
}
