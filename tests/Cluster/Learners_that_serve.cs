using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Objectives.Models;

namespace Gossip.Cluster.Tests;

/// <summary>Real services, which learn y = 2a + 1.</summary>
public sealed class Learners_that_serve : IDisposable
{
    private const string Line = "problem: { stream: { input: http, loss: least-squares }, bias: true }\nmethod: sea-omd\n";
    private const string Half = """{"x": {"a": 0.5}}""";

    private static readonly HttpClient s_http = new();

    private readonly Lab _lab = new();
    private readonly int _port = Ports.Reserve();

    private static CancellationToken Never => TestContext.Current.CancellationToken;

    public void Dispose() => _lab.Dispose();

    [FullFact]
    public async Task Alone_keep_their_limits_show_their_figures_and_survive_a_kill()
    {
        _lab.Write("line.yaml", Line);
        string[] command = ["run", "line.yaml", "--out", "out", "--http", "127.0.0.1:0"];
        Running first = await Ready(_lab.Start(command));
        await Post(first, "predict", """{"x": {"a": 1}, "id": "late"}""");
        await Post(first, "learn", Rows(2000));
        (await Post(first, "learn", new string(' ', 9 << 20))).Code.ShouldBe(HttpStatusCode.RequestEntityTooLarge);
        (await Post(first, "predict?node=1", Half)).Code.ShouldBe(HttpStatusCode.NotFound);
        (await Post(first, "learn", Rows(1), origin: "http://elsewhere.example")).Code.ShouldBe(HttpStatusCode.Forbidden);
        await Probes.Until(async () => await Metric(first, "rows_total") == 2000);
        (await Metric(first, "open_ids")).ShouldBe(1);
        await Probes.Until(async () => (await first.Get("/api/state")).Body.Contains("recent loss\",\"value", StringComparison.Ordinal));
        double served = await Predict(first);
        served.ShouldBe(2, 0.01);

        await TarFile.ExtractToDirectoryAsync(await s_http.GetStreamAsync(Address(first, "export"), Never), _lab.Folder, true, Never);
        _lab.Write("half.csv", "a,y\n0.5,2\n");
        _lab.Start("score", "model.json", "half.csv", "--out", "half-out.csv").Code().ShouldBe(0);
        Number(File.ReadAllLines(_lab["half-out.csv"])[1].Split(',')[0]).ShouldBe(served, 1e-12);

        await SavedAfterNow("out/service/node-0.checkpoint.service.journal", first);
        first.Signal(Running.Kill);
        first.Code();
        Running otherLoss = _lab.Start([.. command, "--set", "problem.stream.loss=huber"]);
        otherLoss.Code().ShouldBe(2, otherLoss.Said);
        Running second = await Ready(_lab.Start([.. command, "--set", "problem.stream.open-ids=500"]));
        (await Predict(second)).ShouldBe(served);
        (await Post(second, "learn", """{"id": "late", "y": 3}""")).Lines[0]["accepted"].ShouldNotBeNull();
        second.Signal(Running.Terminate);
        second.Code();
        _lab.Summary("out")["rounds"]!.GetValue<long>().ShouldBe(2001);
        Directory.Exists(_lab["out/service"]).ShouldBeFalse();
    }

    [FullFact]
    public async Task On_a_cluster_teach_a_newcomer_and_go_on_alone()
    {
        _lab.Write("line.yaml", Line + "graph: complete:3");
        Running first = await Ready(Node("0-1", _port));
        await Post(first, "learn?node=1", Rows(2000));
        await Probes.Until(async () => Math.Abs(await Predict(first, "?node=0") - 2) < 0.01);
        Running newcomer = await Ready(Node("2", 0));
        (await Predict(newcomer)).ShouldBe(2, 0.01);
        _lab.Start("export", "--seeds", $"127.0.0.1:{_port}", "--out", "export").Code().ShouldBe(0);
        JsonNode.Parse(File.ReadAllText(_lab["export/model.json"]))!["outputs"]![0]!["intercept"]!.GetValue<double>().ShouldBe(1, 0.01);

        first.Signal(Running.Kill);
        await Post(newcomer, "learn", Rows(20_000, intercept: 2));
        await Probes.Until(async () => Math.Abs(await Predict(newcomer) - 3) < 0.1);
        (await newcomer.Get("/health/ready")).Code.ShouldBe(HttpStatusCode.OK);
        await Post(newcomer, "learn", Rows(7, intercept: 2));
        newcomer.Signal(Running.Terminate);
        newcomer.Code().ShouldBe(0, newcomer.Said);

        Running alone = await Ready(Node("2", 0));
        (await Metric(alone, "rows_total")).ShouldBe(20_007);
        (await Predict(alone)).ShouldBe(3, 0.1);
    }

