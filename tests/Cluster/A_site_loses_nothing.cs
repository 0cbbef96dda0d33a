using Gossip.Cluster.Tests.Simulated;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Cluster.Tests;

public class A_site_loses_nothing
{
    private const string Problem = "problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }\n";
    private const string Newton = Problem + "graph: complete:3\nmethod: newton\n";

    [Fact]
    public Task When_a_second_study_comes_into_its_folders() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Problem + "graph: complete:3\nstop: { time: 30 }\n");
            GossipNodeOptions kept = new() { Checkpoint = "kept" };
            await world.ShouldAllEndWell(sites.JoinAll(kept));
            string first = sites.TheModel(SiteFolders.Names);
            string logged = File.ReadAllText(sites["graz/out/disclosures.jsonl"]);
            File.WriteAllText(sites["graz/out/predictions.csv"], "id,score\n");
            foreach (string name in SiteFolders.Names)
                SwapLabels(sites[$"{name}/patients.csv"]);

            Process changed = sites.Join("graz", kept);
            (await changed.Ends()).ShouldBe(2);
            changed.Said.ShouldContain("another table than this site had when the study began");
            sites.Invite(Problem + "graph: complete:3\nstop: { time: 30 }\n");
            Process graz = sites.Join("graz", kept);
            await graz.Tells("waiting for 2 more");
            sites.TheModel(SiteFolders.Names).ShouldBe(first, "nothing moves before the training");
            await world.ShouldAllEndWell(graz, sites.Join("bern", kept), sites.Join("oslo", kept));

            graz.Said.ShouldContain($"are kept in {Path.Combine("out", "earlier")}");
            File.ReadAllText(sites["graz/out/earlier/model.json"]).ShouldBe(first);
            File.ReadAllText(sites["graz/out/predictions.csv"]).ShouldBe("id,score\n");
            File.ReadAllText(sites["graz/out/disclosures.jsonl"]).ShouldStartWith(logged + "{");
            // Large tumours were seldom benign, and now they mostly are.
            sites.Parameters("graz/out/earlier")[1].ShouldBeLessThan(0);
            sites.Parameters("graz/out")[1].ShouldBeGreaterThan(0);
        });

    [Fact]
    public Task When_its_table_is_refused_and_the_others_hear_the_column() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Newton.Replace("bias: true", "bias: true, missing: drop") + "cluster: { wait-to-start: 600 }\n");
            string[] lines = File.ReadAllLines(sites["graz/patients.csv"]);
            File.WriteAllLines(sites["graz/patients.csv"], [lines[0], .. lines[1..].Select(line => line[line.IndexOf(',')..])]);
            Process bern = sites.Join("bern");
            await bern.Tells("waiting for 2 more");

            Process graz = sites.Join("graz");

            (await graz.Ends()).ShouldBe(2);
            await graz.Tells("^error: .*most often in column mean_radius");
            await bern.Tells("graz: its table has a problem with column 'mean_radius'");
            Directory.Exists(sites["graz/out"]).ShouldBeFalse();
        });

    [Fact]
    public Task When_the_labels_of_the_sites_do_not_fit_together() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Newton);
            SwapLabels(sites["graz/patients.csv"], zero: "2");

            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

            const string Classes = "0, 1 at bern, oslo; 1, 2 at graz";
            (await graz.Ends()).ShouldBe(2);
            graz.Said.ShouldContain(Classes);
            await bern.Tells(Classes);
            await oslo.Tells(Classes);
        });

    /// <summary>A second wait, as for a return, would outlast the test's patience.</summary>
    [Fact]
    public Task When_one_never_comes_and_the_others_have_waited_once() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Newton + "cluster: { wait-to-start: 1, wait-for-return: 100000 }\n");

            (Process bern, Process graz) = (sites.Join("bern"), sites.Join("graz"));

            await world.ShouldAllEndWithout("node 2", bern, graz);
            sites.TheModel("bern", "graz").ShouldContain("lacks_data_of");
            bern.Said.ShouldContain("to go on with all rows, start a new study with a new invitation");
            await world.ShouldAllEndWithout("node 2", sites.Join("bern"));
            await world.ShouldAllEndWell(sites.Join("bern", new() { Changes = [Change.OfOption("cluster.exclude=2")] }));
        });

    [Fact]
    public Task When_it_returns_after_the_others_have_finished() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(Problem + "graph: complete:3\nstop: { time: 60 }\ncluster: { wait-for-return: 1, min-time-scale: 0.1 }\n");
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));
            await oslo.Measures();
            oslo.Kill();
            await world.ShouldAllEndWithout("oslo", bern, graz);

            oslo = sites.Join("oslo");
            await oslo.Tells("the other sites may have finished without this one");
            (bern, graz) = (sites.Join("bern"), sites.Join("graz"));

            await world.ShouldAllEndWell(oslo, bern, graz);
            File.ReadAllText(bern["out/earlier/model.json"]).ShouldContain("lacks_data_of");
            sites.TheModel(SiteFolders.Names).ShouldNotContain("lacks_data_of");
            bern = sites.Join("bern");
            await world.ShouldAllEndWell(bern);
            bern.Said.ShouldNotContain("has not reached");
        });

    [Fact]
    public Task Not_even_the_reason_why_an_export_fails() => World.Each(1, async world =>
        {
            using Lab lab = new();
            Process node = world.Node(lab.Read(), "node", "0-7");
            await node.Tells("8 of 8");
            Visitor visit = await world.Visit("node");
            string variable = OperatingSystem.IsWindows() ? "TMP" : "TMPDIR";
            string? usual = Environment.GetEnvironmentVariable(variable);
            Environment.SetEnvironmentVariable(variable, lab["lab.yaml/no-such-folder"]);
            try
            {
                (await Should.ThrowAsync<RunFailedException>(visit.Export("now"))).Message.ShouldContain("its log says why");
            }
            finally
            {
                Environment.SetEnvironmentVariable(variable, usual);
            }
            await node.Tells("export failed: the temporary folder .*no-such-folder");
        });

    private static void SwapLabels(string table, string zero = "0")
    {
        string[][] rows = [.. File.ReadLines(table).Select(line => line.Split(','))];
        int target = Array.IndexOf(rows[0], "benign");
        foreach (string[] row in rows[1..])
            row[target] = row[target] == "1" ? zero : "1";
        File.WriteAllLines(table, rows.Select(row => string.Join(',', row)));
    }
}
