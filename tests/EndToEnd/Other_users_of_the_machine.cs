using System.Diagnostics;
using System.Runtime.Versioning;
using Gossip.Hosting.Node;

namespace Gossip.EndToEnd.Tests;

/// <summary>Real processes of two users, neither of whom is root, meet at ports without a secret or a token.</summary>
[UnsupportedOSPlatform("windows")]
public sealed class Other_users_of_the_machine : IDisposable
{
    private const int Owner = 4001,
        Other = 4002,
        Root = 0;

    private const UnixFileMode OwnerAlone = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const string Service = "{ problem: { stream: { input: http, loss: logistic, labels: [ham, spam] } }, method: sea-omd }";
    private const string Row = """{"x": {"links": 7}, "y": "spam"}""";

    private static readonly string[] s_gossip = ["dotnet", Path.Combine(AppContext.BaseDirectory, "gossip.dll")];

    private readonly Shell _shell = new();
    private readonly List<Process> _processes = [];

    public Other_users_of_the_machine()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "to act as two users needs root on Linux");
        File.SetUnixFileMode(_shell.Folder, (UnixFileMode)0b111_111_111);
    }

    public void Dispose()
    {
        foreach (Process process in _processes)
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }
        _shell.Dispose();
    }

    [FullFact]
    public void Are_refused_by_a_node_and_by_its_page()
    {
        _shell.Write("rows.csv", "x,y\n1,0\n2,1\n3,0\n4,1\n");
        _shell.Write("run.yaml", "{ problem: { data: rows.csv, loss: logistic, l2: 0.1 }, graph: 'path:2' }");
        string page = $"127.0.0.1:{Ports.Reserve()}";
        Process node = Start(Owner, [.. s_gossip, "node", "run.yaml", "--nodes", "0-1", "--http", page]);
        string seed = NodeReady.Parse(node.StandardOutput.ReadLine()!)!.Address;

        Finished stop = Shell.Wait(Start(Other, [.. s_gossip, "stop", "--seeds", seed]));
        stop.Code.ShouldBe(2, stop.Error);
        stop.Error.ShouldContain("admits only its own user and root");
        Curl(Other, $"{page}/api/state").ShouldMatch("needs the token.*\n403$");
        Curl(Other, $"{page}/api/export").ShouldEndWith("403");
        Curl(Other, $"{page}/health/live").ShouldEndWith("200");

        Curl(Owner, $"{page}/api/state").ShouldEndWith("200");
        Curl(Root, $"{page}/api/state").ShouldEndWith("200");
        node.HasExited.ShouldBeFalse();
        Shell.Wait(Start(Owner, [.. s_gossip, "stop", "--seeds", seed])).Code.ShouldBe(0);
        Shell.Wait(node).Code.ShouldBe(0);
    }

    [FullTheory]
    [InlineData("127.0.0.1"), InlineData("[::1]")]
    public void Neither_teach_a_service_nor_read_its_state(string host)
    {
        Assert.SkipWhen(host == "[::1]" && !File.ReadAllText("/proc/net/if_inet6").Contains(" lo"), "this machine has no ::1");
        string site = Serve(host);
        Curl(Other, $"{site}/api/learn", "-d", Row).ShouldEndWith("403");
        Curl(Other, $"{site}/api/export").ShouldEndWith("403");
        Curl(Owner, $"{site}/api/predict", "-d", """{"x": {"links": 7}}""").ShouldContain("\"spam\":0.5}");

        Curl(Owner, $"{site}/api/learn", "-d", Row).ShouldEndWith("200");
        Shell.Until(() => File.Exists(_shell["runs/service/checkpoint.bin"]), "the service saves nothing");
        File.GetUnixFileMode(_shell["runs/service/checkpoint.bin"]).ShouldBe(OwnerAlone);
    }

    [FullFact]
    public void Are_admitted_with_the_token()
    {
        string site = Serve("127.0.0.1", "--http-token-file", _shell.Write("token.txt", "the proxy knows it"));
        Curl(Other, $"{site}/api/learn", "-d", Row, "-H", "Authorization: Bearer the proxy knows it").ShouldEndWith("200");
    }

    /// <summary>Linux names root as the user of a socket that has been closed.</summary>
    [FullTheory]
    [InlineData("echo \"$1\" >&3; cat <&3"), InlineData("echo \"$1\" >&3")]
    public void Send_no_line_to_a_learner_even_if_they_hang_up_at_once(string stranger)
    {
        int port = Ports.Reserve();
        _shell.Write("live.yaml", $"{{ problem: {{ stream: {{ input: 'tcp:{port}', loss: least-squares }} }}, method: sea-omd }}");
        Process learner = Start(Owner, [.. s_gossip, "run", "live.yaml", "--json"]);
        string connect = $"until exec 3<>/dev/tcp/127.0.0.1/{port}; do sleep 0.05; done; ";

        Shell.Wait(Start(Other, "bash", "-c", connect + stranger, "-", """{"x": {"a": 1}, "y": 9}""")).Out.ShouldBeEmpty();
        Finished own = Shell.Wait(Start(Owner, "bash", "-c", connect + "echo \"$1\" >&3; head -1 <&3", "-", """{"x": {"a": 1}, "y": 2}"""));

        own.Out.ShouldNotBeEmpty();
        Shell.Wait(learner).Error.ShouldContain("admits only its own user and root");
        File.ReadLines(_shell["runs/live/predictions.csv"]).Skip(1).Select(line => line.Split(',')[2]).ShouldBe(["2"]);
    }

    [FullFact]
    public void Cannot_read_a_secret()
    {
        _shell.Gossip("secret", "--out", "named.txt").Code.ShouldBe(0);
        using Process redirected = _shell.StartIn("umask 022; \"$@\" > redirected.txt", "secret");
        Shell.Wait(redirected).Code.ShouldBe(0);

        foreach (string file in (string[])["named.txt", "redirected.txt"])
        {
            File.GetUnixFileMode(_shell[file]).ShouldBe(OwnerAlone);
            _shell.Read(file).Trim().Length.ShouldBeGreaterThan(16);
        }
        _shell.ShouldRefuse("'named.txt', which exists", _shell.Gossip, "secret", "--out", "named.txt");
    }

    [FullFact]
    public void Cannot_read_the_rows_that_Python_has_kept()
    {
        const string Script = """
            import sys
            sys.path.insert(0, sys.argv[1])
            import gossip, numpy as np
            rows = (np.arange(40.0).reshape(20, 2) ** 0.5, np.arange(20.0))
            gossip.run({"problem": {"data": [rows, rows], "loss": "least-squares", "l2": 1}, "graph": "path:2", "stop": {"time": 2}})
            gossip.fit(*rows, out="fitted")
            """;
        string module = Path.Combine(AppContext.BaseDirectory, "python");
        Finished python = Shell.Wait(Start(Root, Python.With("numpy"), "-B", "-c", Script, module));
        python.Code.ShouldBe(0, python.Error);

        string[] kept = [.. Directory.GetFiles(_shell["runs/inputs"], "*", SearchOption.AllDirectories), _shell["fitted/fit-rows.arrow"]];
        kept.Length.ShouldBeGreaterThan(2);
        kept.ShouldAllBe(file => File.GetUnixFileMode(file) == OwnerAlone);
    }

    private string Serve(string host, params string[] options)
    {
        string site = $"{host}:{Ports.Reserve()}";
        Start(Owner, [.. s_gossip, "run", _shell.Write("service.yaml", Service), "--http", site, .. options]);
        Shell.Until(() => File.Exists(_shell["runs/service/experiment.yaml"]), "the service does not start");
        return site;
    }

    /// <summary>The answer, and its status after it.</summary>
    private string Curl(int user, params string[] arguments) =>
        Shell
            .Wait(
                Start(
                    user,
                    [
                        "curl",
                        "--silent",
                        "--retry",
                        "9",
                        "--retry-connrefused",
                        "--noproxy",
                        "*",
                        "--write-out",
                        "%{http_code}",
                        .. arguments,
                    ]
                )
            )
            .Out;

    /// <summary>The user may read all files, since the build may lie in a private folder.</summary>
    private Process Start(int user, params string[] command)
    {
        string[] rights = ["--inh-caps=+dac_read_search", "--ambient-caps=+dac_read_search"];
        string[] asUser = [$"--reuid={user}", $"--regid={user}", "--clear-groups", .. rights, "env", $"HOME={_shell.Folder}"];
        Process process = _shell.StartAs("setpriv", [.. asUser, .. command]);
        _processes.Add(process);
        return process;
    }
}
