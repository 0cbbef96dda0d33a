using System.Diagnostics;

namespace Gossip.EndToEnd.Tests;

/// <summary>Services and nodes that run in a copy of what a release stored.</summary>
/// <param name="shell">The folder of the copy.</param>
/// <param name="port">The first of seven ports, below those that the system hands out. Node k serves HTTP at the k-th one.</param>
internal sealed class StoredProcesses(Shell shell, int port) : IDisposable
{
    private const int Sigterm = 15;

    private readonly List<Process> _started = [];

    private int NodePort => port + 4;

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }
    }

    public void StartService(string run, params string[] options) =>
        Start(["run", $"files/{run}.yaml", "--http", $"127.0.0.1:{port}", .. options]);

    /// <summary>Starts a node of a service from its stored checkpoint.</summary>
    public void Serve(string run, int node) =>
        StartNode(run, node, "--checkpoint", $"stored/{run}/{node}", "--http", $"127.0.0.1:{port + node}");

    public void StartNode(string run, int node, params string[] options) => StartProcess(run, node, $"{node}", options);

    /// <summary>Starts one of three processes with its nodes, such as <c>4-7</c>. Process 0 is the seed.</summary>
    public void StartProcess(string run, int process, string nodes, params string[] options)
    {
        string[] address = ["--port", $"{NodePort + process}", "--seeds", $"127.0.0.1:{NodePort}"];
        Start(["node", $"files/{run}.yaml", "--nodes", nodes, .. address, .. options]);
    }

    /// <summary>Starts one of three machines of a pool, which find each other through their folder.</summary>
    public void StartMember(string run, int machine, params string[] options) =>
        Start(["node", $"files/{run}.yaml", "--nodes", "any", "--name", $"m{machine}", "--port", $"{NodePort + machine}", .. options]);

    /// <summary>Runs the release's client against a node, and returns the file with its answers.</summary>
    public string RunClient(string[] arguments, int node)
    {
        using Process client = shell.StartAs(Python.With("json"), ["programs/client.py", .. arguments, $"{port + node}"]);
        Finished finished = Shell.Wait(client);
        finished.Code.ShouldBe(0, finished.Error + string.Concat(_started.Where(each => each.HasExited).Select(Shell.Wait)));
        return shell[shell.Write("answers.json", finished.Out)];
    }

    /// <summary>Waits until a node that serves HTTP counts so many members.</summary>
    public void WaitForMembers(int node, int count)
    {
        using HttpClient client = new() { DefaultRequestHeaders = { Authorization = new("Bearer", "stored") } };
        Shell.Until(() => Metrics().Any(IsCount), "the nodes do not find each other");

        string[] Metrics() => client.GetStringAsync($"http://127.0.0.1:{port + node}/metrics").GetAwaiter().GetResult().Split('\n');
        bool IsCount(string line) => line.StartsWith("gossip_members{", StringComparison.Ordinal) && line.Split(' ')[1] == $"{count}";
    }

    public void StopAll()
    {
        _started.ForEach(process => Shell.Signal(process, Sigterm));
        WaitForAll(0, 130);
    }

    /// <summary>Requires one of these codes of each process, and returns all that they printed.</summary>
    public string WaitForAll(params int[] codes)
    {
        Finished[] all = [.. _started.Select(Shell.Wait)];
        foreach (Finished finished in all)
            codes.ShouldContain(finished.Code, finished.Error);
        return string.Concat(all.Select(finished => finished.Out + finished.Error));
    }

    public void Start(params string[] arguments) => _started.Add(shell.StartIn("exec env GOSSIP_HTTP_TOKEN=stored \"$@\"", arguments));

    /// <summary>Starts a script of a release, which finds the present module and the present command.</summary>
    public static Process StartScript(Shell copy, string python, params string[] arguments)
    {
        string path = $"PATH={AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}";
        string module = $"PYTHONPATH={AppContext.BaseDirectory}python";
        return copy.StartAs("env", [path, module, "PYTHONDONTWRITEBYTECODE=1", "OMP_NUM_THREADS=1", python, .. arguments]);
    }
}