    [FullFact]
    public async Task Screen_the_weights_of_a_node_with_absurd_labels_and_exclude_it()
    {
        _lab.Write("line.yaml", Line + "graph: complete:3\ncluster: { screening: { longest: 10, exclude: true } }");
        Running all = await Ready(Node("0-2", _port));
        all.Tells("membership: 3 of 3");
        await Post(all, "learn?node=1", Rows(2000));
        await Probes.Until(async () => Math.Abs(await Predict(all, "?node=0") - 2) < 0.01);
        await Post(all, "learn?node=2", Rows(5000, intercept: 1000));
        all.Tells("node 2 sent a vector of length .*, above the limit of 10");
        all.Tells("node 2 is excluded");
        (await Predict(all, "?node=2")).ShouldBeGreaterThan(100);
        (await Predict(all, "?node=0")).ShouldBe(2, 0.01);
    }

    [FullFact]
    public async Task As_invited_sites_learn_from_each_other_and_leave_their_models()
    {
        _lab.Write("line.yaml", Line + "graph: complete:2");
        _lab.Start("invite", "line.yaml", "--seeds", $"127.0.0.1:{_port}", "--out", "line.gossip").Code().ShouldBe(0);
        Running[] sites = [Site("bern", "--port", $"{_port}"), Site("graz")];
        await Post(await Ready(sites[0]), "learn", Rows(2000));
        await Ready(sites[1]);
        await Probes.Until(async () => Math.Abs(await Predict(sites[1]) - 2) < 0.01);
        _lab.Start("stop", "line.gossip").Code().ShouldBe(0);
        sites.ShouldAllBe(site => site.Code(150) == 0);
        JsonNode.Parse(File.ReadAllText(_lab["graz/model.json"]))!["outputs"]![0]!["intercept"]!.GetValue<double>().ShouldBe(1, 0.01);

        Running Site(string name, params string[] more) =>
            _lab.Start(["join", "line.gossip", "--name", name, "--out", name, "--http", "127.0.0.1:0", "--min-count", "1", .. more]);
    }

    [Fact]
    public async Task In_a_program_take_the_same_two_calls()
    {
        const string Mail = "problem: { stream: { input: http, loss: softmax, labels: [ham, spam, news], hash-bits: 8 } }\n";
        _lab.Write("mail.yaml", Mail + "method: sea-omd\ngraph: complete:2");
        using GossipNode node = new(Experiment.Read(_lab["mail.yaml"]), new() { Nodes = [0, 1] });
        LiveRow cash = new() { X = new { words = (string[])["win", "cash"] } };
        Should.Throw<InvalidOperationException>(() => node.Predict(cash));
        using CancellationTokenSource stop = new();
        Task run = node.RunAsync(stop.Token);
        await node.Serving;
        node.Predict(cash with { Id = "first" }).Probabilities!["news"].ShouldBe(1.0 / 3, 1e-12);
        node.Learn(new() { Id = "first", Y = "spam" });
        Should.Throw<InputException>(() => node.Learn(new() { Id = "first", Y = "spam" }));
        Should.Throw<InputException>(() => node.Learn(cash with { Y = "eggs" }));
        Wait.Until(() => node.Predict(cash with { Node = 1 }) is { Label: "spam" }, 60, () => "node 1 has not heard of the label");
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(run);
    }

    [FullFact]
    public async Task Answer_packed_wrong_and_too_many_bodies_without_their_disk()
    {
        _lab.Write("line.yaml", Line);
        Running service = await Ready(_lab.Start("run", "line.yaml", "--out", "out", "--http", "127.0.0.1:0"));
        Wait.Until(() => File.Exists(_lab["out/checkpoint.bin"]), 60, () => service.Said);
        Directory.Move(_lab["out"], _lab["away"]);
        _lab.Write("out", "");
        (await Send(Packed(Rows(10)), "gzip")).ShouldBe(HttpStatusCode.OK);
        service.Tells("checkpoints cannot be written");
        (await Send(Packed(Rows(10)), "identity")).ShouldBe(HttpStatusCode.BadRequest);
        (await Send([.. "a=1&y=2"u8], "identity")).ShouldBe(HttpStatusCode.BadRequest);
        (await Send([.. "a=1&y=2"u8], "gzip")).ShouldBe(HttpStatusCode.BadRequest);
        (await Send([1], "br")).ShouldBe(HttpStatusCode.UnsupportedMediaType);
        (await Send(Packed(new(' ', 9 << 20)), "gzip")).ShouldBe(HttpStatusCode.RequestEntityTooLarge);

        byte[] large = Encoding.UTF8.GetBytes(Rows(90_000));
        HttpStatusCode[] codes = await Task.WhenAll(Enumerable.Range(0, 24).Select(_ => Send(large, "identity")));
        codes.Except([HttpStatusCode.TooManyRequests]).ShouldBe([HttpStatusCode.OK]);
        File.Delete(_lab["out"]);
        using StreamReader page = new(await s_http.GetStreamAsync(Address(service, "events"), Never));
        service.Signal(Running.Terminate);
        (await page.ReadToEndAsync(Never)).TrimEnd().Split('\n')[^1].ShouldContain("\"state\":\"stopped\"");
        service.Code();
        _lab.Summary("out")["rounds"]!.GetValue<long>().ShouldBe(10 + 90_000 * codes.Count(code => code == HttpStatusCode.OK));

        async Task<HttpStatusCode> Send(byte[] body, string encoding)
        {
            using ByteArrayContent content = new(body) { Headers = { ContentEncoding = { encoding } } };
            using HttpResponseMessage answer = await s_http.PostAsync(Address(service, "learn"), content, Never);
            return answer.StatusCode;
        }

        static byte[] Packed(string text)
        {
            using MemoryStream bytes = new();
            using (GZipStream packer = new(bytes, CompressionLevel.Fastest))
                packer.Write(Encoding.UTF8.GetBytes(text));
            return bytes.ToArray();
        }
    }

