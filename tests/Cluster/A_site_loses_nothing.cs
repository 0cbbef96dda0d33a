namespace Gossip.Cluster.Tests;

public class A_site_loses_nothing
{
    private const string Problem = "problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }\n";
    private const string Newton = Problem + "graph: complete:3\nmethod: newton\n";

    [FullFact]
    public void When_a_second_study_comes_into_its_folders()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Problem + "graph: complete:3\nstop: { time: 30 }\n");
        string[] kept = ["--checkpoint", "kept"];
        sites.ShouldAllEndWell([.. ThreeSites.Names.Select(name => sites.Join(name, kept))]);
        string first = sites.TheModel(ThreeSites.Names);
        string logged = File.ReadAllText(sites["graz/out/disclosures.jsonl"]);
        File.WriteAllText(sites["graz/out/predictions.csv"], "id,score\n");
        foreach (string name in ThreeSites.Names)
            SwapLabels(sites[$"{name}/patients.csv"]);

        Running changed = sites.Join("graz", kept);
        changed.Code().ShouldBe(2, changed.Said);
        changed.Said.ShouldContain("another table than this site had when the study began");
        sites.Invite(Problem + "graph: complete:3\nstop: { time: 30 }\n");
        Running graz = sites.Join("graz", kept);
        graz.Tells("waiting for 2 more");
        sites.TheModel(ThreeSites.Names).ShouldBe(first, "nothing moves before the training");
        sites.ShouldAllEndWell(graz, sites.Join("bern", kept), sites.Join("oslo", kept));

        graz.Said.ShouldContain($"are kept in {Path.Combine("out", "earlier")}");
        File.ReadAllText(sites["graz/out/earlier/model.json"]).ShouldBe(first);
        File.ReadAllText(sites["graz/out/predictions.csv"]).ShouldBe("id,score\n");
        File.ReadAllText(sites["graz/out/disclosures.jsonl"]).ShouldStartWith(logged + "{");
        // Large tumours were seldom benign, and now they mostly are.
        sites.Parameters("graz/out/earlier")[1].ShouldBeLessThan(0);
        sites.Parameters("graz/out")[1].ShouldBeGreaterThan(0);
    }

    [FullFact]
    public void When_its_table_is_refused_and_the_others_hear_the_column()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Newton.Replace("bias: true", "bias: true, missing: drop") + "cluster: { wait-to-start: 600 }\n");
        string[] lines = File.ReadAllLines(sites["graz/patients.csv"]);
        File.WriteAllLines(sites["graz/patients.csv"], [lines[0], .. lines[1..].Select(line => line[line.IndexOf(',')..])]);
        Running bern = sites.Join("bern");
        bern.Tells("waiting for 2 more");

        Running graz = sites.Join("graz");

        graz.Code().ShouldBe(2, graz.Said);
        graz.Tells("^error: .*most often in column mean_radius");
        bern.Tells("graz: its table has a problem with column 'mean_radius'");
        Directory.Exists(sites["graz/out"]).ShouldBeFalse();
    }

    [FullFact]
    public void When_the_labels_of_the_sites_do_not_fit_together()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Newton);
        SwapLabels(sites["graz/patients.csv"], zero: "2");

        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));

        const string Classes = "0, 1 at bern, oslo; 1, 2 at graz";
        graz.Code().ShouldBe(2, graz.Said);
        graz.Said.ShouldContain(Classes);
        bern.Tells(Classes);
        oslo.Tells(Classes);
    }

    /// <summary>A second wait, as for a return, would outlast the test's patience.</summary>
    [FullFact]
    public void When_one_never_comes_and_the_others_have_waited_once()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Newton + "cluster: { wait-to-start: 1, wait-for-return: 100000 }\n");

        sites.ShouldAllEndWell(sites.Join("bern"), sites.Join("graz"));

        sites.TheModel("bern", "graz").ShouldContain("lacks_data_of");
    }

    [FullFact]
    public void When_it_returns_after_the_others_have_finished()
    {
        using ThreeSites sites = new(apart: false);
        sites.Invite(Problem + "graph: complete:3\nstop: { time: 60 }\ncluster: { wait-for-return: 1, min-time-scale: 0.1 }\n");
        (Running bern, Running graz, Running oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));
        sites.WaitForTraining("oslo");
        oslo.Signal(Running.Kill);
        sites.ShouldAllEndWell(bern, graz);

        oslo = sites.Join("oslo");
        oslo.Tells("the other sites may have finished without this one");
        bern = sites.Join("bern");

        sites.ShouldAllEndWell(oslo, bern);
        bern.Said.ShouldContain("the result has not reached oslo");
        sites.TheModel(ThreeSites.Names).ShouldContain("lacks_data_of");
        bern = sites.Join("bern");
        sites.ShouldAllEndWell(bern);
        bern.Said.ShouldNotContain("has not reached");
    }

    [FullFact]
    public void Not_even_the_reason_why_an_export_fails()
    {
        using Lab lab = new();
        string port = $"{Ports.Reserve()}";
        Dictionary<string, string> variables = new() { ["TMPDIR"] = lab["no-such-folder"] };
        Running node = lab.Start(variables, "node", "lab.yaml", "--nodes", "0-7", "--port", port);
        node.Tells("8 of 8");

        Running export = lab.Start("export", "--seeds", $"127.0.0.1:{port}", "--out", "now");

        export.Code().ShouldBe(1, export.Said);
        export.Said.ShouldContain("its log says why");
        node.Tells("export failed: the temporary folder .*no-such-folder");
    }

    private static void SwapLabels(string table, string zero = "0")
    {
        string[][] rows = [.. File.ReadLines(table).Select(line => line.Split(','))];
        int target = Array.IndexOf(rows[0], "benign");
        foreach (string[] row in rows[1..])
            row[target] = row[target] == "1" ? zero : "1";
        File.WriteAllLines(table, rows.Select(row => string.Join(',', row)));
    }
}
