using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Monitoring;

/// <summary>Measures a running cluster against the optimum, for whoever has the experiment and all of its data.</summary>
internal sealed class OutsideMeter
{
    private readonly Setup _setup;
    private readonly ClusterMeter _meter;

    private OutsideMeter(Setup setup) => (_setup, _meter) = (setup, setup.Meter());

    /// <summary>Makes the experiment ready that this process runs itself.</summary>
    public static OutsideMeter Of(Experiment experiment, SetupOptions options) => new(Setup.Of(experiment with { OnlyMeasures = true }, options));

    /// <summary>Makes the experiment ready; one that is not what the cluster runs is an <see cref="InputException"/>.</summary>
    public static OutsideMeter Of(Experiment experiment, string digest, SetupOptions options)
    {
        Setup setup = Setup.Of(experiment with { OnlyMeasures = true }, options);
        if (Convert.ToHexStringLower(setup.Digest.Span) != digest) throw InputException.At(experiment.Name, "an experiment that the cluster does not run", "the file and the data of its processes");
        return new(setup);
    }

    /// <summary>The same where the data of all nodes are here; null for a cluster of sites, or beside the files of some nodes only.</summary>
    internal static OutsideMeter? Where(Experiment experiment, string digest, SetupOptions options) =>
        digest == Convert.ToHexStringLower(MemberDigest.Of(experiment)) || experiment.Serves || LacksData(experiment) ? null : Of(experiment, digest, options);

    private static bool LacksData(Experiment experiment)
    {
        if (experiment.Problem is not { Data: { } data, IsOfNodes: false }) return experiment.Problem.Program is not null;
        string path = experiment.Locate(data);
        if (!Path.Exists(path) && !SiteFiles.HasWildcard(path)) return true;
        return experiment.FindData(data) is { PerNode: true } source && source.Files.Count < NodeCount.Of(experiment);
    }

    /// <summary>Measures; null while no epoch has begun, or nobody holds the server.</summary>
    public Row? Measure(IReadOnlyList<ProcessReport> reports)
    {
        if (Turnout.Of(_setup, reports) is not { } turnout) return null;
        RunCounts done = reports.SelectMany(report => report.Nodes).Select(RunCounts.Of).Aggregate((all, one) => all.Plus(one));
        double time = reports.Where(report => report.Epoch != 0).Select(report => report.RunTime).DefaultIfEmpty().Max();
        double[] counts = [time, done.Gradients, Math.Floor(done.Exchanges), done.Exchanges, reports.Sum(report => report.BytesSent)];
        return _meter.Measure(turnout, new(new(["time", "gradients", "exchanges", "updates", "bytes"]), counts));
    }

    /// <summary>Writes the model, with the privacy that it has cost where that is not null; nothing where the run has none.</summary>
    public void WriteModel(RunFolder folder, ReadOnlySpan<double> x, double? epsilon = null)
    {
        _setup.WriteModel(epsilon is { } ε ? new ModelStamp(_setup.Experiment, ε).On(folder) : folder, x);
    }
}
