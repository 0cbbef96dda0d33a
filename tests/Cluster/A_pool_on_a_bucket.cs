using System.Globalization;
using System.Text.RegularExpressions;

namespace Gossip.Cluster.Tests;

/// <summary>Real processes, each with its own <c>rclone mount</c> of one S3 server. They share nothing else but the rows.</summary>
public sealed class A_pool_on_a_bucket : IDisposable
{
    /// <summary>The options of SkyPilot's <c>MOUNT_CACHED</c>.</summary>
    private const string Cached =
        "--vfs-cache-mode full --dir-cache-time 10s --vfs-cache-poll-interval 10s --vfs-write-back 1s --vfs-fast-fingerprint";

    /// <summary>Prints the relative distance of a model from the ridge regression of all rows.</summary>
    private const string Judge = """
        import glob, json, sys, numpy as np
        rows = np.vstack([np.loadtxt(file, delimiter=",", skiprows=1) for file in glob.glob(sys.argv[1] + "/*.csv")])
        a, b = rows[:, :-1], rows[:, -1]
        best = np.linalg.solve(2 * a.T @ a / len(a) + 4 * np.eye(3), 2 * a.T @ b / len(a))
        found = json.load(open(sys.argv[2]))["outputs"][0]["coefficients"]
        print(np.linalg.norm([found[name] for name in "abc"] - best) / np.linalg.norm(best))
        """;

    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [FullTheory]
    [InlineData("")]
    [LongData("--vfs-cache-mode writes")]
    [LongData(Cached)]
    public void Goes_on_to_the_fit_of_numpy_after_all_machines_are_killed_and_replaced(string options)
    {
        Assert.SkipWhen(Bucket.Missing() is not null, Bucket.Missing() ?? "");
        string python = Python.With("numpy");
        using Bucket bucket = new();
        string result = Path.Combine(bucket.Objects, "result");
        Running[] first = StartTogether(bucket, options, "a", "b", "c");
        double joined = Measured(result).Select(TimeOf).LastOrDefault();
        Wait.Until(() => StoredTime(result) > joined && Measured(result) is [_, _, ..], 60, () => $"nothing is uploaded\n{first[0].Said}");

        Array.ForEach(first, machine => machine.Signal(Running.Kill));
        bucket.KillMounts();
        first.ShouldAllBe(machine => machine.Code(30) == 128 + Running.Kill);
        double stored = StoredTime(result);
        string[] measured = [.. Measured(result).Where(row => TimeOf(row) < stored).SkipLast(1)];
        Running[] second = StartTogether(bucket, options, "d", "e", "f");

        foreach (Running machine in second)
            machine.Code().ShouldBe(0, machine.Said);
        string[] files = [.. ((string[])["model.json", "metrics.csv", "summary.json"]).Select(file => Path.Combine(result, file))];
        // A mount with a cache uploads a file some seconds after it is closed.
        Wait.Until(() => files.All(File.Exists), options == "" ? 0 : 30, () => $"the bucket has no result\n{second[0].Said}");
        using Running numpy = Running.Of(python, "-c", Judge, _lab["shards"], files[0]);
        numpy.Code().ShouldBe(0, numpy.Said);
        Number(numpy.Out.Single()).ShouldBeLessThan(1e-12);
        // A pool that began anew would reach that fit too, but with other measurements.
        measured.ShouldNotBeEmpty();
        File.ReadLines(files[1]).Skip(1).Take(measured.Length).ShouldBe(measured);
        Number(second[0].Tells("^lab: time").Split(' ')[2]).ShouldBeGreaterThanOrEqualTo(Math.Floor(stored));
    }

    /// <summary>The time of the furthest snapshot that the server has.</summary>
    private static double StoredTime(string result) =>
        Files($"{result}/checkpoints", "*.gossip-snapshot").Select(file => TimeIn(file, "-time")).DefaultIfEmpty().Max();

    /// <summary>The furthest measurements that the server has of the unfinished run.</summary>
    private static string[] Measured(string result) =>
        Files(result, "*.gossip-metrics").MaxBy(file => TimeIn(file, @"^\.")) is { } table
            ? File.ReadAllText(table).Split('\n').Skip(1).SkipLast(1).ToArray()
            : [];

    private static string[] Files(string folder, string pattern) => Directory.Exists(folder) ? Directory.GetFiles(folder, pattern) : [];

    private static double TimeIn(string file, string after) => Number(Regex.Match(Path.GetFileName(file), $@"(?<={after})[\d.]+").Value);

    private static double TimeOf(string row) => Number(row.Split(',')[0]);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>
    /// Starts machines, and waits until all have nodes. A mount keeps its first listing for minutes, so the others come once the server
    /// has the address of the first.
    /// </summary>
    private Running[] StartTogether(Bucket bucket, string options, params string[] names)
    {
        string[] earlier = Addresses();
        Running first = Start(names[0]);
        Wait.Until(() => Addresses().Except(earlier).Any() || first.HasEnded, 60, () => $"no address is uploaded\n{first.Said}");
        Running[] all = [first, .. names[1..].Select(Start)];
        first.Tells("^pool: " + string.Join("; ", names.Select(name => $"{name} has nodes [^;]*")));
        Array.ForEach(all, machine => machine.Tells("^lab: time"));
        return all;

        string[] Addresses() => Files($"{bucket.Objects}/result/checkpoints", "*.gossip-address");

        Running Start(string name)
        {
            string mount = bucket.Mount(name, options.Split(' ', StringSplitOptions.RemoveEmptyEntries));
            string[] keys = ["--set", "stop={ time: 1000 }", "--set", "cluster.min-time-scale=0.05"];
            return _lab.Start(["node", "lab.yaml", "--nodes", "any", "--name", name, "--out", $"{mount}/result", .. keys]);
        }
    }
}
