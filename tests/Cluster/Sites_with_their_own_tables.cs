using System.Formats.Tar;
using System.Globalization;
using System.Text.Json.Nodes;
using Gossip.Cli.Commands;
using Gossip.Cluster.Tests.Simulated;
using Gossip.Experiments;

namespace Gossip.Cluster.Tests;

public class Sites_with_their_own_tables
{
    private const string Logistic = "problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }\n";

    private const string Dadao =
        Logistic + "graph: complete:3\nedge-rates: optimal\nclients: { weights: samples }\nstop: { error: 1.0e-6 }\n";

    private const string FedAvg = Logistic + "method: fedavg\nclients: { count: 3, weights: samples }\nstop: { error: 1.0e-6 }\n";

    private const string Whitened = """
        problem: { data: tables, target: benign, loss: logistic, l2: 0.01, standardise: true, bias: true, whiten: true }
        graph: complete:3
        method: { name: dadao, constants: adaptive }
        clients: { weights: samples }
        stop: { excess-loss: 1.0e-9, time: 400 }
        """;

    private const string WhitenedClients = """
        problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true, whiten: true }
        method: { name: async-fedavg, combine: latest-models, local: { steps: 1 } }
        clients: { count: 3, weights: samples }
        stop: { error: 1.0e-6 }
        """;

    private const string Endless =
        Logistic + "graph: complete:3\nstop: { time: 1.0e9 }\ncluster: { min-time-scale: 0.05, wait-for-return: 3000 }\n";

    private const string Learner = """
        problem: { stream: { file: tables, loss: logistic, order: random }, target: benign, standardise: true, bias: true }
        method: { name: sea-omd, schedule: asynchronous }
        graph: complete:3
        stop: { rounds: 300 }
        """;

    /// <summary>Two models within the error of one optimum are within four times the error of each other. Learners have no optimum.</summary>
    [FullTheory]
    [InlineData(Dadao, 4.1e-6), InlineData(FedAvg, 4.1e-6), InlineData(Learner, 0.1)]
    [InlineData(Whitened, 1e-6), InlineData(WhitenedClients, 4.1e-6)]
    public Task End_with_the_model_of_a_run_on_all_tables(string experiment, double tolerance) => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(experiment);
            sites.Run("run run.yaml --out whole");

            await world.ShouldAllEndWell(sites.JoinAll(new() { MinCount = experiment == Learner ? 1 : null }));

