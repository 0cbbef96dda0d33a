using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public class Sites_behind_firewalls
{
    private static readonly string[] s_names = FiveSites.Names;

    /// <summary>
    /// Bern listens on 443, and so does a relay without data. Graz listens on a port that no firewall passes. Lyon does not know of its
    /// firewall, Oslo does, and Turin has only a proxy.
    /// </summary>
    [FullFact]
    public void End_with_the_pooled_fit_although_a_relay_is_killed()
    {
        if (Firewalls.Missing() is { } why)
            Assert.Skip(why);
        using Lab lab = new();
        using Firewalls network = new(machines: 6, lab.Folder);
        Invite(lab, $"{Firewalls.AddressOf(0)}:443,{Firewalls.AddressOf(1)}:443");
        string behind = network.Behind(4);
        Dictionary<string, string> plain = new() { ["HTTPS_PROXY"] = "", ["https_proxy"] = "" };

        Running relay = lab.StartIn(network.Machines[0], plain, "join", "study.gossip", "--relay", "--port", "443");
        Running bern = Join("bern", network.Machines[1], plain, "--port", "443");
        Running graz = Join("graz", network.Machines[2], plain, "--port", "4053");
        Running lyon = Join("lyon", network.Behind(3), plain);
        Running oslo = Join("oslo", behind, plain, "--outbound-only");
        lyon.Tells("cannot reach this process at 192.168.1.2");
        oslo.Tells("4 of 5 sites are here", 150);

        Firewalls.Listeners(bern).ShouldHaveSingleItem();
        Firewalls.Listeners(lyon).Concat(Firewalls.Listeners(oslo)).ShouldBeEmpty();
        Running status = lab.StartIn(behind, plain, "status", "study.gossip", "--json");
        status.Code();
        JsonNode.Parse(string.Join('\n', status.Out))!["processes"]!
            .AsArray()
            .Select(process => (string)process!["name"]!)
            .ShouldBe(s_names[..4], status.Said);

        Dictionary<string, string> proxied = new()
        {
            ["https_proxy"] = Firewalls.Proxy,
            ["no_proxy"] = "",
            ["NO_PROXY"] = "",
        };
        string beyondProxy = network.Behind(5, withProxy: true);
        Running turin = Join("turin", beyondProxy, proxied, "--outbound-only");
        Dictionary<string, string> mistyped = new(proxied) { ["https_proxy"] = Firewalls.Proxy.Replace("password", "wrong") };
        Running refused = lab.StartIn(beyondProxy, mistyped, "status", "study.gossip");
        oslo.Tells("all 5 sites are here", 150);
        relay.Signal(Running.Kill);

        foreach (Running site in (Running[])[bern, graz, lyon, oslo, turin])
            site.Code(240).ShouldBe(0, site.Said);
        JsonNode model = JsonNode.Parse(
            s_names.Select(name => File.ReadAllText(lab[$"{name}/model.json"])).Distinct().ShouldHaveSingleItem()
        )!;
        // R's glm on the pooled table has -0.38473.
        ((double)model["outputs"]![0]!["coefficients"]!["mean_texture"]!).ShouldBe(-0.38473, 1e-5);
        model["lacks_data_of"].ShouldBeNull();
        refused.Code().ShouldBe(1, refused.Said);
        refused.Said.ShouldContain("the proxy 192.168.1.1:3128 answers 'HTTP/1.");

        Running Join(string name, string space, Dictionary<string, string> variables, params string[] more) =>
            lab.StartIn(space, variables, ["join", "study.gossip", "--data", $"{name}.csv", "--name", name, "--out", name, .. more]);
    }

    [FullFact]
    public void Offer_the_model_on_their_page_after_they_have_closed_their_port()
    {
        if (Firewalls.Missing() is { } why)
            Assert.Skip(why);
        using Lab lab = new();
        using Firewalls network = new(machines: 2, lab.Folder);
        string table = Repository.PathOf("examples/data/breast_cancer.csv");
        lab.Write("run.yaml", $"problem: {{ data: '{table}', loss: logistic, l2: 1, standardise: true }}\ngraph: complete:2\n");
        Dictionary<string, string> variables = new()
        {
            ["https_proxy"] = "",
            ["HTTPS_PROXY"] = "",
            ["GOSSIP_SECRET"] = "a secret that is long enough for this test",
            ["GOSSIP_SEEDS"] = $"{Firewalls.AddressOf(0)}:443",
        };
        string behind = network.Behind(1);
        string[] node = ["node", "run.yaml", "--set", "cluster.min-time-scale=0.2", "--nodes"];

        lab.StartIn(network.Machines[0], variables, [.. node, "0", "--host", Firewalls.AddressOf(0), "--port", "443"]);
        Running hidden = lab.StartIn(behind, variables, [.. node, "1", "--host", "192.168.1.2", "--http", "127.0.0.1:8080"]);
        hidden.Tells("cannot reach this process", 150);

        string[] retry = ["--fail", "--retry", "30", "--retry-delay", "2", "--noproxy", "*"];
        using Running curl = Running.Of([
            "ip",
            "netns",
            "exec",
            behind,
            "curl",
            .. retry,
            "-o",
            lab["model.tar"],
            "http://127.0.0.1:8080/api/export",
        ]);
        curl.Code(150).ShouldBe(0, $"{curl.Said}\n{hidden.Said}");
        File.ReadAllText(lab["model.tar"]).ShouldContain("mean_texture");
    }

    private static void Invite(Lab lab, string seeds)
    {
        FiveSites.Write(lab);
        Finished invite = InProcess.Gossip(lab.Folder, "invite", "run.yaml", "--seeds", seeds, "--out", "study.gossip");
        invite.Code.ShouldBe(0, invite.Error);
    }
}
