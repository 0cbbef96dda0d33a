using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public class Fits_at_sites
{
    private const string Newton = """
        problem: { data: tables, target: benign, loss: logistic, standardise: true, bias: true }
        graph: complete:3
        method: newton

        """;

    [FullFact]
    public void End_with_the_pooled_table_behind_masks_although_a_site_is_killed()
    {
        using ThreeSites sites = new(apart: Spaces.Missing() is null);
        sites.Invite(Newton + "exchange: { secure: true }\ncluster: { wait-for-return: 90 }\n");
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

        graz.Tells("all 3 sites are here");
        graz.Signal(Running.Kill);
        graz.Code();
        graz = sites.Join("graz");

        foreach (Running site in (Running[])[bern, graz, oslo])
            site.Code(60).ShouldBe(0, site.Said);
        // R's glm on the pooled table has -0.38473 ± 0.06454.
        JsonNode output = JsonNode.Parse(sites.TheModel(ThreeSites.Names))!["outputs"]![0]!;
        ((double)output["coefficients"]!["mean_texture"]!).ShouldBe(-0.38473, 1e-5);
        ((double)output["standard_errors"]!["mean_texture"]!).ShouldBe(0.06454, 1e-5);
        oslo.Prints("^Residual deviance: 146.13 on 558 degrees of freedom");
        ((bool)sites.Json("oslo/out/summary.json")["fit"]!["is_masked"]!).ShouldBeTrue();
    }

    [FullFact]
    public void On_processes_in_virtual_time_have_the_bits_of_one_thread()
    {
        using ThreeSites sites = new(apart: false);
        File.WriteAllText(sites["run.yaml"], Newton);

        Running[] runs =
        [
            sites.Start("run", "run.yaml", "--out", "one"),
            sites.Start("cluster", "run.yaml", "--time", "virtual", "--processes", "2", "--out", "two"),
        ];

        foreach (Running run in runs)
            run.Code(60).ShouldBe(0, run.Said);
        foreach (string file in (string[])["model.json", "metrics.csv"])
            File.ReadAllText(sites[$"two/{file}"]).ShouldBe(File.ReadAllText(sites[$"one/{file}"]));
    }
}
