using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using Gossip.Hosting.Node;

namespace Gossip.EndToEnd.Tests;

/// <summary>A process of a cluster has a page, and so has who looks at it from outside, with nothing but the secret.</summary>
public sealed class A_page_inside_a_process : IDisposable
{
    private const string Token = "for this page alone";
    private readonly Shell _shell = new();
    private readonly List<Process> _processes = [];

    private static CancellationToken Ended => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        foreach (Process process in _processes)
        {
            if (!process.HasExited) process.Kill(entireProcessTree: true);
            process.Dispose();
        }
        _shell.Dispose();
    }

    [FullFact]
    public async Task Shows_all_nodes_and_orders_given_at_one_hold_at_the_other()
    {
        _shell.Write("live.yaml", "problem: { loss: logistic, l2: 0.1, data: data.csv, standardise: true, split: { kind: iid } }\ngraph: ring:4\nruntime: cluster\n");
        _shell.Write("secret.txt", "of the cluster");
        _shell.Write("token.txt", Token);
        File.Copy(Path.Combine(Repository.Root, "examples", "data", "breast_cancer.csv"), _shell["data.csv"]);
        Process one = Start("node", "live.yaml", "--nodes", "0-3", "--name", "<b>one</b>", "--secret-file", "secret.txt", "--http", "127.0.0.1:0", "--http-token-file", "token.txt");
        NodeReady ready = NodeReady.Parse(one.StandardOutput.ReadLine()!)!;
        Process outside = Start("dashboard", "--seeds", ready.Address, "--secret-file", "secret.txt",
            "--http", "127.0.0.1:0", "--http-token-file", "token.txt");
        using HttpClient inside = Client(AddressOf(one)), beside = Client(AddressOf(outside));

        JsonElement own = await Until(inside, state => State(state) == "running" && Nodes(state) == 4);
        own.GetProperty("present").GetProperty("processes").EnumerateArray().Select(p => p.GetProperty("name").GetString()).ShouldBe(["<b>one</b>"]);
        await Until(beside, state => State(state) == "running" && Nodes(state) == 4);

        inside.DefaultRequestHeaders.Authorization = null;
        (await inside.GetAsync("/api/state", Ended)).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        inside.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Token);
        (await beside.PostAsync("/api/orders/pause", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
        await Until(inside, state => State(state) == "paused");
        (await inside.PostAsync("/api/orders/rates?kind=optimal", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
        await Until(beside, state => state.GetProperty("present").GetProperty("rates").GetString() == "optimal" && State(state) == "paused");
        (await inside.PostAsync("/api/orders/resume", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
        await Until(beside, state => State(state) == "running");
        (await beside.PostAsync("/api/orders/stop", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
        one.WaitForExit(Effort.Patience(60)).ShouldBeTrue();
        one.ExitCode.ShouldBe(0);
        await Until(beside, state => State(state) == "stopped");
    }

    /// <summary>The launcher has all data: what it writes to metrics.csv is a metric as well, measures that were asked for included.</summary>
    [FullFact]
    public async Task Of_a_whole_cluster_has_a_gauge_for_each_column()
    {
        _shell.Write("run.yaml", "problem: { loss: huber, data: data.csv, bias: true, l2: 0.1 }\ngraph: ring:4\nruntime: { processes: 2 }\nrecord: { measures: [gradient-norm, r2] }\nstop: { time: 1e9 }\n");
        _shell.Write("data.csv", "a,y\n" + string.Concat(Enumerable.Range(0, 40).Select(r => $"{r % 7},{2 * (r % 7) + r % 3}\n")));
        _shell.Write("token.txt", Token);
        using HttpClient page = Client(AddressOf(Start("cluster", "run.yaml", "--out", "out", "--http", "127.0.0.1:0", "--http-token-file", "token.txt")));
        await Until(page, state => State(state) == "running" && state.GetProperty("points").GetArrayLength() > 3);
        (await page.PostAsync("/api/orders/pause", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
        await Until(page, state => State(state) == "paused");
        // the file first: a last row may be written after the pause
        string[][] rows = [.. File.ReadLines(_shell["out/metrics.csv"]).Select(line => line.Split(','))];
        string metrics = await page.GetStringAsync("/metrics", Ended);
        Dictionary<string, double> gauges = metrics.Split('\n').Where(line => line.StartsWith("gossip_", StringComparison.Ordinal))
            .ToDictionary(line => line["gossip_".Length..line.IndexOfAny(['{', ' '])], line => double.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture));
        string[] measured = [.. rows[0].Where((_, k) => rows[^1][k] != "")];
        measured.ShouldContain("gradient_norm");
        foreach (string column in measured) gauges.ShouldContainKey(column, metrics);
        // no older than what is written down
        gauges["time"].ShouldBeGreaterThanOrEqualTo(double.Parse(rows[^1][0], CultureInfo.InvariantCulture));
        (await page.PostAsync("/api/orders/stop", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    /// <summary>So has a process that was given the data of all nodes.</summary>
    [FullFact]
    public async Task Of_a_process_that_measures_has_them_too()
    {
        _shell.Write("run.yaml", "problem: { loss: huber, data: data.csv, bias: true, l2: 0.1 }\ngraph: ring:4\nrecord: { measures: [loss, gradient-norm, r2] }\n");
        _shell.Write("data.csv", "a,y\n" + string.Concat(Enumerable.Range(0, 40).Select(r => $"{r % 7},{2 * (r % 7) + r % 3}\n")));
        _shell.Write("token.txt", Token);
        using HttpClient page = Client(AddressOf(Start("node", "run.yaml", "--nodes", "0-3", "--measure", "--http", "127.0.0.1:0", "--http-token-file", "token.txt")));
        JsonElement state = await Until(page, state => State(state) == "running" && state.GetProperty("points").GetArrayLength() > 1 && state.GetProperty("columns").GetArrayLength() > 4);
        string[] series = [.. (await page.GetStringAsync("/metrics", Ended)).Split('\n').Where(line => line.StartsWith("gossip_", StringComparison.Ordinal)).Select(line => line[..line.LastIndexOf('}')])];
        series.ShouldBeUnique();
        foreach (string column in (string[])["loss", "gradient_norm", "r2", "relative_squared_distance", "suboptimality", "consensus_distance", "gradients", "exchanges"])
            series.ShouldContain(line => line.StartsWith($"gossip_{column}{{", StringComparison.Ordinal), column);
        (await page.PostAsync("/api/orders/stop", null, Ended)).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    private static string? State(JsonElement state) => state.GetProperty("present").GetProperty("state").GetString();

    private static int Nodes(JsonElement state) => state.GetProperty("present").GetProperty("nodes").EnumerateArray().Count(n => n.GetProperty("isThere").GetBoolean());

    private static async Task<JsonElement> Until(HttpClient client, Func<JsonElement, bool> holds)
    {
        string last = "";
        for (long began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began) < Effort.Patience(60); await Task.Delay(200))
        {
            JsonElement state = JsonDocument.Parse(last = await client.GetStringAsync("/api/state")).RootElement;
            if (holds(state)) return state;
        }
        throw new TimeoutException(last);
    }

    private Process Start(params string[] arguments)
    {
        Process process = _shell.Start(arguments);
        _processes.Add(process);
        return process;
    }

    private static HttpClient Client(string address) =>
        new() { BaseAddress = new(address), DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", Token) } };

    private static string AddressOf(Process process)
    {
        List<string> told = [];
        while (process.StandardError.ReadLine() is { } line)
        {
            told.Add(line);
            if (!line.StartsWith("page: ", StringComparison.Ordinal)) continue;
            Drain(process);
            return line["page: ".Length..];
        }
        throw new InvalidOperationException(string.Join('\n', told));
    }

    private static void Drain(Process process) => _ = Task.Run(async () =>
    {
        while (await process.StandardError.ReadLineAsync() is not null) { }
    });
}
