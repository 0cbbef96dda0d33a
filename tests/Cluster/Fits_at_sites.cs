using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

public class Fits_at_sites
{
    private const string Newton = """
        problem: { data: tables, target: benign, loss: logistic, standardise: true, bias: true }
        graph: complete:3
        method: newton

        """;

    [Fact]
    public Task End_with_the_pooled_table_behind_masks_although_a_site_is_killed() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Newton + "exchange: { secure: true }\ncluster: { wait-for-return: 90 }\n");
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

            await graz.Tells("all 3 sites are here");
            graz.Kill();
            graz = sites.Join("graz");

            await world.ShouldAllEndWell(bern, graz, oslo);
            // R's glm on the pooled table has -0.38473 ± 0.06454.
            JsonNode output = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["outputs"]![0]!;
            ((double)output["coefficients"]!["mean_texture"]!).ShouldBe(-0.38473, 1e-5);
            ((double)output["standard_errors"]!["mean_texture"]!).ShouldBe(0.06454, 1e-5);
            await oslo.Tells("^Residual deviance: 146.13 on 558 degrees of freedom");
            ((bool)sites.Json("oslo/out/summary.json")["fit"]!["is_masked"]!).ShouldBeTrue();

            // scikit-learn's roc_auc_score of the pooled fit.
            ((double)sites.Json("oslo/out/summary.json")["fit"]!["auc"]!).ShouldBe(0.98792, 0.001);

            // The stored set-up has one mean of a column, that of all rows, and a zero in the place of each site's own.
            string stored = File.ReadAllText(sites["oslo/out/checkpoints/oslo.study"]);
            IEnumerable<double> means = Regex
                .Matches(stored, """mean_radius":\{"count":\d+,"mean":([\d.]+)""")
                .Select(mean => Math.Round(double.Parse(mean.Groups[1].Value, CultureInfo.InvariantCulture), 3));
            // The first table adds that mean again, and those of the two classes.
            means.Where(mean => mean != 0).Order().ShouldBe([12.147, 14.127, 14.127, 17.463]);

            JsonNode[] log = [.. File.ReadAllLines(sites["bern/out/disclosures.jsonl"]).Select(line => JsonNode.Parse(line)!)];
            log.ShouldAllBe(entry => entry["with"]!.ToJsonString(null) == """["graz","oslo"]""" && (string?)entry["study"] == "run");
            log.Select(entry => (DateTime)entry["time"]!).ShouldBeInOrder();
            foreach (string kind in (string[])["columns: mean_radius", "masked: counts, means", "masked: gradients"])
                log.ShouldContain(entry => ((string)entry["sent"]!).Contains(kind));
        });

    [Fact]
    public Task Pass_their_guards_with_the_example_of_a_study() => World.Each(1, async world =>
        {
            Study sites = new(world);
            foreach (string name in SiteFolders.Names)
                File.Copy(Repository.PathOf($"examples/study/tables/{name}.csv"), sites[$"{name}/{sites.Data}"], overwrite: true);
            sites.Invite(File.ReadAllText(Repository.PathOf("examples/study/run.yaml")));

            await world.ShouldAllEndWell(sites.JoinAll());
        });

    [Fact]
    public Task Fit_several_formulas_in_one_meeting_behind_masks() => World.Each(10, async world =>
        {
            Study sites = new(world);
            string study = Path.Combine(Repository.Root, "examples", "study");
            foreach (string name in SiteFolders.Names)
                File.Copy(Path.Combine(study, "tables", $"{name}.csv"), sites[$"{name}/{sites.Data}"], overwrite: true);
            sites.Invite(
                """
                problem: { data: tables, loss: logistic }
                graph: complete:3
                method: newton
                exchange: { secure: true }
                models:
                  adjusted: { formula: died ~ treated + age + sex + log(crp) + site }
                  survival: { formula: "Surv(months, died) ~ treated + age + sex + log(crp)", loss: cox }
                """
            );

            Process[] all = [sites.Join("bern"), sites.Join("graz"), sites.Join("oslo", new() { MinCount = 5 })];

            await world.ShouldAllEndWell(all);
            all[1].Said.ShouldContain("17 of 440 rows of all sites are not used");
            JsonNode r = JsonNode.Parse(File.ReadAllText(Repository.Data("study", "r.json")))!;
            foreach ((string model, int fit) in ((string, int)[])[("adjusted", 1), ("survival", 13)])
            {
                JsonNode expected = r["fits"]![fit]!;
                foreach (
                    (int k, JsonNode? found) in sites.Json($"graz/out/{model}/summary.json")["fit"]!["coefficients"]!.AsArray().Index()
                )
                    ((double)found!["estimate"]!).ShouldBe((double)expected["estimates"]![k]!, 1e-4 * (double)expected["errors"]![k]!);
            }
            string[] table = File.ReadAllLines(sites["bern/out/adjusted/descriptives.csv"]);
            table.ShouldContain(line => line.StartsWith($"age,,1,{r["first_table"]!["rows"]![1]},", StringComparison.Ordinal));
            table.ShouldContain(line => line.StartsWith($"sex,M,1,{r["first_table"]!["men"]![1]},", StringComparison.Ordinal));

            // A finished site writes the same files again, alone.
            File.Delete(sites["graz/out/adjusted/model.json"]);
            await world.ShouldAllEndWell(sites.Join("graz"));
            File.ReadAllText(sites["graz/out/adjusted/model.json"]).ShouldBe(File.ReadAllText(sites["bern/out/adjusted/model.json"]));
        });

    [Fact]
    public Task Stop_one_that_codes_the_outcome_otherwise_and_store_only_the_total_of_their_sums() => World.Each(10, async world =>
        {
            Study sites = new(world);
            Dictionary<string, string[][]> tables = SiteFolders.Names.ToDictionary(
                name => name,
                name => File.ReadLines(Repository.PathOf($"examples/study/tables/{name}.csv")).Select(line => line.Split(',')).ToArray()
            );
            WriteTable("bern", "treated", cell => cell == "1" ? "TRUE" : "FALSE");
            WriteTable("graz", "died", cell => cell == "1" ? "2" : "1");
            WriteTable("oslo", "stage", cell => $"{cell}.0");
            sites.Invite(
                """
                problem: { data: tables, loss: cox }
                graph: complete:3
                method: newton
                models:
                  strata: { formula: "Surv(months, died) ~ treated + age + strata(sex)", positive: 1 }
                  cuts: { formula: "died ~ as.factor(stage) + cut(age, c(-Inf, 0, 60, 70, Inf)) * treated", loss: logistic }
                  trials: { formula: "cbind(treated * visits, visits - treated * visits) ~ sex + age", loss: logistic }
                """
            );
            // Some pairs of a stage and an age have only two rows.
            GossipNodeOptions unguarded = new() { MinCount = 1 };
            Process[] all = sites.JoinAll(unguarded);
            (Process bern, Process graz, Process oslo) = (all[0], all[1], all[2]);

            const string Classes = "0, 1 at bern, oslo; 1, 2 at graz";
            (await graz.Ends()).ShouldBe(2);
            graz.Said.ShouldContain(Classes);
            await oslo.Tells(Classes);
            WriteTable("graz", "died", cell => cell);
            await world.ShouldAllEndWell(bern, sites.Join("graz", unguarded), oslo);

            JsonNode r = JsonNode.Parse(File.ReadAllText(Repository.Data("study", "r.json")))!;
            foreach ((string model, int fit) in ((string, int)[])[("strata", 24), ("cuts", 18), ("trials", 22)])
            foreach ((int k, JsonNode? found) in sites.Json($"graz/out/{model}/summary.json")["fit"]!["coefficients"]!.AsArray().Index())
                ((double)found!["estimate"]!).ShouldBe(
                    (double)r["fits"]![fit]!["estimates"]![k]!,
                    1e-4 * (double)r["fits"]![fit]!["errors"]![k]!
                );
            // No count of the stored ages is that of one site, or of one of its classes.
            string stored = File.ReadAllText(sites["oslo/out/checkpoints/oslo.study"]);
            int died = tables.Values.Sum(table => table.Count(row => row[6] == "1"));
            IEnumerable<string> counts = Regex
                .Matches(stored, """age":\{"count":(\d+),"mean":[1-9]""")
                .Select(count => count.Groups[1].Value);
            int successes = tables.Values.Sum(table => table.Count(row => row[4] == "1" && row[7] != "0"));
            counts.Distinct().ShouldBe(["440", $"{died}", $"{440 - died}", $"{successes}", $"{440 - successes}"], ignoreOrder: true);

            void WriteTable(string site, string column, Func<string, string> change)
            {
                int k = Array.IndexOf(tables[site][0], column);
                IEnumerable<string> lines = tables[site]
                    .Select((row, r) => string.Join(',', row.Select((cell, j) => r > 0 && j == k ? change(cell) : cell)));
                File.WriteAllLines(sites[$"{site}/{sites.Data}"], lines);
            }
        });

    [Fact]
    public Task And_secure_fedavg_tell_only_the_total_of_the_first_gradient() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(
                """
                problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }
                method: { name: fedavg, local: { optimizer: adam } }
                clients: { count: 3, weights: samples }
                exchange: { secure: true }
                stop: { time: 5 }
                """
            );

            await world.ShouldAllEndWell(sites.JoinAll());

            string stored = File.ReadAllText(sites["oslo/out/checkpoints/oslo.study"]);
            JsonArray[] told =
            [
                .. Regex.Matches(stored, """json":(\[[^\]]*\])""").Select(m => JsonNode.Parse(m.Groups[1].Value)!.AsArray()),
            ];
            told.Select(gradient => gradient.Count > 0).ShouldBe([true, false, false, false]);
            // At zero, the intercept's gradient is one half less the share of benign rows, 357 of 569.
            ((double)told[0][10]!).ShouldBe(0.5 - 357.0 / 569, 1e-12);
            File.ReadAllText(sites["bern/out/disclosures.jsonl"]).ShouldContain("masked: a result of the rows: first gradient");
        });

    [Fact]
    public Task And_secure_fedavg_measure_the_pooled_rows_behind_masks() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(
                """
                problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }
                method: fedavg
                clients: { count: 3, weights: samples }
                exchange: { secure: true }
                stop: { error: 1.0e-4 }
                """
            );
            sites.Run("run run.yaml --set exchange.secure=false --out whole");

            await world.ShouldAllEndWell(sites.JoinAll());

            ((double)sites.Json("graz/out/summary.json")["loss"]!).ShouldBe((double)sites.Json("whole/summary.json")["loss"]!, 1e-3);
        });

    [FullFact]
    public void On_processes_in_virtual_time_have_the_bits_of_one_thread()
    {
        using ThreeSites sites = new(apart: false);
        Paper.Write(sites["run.yaml"], Newton);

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