    /// <summary>The third replica is beyond both the graph and the number that all were told, as after 'kubectl scale'.</summary>
    [FullFact]
    public async Task As_replicas_grow_hand_their_ids_over_and_return_to_an_export()
    {
        _lab.Write("line.yaml", Line + "graph: complete:2");
        Running[] pods = await Task.WhenAll(((Running[])[Replica(0), Replica(1)]).Select(Ready));
        await Post(pods[1], "learn", Rows(2000));
        await Probes.Until(async () => Math.Abs(await Predict(pods[0]) - 2) < 0.01);
        Running third = await Ready(Replica(2));
        double good = await Predict(third);
        good.ShouldBe(2, 0.01);
        (await Predict(third, "?node=1")).ShouldBe(good, 0.01);
        await TarFile.ExtractToDirectoryAsync(await s_http.GetStreamAsync(Address(third, "export"), Never), _lab.Folder, true, Never);

        await Post(third, "predict", string.Concat(Enumerable.Range(0, 9).Select(id => $$"""{"x": {"a": 1}, "id": {{id}}}""")));
        await Post(third, "learn", Rows(2000, intercept: 50));
        third.Signal(Running.Terminate);
        third.Code().ShouldBe(0, third.Said);
        string labels = string.Concat(Enumerable.Range(0, 9).Select(id => $$"""{"y": 52, "id": {{id}}}"""));
        (await Post(pods[0], "learn", labels)).Lines.Count(line => line["accepted"] is not null).ShouldBe(9);
        (await Predict(pods[0])).ShouldBeGreaterThan(40);

        Replica(2, "--set", "start.from=model.json", "--set", "problem.stream.generation=1");
        foreach (Running pod in pods)
            await Probes.Until(async () => Math.Abs(await Predict(pod) - good) < 1e-9);

        Running Replica(int k, params string[] more)
        {
            string address = $"--port {(k == 0 ? _port : 0)} --seeds 127.0.0.1:{_port} --http 127.0.0.1:0";
            return _lab.Start([.. $"node line.yaml --replica {k} --replicas 2 --checkpoint claim-{k} {address}".Split(' '), .. more]);
        }
    }

