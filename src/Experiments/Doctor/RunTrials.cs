using System.Diagnostics;
using Gossip.Experiments.Settings;
using Gossip.Objectives.Losses;
using Gossip.Runs.Running;
using Gossip.Torch;
using Gossip.Torch.Devices;
using static System.FormattableString;

namespace Gossip.Experiments.Doctor;

/// <summary>The checks that run an experiment for a moment.</summary>
internal static class RunTrials
{
    private const int Features = 16;

    /// <summary>A run that has taken no step on a device in a slice of this time never will.</summary>
    private const double MostSlice = 8;

    /// <summary>The slices of a timed run double in length, until one lasts this long.</summary>
    private static readonly TimeSpan s_longSlice = TimeSpan.FromSeconds(1);

    /// <summary>Whether <c>problem.device</c> applies to an experiment.</summary>
    public static bool HasRows(Experiment experiment) =>
        experiment.Problem is { IsOfNodes: false, Program: null, Stream: null or { File: not null } };

    /// <summary>An experiment for one thread on a device. A small step size spares the search for one.</summary>
    public static Setup Prepare(Experiment experiment, string device, CancellationToken stop)
    {
        // The doctor checks the GPUs even where a run would find the CPU faster.
        if (device == Placement.Auto)
            device = Placement.Parse(device, "--device").Word;
        experiment = experiment.With("problem.device", device).With("runtime", RuntimeSettings.Sequential);
        if (experiment.Problem.Network is not null && Tuning.OpenKey(experiment) is { } key)
            experiment = experiment.With(key, 1e-3);
        return Setup.Of(experiment.InOneProcess(), new() { Predicts = false, Stop = stop });
    }

    /// <summary>DADAO on a least-squares problem, with at least one node on each device, against the optimum that the CPU finds.</summary>
    public static Finding Dadao(string device, IReadOnlyList<string> devices, CancellationToken stop)
    {
        int nodes = Math.Max(4, devices.Count);
        string keys = $"graph: 'complete:{nodes}', stop: {{ time: 400 }}, problem: {{ data: rows.csv, loss: least-squares, l2: 4 }}";
        using Setup setup = OfMadeRows(keys, 32 * nodes, device, stop);
        using Runnable run = setup.Begin();
        run.Advance(run.End);
        double error = ErrorOf(run.Model, setup);
        double goal = devices is ["mps"] ? 1e-9 : 1e-14;
        string told = Invariant(
            $"{nodes} nodes on {string.Join(", ", devices)} reach a relative squared distance of {error:0.0e0}, of {goal:0e0} allowed"
        );
        return new("dadao", told, error <= goal ? null : Examination.SendUs) { Value = error };
    }

    /// <summary>The squared distance of a model to the optimum that the CPU finds, relative to that of zero.</summary>
    public static double ErrorOf(IEnumerable<double> model, Setup setup)
    {
        double[] optimum = setup.Data!.Optimum.Point;
        return model.Zip(optimum, (x, best) => (x - best) * (x - best)).Sum() / optimum.Sum(best => best * best);
    }

    /// <summary>How much of the time a device computes, and the memory of real steps and of one real measurement.</summary>
    public static IEnumerable<Finding> Load(Experiment? experiment, string device, PeakMemory peak, CancellationToken stop)
    {
        if (experiment is not null && !HasRows(experiment))
            return [new("busy share", $"not measured: {experiment.Name} has no rows that Gossip itself puts on a device")];
        const string Usual = "graph: 'ring:4', problem: { data: rows.csv, loss: torch, model: mlp, hidden: [512, 512], batch: 64 }";
        long rowsBefore = DeviceMemory.BytesOfRows;
        long began = Stopwatch.GetTimestamp();
        using Setup setup = experiment is null ? OfMadeRows(Usual, 1024, device, stop) : Prepare(experiment, device, stop);
        Finding[] start = experiment is null ? [] : [Start(setup, Stopwatch.GetElapsedTime(began), device)];
        string name = experiment?.Name ?? "an mlp of 512 × 512";
        Finding busy = BusyShare(setup, name, stop);
        Finding[] ofRows = [.. RowTrials.BusyShare(setup, name, stop)];
        return [.. start, busy, .. ofRows, Memory(setup, name, DeviceMemory.BytesOfRows - rowsBefore), .. peak.Of(name)];
    }

