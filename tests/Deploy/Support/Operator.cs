using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.Deploy.Tests;

/// <summary>Somebody with a clone and a namespace under Pod Security "restricted", in which the plain image is already pushed.</summary>
internal sealed class Operator : IDisposable
{
    private const double UsualSeconds = 90;

    /// <summary>The first build of the image compiles the program, beside all other tests.</summary>
    private const double BuildSeconds = 360;

    private readonly ClusterProcess _cluster;
    private readonly string[] _entrance;
    private readonly string _namespace;

    public Operator(ClusterProcess cluster, string space)
    {
        (_cluster, _entrance, _namespace) = (cluster, cluster.Entrance(), space);
        Files = new();
        Files.Write(
            "kubeconfig",
            File.ReadAllText($"{cluster.State}/kubeconfig").Replace("\"default\"", $"\"{space}\"", StringComparison.Ordinal)
        );
        Run(
            $"""
            chmod 600 kubeconfig
            cp -r "{Repository.PathOf("deploy")}" .
            mkdir examples
            cp -r "{Repository.PathOf("examples")}"/{"{data,sites}"} examples
            ln -s "{AppContext.BaseDirectory}gossip" .
            docker build -f deploy/Dockerfile -t registry.example/gossip:0.9.0 .
            docker push registry.example/gossip:0.9.0
            """,
            BuildSeconds
        );
        Apply("Namespace", $"name: {space}, labels: {{ pod-security.kubernetes.io/enforce: restricted }}", "");
    }

    /// <summary>The working folder, with a least-squares problem whose optimum is known.</summary>
    public Lab Files { get; }

    /// <summary>Runs the commands under a heading of deploy/README.md, word for word.</summary>
    public string Follow(string heading, double seconds = UsualSeconds) => Run(Readme.Commands[heading], seconds);

    /// <summary>Runs commands that must all succeed, and returns what they print.</summary>
    public string Run(string commands, double seconds = UsualSeconds)
    {
        (int code, string said) = Try(commands, seconds);
        return code == 0 ? said.Trim() : throw new ShouldAssertException($"code {code} of\n{commands}\n{said}\n{Story()}");
    }

    public (int Code, string Said) Try(string commands, double seconds = UsualSeconds)
    {
        ProcessStartInfo start = new("nsenter", [.. _entrance, "bash", "-euo", "pipefail", "-c", $"exec 2>&1\n{commands}"])
        {
            WorkingDirectory = Files.Folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        foreach (string proxy in start.Environment.Keys.Where(name => name.EndsWith("_proxy", StringComparison.OrdinalIgnoreCase)).ToList())
            start.Environment.Remove(proxy);
        (start.Environment["PATH"], start.Environment["KUBECONFIG"]) = (_cluster.SearchPath, Files["kubeconfig"]);
        start.Environment["KUBECACHEDIR"] = $"{_cluster.State}/cache";
        using Process process = Process.Start(start)!;
        process.StandardInput.Close();
        Task<string> said = process.StandardOutput.ReadToEndAsync();
        if (!process.WaitForExit(Effort.Patience(seconds)))
            process.Kill(entireProcessTree: true);
        process.WaitForExit();
        // A command that has failed may have left a child with the pipe.
        return (process.ExitCode, said.Wait(Effort.Patience(2)) ? said.Result : "");
    }

    /// <summary>Waits for something that costs little to look at.</summary>
    public void Until(Func<bool> holds) =>
        Wait.Until(
            () =>
            {
                Thread.Sleep(250);
                return holds();
            },
            UsualSeconds,
            Story
        );

    /// <summary>Makes a claim with copies of some files, which belong to another user and which all may read.</summary>
    public void Claim(string name, IEnumerable<string> files, string access = "ReadWriteOnce")
    {
        Apply(
            "PersistentVolumeClaim",
            $"name: {name}",
            $"spec: {{ accessModes: [{access}], resources: {{ requests: {{ storage: 1Gi }} }} }}"
        );
        Until(() => Directory.Exists($"{Volume(name)}/lost+found"));
        foreach (string file in files)
            Run($"install --owner 2000 --group 3000 --mode 644 '{file}' {Volume(name)}");
    }

    /// <summary>The owners, groups and modes of all files on a claim.</summary>
    public string Rights(string claim) => Run($"find {Volume(claim)} -printf '%P %U:%G %m\\n' | sort");

    /// <summary>Waits until a Job has ended, and returns how: Complete or Failed.</summary>
    public string End(string job) =>
        Run($"until kubectl get job {job} -o jsonpath='{{.status.conditions[*].type}}' | grep -owE 'Complete|Failed'; do sleep 2; done");

    /// <summary>The folder behind a claim.</summary>
    public string Volume(string claim) => $"{_cluster.State}/volumes/{_namespace}/{claim}";

    /// <summary>The logs of all containers that ever ran in pods whose names have this beginning, the oldest first.</summary>
    public string[] Logs(string pods) => [.. LogFiles(pods).Select(log => string.Join('\n', Lines(log)))];

    /// <summary>Unpacks <c>model.tar</c> into the folder <c>model</c>, and returns its summary.</summary>
    public JsonNode Unpack()
    {
        Run("rm -rf model; mkdir model; tar -xf model.tar -C model; rm model.tar");
        return File.Exists(Files["model/summary.json"]) ? Files.Summary("model") : new JsonObject();
    }

    /// <summary>Ends the pods, which would slow the other tests down.</summary>
    public void Dispose()
    {
        Try("kubectl delete statefulsets,jobs,deployments --all --wait=false");
        Files.Dispose();
    }

    private void Apply(string kind, string metadata, string rest) =>
        Run($"kubectl create -f - <<'END'\napiVersion: v1\nkind: {kind}\nmetadata: {{ {metadata} }}\n{rest}\nEND");

    private IEnumerable<string> LogFiles(string pods) =>
        Directory.GetFiles(Directory.CreateDirectory($"{_cluster.State}/logs/{_namespace}").FullName, $"*_{pods}*").Order();

    /// <summary>The lines of a log, without the time, the stream and the flag that the runtime puts before each.</summary>
    private static IEnumerable<string> Lines(string log) => File.ReadLines(log).Select(line => line.Split(' ', 4)[^1]);

    private string Story()
    {
        IEnumerable<string> logs = LogFiles("").Select(log => $"--- {Path.GetFileName(log)}\n{string.Join('\n', Lines(log).TakeLast(15))}");
        return string.Join('\n', logs.Prepend(Try("kubectl get pods,jobs -o wide; kubectl get events --field-selector type=Warning").Said));
    }
}
