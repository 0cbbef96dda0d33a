using System.Text.Json.Nodes;

namespace Gossip.Cluster.Tests;

public class Sites_with_listed_keys
{
    private static readonly string[] s_names = FiveSites.Names;

    /// <summary>No site listens. While the last one is awaited, a stranger and the relay's operator try their keys.</summary>
    [FullFact]
    public void End_with_the_pooled_fit_through_a_relay_that_can_neither_export_nor_stop()
    {
        using Lab lab = new();
        string port = $"{Ports.Reserve()}";
        string[] lines = [.. s_names.Select(name => Done("key", name)), Done("key", "hub", "--relay")];
        string ofLaptop = Done("key", "laptop");
        FiveSites.Write(lab);
        Invite("study.gossip", lines);
        Invite("own.gossip", [.. lines.Where(line => !line.StartsWith("turin")), ofLaptop]);

        lab.Start("join", "study.gossip", "--relay", "--key", "hub.key", "--port", port).Tells("hub relays at");
        List<Running> sites = [.. s_names[..4].Select(Join)];
        sites.ForEach(site => site.Tells("4 of 5 sites are here", 150));

        Running laptop = lab.Start("join", "own.gossip", "--data", "turin.csv", "--key", "laptop.key", "--outbound-only");
        laptop.Code().ShouldBe(2, laptop.Said);
        laptop.Said.ShouldContain($"the key {ofLaptop.Split(' ')[^1]} is not listed");
        foreach (
            string[] command in (string[][])
                [
                    ["export", "--out", "fetched"],
                    ["stop"],
                ]
        )
        {
            Finished refused = InProcess.Gossip(lab.Folder, [.. command, "study.gossip", "--key", "hub.key"]);
            refused.Code.ShouldBe(2, refused.Error);
            refused.Error.ShouldContain("'hub' is none of the study's sites");
        }
        Directory.Exists(lab["fetched"]).ShouldBeFalse();
        Finished status = InProcess.Gossip(lab.Folder, "status", "study.gossip", "--key", "bern.key", "--json");
        JsonArray seen = JsonNode.Parse(status.Out)!["processes"]!.AsArray();
        seen.Select(process => (string)process!["name"]!).ShouldBe(s_names[..4], status.Error);

        sites.Add(Join("turin"));
        sites.ForEach(site => site.Code(240).ShouldBe(0, site.Said));
        string model = s_names.Select(name => File.ReadAllText(lab[$"{name}/model.json"])).Distinct().ShouldHaveSingleItem();
        // R's glm on the pooled table has -0.38473.
        ((double)JsonNode.Parse(model)!["outputs"]![0]!["coefficients"]!["mean_texture"]!).ShouldBe(-0.38473, 1e-5);

        Running Join(string name) =>
            lab.Start("join", "study.gossip", "--data", $"{name}.csv", "--key", $"{name}.key", "--out", name, "--outbound-only");

        void Invite(string file, string[] members)
        {
            File.WriteAllLines(lab["members.txt"], members);
            Done("invite", "run.yaml", "--seeds", $"127.0.0.1:{port}", "--members", "members.txt", "--out", file);
        }

        string Done(params string[] arguments)
        {
            Finished command = InProcess.Gossip(lab.Folder, arguments);
            command.Code.ShouldBe(0, command.Error);
            return command.Out.Split(Environment.NewLine)[0];
        }
    }
}