    /// <summary>The rows have gaps and absurd values. With four bits, texts and numbers share slots.</summary>
    [Theory]
    [InlineData("loss: least-squares, hash-bits: 4", true)]
    [InlineData("loss: least-squares", false)]
    [InlineData("loss: softmax, classes: 3", true)]
    [InlineData("loss: softmax, classes: 3, features: [year, size]", true)]
    public async Task Predict_as_their_export_does_and_as_a_service_that_starts_from_it(string keys, bool bias)
    {
        _lab.Write(
            "rows.yaml",
            $"problem: {{ stream: {{ input: http, {keys} }}, bias: {(bias ? "true" : "false")} }}\nmethod: sea-omd\ngraph: complete:2"
        );
        GossipNode taught = await Serve();
        for (int t = 0; t < 500; t++)
            taught.Learn(new() { X = X(2000 + t % 3 + Math.Sin(t), t % 4 == 0 ? null : t % 7, $"k{t % 40}"), Y = t % 3 });
        await taught.DisposeAsync();
        _lab.Write("model.json", ModelFile.ToJson(taught.Model!));
        await using GossipNode started = await Serve("start.from=model.json");

        (double? Year, double? Size, string Kind)[] rows = [(2001, 0, "k1"), (0, 1e9, "k2"), (null, 3, "new"), (2002, null, "k30")];
        _lab.Write("rows.csv", "year,size,kind\n" + string.Concat(rows.Select(row => $"{row.Year},{row.Size},{row.Kind}\n")));
        TrainedModel export = ModelFile.Read(_lab["model.json"]);
        foreach (
            ((double? year, double? size, string kind), double[] scores) in rows.Zip(
                export.Predict(ModelRows.Read(_lab["rows.csv"], export).Rows)
            )
        )
        {
            double expected = scores is [var only] ? only : Math.Exp(scores[0]) / scores.Sum(Math.Exp);
            foreach (
                Objectives.Streams.Prediction served in ((GossipNode[])[taught, started]).Select(node =>
                    node.Predict(new() { X = X(year, size, kind) })
                )
            )
                (served.Probabilities?["0"] ?? served.Value).ShouldBe(expected, 1e-9);
        }

        static object X(double? year, double? size, string kind) =>
            new
            {
                year,
                size,
                kind,
            };

        async Task<GossipNode> Serve(params string[] changes)
        {
            GossipNode node = new(Experiment.Read(_lab["rows.yaml"], changes), new() { Nodes = [0, 1] });
            _ = node.RunAsync(Never);
            await node.Serving;
            return node;
        }
    }

    /// <summary>In the example's table, the rows are the three nodes and then the true chances, and the columns are the shops.</summary>
    [FullFact]
    public void In_the_example_predict_the_orders_that_only_others_saw()
    {
        string script = Path.Combine(Repository.Root, "examples/service/shops.py");
        string gossip = Path.Combine(AppContext.BaseDirectory, "gossip");
        using Running example = Running.Of(Python.With("json"), script, "--gossip", gossip, "--port", "23700");
        example.Code(300).ShouldBe(0, example.Said);
        double[][] table =
        [
            .. example
                .Out.TakeLast(4)
                .Select(line => line[10..].Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Number).ToArray()),
        ];
        foreach (double[] node in table[..3])
            node.ShouldBe(table[3], 0.04, example.Said);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string Rows(int count, double intercept = 1) =>
        string.Join(
            '\n',
            Enumerable
                .Range(1, count)
                .Select(t => FormattableString.Invariant($$"""{"x": {"a": {{Math.Sin(t)}}}, "y": {{2 * Math.Sin(t) + intercept}}}"""))
        );

    private static Uri Address(Running service, string route) => new($"{service.Tells("^page: http")["page: ".Length..]}api/{route}");

    private static async Task<Running> Ready(Running service)
    {
        await Probes.Until(async () => (await service.Get("/health/ready")).Code == HttpStatusCode.OK);
        return service;
    }

    private static async Task<(HttpStatusCode Code, JsonNode[] Lines)> Post(
        Running service,
        string route,
        string body,
        string? origin = null
    )
    {
        using HttpRequestMessage request = new(HttpMethod.Post, Address(service, route)) { Content = new StringContent(body) };
        request.Headers.ExpectContinue = true;
        if (origin is not null)
            request.Headers.Add("Origin", origin);
        using HttpResponseMessage answer = await s_http.SendAsync(request, Never);
        string[] lines = origin is null ? (await answer.Content.ReadAsStringAsync(Never)).Split('\n')[..^1] : [];
        return (answer.StatusCode, [.. lines.Select(line => JsonNode.Parse(line)!)]);
    }

    private static async Task<double> Predict(Running service, string query = "") =>
        (await Post(service, $"predict{query}", Half)).Lines[0]["prediction"]!.GetValue<double>();

    private static async Task<double> Metric(Running service, string name)
    {
        string[] lines = (await service.Get("/metrics")).Body.Split('\n');
        return lines
            .Where(line => line.StartsWith($"gossip_learner_{name}{{", StringComparison.Ordinal))
            .Sum(line => Number(line.Split(' ')[1]));
    }

    /// <summary>Gives the service something new to save, and waits until two checkpoints have ended; the second has begun after now.</summary>
    private async Task SavedAfterNow(string file, Running service)
    {
        for (int saves = 0; saves < 2; saves++)
        {
            DateTime before = File.GetLastWriteTimeUtc(_lab[file]);
            await Post(service, "predict", """{"x": {}, "id": "another"}""");
            Wait.Until(() => File.GetLastWriteTimeUtc(_lab[file]) > before, 60, () => "no checkpoint");
        }
    }

    private Running Node(string nodes, int port) =>
        _lab.Start("node", "line.yaml", "--nodes", nodes, "--port", $"{port}", "--seeds", $"127.0.0.1:{_port}", "--http", "127.0.0.1:0");
}
