using System.Diagnostics;
using Gossip.Deploy.Tests;

[assembly: AssemblyFixture(typeof(TestCluster))]
// Tests of the cluster mostly wait, and more than three of them starve each other's pods.
[assembly: Xunit.v3.Parallelization(MaxThreads = 3)]

namespace Gossip.Deploy.Tests;

/// <summary>The two Kubernetes clusters of <c>cluster/main.py</c>. The first test that needs one starts it.</summary>
public sealed class TestCluster : IDisposable
{
    /// <summary>One machine with a real kubelet.</summary>
    internal ClusterProcess Real { get; } =
        new("kubelet", "kubelet kube-proxy coredns containerd ctr runc buildah catatonit busybox iptables conntrack curl");

    /// <summary>Four plain machines and two with GPUs, whose pods start no process.</summary>
    internal ClusterProcess Idle { get; } = new("idle", "");

    public void Dispose()
    {
        using (Idle)
            Real.Dispose();
    }
}

/// <summary>A cluster in namespaces of its own.</summary>
internal sealed class ClusterProcess(string kind, string programs) : IDisposable
{
    private const string UsualPrograms =
        "etcd kube-apiserver kube-controller-manager kube-scheduler kubectl helm ip unshare nsenter openssl python3";

    private readonly Lock _gate = new();
    private Process? _process;
    private string? _answer;

    /// <summary>The folder of the cluster's keys, logs and volumes. Its name is short, since it holds a socket.</summary>
    public string State { get; } = Path.Combine(Path.GetTempPath(), $"gossip-kubernetes-{Guid.NewGuid().ToString()[..8]}");

    /// <summary>The search path of commands, with the cluster's <c>docker</c> first.</summary>
    public string SearchPath =>
        string.Join(':', $"{State}/bin", Path.GetDirectoryName(Tool.Find("kube-apiserver")), Environment.GetEnvironmentVariable("PATH"));

    /// <summary>The arguments of <c>nsenter</c> for the cluster's network. Skips the test where there can be no cluster.</summary>
    public string[] Entrance()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "a cluster needs root on Linux");
        string refusal = kind == "kubelet" ? "this machine allows no kubelet" : "this machine allows no namespaces";
        Assert.SkipWhen(kind == "kubelet" && !Directory.Exists("/sys/fs/cgroup/memory"), $"{refusal}: no cgroups of version 1");
        foreach (string program in $"{UsualPrograms} {programs}".Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Assert.SkipWhen(Tool.Find(program) is null, $"no {program} here; .ci/run installs it");
        string[] answer = Answer().Split(' ', 2);
        Assert.SkipWhen(answer[0] == "refused", $"{refusal}: {answer[^1]}");
        answer[0].ShouldBe("ready", answer[^1]);
        return ["--net", $"--target={answer[1]}"];
    }

    /// <summary>Ends the cluster, which must leave nothing behind.</summary>
    public void Dispose()
    {
        using Process? process = _process;
        if (process is null)
            return;
        process.StandardInput.Close();
        process.WaitForExit();
        process.ExitCode.ShouldBe(0);
        Directory.Exists(State).ShouldBeFalse();
    }

    private string Answer()
    {
        using Lock.Scope turn = _gate.EnterScope();
        return _answer ??= Start();
    }

    private string Start()
    {
        ProcessStartInfo start = new("python3", ["-B", Repository.PathOf("tests/Deploy/cluster/main.py"), State, kind])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        start.Environment["PATH"] = SearchPath;
        _process = Process.Start(start)!;
        string? answer = _process.StandardOutput.ReadLineAsync().WaitAsync(Effort.Patience(120)).GetAwaiter().GetResult();
        return string.IsNullOrEmpty(answer) ? "failed without an answer" : answer;
    }
}
