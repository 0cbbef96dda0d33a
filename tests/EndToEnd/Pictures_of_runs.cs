using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.EndToEnd.Tests;

/// <summary>The manual's pictures of runs are what its commands draw today.</summary>
[Collection(nameof(InsideThisProcess))]
public sealed class Pictures_of_runs : IDisposable
{
    private const string Approve = "GOSSIP_APPROVE=1 ./test.sh --long commands -class '*Pictures_of_runs' draws it anew";

    private static readonly bool Approves = Environment.GetEnvironmentVariable("GOSSIP_APPROVE") == "1";

    private readonly Shell _shell = new();

    public void Dispose() => _shell.Dispose();

    [FullTheory]
    [InlineData("pictures/experiment.svg", "convergence.svg", "run quickstart.yaml")]
    [InlineData("pictures/topologies.svg", "trade-off.svg", "sweep topologies.yaml --set method=msda --set nodes.overlap=false")]
    [InlineData("pictures/base-graphs.svg", "convergence.svg", "sweep base-graphs.yaml")]
    [InlineData("how-to/pictures/lasso-path.svg", "path.svg", "sweep lasso-path.yaml")]
    public void Are_those_of_the_examples(string picture, string output, string command)
    {
        string[] words = command.Split(' ');

        Finished finished = _shell.Inside([words[0], Repository.PathOf($"examples/{words[1]}"), .. words[2..], "--out", "out"]);

        finished.Code.ShouldBe(0, finished.Error);
        ShouldBeStored($"docs/{picture}", _shell.Read($"out/{output}"));
    }

    [FullTheory]
    [InlineData("pictures/epidemic-learning.svg", "node-models.svg", "sweep epidemic-learning.yaml")]
    [InlineData("pictures/d-cliques.svg", "node-models.svg", "sweep d-cliques.yaml")]
    public void Are_those_of_the_longer_examples(string picture, string output, string command)
    {
        Assert.SkipUnless(Effort.IsLong, "only with ./test.sh --long");
        Are_those_of_the_examples(picture, output, command);
    }

    /// <summary>
    /// The tutorial's accident. No two real runs give the same pixels, so the picture counts as current while the page has the same files
    /// and labels.
    /// </summary>
    [FullFact]
    public void Show_the_present_page_after_an_accident()
    {
        Browser.Require();
        string[] keys = ["--set", "stop={time: 1.0e+9}", "--set", "cluster.min-time-scale=0.05"];
        string example = Repository.PathOf("examples/cluster.yaml");
        using Process cluster = _shell.Start(["cluster", example, .. keys, "--restart", "--http", "127.0.0.1:0", "--out", "out"]);
        try
        {
            string address = The_page_in_a_browser.AddressOf(cluster, []);
            cluster.StandardError.BaseStream.CopyToAsync(Stream.Null, TestContext.Current.CancellationToken);

            JsonElement seen = Browser.Run("accident.mjs", address);

            Texts(seen, "bands").ShouldContain(band => Regex.IsMatch(band, @"^nodes .* away for \d+ s$"));
            seen.GetProperty("stages").GetInt32().ShouldBePositive();
            seen.GetProperty("plot").GetString().ShouldStartWith("Convergence over seconds");
            Texts(seen, "said").ShouldContain(line => line.EndsWith("| away, away"));
            Texts(seen, "said").ShouldAllBe(line => !Regex.IsMatch(line, "^running.*(pause|wait)|takes part"));
            if (Approves)
                File.WriteAllBytes(
                    Repository.PathOf("docs/how-to/pictures/dashboard.png"),
                    seen.GetProperty("picture").GetBytesFromBase64()
                );
            ShouldBeStored("tests/data/dashboard-picture.txt", string.Join('\n', [HashOfPage(), .. Texts(seen, "labels"), ""]));
        }
        finally
        {
            cluster.Kill(entireProcessTree: true);
        }
    }

    /// <summary>The README's pool. The member of the page gets other nodes at each change, and its page keeps its curves.</summary>
    [FullFact]
    public void Show_a_pool_that_loses_and_gains_machines()
    {
        Assert.SkipUnless(Effort.IsLong, "only with ./test.sh --long");
        Browser.Require();
        List<Process> members = [];
        try
        {
            string address = The_page_in_a_browser.AddressOf(Start("a", "--http", "127.0.0.1:0"), []);
            members[0].StandardError.BaseStream.CopyToAsync(Stream.Null, TestContext.Current.CancellationToken);
            using HttpClient page = new() { BaseAddress = new(address) };
            double first = TrainAfter(page, changes: 0);
            Start("b");
            TrainAfter(page, changes: 1);
            Start("c");
            TrainAfter(page, changes: 2);
            members[1].Kill();
            TrainAfter(page, changes: 3);
            Start("d");
            TrainAfter(page, changes: 4).ShouldBe(first);

            JsonElement seen = Browser.Run("pool.mjs", address);

            Texts(seen, "members").Select(line => line[..11]).ShouldBe(["a has nodes", "c has nodes", "d has nodes"]);
            Texts(seen, "changes")[1].ShouldMatch(@"^after \d+ s, b went, which cost [\d.]+ s$");
            Texts(seen, "bands").Select(band => band.Split(':')[0]).ShouldBe(["b came", "c came", "b went", "d came"]);
            if (Approves)
                File.WriteAllBytes(Repository.PathOf("docs/how-to/pictures/pool.png"), seen.GetProperty("picture").GetBytesFromBase64());
            ShouldBeStored("tests/data/pool-picture.txt", HashOfPage() + "\n");
        }
        finally
        {
            members.ForEach(member => member.Kill());
            members.ForEach(member => member.Dispose());
        }

        Process Start(string name, params string[] more)
        {
            string[] keys = ["--set", "stop={time: 1.0e+9}", "--set", "cluster.min-time-scale=0.3", "--set", "record.every=2"];
            string example = Repository.PathOf("examples/cluster.yaml");
            members.Add(_shell.Start(["node", example, .. keys, "--nodes", "any", "--name", name, "--out", "out", .. more]));
            return members[^1];
        }
    }

    /// <summary>Waits for a pool's changes, and then for three more measurements. Returns the time of the first of all.</summary>
    private static double TrainAfter(HttpClient page, int changes)
    {
        Shell.Until(() => State()["present"]!["pool"]?["changes"]!.AsArray().Count >= changes, $"the page does not list change {changes}");
        int points = Points().Count;
        Shell.Until(() => Points().Count >= points + 3, "the curves do not grow");
        return (double)Points()[0]![0]!;

        JsonNode State()
        {
            // More frequent questions would slow the pool.
            Thread.Sleep(200);
            return JsonNode.Parse(page.GetStringAsync("/api/state").GetAwaiter().GetResult())!;
        }

        JsonArray Points() => State()["points"]!.AsArray();
    }

    private static string[] Texts(JsonElement seen, string name) => seen.GetProperty(name).Deserialize<string[]>()!;

    private static string HashOfPage()
    {
        IEnumerable<string> files = Directory.GetFiles(Repository.PathOf("src/Dashboard/Page")).Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(files.Select(File.ReadAllText)))));
    }

    private static void ShouldBeStored(string file, string text)
    {
        if (Approves)
            File.WriteAllText(Repository.PathOf(file), text);
        File.ReadAllText(Repository.PathOf(file)).ShouldBe(text, Approve);
    }
}
