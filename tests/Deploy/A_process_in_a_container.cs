using System.Formats.Tar;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Gossip.Deploy.Tests;

/// <summary>What the chart relies on, with plain processes on loopback.</summary>
public sealed class A_process_in_a_container : IDisposable
{
    private const string Old = "the-secret-until-today",
        New = "the-secret-from-tomorrow";

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public void Says_how_much_memory_it_needs_instead_of_being_killed()
    {
        // Each of 8 nodes has 7 links and 6 rows of 300,000 numbers: 250 MB for these alone.
        _lab.Write("wide.svm", string.Concat(Enumerable.Range(1, 16).Select(target => $"{target} 1:1 300000:1\n")));
        _lab.Write(
            "wide.yaml",
            "problem: { loss: least-squares, data: wide.svm, l2: 4, mu: 4, l: 10 }\ngraph: complete:8\nmethod: dadao\n"
        );
        Running node = _lab.Start(Variables(("GOSSIP_MEMORY_LIMIT", $"{256 << 20}")), "node", "wide.yaml", "--nodes", "0-7");
        node.Code().ShouldBe(2, node.Said);
        node.Error.Last()
            .ShouldMatch(@"^error: memory: found a limit of 256Mi, but this process needs more than \d+Mi; raise the memory limit");
    }

    [FullFact]
    public async Task Offers_its_model_behind_the_token_and_logs_refused_exports()
    {
        // A port that is bound but does not listen refuses connections, and no other test can take it.
        using Socket collector = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        collector.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        Dictionary<string, string> variables = Variables(
            ("OTEL_EXPORTER_OTLP_ENDPOINT", $"http://{collector.LocalEndPoint}"),
            ("OTEL_METRIC_EXPORT_INTERVAL", "500"),
            ("GOSSIP_HTTP_TOKEN", "a-token-of-the-team")
        );
        Running node = _lab.Start(variables, "node", "lab.yaml", "--nodes", "0-7", "--http", "127.0.0.1:0");
        Uri download = new($"{Regex.Match(node.Tells("^page: "), "http.*").Value}api/export");
        node.Tells("8 of 8 nodes");

        CancellationToken stop = TestContext.Current.CancellationToken;
        using HttpClient client = new() { Timeout = Effort.Patience(30) };
        (await client.GetAsync(download, stop)).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        client.DefaultRequestHeaders.Authorization = new("Bearer", "a-token-of-the-team");
        await TarFile.ExtractToDirectoryAsync(await client.GetStreamAsync(download, stop), _lab.Folder, overwriteFiles: false, stop);
        JsonNode.Parse(File.ReadAllText(_lab["model.json"]))!["outputs"]![0]!["coefficients"]!
            .AsObject()
            .Select(each => each.Key)
            .ShouldBe(["a", "b", "c"]);
        node.Tells("^warning: an OTLP export has failed");
    }

    [FullFact]
    public void Accepts_its_second_secret_and_no_third()
    {
        Running first = _lab.Start(Secrets(Old, New), "node", "lab.yaml", "--nodes", "0-3");
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        Running stranger = _lab.Start(Secrets("a-secret-of-another-run", Old), "node", "lab.yaml", "--nodes", "4-7", "--seeds", seed);
        Running second = _lab.Start(Secrets(New, Old), "node", "lab.yaml", "--nodes", "4-7", "--seeds", seed, "--name", "second");
        second.Tells("8 of 8 nodes");
        stranger.Said.ShouldNotContain("of 8 nodes");

        Running export = _lab.Start(Secrets(New, Old), "export", "--seeds", seed, "--out", "now");
        export.Code().ShouldBe(0, export.Said);
        _lab.Summary("now")["processes"]!.AsArray().Select(process => $"{process!["name"]}").ShouldBe(["n0-3", "second"]);
    }

    [Fact]
    public void Does_not_call_a_folder_without_a_model_a_result()
    {
        _lab.Write("out/summary.json", "{}");
        _lab.Write("out/experiment.yaml", "");
        Running export = _lab.Start("export", "--results", "out", "--out", "copy");
        export.Code().ShouldBe(1, export.Said);
        export.Said.ShouldContain("has ended without a model");
    }

    private static Dictionary<string, string> Secrets(string first, string second) =>
        Variables(("GOSSIP_SECRET", first), ("GOSSIP_SECOND_SECRET", second));

    private static Dictionary<string, string> Variables(params (string Name, string Value)[] variables) => variables.ToDictionary();
}