    /// <summary>Estimates the start of a cluster's process from that of all nodes. Each passes over a whole shared file.</summary>
    /// <param name="setup">All nodes, just built.</param>
    /// <param name="took">The time for that.</param>
    /// <param name="device">Their device. The losses of the CPU copy their rows to float64.</param>
    private static Finding Start(Setup setup, TimeSpan took, string device)
    {
        IEnumerable<IRowHessians> nodes = setup.Data?.Objectives.Select(f => WeightedRows.Split(f).Plain).OfType<IRowHessians>() ?? [];
        long ownRows = nodes.Where(rows => rows.IsInFile).Sum(rows => (long)rows.Rows * rows.Width * sizeof(float));
        using Process self = Process.GetCurrentProcess();
        double all = self.PeakWorkingSet64 / 1e6;
        double each = (device == "cpu" ? 2 : 1) * ownRows / 1e6 / setup.Nodes;
        string memory =
            ownRows == 0
                ? Invariant($"up to {all:0} MB of the host, since it reads its files whole")
                : Invariant($"{all - ownRows / 1e6:0} MB of the host, and {each:0.0} MB more for each of its nodes");
        string found = Invariant($"{setup.Experiment.Name}: a process needs about {took.TotalSeconds:0.0} s to build its nodes, and ");
        return new("start", found + memory) { Value = took.TotalSeconds };
    }

    private static Finding BusyShare(Setup setup, string name, CancellationToken stop)
    {
        using Runnable run = setup.Begin();
        (TimeSpan all, TimeSpan busy) = (TimeSpan.Zero, TimeSpan.Zero);
        BusyClock.IsOn = true;
        // Only the longest slice counts: the first ones upload the rows, and every slice ends with downloads.
        for (double slice = 1; (all < s_longSlice || busy == TimeSpan.Zero && slice < MostSlice) && run.Time < run.End; slice *= 2)
        {
            stop.ThrowIfCancellationRequested();
            (long began, TimeSpan before, double from) = (Stopwatch.GetTimestamp(), BusyClock.Busy, run.Time);
            run.Advance(Math.Min(run.End, from + slice));
            if (Stopwatch.GetElapsedTime(began) is var took && took > all)
                (all, busy) = (took, BusyClock.Busy - before);
            if (run.Time <= from)
                break;
        }
        BusyClock.IsOn = false;
        run.Measure(stop);
        if (busy == TimeSpan.Zero)
            return new("busy share", $"not measured: {name} computes without libtorch here");
        string advice = busy / all < 0.5 ? "; larger batches and more local steps raise it" : "";
        return new(
            "busy share",
            Invariant($"{name}: the device computes {100 * busy / all:0} % of the time; the rest is the host and copies{advice}")
        )
        {
            Value = busy / all,
        };
    }

    private static Finding Memory(Setup setup, string name, long rows)
    {
        using Process self = Process.GetCurrentProcess();
        long host = self.PeakWorkingSet64;
        int each = setup.Experiment.Problem is { Network.Type: not "float64" } or { IsSingle: true } ? sizeof(float) : sizeof(double);
        // the parameters, their gradients, and the optimizer's state
        bool arePeers = setup.Experiment.Profile.IsOfPeers;
        long model = (2L + (arePeers ? 2 : setup.Experiment.Profile.Local?.Optimizer.Rows ?? 0)) * setup.Dimension * each;
        return new(
            "memory",
            Invariant(
                $"{name}: on devices, {rows / 1e6:0.0} MB for the rows of {setup.Nodes} nodes, and {model / 1e6:0.0} MB for the model of each {(arePeers ? "node" : "device")}; this process took {host / 1e6:0} MB of the host"
            )
        )
        {
            Value = rows + model,
        };
    }

    /// <summary>An experiment on made-up rows with three classes.</summary>
    public static Setup OfMadeRows(string keys, int rows, string device, CancellationToken stop)
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("gossip-doctor-");
        try
        {
            IEnumerable<string> lines = DeviceCheck
                .Normals(rows * Features)
                .Chunk(Features)
                .Select((row, r) => string.Join(',', row.Append(r % 3).Select(number => Invariant($"{number}"))));
            File.WriteAllLines(Path.Combine(folder.FullName, "rows.csv"), lines);
            return Prepare(Experiment.Parse($"{{ purpose: paper, {keys} }}", Path.Combine(folder.FullName, "doctor.yaml")), device, stop);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