            sites.TheModel(SiteFolders.Names);
            sites.Distance("oslo/out", "whole").ShouldBeLessThan(tolerance);
            JsonNode summary = sites.Json("graz/out/summary.json");
            summary["lacks_data_of"]!.AsArray().ShouldBeEmpty();
            ((double)summary["loss"]!).ShouldBe((double)sites.Json("whole/summary.json")["loss"]!, experiment == Learner ? 0.05 : 1e-5);
            File.ReadAllText(sites["bern/out/report.html"]).ShouldContain("bern, graz, oslo");
        });

    /// <summary>Each site has a Unix time of another month, so only the pooled sums centre it.</summary>
    [FullTheory, InlineData("true"), InlineData("false")]
    public Task Whiten_sparse_columns_by_their_pooled_sums(string decorrelates) => World.Each(1, async world =>
        {
            Study sites = new(world) { Data = "rows.svm" };
            Directory.CreateDirectory(sites["sparse"]);
            foreach ((int month, string name) in SiteFolders.Names.Index())
            {
                IEnumerable<string> rows =
                    from k in Enumerable.Range(0, 100)
                    select $"{month + k % 3 + k % 5} 1:{1_700_000_000 + 2_600_000 * month + 20_000 * k} {898 + k % 3}:1\n";
                File.WriteAllText(sites[$"{name}/rows.svm"], string.Concat(rows));
                File.WriteAllText(sites[$"sparse/{name}.svm"], string.Concat(rows));
            }
            sites.Invite(
                "problem: { data: sparse, loss: least-squares, l2: 0.01, bias: true, free-intercept: true, "
                    + $"whiten: true, decorrelate: {decorrelates} }}\n"
                    + "method: { name: dadao, constants: auto }\ngraph: complete:3\nstop: { excess-loss: 1.0e-9, time: 2000 }"
            );
            sites.Run("run run.yaml --set method=newton --out whole");

            await world.ShouldAllEndWell(sites.JoinAll());

            JsonNode summary = sites.Json("graz/out/summary.json");
            ((string?)summary["constants"], (string?)summary["stop_reason"]).ShouldBe(("adaptive", "goal"));
            ((double)summary["loss"]!).ShouldBe((double)sites.Json("whole/summary.json")["loss"]!, 1e-7);
        });

    /// <summary>One feature is a million times as large as the other. The last index of a sparse file sets its width.</summary>
    [FullTheory]
    [InlineData("rows.csv", "a,b,y\n", "{0},{1},{2}\n", ", formula: y ~ a + b")]
    [InlineData("rows.svm", "", "{2} 1:{0} 2:{1}\n", ""), InlineData("rows.svm", "", "{2} 1:{0} 900:{1}\n", "")]
    public Task Learn_terms_and_sparse_columns_in_any_units(string file, string header, string format, string keys) =>
        World.Each(1, async world =>
        {
            Study sites = new(world) { Data = file };
            IEnumerable<string> rows =
                from k in Enumerable.Range(0, 700)
                let a = k % 7 - 3
                let b = k % 5 - 2
                select string.Format(CultureInfo.InvariantCulture, format, 1000 * a, 0.001 * b, a + b);
            foreach (string name in SiteFolders.Names)
                File.WriteAllText(sites[$"{name}/{file}"], header + string.Concat(rows));
            sites.Invite(
                $"problem: {{ stream: {{ file: tables, loss: least-squares, order: random }}, bias: true{keys} }}\n"
                    + "method: { name: sea-omd, schedule: asynchronous }\ngraph: complete:3\nstop: { rounds: 300 }"
            );

            await world.ShouldAllEndWell(sites.JoinAll(new() { MinCount = 1 }));

            JsonObject coefficients = sites.Json("oslo/out/model.json")["outputs"]![0]!["coefficients"]!.AsObject();
            ((double)coefficients.First().Value!).ShouldBe(0.001, 1e-5);
            ((double)coefficients.Last().Value!).ShouldBe(1000, 10);
        });

    [FullFact]
    public Task Store_the_same_kinds_however_each_writes_its_columns() => World.Each(1, async world =>
        {
            Study sites = new(world) { Data = "rows.csv" };
            string[] formats = ["{0}/03/2023,True,{1}.0", "2023-03-{0},False,{1}", "2023-03-{0},true,{1}"];
            foreach ((string name, string format) in SiteFolders.Names.Zip(formats))
            {
                IEnumerable<string> rows = Enumerable.Range(10, 20).Select(day => string.Format(null, format, day, day % 2));
                File.WriteAllLines(sites[$"{name}/rows.csv"], rows.Prepend("seen,paid,y"));
            }
            sites.Invite(
                "problem: { data: tables, loss: logistic, l2: 1, dates: days, standardise: true }\nmethod: newton\ngraph: complete:3"
            );

            await world.ShouldAllEndWell(sites.JoinAll());

            JsonNode model = JsonNode.Parse(sites.TheModel(SiteFolders.Names))!;
            model["preparation"]!["kinds"]!.ToJsonString().ShouldBe("""{"paid":"truth","seen":"date-day-first"}""");
        });

    [Theory]
    [InlineData(1, 2), InlineData(2, 2), InlineData(3, 0)]
    public Task Send_the_steps_of_a_learner_only_if_each_has_three_rows(int batch, int code) => World.Each(1, async world =>
        {
            Study sites = new(world);
            sites.Invite(Learner.Replace("order: random", $"order: random, batch: {batch}").Replace("300", "30"));

            (await world.Codes(sites.JoinAll())).ShouldBe([code, code, code]);
        });

    /// <summary>One site has a word in 70 rows with the target 10. The others have it in 350 rows each, with the target 0.</summary>
    [FullFact]
    public Task Weigh_a_sparse_column_alike_however_often_they_have_it() => World.Each(1, async world =>
        {
            Study sites = new(world) { Data = "rows.svm" };
            foreach ((int site, string name) in SiteFolders.Names.Index())
            {
                (int every, string row) = site == 0 ? (10, "10 900:1") : (2, "0 900:1");
                File.WriteAllLines(sites[$"{name}/rows.svm"], Enumerable.Range(0, 700).Select(k => k % every == 0 ? row : "0 1:1"));
            }
            sites.Invite(
                "problem: { stream: { file: tables, loss: least-squares, order: random } }\n"
                    + "method: { name: sea-omd, schedule: asynchronous }\ngraph: complete:3\nstop: { rounds: 2100 }"
            );

            await world.ShouldAllEndWell(sites.JoinAll(new() { MinCount = 1 }));

            JsonObject coefficients = sites.Json("oslo/out/model.json")["outputs"]![0]!["coefficients"]!.AsObject();
            ((double)coefficients.Last().Value!).ShouldBe(700.0 / 770, 0.3);
        });

    [Fact]
    public Task Warn_when_their_time_ends_far_from_the_optimum() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Logistic.Replace("l2: 0.3", "l2: 0.0001") + "graph: complete:3\nstop: { time: 30 }\n");
            Process[] all = sites.JoinAll();

            await world.ShouldAllEndWell(all);

            const string Advice = "the model may be far from the optimum: raise stop.time, or set method: newton";
            all[0].Said.Split('\n').ShouldContain($"warning: {Advice}");
            ((string?)sites.Json("graz/out/summary.json")["advice"]).ShouldBe(Advice);
            File.ReadAllText(sites["oslo/out/report.html"]).ShouldContain(Advice);
        });

    [Fact]
    public Task Continue_when_one_is_killed_in_the_set_up_in_the_training_and_at_the_end() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Dadao + "cluster: { wait-for-return: 90, min-time-scale: 0.01 }\n");
            sites.Run("run run.yaml --out whole");
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

            await graz.Tells("all 3 sites are here");
            graz = Restart(graz);
            await graz.Measures();
            graz = Restart(graz);
            await world.Until(() => File.Exists(graz["out/model.json"]));
            graz = Restart(graz);

            await world.ShouldAllEndWell(graz, bern, oslo);
            sites.TheModel(SiteFolders.Names).ShouldNotContain("lacks");
            sites.Distance("graz/out", "whole").ShouldBeLessThan(4.1e-6);

            static Process Restart(Process site)
            {
                site.Kill();
                return site.StartAgain();
            }
        });

    [Fact]
    public Task Hear_which_column_differs_and_finish_without_a_site_that_stays_away() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Dadao + "cluster: { wait-for-return: 1, min-time-scale: 0.01 }\n");
            string table = File.ReadAllText(sites["graz/patients.csv"]);
            File.WriteAllText(sites["graz/patients.csv"], table.Replace("mean_area", "size"));
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

            (await graz.Ends()).ShouldBe(2);
            foreach (Process site in (Process[])[bern, graz, oslo])
                await site.Tells(
                    "the table of graz: found no column 'mean_area' and a further column 'size', expected the columns of bern"
                );
            File.WriteAllText(sites["graz/patients.csv"], table);
            graz = sites.Join("graz");
            await graz.Measures();
            graz.Kill();

            await world.ShouldAllEndWithout("graz", bern, oslo);
            JsonNode.Parse(sites.TheModel("bern", "oslo"))!["lacks_data_of"]!.ToJsonString().ShouldBe("""["graz"]""");
            foreach (
                string said in (string[])
                    [bern.Said, File.ReadAllText(sites["oslo/out/summary.json"]), File.ReadAllText(sites["oslo/out/report.html"])]
            )
                said.ShouldContain("the model lacks the data of graz");
        });

    [Fact]
    public Task As_nodes_need_no_sums_or_constants_and_hand_out_their_model() => World.Each(10, async world =>
        {
            Study sites = new(world);
            Paper.Write(sites["run.yaml"], Logistic + "graph: complete:3\nstop: { time: 1.0e6 }\n");
            Process[] nodes =
            [
                .. SiteFolders.Names.Select(
                    (name, k) =>
                        world.Start(
                            Experiment.Read(sites["run.yaml"], [$"problem.data={sites[name]}"]),
                            new()
                            {
                                Name = name,
                                Nodes = [k],
                                Folder = "out",
                            }
                        )
                ),
            ];
            await nodes[2].Measures(2);
            Visitor visit = await world.Visit("bern");

            StatusText
                .Of(await visit.Status(), verbose: false)
                .ShouldMatch("(?m)^the common model at time .*: loss 0\\.[0-9]+, node-weighted accuracy 0\\.[0-9]+, gradient norm");
            await visit.Export("now", mustBeWhole: true);
            (await visit.Stop()).ShouldBeEmpty();
            await world.ShouldAllEndWell(nodes);

            sites.Json("now/model.json")["preparation"]!
                .ToJsonString()
                .ShouldBe(JsonNode.Parse(sites.TheModel(SiteFolders.Names))!["preparation"]!.ToJsonString());
            sites.Parameters("now")[1].ShouldBeLessThan(0, "large tumours are seldom benign");
        });

    [Fact]
    public Task End_with_one_model_when_they_are_stopped_just_after_one_has_returned() => World.Each(20, async world =>
        {
            Study sites = new(world);
            sites.Invite(Endless);
            Process[] all = sites.JoinAll();
            await all[1].Measures();
            all[1].Interrupt();
            (await all[1].Ends()).ShouldBe(130);
            all[1] = all[1].StartAgain();
            await all[1].Tells("all 3 sites are here");
            await world.Run(Math.Pow(world.Random.NextDouble(), 4));

            (await (await world.Visit("bern")).Stop()).ShouldBeEmpty();

            await world.ShouldAllEndWell(all);
            sites.TheModel(SiteFolders.Names).ShouldNotContain("lacks");
        });

    /// <summary>Real sites see neither the folders nor the addresses of the others, where this machine can make namespaces.</summary>
    [FullFact]
    public void On_real_processes_obey_a_signal_and_hand_out_an_archive()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "there is no sh");
        using ThreeSites sites = new(apart: Spaces.Missing() is null);
        sites.Invite(Endless);
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));
        sites.WaitForTraining("graz");

        sites.ShouldAllEndWell(sites.StartAt("oslo", ["export", "study.gossip", "--out", "-"], "sh", "-c", "exec \"$@\" > now.tar", "sh"));
        graz.Signal(Running.Terminate);
        graz.Code().ShouldBe(130, graz.Said);
        graz = sites.Join("graz");
        graz.Tells("resumes from its checkpoint");
        graz.Tells("all 3 sites are here");
        sites.ShouldAllEndWell(sites.StartAt("oslo", ["stop", "study.gossip"]), bern, graz, oslo);

        TarFile.ExtractToDirectory(sites["oslo/now.tar"], Directory.CreateDirectory(sites["now"]).FullName, overwriteFiles: false);
        string model = sites.TheModel(SiteFolders.Names);
        model.ShouldNotContain("lacks");
        sites.Json("now/model.json")["preparation"]!.ToJsonString().ShouldBe(JsonNode.Parse(model)!["preparation"]!.ToJsonString());
        (bern.Said + graz.Said + oslo.Said).ShouldNotContain("[WARNING]", customMessage: "Akka's own lines stay unsaid");
    }
}
