using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Gossip.Cluster.Tests.Simulated;

namespace Gossip.Cluster.Tests;

/// <summary>Asynchronous FedAvg in whole processes, with the defaults of real time.</summary>
public sealed class Asynchronous_servers
{
    [Fact]
    public Task Wait_for_a_site_that_is_away_and_train_on_once_it_is_back() => World.Each(10, async world =>
        {
            Study sites = new(world);
            sites.Invite(
                """
                problem: { data: tables, target: benign, loss: logistic, l2: 0.3, standardise: true, bias: true }
                clients: 3
                method: async-fedavg
                stop: { time: 1.0e+9 }
                record: { every: 20 }
                """
            );
            (Process bern, Process graz, Process oslo) = (sites.Join("bern"), sites.Join("graz"), sites.Join("oslo"));
            await oslo.Measures();

            oslo.Kill();
            await bern.Tells("^waiting for oslo");
            double? time = graz.Time;
            await world.Run(100);
            graz.Time.ShouldBe(time);
            oslo = sites.Join("oslo");

            await WaitForMeasurements(oslo);

            Task WaitForMeasurements(Process site)
            {
                int before = Rows();
                return world.Until(() => Rows() > before + 2);

                int Rows() => File.ReadLines(site["out/metrics.csv"]).Count();
            }
        });

    /// <summary>The model has converged, and too little time is left to learn a client's rows again.</summary>
    [Theory]
    [InlineData(Mishap.Kill, 0), InlineData(Mishap.Kill, 4), InlineData(Mishap.Freeze, 4), InlineData(Mishap.Term, 2)]
    public Task Keep_the_latest_model_of_a_client_that_is_away_near_the_end(Mishap mishap, int victim) => World.Each(10, async world =>
        {
            const string Keys = """
                clients: { count: 5, round-times: F50 }
                method: { name: async-fedavg, combine: latest-models }
                stop: { time: 300 }
                record: { every: 1 }
                cluster: { min-time-scale: 0.1 }
                """;
            Fleet fleet = new(world, Keys, processes: 5, κ: 10, isJob: true);
            await world.Until(() => fleet.All[1].Time > 280);

            new Accident(mishap, victim, Seconds: 40).Strike(world, fleet);
            await world.Run(39);
            fleet.Result.ShouldBeNull();
            await world.Run(2);

            await world.ShouldAllEndWell(fleet.All);
            Fleet.Distance(fleet.Result!, fleet.Optimum).ShouldBeLessThan(1e-10);
        });

    [FullFact]
    public async Task End_with_code_1_when_they_diverge_without_an_output_folder()
    {
        using Lab lab = new();
        lab.Write(
            "fed.yaml",
            """
            problem: { loss: least-squares, data: shards, l2: 4, mu: 4, l: 10 }
            clients: 8
            method: { name: async-fedavg, local: { step-size: 1 } }
            """
        );
        Dictionary<string, string> secret = new() { ["GOSSIP_SECRET"] = "together" };
        Running first = lab.Start(secret, "node", "fed.yaml", "--nodes", "0-3", "--name", "a", "--http", "127.0.0.1:0");
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        Running second = lab.Start(secret, "node", "fed.yaml", "--nodes", "4-7", "--name", "b", "--seeds", seed);

        first.Tells("diverged: the model");
        (HttpStatusCode code, string health) = await first.Get("health/live");

        code.ShouldBe(HttpStatusCode.ServiceUnavailable);
        health.ShouldContain("diverged");
        (first.Code(), second.Code()).ShouldBe((1, 1), first.Said + second.Said);
        second.Said.ShouldContain("diverged: the model");
    }

    [FullFact]
    public void Reach_the_pooled_fit_with_latest_models_although_the_leader_is_killed_and_returns()
    {
        using Lab lab = new();
        lab.Write("rows.csv", UnequalSites.Csv);
        lab.Write(
            "fed.yaml",
            """
            problem: { loss: least-squares, data: rows.csv, client-column: site }
            clients: { weights: samples, round-times: F80 }
            method: { name: async-fedavg, combine: latest-models }
            stop: { error: 1.0e-20 }
            cluster: { min-time-scale: 0.05 }
            """
        );
        Running run = lab.Start("cluster", "fed.yaml", "--processes", "3", "--restart", "--out", "out");
        run.Tells("^p0: hosts the server");
        lab.WaitForTime("out", 3, run);

        Running.Signal(run.Child("p0"), Running.Kill);

        run.Code().ShouldBe(0, run.Said);
        run.Tells("hosts the server in term [2-9]+, after [1-9]");
        lab.Summary("out")["cluster"]!["restarts"]!.GetValue<int>().ShouldBe(1);
        JsonNode coefficients = JsonNode.Parse(File.ReadAllText(lab["out/model.json"]))!["outputs"]![0]!["coefficients"]!;
        coefficients.AsObject().Select(each => each.Value!.GetValue<double>()).ShouldBe(UnequalSites.Fit, 1e-6, run.Said);
    }

    [Theory]
    [InlineData("combine: differences"), InlineData("combine: latest-models")]
    [InlineData("combine: latest-models, local: { correction: scaffold }")]
    public void Stay_within_the_memory_that_they_advise(string keys)
    {
        Assert.SkipUnless(Effort.IsLong, Effort.WhyNot ?? "");
        using Lab lab = new();
        lab.Write("wide.svm", string.Concat(Enumerable.Range(1, 120).Select(row => $"{row % 2} {row}:1 100000:1\n")));
        lab.Write(
            "fed.yaml",
            $$"""
            problem: { loss: logistic, l2: 0.1, data: wide.svm }
            clients: 60
            method: { name: async-fedavg, {{keys}} }
            stop: { rounds: 300 }
            """
        );
        Running refused = Start(0, 200);
        refused.Code().ShouldBe(2, refused.Said);
        long advised = long.Parse(Regex.Match(refused.Said, @"about (\d+)Mi").Groups[1].Value, CultureInfo.InvariantCulture);

        Running first = Start(0, advised);
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        Running[] all = [first, .. Enumerable.Range(1, 4).Select(replica => Start(replica, advised, "--seeds", seed))];

        foreach (Running process in all)
        {
            process.Code().ShouldBe(0, process.Said);
            process.Said.ShouldNotContain("may be killed");
        }

        Running Start(int replica, long mebibytes, params string[] more) =>
            lab.Start(
                new Dictionary<string, string> { ["GOSSIP_SECRET"] = "together", ["GOSSIP_MEMORY_LIMIT"] = $"{mebibytes << 20}" },
                ["node", "fed.yaml", "--replicas", "5", "--replica", $"job-{replica}", "--out", $"out-{replica}", .. more]
            );
    }
}
