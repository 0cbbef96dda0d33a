using System.Diagnostics;
using System.Globalization;

namespace Gossip.Torch.Tests;

/// <summary>A job of two real processes on the stand-in, as the chart starts them, of which one is killed and returns.</summary>
public sealed class The_digits_on_two_devices : IDisposable
{
    private const int Dimension = 10 * 64;

    /// <summary>Prints the squared distance of a saved model to the pooled fit by Newton's method, relative to that of zero.</summary>
    private const string Judge = """
        import json, sys, numpy as np
        table = np.loadtxt(sys.argv[1], delimiter=",", skiprows=1)
        a, b, l2 = table[:, :-1] / 16, np.eye(10)[table[:, -1].astype(int)], 0.01
        x = np.zeros((10, 64))
        for _ in range(20):
            p = np.exp(a @ x.T)
            p /= p.sum(1, keepdims=True)
            products = (p[:, :, None] * a[:, None, :]).reshape(len(a), -1)
            hessian = np.kron(np.eye(10), np.ones((64, 64))) * (products.T @ np.tile(a, 10)) - products.T @ products
            gradient = (p - b).T @ a / len(a) + l2 * x
            x -= np.linalg.solve(hessian / len(a) + l2 * np.eye(x.size), gradient.ravel()).reshape(x.shape)
        assert np.abs(gradient).max() < 1e-14
        found = 16 * np.array([list(output["coefficients"].values()) for output in json.load(open(sys.argv[2]))["outputs"]])
        print(np.sum((found - x) ** 2) / np.sum(x**2))
        """;

    private readonly Lab _lab = new();
    private readonly Processes _processes;
    private readonly List<Process> _started = [];
    private readonly HttpClient _http = new();
    private readonly int[] _ports = [Ports.Reserve(), Ports.Reserve()];
    private readonly int[] _pages = [Ports.Reserve(), Ports.Reserve()];

    public The_digits_on_two_devices() => _processes = new(_lab);

    public void Dispose()
    {
        foreach (Process process in _started)
        {
            process.Kill();
            process.WaitForExit();
            process.Dispose();
        }
        _http.Dispose();
        _lab.Dispose();
    }

    [FullFact]
    public async Task Are_fitted_in_float32_and_only_messages_checkpoints_and_results_leave_a_device()
    {
        StandIn.SkipIfMissing();
        (string python, string digits) = (Python.With("numpy"), Repository.PathOf("examples/data/digits.csv"));
        Paper.Write(
            _lab["run.yaml"],
            $$"""
            problem: { data: '{{digits}}', loss: softmax, l2: 0.01, scale: 16, dtype: float32, device: round-robin }
            graph: complete:2
            method: { name: dadao, constants: tuned }
            stop: { error: 1e-9 }
            record: { every: 100 }
            cluster: { min-time-scale: 0.02 }
            """
        );
        (_processes.Variables["STANDIN_LARGE"], _processes.Variables["GOSSIP_SECRET"]) = (
            $"{sizeof(float) * Dimension}",
            $"key-{new string('7', 64)}"
        );
        (Process first, Task<string> log) = Start(0);
        (Process second, _) = Start(1);

        while (await Count("gossip_node_gradients") is not >= 60 || !File.Exists(_lab["saved-1/node-1.checkpoint"]))
            first.HasExited.ShouldBeFalse(first.HasExited ? await log : null);
        second.Kill();
        await second.WaitForExitAsync(TestContext.Current.CancellationToken);
        (second, Task<string> secondLog) = Start(1);
        // The device's counters are read first, so they include no exchange that the page does not.
        (long Downloads, double Exchanges) counted = default;
        while (!first.HasExited)
            if (_processes.Counted[first.Id].Downloads is var downloads && await Count("gossip_node_exchanges") is { } exchanges)
                counted = (downloads, exchanges);
        await second.WaitForExitAsync(TestContext.Current.CancellationToken);

        (first.ExitCode, second.ExitCode).ShouldBe((0, 0), await log + await secondLog);
        (await secondLog).ShouldContain("node 1 resumes from its checkpoint");
        (_processes.Counted[first.Id].Touched, _processes.Counted[second.Id].Touched).ShouldBe(("0", "1"));
        using Process judge = Process.Start(
            new ProcessStartInfo(python, ["-c", Judge, digits, _lab["out-0/model.json"]]) { RedirectStandardOutput = true }
        )!;
        double.Parse(await judge.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken), CultureInfo.InvariantCulture)
            .ShouldBeLessThan(1e-8);

        // A measurement sends the estimate and the gradient to the other member. So does the start of each era, at up to two points.
        // A pull that carries the model away adds two eras, each of which reads some rows.
        int measurements = File.ReadAllLines(_lab["out-0/metrics.csv"]).Length;
        double others = 2 * measurements + 60;
        counted.Exchanges.ShouldBeGreaterThan(1.5 * others);
        ((double)counted.Downloads).ShouldBeLessThan(counted.Exchanges + others);
    }

    private (Process Process, Task<string> Log) Start(int k)
    {
        _processes.Variables["GOSSIP_LOCAL_RANK"] = $"{k}";
        string[] place = [$"--nodes={k}", $"--port={_ports[k]}", $"--seeds=127.0.0.1:{_ports[0]}", $"--http=127.0.0.1:{_pages[k]}"];
        // The first process saves only at its end, so its count of copies does not follow the machine's pace.
        string[] files = [$"--checkpoint=saved-{k}", $"--set=cluster.checkpoint-every={(k == 0 ? 3600 : 1)}", $"--out=out-{k}"];
        Process process = _processes.Start(["node", "run.yaml", .. place, .. files]);
        _started.Add(process);
        return (process, Read());

        async Task<string> Read() =>
            string.Concat(await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()));
    }

    /// <summary>A counter of the first process after a short pause; null while it has none.</summary>
    private async Task<double?> Count(string name)
    {
        try
        {
            string page = await _http.GetStringAsync(new Uri($"http://127.0.0.1:{_pages[0]}/metrics"));
            string? line = page.Split('\n').FirstOrDefault(line => line.StartsWith(name, StringComparison.Ordinal));
            return line is null ? null : double.Parse(line[(line.IndexOf('}') + 1)..].Split(' ')[1], CultureInfo.InvariantCulture);
        }
        catch (HttpRequestException)
        {
            return null;
        }
        finally
        {
            await Task.Delay(200);
        }
    }
}
