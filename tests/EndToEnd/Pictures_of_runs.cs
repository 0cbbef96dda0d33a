using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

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

            seen.GetProperty("bands").GetInt32().ShouldBePositive();
            if (Approves)
                File.WriteAllBytes(
                    Repository.PathOf("docs/how-to/pictures/dashboard.png"),
                    seen.GetProperty("picture").GetBytesFromBase64()
                );
            IEnumerable<string?> labels = seen.GetProperty("labels").EnumerateArray().Select(label => label.GetString());
            ShouldBeStored("tests/data/dashboard-picture.txt", string.Join('\n', [HashOfPage(), .. labels, ""]));
        }
        finally
        {
            cluster.Kill(entireProcessTree: true);
        }
    }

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
