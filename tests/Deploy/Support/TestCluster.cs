using System.Diagnostics;
using System.Runtime.InteropServices;
using Gossip.Deploy.Tests;

[assembly: AssemblyFixture(typeof(TestCluster))]
// Tests of the cluster mostly wait, and more than three of them starve each other's pods.
[assembly: CollectionBehavior(MaxParallelThreads = 3)]

namespace Gossip.Deploy.Tests;

/// <summary>The Kubernetes cluster of <c>cluster/main.py</c>, in namespaces of its own. The first test that needs it starts it.</summary>
public sealed class TestCluster : IDisposable
{
    private static readonly string[] s_programs =
    [
        "etcd",
        "kube-apiserver",
        "kube-controller-manager",
        "kube-scheduler",
        "kubectl",
        "helm",
        "ip",
        "unshare",
        "nsenter",
        "openssl",
        "curl",
        "python3",
    ];

    private static readonly string[] s_namespaces = ["--net", "--mount-proc", "--pid", "--fork", "--kill-child"];

    private readonly Lazy<Process> _process;

    public TestCluster() => _process = new(Start);

    /// <summary>The folder of the cluster's keys, logs, volumes and pods.</summary>
    internal string State { get; } = Path.Combine(Path.GetTempPath(), $"gossip-kubernetes-{Guid.NewGuid():N}");

    /// <summary>The search path of commands, with the stand-in of <c>docker</c> first.</summary>
    internal string SearchPath =>
        string.Join(':', $"{State}/bin", Path.GetDirectoryName(Tool.Find("kube-apiserver")), Environment.GetEnvironmentVariable("PATH"));

    /// <summary>The arguments of <c>nsenter</c> for the cluster's network. Skips the test where there can be no cluster.</summary>
    internal string[] Entrance()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "a cluster needs root on Linux");
        foreach (string program in s_programs)
            Assert.SkipWhen(Tool.Find(program) is null, $"no {program} here; .ci/run installs it");
        Assert.SkipWhen(Tool.Run("unshare", [.. s_namespaces, "true"]).Code != 0, "this machine allows no namespaces");
        return ["--net", $"--target={_process.Value.Id}"];
    }

    public void Dispose()
    {
        if (!_process.IsValueCreated)
            return;
        using Process process = _process.Value;
        process.StandardInput.Close();
        process.WaitForExit();
        Directory.Delete(State, recursive: true);
    }

    /// <summary>The folder of a Python that has PyTorch; empty where there is none.</summary>
    private static string PythonWithTorch()
    {
        const string Question = "import importlib.util, sys; print(sys.prefix if importlib.util.find_spec('torch') else '')";
        string[] candidates = ["/usr/bin/python3", Tool.Find("python3")!, Repository.PathOf("tests/EndToEnd/obj/python/bin/python3")];
        IEnumerable<string> folders = candidates.Where(File.Exists).Select(python => Tool.Run(python, ["-c", Question]).Said.Trim());
        return folders.FirstOrDefault(Directory.Exists) ?? "";
    }

    private Process Start()
    {
        Directory.CreateDirectory(State);
        string dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));
        string[] main =
        [
            "python3",
            "-B",
            Repository.PathOf("tests/Deploy/cluster/main.py"),
            State,
            AppContext.BaseDirectory,
            dotnet,
            PythonWithTorch(),
        ];
        ProcessStartInfo start = new("unshare", [.. s_namespaces, .. main]) { RedirectStandardInput = true, RedirectStandardOutput = true };
        start.Environment["PATH"] = SearchPath;
        Process process = Process.Start(start)!;
        process.StandardOutput.ReadLineAsync().WaitAsync(Effort.Patience(60)).GetAwaiter().GetResult().ShouldBe("ready");
        return process;
    }
}
