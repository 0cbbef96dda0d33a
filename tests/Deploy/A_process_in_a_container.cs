using System.Diagnostics;
using System.Formats.Tar;
using System.Globalization;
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

    private const string ShortRun = "graph: exponential:8\nmethod: dadao\nstop: { time: 5 }\n";
    private const string Standardised = $"problem: {{ loss: least-squares, data: shards, l2: 4, standardise: true }}\n{ShortRun}";

    private const string Federated =
        "problem: { loss: least-squares, data: shards, l2: 4, standardise: true }\nclients: 8\nmethod: fedavg\nstop: { time: 5 }\n";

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
    public void Names_the_cure_although_small_objects_have_filled_its_heap()
    {
        // A penalty has an object for each coefficient, and is built before the nodes' vectors are counted.
        _lab.Write("wide.svm", string.Concat(Enumerable.Range(1, 16).Select(target => $"{target} 1:1 600000:1\n")));
        _lab.Write(
            "wide.yaml",
            "problem: { loss: least-squares, data: wide.svm, l2: 4, mu: 4, l: 10, regulariser: { l1: 0.01 } }\ngraph: path:2\n"
        );
        Running node = _lab.Start(Variables(("GOSSIP_MEMORY_LIMIT", $"{150 << 20}")), "node", "wide.yaml", "--nodes", "0-1");
        node.Code().ShouldBe(2, node.Said);
        node.Error.Where(line => line.StartsWith("error:", StringComparison.Ordinal))
            .ShouldHaveSingleItem()
            .ShouldContain("raise the memory limit to about");
    }

    [FullFact]
    public void Advises_enough_memory_to_read_the_model_that_it_starts_from()
    {
        const int Width = 300_000;
        string numbers = string.Join(
            ",\n",
            Enumerable.Range(1, Width).Select(k => FormattableString.Invariant($"        \"x{k}\": {1.0 / k}"))
        );
        _lab.Write("wide.svm", string.Concat(Enumerable.Range(1, 16).Select(target => $"{target} 1:1 {Width}:1\n")));
        _lab.Write(
            "start.json",
            $$"""
            {
              "format": 1, "loss": "least-squares", "outputs": [{ "name": "y", "intercept": 0, "coefficients": { {{numbers}} } }],
              "preparation": { "intercept": false, "subtracted": { {{numbers}} }, "then_multiplied_by": { {{numbers}} } }
            }
            """
        );
        _lab.Write(
            "wide.yaml",
            """
            problem: { loss: least-squares, data: wide.svm, l2: 4, mu: 4, l: 10 }
            graph: path:2
            method: dadao
            start: { from: start.json }
            stop: { time: 1 }
            """
        );
        string refusal = ShouldEndWith(2, Start(150));
        long advised = long.Parse(Regex.Match(refusal, @"about (\d+)Mi").Groups[1].Value, CultureInfo.InvariantCulture);
        Running node = Start(advised);
        ShouldEndWith(0, node);
        node.Said.ShouldNotContain("may be killed");

        Running Start(long mebibytes) =>
            _lab.Start(Variables(("GOSSIP_MEMORY_LIMIT", $"{mebibytes << 20}")), "node", "wide.yaml", "--nodes", "0-1", "--out", "out");
    }

    [FullFact]
    public void Gives_freed_native_memory_back_before_it_warns()
    {
        // Each step frees 50 MB on a thread that stays. The last block is kept, so glibc holds all of them in that thread's arena.
        Running node = StartWithServerStep(
            """
            ManualResetEventSlim freed = new();
            new Thread(Waste) { IsBackground = true }.Start();
            freed.Wait();

            void Waste()
            {
                byte[] bytes = new byte[50_000];
                nint[] blocks = [.. Enumerable.Range(0, 1000).Select(_ => Marshal.AllocHGlobal(bytes.Length))];
                foreach (nint block in blocks)
                    Marshal.Copy(bytes, 0, block, bytes.Length);
                foreach (nint block in blocks[..^1])
                    Marshal.FreeHGlobal(block);
                freed.Set();
                Thread.Sleep(Timeout.Infinite);
            }
            """,
            mebibytes: 700
        );
        ShouldEndWith(0, node);
        node.Said.ShouldNotContain("may be killed");
    }

    [FullFact]
    public void Lets_buffers_that_no_count_foresaw_take_most_of_its_limit_and_no_more()
    {
        // The steps keep 1680Mi in all: 82% of the first limit, and more than the second.
        const string Keep = """
            GCHandle.Alloc(new byte[2 << 20]);
            System.Type buffer = System.Type.GetType("Gossip.Core.AlignedBuffer, Gossip.Core")!;
            GCHandle.Alloc(System.Activator.CreateInstance(buffer, (54L << 20) / sizeof(double)));
            """;
        ShouldEndWith(0, StartWithServerStep(Keep, mebibytes: 2048));

        Running node = StartWithServerStep(Keep, mebibytes: 1024);
        node.Code().ShouldBe(1, node.Said);
        node.Said.ShouldContain("error: the limit of 1024Mi is used up; raise the memory limit to about 2048Mi", customMessage: node.Said);
    }

    [FullFact]
    public void Writes_a_stored_result_again_for_the_same_data_and_trains_anew_on_others()
    {
        _lab.Write("job.yaml", $"problem: {{ loss: least-squares, data: shards, l2: 4, mu: 4, l: 10 }}\n{ShortRun}");
        string[] job = ["node", "job.yaml", "--nodes", "0-7", "--checkpoint", "kept", "--out", "out"];
        ShouldEndWith(0, _lab.Start(job));
        (string model, string table) = (File.ReadAllText(_lab["out/model.json"]), File.ReadAllText(_lab["shards/node-05.csv"]));

        File.Delete(_lab["out/model.json"]);
        Running again = _lab.Start(job);
        ShouldEndWith(0, again);
        again.Said.ShouldContain("this is a stored result");
        File.ReadAllText(_lab["out/model.json"]).ShouldBe(model);

        _lab.Write("shards/node-05.csv", table + "1,0,0,7\n");
        ShouldEndWith(0, _lab.Start(job));
        File.ReadAllText(_lab["out/earlier/model.json"]).ShouldBe(model);
        _lab.Start("export", "--results", "out", "--out", "copy").Code().ShouldBe(0);
        File.ReadAllText(_lab["copy/model.json"]).ShouldNotBe(model);
        Directory.GetDirectories(_lab["copy"]).ShouldBeEmpty();
    }

    [FullTheory]
    [InlineData("one", "0-7")]
    [InlineData("one/first", "any")]
    public void Offers_a_result_only_to_the_job_that_has_written_it(string label, string nodes)
    {
        _lab.Write("job.yaml", Standardised);
        ShouldEndWith(0, _lab.Start(Variables(("GOSSIP_JOB", label)), "node", "job.yaml", "--nodes", nodes, "--out", "out"));
        string[] export = ["export", "--results", "out", "--out", "copy"];
        ShouldEndWith(1, _lab.Start(Variables(("GOSSIP_JOB", "two")), export)).ShouldContain("is that of an earlier job");
        _lab.Start(Variables(("GOSSIP_JOB", "one")), export).Code().ShouldBe(0);
    }

    [FullFact]
    public void Gives_its_pool_up_only_after_its_retries_and_where_no_other_member_listens()
    {
        Running healthy = _lab.Start("node", "lab.yaml", "--nodes", "any", "--checkpoint", "kept");
        string seed = JsonNode.Parse(healthy.Prints("endpoint"))!["endpoint"]!.GetValue<string>();
        ShouldEndWith(2, StartWithoutFile(earlierFailures: 5));

        healthy.Signal(Running.Kill);
        healthy.Code();
        healthy.Said.ShouldNotContain("warning");
        ShouldEndWith(2, StartWithoutFile(earlierFailures: 0));
        Running last = StartWithoutFile(earlierFailures: 1);
        ShouldEndWith(3, last).ShouldEndWith("so the pool cannot train");
        last.Said.ShouldContain("error: missing.yaml");

        Running StartWithoutFile(int earlierFailures) =>
            _lab.Start(
                Variables(("GOSSIP_SEEDS", seed), ("GOSSIP_RETRIES", "1"), ("GOSSIP_FAILURES", $"{earlierFailures}")),
                ["node", "missing.yaml", "--nodes", "any"]
            );
    }

    [FullFact]
    public void Listens_on_both_IP_families()
    {
        Assert.SkipUnless(Socket.OSSupportsIPv6, "this machine has no ::1");
        // A network namespace of its own has only the two loopback addresses.
        _lab.Write(
            "both.sh",
            $$"""
            ip link set lo up
            export GOSSIP_SECRET={{Old}} GOSSIP_HTTP_TOKEN=token
            gossip={{Repository.PathOf($"{Repository.OutputOf("src/Cli")}/gossip")}}
            $gossip node lab.yaml --nodes 0-7 --host :: --public-host localhost --port 4053 --http '[::]:8080' &
            trap "kill $!" EXIT
            for host in 127.0.0.1 ::1; do
              [[ $host = *:* ]] && name="[$host]" || name=$host
              curl --noproxy '*' --fail --silent --retry 100 --retry-delay 1 --retry-all-errors "http://$name:8080/health/ready"
              : < /dev/tcp/$host/4053
            done
            """
        );
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "network namespaces need root");
        using Process shell = Process.Start(
            new ProcessStartInfo("unshare", ["--net", "bash", "-c", "bash -e both.sh > both.log 2>&1"]) { WorkingDirectory = _lab.Folder }
        )!;
        shell.WaitForExit(Effort.Patience(30)).ShouldBeTrue();
        shell.ExitCode.ShouldBe(0, File.ReadAllText(_lab["both.log"]));
    }

    [FullFact]
    public void Refuses_other_data_beside_the_checkpoints_of_a_run_without_an_end()
    {
        _lab.Write("job.yaml", Federated);
        string[] run = ["node", "job.yaml", "--nodes", "0-7", "--name", "old", "--checkpoint", "kept"];
        Running first = _lab.Start(run);
        Wait.Until(() => File.Exists(_lab["kept/old.gossip-identity"]), 60, () => first.Said);
        first.Signal(Running.Terminate);
        first.Code().ShouldBe(0, first.Said);
        File.AppendAllText(_lab["shards/node-05.csv"], "1,0,0,7\n");
        ShouldEndWith(2, _lab.Start(run)).ShouldContain("the contents of the interrupted run (node-05.csv)");
    }

    [FullFact]
    public void Offers_no_result_after_the_data_of_another_replica_have_changed()
    {
        _lab.Write("job.yaml", Standardised);
        string[] Replica(int k) =>
            ["node", "job.yaml", "--replicas", "2", "--replica", $"job-{k}", "--checkpoint", "kept", "--out", $"out-{k}"];
        Running first = _lab.Start(Replica(0));
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        ShouldEndWith(0, _lab.Start([.. Replica(1), "--seeds", seed]));
        ShouldEndWith(0, first);
        string table = File.ReadAllText(_lab["shards/node-07.csv"]);

        _lab.Write("shards/node-07.csv", table + "1,0,0,7\n");
        _lab.Start(Replica(0)).Tells("waiting for");
        ShouldEndWith(1, _lab.Start("export", "--results", "out-0", "--out", "copy")).ShouldContain("is that of an earlier job");
    }

    [FullFact]
    public void Trains_once_the_mistake_in_its_data_is_mended_as_advised()
    {
        foreach (int node in Enumerable.Range(0, Lab.Nodes))
            _lab.Write(
                $"named/node-{node}.csv",
                "id,a,y\n" + string.Concat(Enumerable.Range(0, 30).Select(k => $"p{node}x{k},{k % 7},{k % 5}\n"))
            );
        _lab.Write("job.yaml", Standardised.Replace("shards", "named", StringComparison.Ordinal));
        string[] job = ["node", "job.yaml", "--replicas", "1", "--replica", "job-0", "--checkpoint", "kept", "--out", "out"];
        ShouldEndWith(2, _lab.Start(job)).ShouldContain("problem.drop: id");
        ShouldEndWith(0, _lab.Start([.. job, "--set", "problem.drop=id"]));
    }

    [FullTheory]
    [InlineData(Standardised)]
    [LongData(Federated)]
    public void Trains_anew_beside_a_result_that_was_stored_without_hashes(string experiment)
    {
        _lab.Write("job.yaml", experiment);
        string[] job = ["node", "job.yaml", "--nodes", "0-7", "--name", "old", "--checkpoint", "kept", "--out", "out"];
        ShouldEndWith(0, _lab.Start(job));
        File.Delete(_lab["kept/old.gossip-identity"]);
        Running second = _lab.Start(job);
        ShouldEndWith(0, second);
        second.Said.ShouldContain("nothing shows that node-00.csv is the same");
    }

    [FullFact]
    public void Reads_only_its_own_files_and_ends_with_the_name_of_the_missing_replica()
    {
        _lab.Write("job.yaml", Standardised);
        _lab.Write("shards/node-07.csv", "not,a\ntable\n");
        string[] job = ["node", "job.yaml", "--replicas", "3", "--set", "cluster.wait-to-start=10"];
        Dictionary<string, string> variables = Variables();
        // With 6 of the 8 nodes, these two go on alone. Only the second is impatient.
        Running first = _lab.Start(variables, [.. job[..^2], "--replica", "job-0", "--out", "out-0"]);
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        Running second = _lab.Start(variables, [.. job, "--replica", "job-1", "--out", "out-1", "--seeds", seed]);

        ShouldEndWith(1, second).ShouldMatch("^error: the model lacks the data of node 6, node 7; ");
        first.Tells("^waiting for .*job-2, with .*node 6, node 7;");
        first.Code().ShouldBe(1, first.Said);
    }

    [LongFact]
    public void Takes_no_more_memory_beside_the_files_of_other_replicas()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux tells the peak of a process");
        string header = string.Concat(Enumerable.Range(0, 99).Select(column => $"x{column},")) + "y\n";
        IEnumerable<string> rows = Enumerable
            .Range(0, 20_000)
            .Select(row => string.Join(',', Enumerable.Range(row, 100).Select(k => k % 2)));
        string table = $"{header}{string.Join('\n', rows)}\n";
        _lab.Write("own/node-0.csv", table);
        foreach (int node in Enumerable.Range(0, Lab.Nodes))
            _lab.Write($"all/node-{node}.csv", table);

        (int alone, int beside) = (PeakOn("own"), PeakOn("all"));
        TestContext.Current.SendDiagnosticMessage($"peak with its own file {alone >> 10} MiB, beside all files {beside >> 10} MiB");
        ((double)beside / alone).ShouldBeLessThanOrEqualTo(1.15);

        int PeakOn(string folder)
        {
            _lab.Write("job.yaml", Standardised.Replace("shards", folder, StringComparison.Ordinal));
            Running replica = _lab.Start("node", "job.yaml", "--replicas", "8", "--replica", "job-0", "--out", $"out-{folder}");
            replica.Tells("^waiting for job-1");
            string status = File.ReadAllText($"/proc/{replica.Id}/status");
            replica.Signal(Running.Kill);
            return int.Parse(Regex.Match(status, @"VmHWM:\s*(\d+)").Groups[1].Value, CultureInfo.InvariantCulture);
        }
    }

    [FullFact]
    public void Names_the_cure_for_data_that_it_may_not_read_and_ignores_lost_and_found()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "dropping root's rights needs root on Linux");
        string[] withoutRights = ["setpriv", "--bounding-set=-dac_override,-dac_read_search", "--inh-caps=-all"];
        Assert.SkipWhen(Tool.Run("env", [.. withoutRights, "true"]).Code != 0, "this machine lets no process drop its rights");
        _lab.Write("job.yaml", Standardised.Replace("shards", "volume", StringComparison.Ordinal));
        foreach (int node in Enumerable.Range(0, Lab.Nodes))
            _lab.Write($"volume/site-{node}/rows.csv", File.ReadAllText(_lab[$"shards/node-{node:00}.csv"]));
        Directory.CreateDirectory(_lab["volume/lost+found"], UnixFileMode.None);

        foreach ((string closed, string kind) in new[] { ("volume", "folder"), ("volume/site-3/rows.csv", "file") })
        {
            UnixFileMode mode = File.GetUnixFileMode(_lab[closed]);
            File.SetUnixFileMode(_lab[closed], UnixFileMode.None);
            string program = Path.Combine(AppContext.BaseDirectory, "gossip.dll");
            using Running node = Running.Of([.. withoutRights, "dotnet", program, "node", _lab["job.yaml"], "--nodes", "0-7"]);
            ShouldEndWith(2, node).ShouldContain($"{closed}: found a {kind} that cannot be read, expected data; give ");
            File.SetUnixFileMode(_lab[closed], mode);
        }
    }

    [FullFact]
    public void Writes_no_archive_of_a_model_that_lacks_nodes()
    {
        Running first = _lab.Start("node", "lab.yaml", "--nodes", "0-5");
        string seed = JsonNode.Parse(first.Prints("address"))!["address"]!.GetValue<string>();
        Running second = _lab.Start("node", "lab.yaml", "--nodes", "6-7", "--seeds", seed);
        first.Tells("8 of 8 nodes");
        second.Signal(Running.Terminate);
        first.Tells("6 of 8 nodes");
        second.Code().ShouldBe(0);

        Running export = _lab.Start("export", "--seeds", seed, "--out", "-");
        ShouldEndWith(1, export).ShouldEndWith("try again, or take the other nodes' model with 'gossip export --out DIR'");
        export.Out.ShouldBeEmpty();
    }

    [FullFact]
    public void Says_that_only_one_end_has_a_certificate()
    {
        const string Issue = """
            key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            openssl req -x509 $key -keyout ca.key -subj /CN=authority -out ca.crt
            openssl req $key -keyout tls.key -subj /CN=pods | openssl x509 -req -CA ca.crt -CAkey ca.key -out tls.crt
            """;
        Assert.SkipWhen(Tool.Find("openssl") is null, "no openssl here");
        Tool.Run("bash", ["-ec", $"cd '{_lab.Folder}'\n{Issue}"]).Code.ShouldBe(0);
        Running plain = _lab.Start(Secrets(Old, Old), "node", "lab.yaml", "--nodes", "0-3");
        string seed = JsonNode.Parse(plain.Prints("address"))!["address"]!.GetValue<string>();
        string[] certificate = ["--certificate", "tls.crt", "--certificate-key", "tls.key", "--authority", "ca.crt"];
        Running certified = _lab.Start(Secrets(Old, Old), ["node", "lab.yaml", "--nodes", "4-7", "--seeds", seed, .. certificate]);

        plain.Tells("only one end has a certificate");
        certified.Tells("only one end has a certificate");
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

    /// <summary>Waits for an exit code, and returns the last line of the errors.</summary>
    private static string ShouldEndWith(int code, Running process)
    {
        process.Code().ShouldBe(code, process.Said);
        return process.Error.Last();
    }

    /// <summary>Starts 30 rounds under a memory limit, with a server that runs some statements in each.</summary>
    private Running StartWithServerStep(string statements, long mebibytes)
    {
        _lab.Write(
            "Hungry.cs",
            $$"""
            using System.Runtime.InteropServices;
            using Gossip.Core;
            using Gossip.Methods.Federated;

            [Choice("hungry", "takes native memory")]
            public sealed record Hungry : ServerOptimizer
            {
                protected override int Rows => 0;

                protected override void Step(double rate, ReadOnlySpan<double> displacement, Span<double> model, Span<double> rows)
                {
                    Thread.Sleep(50);
                    {{statements}}
                }
            }
            """
        );
        _lab.Write(
            "job.yaml",
            """
            problem: { loss: least-squares, data: shards, l2: 4 }
            clients: 8
            method: { name: fedavg, server: hungry }
            stop: { rounds: 30 }
            """
        );
        return _lab.Start(
            Variables(("GOSSIP_MEMORY_LIMIT", $"{mebibytes << 20}"), ("MALLOC_ARENA_MAX", "100")),
            ["node", "job.yaml", "--plugin", "Hungry.cs", "--nodes", "0-7", "--out", $"out-{mebibytes}"]
        );
    }

    private static Dictionary<string, string> Secrets(string first, string second) =>
        Variables(("GOSSIP_SECRET", first), ("GOSSIP_SECOND_SECRET", second));

    private static Dictionary<string, string> Variables(params (string Name, string Value)[] variables) => variables.ToDictionary();
}
