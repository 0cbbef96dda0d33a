using System.Diagnostics;
using System.Text.Json.Nodes;

namespace Gossip.Deploy.Tests;

/// <summary>Somebody with a clone and a namespace under Pod Security "restricted", in which the plain image is already pushed.</summary>
internal sealed class Operator : IDisposable
{
    private const double UsualSeconds = 90;

    private readonly TestCluster _cluster;
    private readonly string[] _entrance;
    private readonly string _namespace;

    /// <summary>Pods of a namespace that begins with <c>idle-</c> start no process.</summary>
    public Operator(TestCluster cluster, string space)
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
            ln -s "{Repository.PathOf("examples")}" "{AppContext.BaseDirectory}gossip" .
            docker build -f deploy/Dockerfile -t registry.example/gossip:0.3.0 .
            docker push registry.example/gossip:0.3.0
            """
        );
        Apply("Namespace", $"name: {space}, labels: {{ pod-security.kubernetes.io/enforce: restricted }}", "");
    }

    /// <summary>The working folder, with a least-squares problem whose optimum is known.</summary>
    public Lab Files { get; }

    /// <summary>Runs the commands under a heading of deploy/README.md, word for word.</summary>
    public string Follow(string heading, int tries = 1) =>
        tries == 1 ? Run(Readme.Commands[heading])
        : Try(Readme.Commands[heading]) is (0, var said) ? said
        : Follow(heading, tries - 1);

    /// <summary>Runs commands that must all succeed, and returns what they print.</summary>
    public string Run(string commands)
    {
        (int code, string said) = Try(commands);
        return code == 0 ? said.Trim() : throw new ShouldAssertException($"code {code} of\n{commands}\n{said}\n{Story()}");
    }

    public (int Code, string Said) Try(string commands)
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
        if (!process.WaitForExit(Effort.Patience(UsualSeconds)))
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

    /// <summary>Makes a claim with copies of some files.</summary>
    public void Claim(string name, IEnumerable<string> files, string access = "ReadOnlyMany")
    {
        Apply(
            "PersistentVolumeClaim",
            $"name: {name}",
            $"spec: {{ accessModes: [{access}], resources: {{ requests: {{ storage: 1Gi }} }} }}"
        );
        Directory.CreateDirectory(Volume(name));
        foreach (string file in files)
            File.Copy(file, Path.Combine(Volume(name), Path.GetFileName(file)));
    }

    /// <summary>The folder behind a claim.</summary>
    public string Volume(string claim) => $"{_cluster.State}/volumes/{_namespace}/{claim}";

    /// <summary>The logs of all pods that ever had a name with this beginning, the oldest first.</summary>
    public string[] Logs(string pods) => [.. LogFiles(pods).Select(log => File.ReadAllText(log.FullName))];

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

    private IEnumerable<FileInfo> LogFiles(string pods)
    {
        DirectoryInfo all = Directory.CreateDirectory($"{_cluster.State}/pods/{_namespace}");
        IEnumerable<DirectoryInfo> homes = all.GetDirectories($"{pods}*").OrderBy(home => File.GetLastWriteTimeUtc($"{home}/hosts"));
        return homes.SelectMany(home => home.GetFiles("*.log"));
    }

    private string Story()
    {
        IEnumerable<string> logs = LogFiles("")
            .Select(log => $"--- {log.Directory!.Name}\n{string.Join('\n', File.ReadLines(log.FullName).TakeLast(15))}");
        return string.Join('\n', logs.Prepend(Try("kubectl get pods,jobs -o wide; kubectl get events --field-selector type=Warning").Said));
    }
}
