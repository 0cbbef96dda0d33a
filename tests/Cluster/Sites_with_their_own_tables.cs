using System.Formats.Tar;
using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public class Sites_with_their_own_tables
{
    private const string Logistic = "problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }\n";

    private const string Dadao =
        Logistic + "graph: complete:3\nedge-rates: optimal\nclients: { weights: samples }\nstop: { error: 1.0e-6 }\n";

    private const string FedAvg = Logistic + "method: fedavg\nclients: { count: 3, weights: samples }\nstop: { error: 1.0e-6 }\n";

    private const string Learner = """
        problem: { stream: { file: tables, loss: logistic, order: random }, target: benign, standardise: true, bias: true }
        method: { name: sea-omd, schedule: asynchronous }
        graph: complete:3
        stop: { rounds: 300 }
        """;

    /// <summary>Two models within the error of one optimum are within four times the error of each other. Learners have no optimum.</summary>
    [FullTheory]
    [InlineData(Dadao, 4.1e-6), InlineData(FedAvg, 4.1e-6), InlineData(Learner, 0.1)]
    public void End_with_the_model_of_a_run_on_all_tables(string experiment, double tolerance)
    {
        if (Spaces.Missing() is { } why)
            Assert.Skip(why);
        using ThreeSites sites = new(apart: true);
        sites.Invite(experiment);

        ShouldEndWell([.. ThreeSites.Names.Select(name => sites.Join(name))]);

        sites.TheModel(ThreeSites.Names);
        DistanceToOneRun(sites, "oslo/out").ShouldBeLessThan(tolerance);
        JsonNode summary = sites.Json("graz/out/summary.json");
        summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
        ((double)summary["loss"]!).ShouldBe((double)sites.Json("whole/summary.json")["loss"]!, experiment == Learner ? 0.05 : 1e-5);
        File.ReadAllText(sites["bern/out/report.html"]).ShouldContain("bern, graz, oslo");
    }

    [FullFact]
    public void Warn_when_their_time_ends_far_from_the_optimum()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Logistic.Replace("l2: 0.3", "l2: 0.0001") + "graph: complete:3\nstop: { time: 30 }\n");
        Running[] all = [.. ThreeSites.Names.Select(name => sites.Join(name))];

        ShouldEndWell(all);

        const string Advice = "the model may be far from the optimum: raise stop.time, or set method: newton";
        all[0].Out.ShouldContain($"warning: {Advice}");
        ((string?)sites.Json("graz/out/summary.json")["advice"]).ShouldBe(Advice);
        File.ReadAllText(sites["oslo/out/report.html"]).ShouldContain(Advice);
    }

    [FullFact]
    public void Continue_when_one_is_killed_in_the_set_up_in_the_training_and_at_the_end()
    {
        using ThreeSites sites = new(apart: Spaces.Missing() is null);
        sites.Invite(Dadao + "cluster: { wait-for-return: 90, min-time-scale: 0.01 }\n");
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

        graz.Tells("all 3 sites are here");
        graz = Restart(graz);
        Wait.Until(() => Exists("metrics.csv") && File.ReadAllLines(sites["graz/out/metrics.csv"]).Length > 1, 60, () => graz.Said);
        graz = Restart(graz);
        Wait.Until(() => Exists("model.json"), 60, () => $"{graz.Said}\n{bern.Said}");
        graz = Restart(graz);

        ShouldEndWell(graz, bern, oslo);
        sites.TheModel(ThreeSites.Names).ShouldNotContain("lacks");
        DistanceToOneRun(sites, "graz/out").ShouldBeLessThan(4.1e-6);

        bool Exists(string file) => File.Exists(sites[$"graz/out/{file}"]);

        Running Restart(Running site)
        {
            site.Signal(Running.Kill);
            site.Code();
            return sites.Join("graz");
        }
    }

    [FullFact]
    public void Hear_which_column_differs_and_finish_without_a_site_that_stays_away()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Dadao + "cluster: { wait-for-return: 1, min-time-scale: 0.01 }\n");
        string table = File.ReadAllText(sites["graz/patients.csv"]);
        File.WriteAllText(sites["graz/patients.csv"], table.Replace("mean_area", "size"));
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

        graz.Code().ShouldBe(2, graz.Said);
        foreach (Running site in (Running[])[bern, graz, oslo])
            site.Tells("the table of graz: found no column 'mean_area' and a further column 'size', expected the columns of bern");
        File.WriteAllText(sites["graz/patients.csv"], table);
        graz = sites.Join("graz");
        Wait.Until(
            () => File.Exists(sites["graz/out/metrics.csv"]) && File.ReadAllLines(sites["graz/out/metrics.csv"]).Length > 1,
            60,
            () => graz.Said
        );
        graz.Signal(Running.Kill);

        ShouldEndWell(bern, oslo);
        JsonNode.Parse(sites.TheModel("bern", "oslo"))!["lacks_data_of"]!.ToJsonString().ShouldBe("""["graz"]""");
        foreach (
            string said in (string[])
                [bern.Said, File.ReadAllText(sites["oslo/out/summary.json"]), File.ReadAllText(sites["oslo/out/report.html"])]
        )
            said.ShouldContain("the model lacks the data of graz");
    }

    [FullFact]
    public void As_nodes_need_no_sums_or_constants_and_hand_out_their_model()
    {
        using ThreeSites sites = new(apart: false);
        File.WriteAllText(sites["run.yaml"], Logistic + "graph: complete:3\nstop: { time: 1.0e6 }\n");
        string seed = $"127.0.0.1:{Ports.Reserve()}";
        Running[] nodes =
        [
            .. ThreeSites.Names.Select(
                (name, k) =>
                    sites.Start([
                        .. $"node run.yaml --set problem.data={name}/ --nodes {k} --out {name}/out --seeds {seed}".Split(' '),
                        .. k == 0 ? ["--port", seed.Split(':')[1]] : (string[])[],
                    ])
            ),
        ];
        Wait.Until(
            () => File.Exists(sites["oslo/out/metrics.csv"]) && File.ReadAllLines(sites["oslo/out/metrics.csv"]).Length > 2,
            60,
            () => nodes[2].Said
        );

        sites
            .Start("status", "--seeds", seed)
            .Prints("^the common model at time .*: loss 0\\.[0-9]+, mean node accuracy 0\\.[0-9]+, gradient norm");
        using (
            Running export = Running.Of(
                "sh",
                "-c",
                "dotnet \"$0\" export --seeds $1 --out - > \"$2\"",
                Path.Combine(AppContext.BaseDirectory, "gossip.dll"),
                seed,
                sites["now.tar"]
            )
        )
            ShouldEndWell(export);
        ShouldEndWell([sites.Start("stop", "--seeds", seed), .. nodes]);

        TarFile.ExtractToDirectory(sites["now.tar"], Directory.CreateDirectory(sites["now"]).FullName, overwriteFiles: false);
        sites.Json("now/model.json")["preparation"]!
            .ToJsonString()
            .ShouldBe(JsonNode.Parse(sites.TheModel(ThreeSites.Names))!["preparation"]!.ToJsonString());
        sites.Parameters("now")[1].ShouldBeLessThan(0, "large tumours are seldom benign");
    }

    private static void ShouldEndWell(params Running[] sites)
    {
        foreach (Running site in sites)
            site.Code(40).ShouldBe(0, site.Said);
    }

    /// <summary>The squared distance of a site's model to that of one process with all tables, relative to the start.</summary>
    private static double DistanceToOneRun(ThreeSites sites, string folder)
    {
        ShouldEndWell(sites.Start("run", "run.yaml", "--out", "whole"));
        (double[] own, double[] whole) = (sites.Parameters(folder), sites.Parameters("whole"));
        return own.Zip(whole, (a, b) => (a - b) * (a - b)).Sum() / whole.Sum(x => x * x);
    }
}
