using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Config;
using Gossip.Runs.Results;

namespace Gossip.Hosting.Monitoring;

/// <summary>What a running cluster has at a moment, as the files that a run leaves; it runs on.</summary>
internal static class ClusterExport
{
    private const string CureOfGaps = "try again, or take the other nodes' model with 'gossip export --out DIR'";
    private const int MostAttempts = 5;

    /// <summary>The time between the two looks of an export's status.</summary>
    internal static TimeSpan Apart { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Writes the model, state.csv, the latest measurement, the measured links and the summary. Without a meter, the measurement is the
    /// members' own. Whoever unpacks an archive sees no exit code, so its model <paramref name="mustBeWhole"/>.
    /// </summary>
    /// <exception cref="Core.RunFailedException">The model must be whole, and nodes are missing.</exception>
    internal static async Task<ClusterStatus> Write(ClusterInspector visit, ClusterStatus status, OutsideMeter? meter, RunFolder folder, bool mustBeWhole, CancellationToken stop)
    {
        if (status.IsOfPeers)
            throw new Core.RunFailedException("peers have a common model only at their end; 'gossip status' says how far they are");
        (status, IReadOnlyList<ProcessReport> rows, IReadOnlyList<ProcessReport> estimates) = await FetchReports(visit, status, stop).ConfigureAwait(false);
        if (LacksServer(rows)) throw new Core.RunFailedException("no process that answers holds the server, which has the model; try again when 'gossip status' names one");
        if (mustBeWhole) RequireAllNodes(status, estimates);
        double[] model = Model(estimates) ?? throw new Core.RunFailedException("the run has not started, so it has no model yet; 'gossip status' says what it waits for");
        folder.Write(RunFolder.State, text => WriteState(text, [.. rows.Where(r => r.Epoch != 0)]));
        // nodes have spent more since the status was taken
        status = status with { Epsilon = estimates.Select(r => r.Epsilon).Append(status.Epsilon).Max() };
        status = status with { ConsensusDistance = ClusterStatus.ConsensusOf([.. estimates.Where(r => r.Epoch != 0)]) };
        if ((meter is null ? MemberRecord.RowOf(MemberRecord.Latest(estimates)) : meter.Measure(estimates)) is { } point)
        {
            status = status with { Error = point["relative_squared_distance"] };
            folder.Write(RunFolder.Metrics, text =>
            {
                foreach (string line in point.Columns.Lines([status.Epsilon is { } ε && point.Columns.IndexOf("epsilon") >= 0 ? point.With("epsilon", ε) : point])) text.WriteLine(line);
            });
        }
        if (meter is not null) meter.WriteModel(folder, model, status.Epsilon);
        else await Fetch(visit, estimates.First(r => r.Epoch != 0), model, status.Epsilon, folder, stop).ConfigureAwait(false);
        EdgeStatus[] links = [.. status.Edges.Concat(status.UnusedEdges).Where(edge => edge.LatencySeconds > 0).OrderBy(edge => (edge.I, edge.J))];
        if (links.Length > 0) folder.Write(RunFolder.Links, text => WriteLinks(text, links));
        folder.Write(RunFolder.Summary, text => text.WriteLine(status.ToJson()));
        return status;
    }

    /// <summary>All rows and the estimates, with a status that speaks of the same processes. It looks again if one has gone, restarted or rejoined meanwhile.</summary>
    private static async Task<(ClusterStatus Status, IReadOnlyList<ProcessReport> Rows, IReadOnlyList<ProcessReport> Estimates)> FetchReports(
        ClusterInspector visit, ClusterStatus status, CancellationToken stop)
    {
        for (int attempt = 1; ; attempt++)
        {
            IReadOnlyList<ProcessReport> rows = await visit.Ask(allRows: true, stop).ConfigureAwait(false);
            IReadOnlyList<ProcessReport> estimates = await visit.Ask(allRows: false, stop).ConfigureAwait(false);
            if (estimates.Count == 0) throw new Core.RunFailedException("no process answers any more; if the run has ended, export its folder with --results DIR");
            if (ClusterInspector.AreRejoining(estimates)) await visit.AwaitRejoin(stop).ConfigureAwait(false);
            else if (status.Describes(rows) && status.Describes(estimates) && Holder(rows)?.Name == Holder(estimates)?.Name) return (status, rows, estimates);
            if (attempt == MostAttempts) throw new Core.RunFailedException($"in {MostAttempts} attempts, processes came, went or did not send their rows; 'gossip status' shows their state and their links");
            status = await visit.LookPastCache(Apart, stop).ConfigureAwait(false);
        }
    }

    /// <summary>A model is whole without the nodes that were excluded.</summary>
    private static void RequireAllNodes(ClusterStatus status, IReadOnlyList<ProcessReport> reports)
    {
        if (status.Silent is [var lane, ..]) throw new Core.RunFailedException($"the process at {lane} does not answer; {CureOfGaps}");
        int[] present = [.. reports.Where(r => r.Epoch != 0).SelectMany(r => r.Nodes).Select(n => n.Node)];
        int[] missing = [.. Enumerable.Range(0, status.Nodes).Except(status.Excluded).Except(present)];
        if (present.Length > 0 && missing.Length > 0)
            throw new Core.RunFailedException($"the model would lack {NodeList.Named(missing)}; {CureOfGaps}");
    }

    private static async Task Fetch(ClusterInspector visit, ProcessReport process, double[] model, double? epsilon, RunFolder folder, CancellationToken stop)
    {
        byte[] archive = await visit.FilesOf(model, epsilon, process.Lane!.Value, stop).ConfigureAwait(false)
            ?? throw new Core.RunFailedException($"{process.Name} has not sent the model's files; for a process of an earlier version, run 'gossip export FILE' beside all data");
        if (archive.Length == 0) throw new Core.RunFailedException($"{process.Name} could not make the model's files; its log says why");
        DirectoryInfo scratch = Directory.CreateTempSubdirectory("gossip-model-");
        try
        {
            System.Formats.Tar.TarFile.ExtractToDirectory(new MemoryStream(archive), scratch.FullName, overwriteFiles: false);
            foreach (FileInfo file in scratch.EnumerateFiles("*", SearchOption.AllDirectories))
                Core.AtomicFile.Copy(file.FullName, folder[Path.GetRelativePath(scratch.FullName, file.FullName)]);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }
    }

    /// <summary>A graph file with the time of an exchange. For a large model, it also has one way of a short message, and the bandwidth.</summary>
    private static void WriteLinks(TextWriter text, EdgeStatus[] links)
    {
        bool hasBandwidths = links.All(link => link.BitsPerSecond > 0);
        text.WriteLine($"source,target,time_ms{(hasBandwidths ? ",latency_ms,bandwidth_mbps" : "")}");
        foreach (EdgeStatus link in links)
        {
            text.Write(FormattableString.Invariant($"{link.I},{link.J},{1e3 * link.LatencySeconds:G6}"));
            text.WriteLine(hasBandwidths ? FormattableString.Invariant($",{1e3 * link.RoundTripSeconds / 2:G6},{link.BitsPerSecond / 1e6:G6}") : "");
        }
    }

    private static void WriteState(TextWriter text, IReadOnlyList<ProcessReport> reports)
    {
        int d = reports.Select(r => r.Dimension).DefaultIfEmpty().Max();
        StateFile.WriteHead(text, d);
        if (Holder(reports) is { } holder)
        {
            StateFile.WriteRow(text, "server", holder.Time, "x", Server(holder).Rows.AsSpan(0, d));
            return;
        }
        foreach ((ProcessReport report, NodeReport node) in reports.SelectMany(r => r.Nodes.Select(n => (r, n))).OrderBy(p => p.n.Node))
            for (int r = 0; r < report.RowNames.Length; r++) StateFile.WriteRow(text, $"{node.Node}", node.Time, report.RowNames[r], node.Rows.AsSpan(r * d, d));
    }

    /// <summary>The server's model, or the mean of the nodes' estimates.</summary>
    private static double[]? Model(IReadOnlyList<ProcessReport> reports) => Holder(reports) is { } holder ? Server(holder).Rows[..holder.Dimension] : ProcessReport.Mean(reports);

    /// <summary>Whether only clients have answered the question for all rows. They have none.</summary>
    private static bool LacksServer(IReadOnlyList<ProcessReport> reports) =>
        reports.Where(r => r.Epoch != 0).SelectMany(r => r.Nodes).ToArray() is [_, ..] nodes && nodes.All(node => node.Rows is []);

    private static ProcessReport? Holder(IReadOnlyList<ProcessReport> reports) => reports.Where(r => r.Server is not null).MaxBy(r => r.Server!.Term);

    private static NodeReport Server(ProcessReport holder) => holder.Nodes.First(n => n.Node == holder.AllNodes);
}
