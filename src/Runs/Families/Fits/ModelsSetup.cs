using System.Text.Json;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Objectives.Contracts;
using Gossip.Runs.Inputs;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>Several models at a site. They are one study: its members set all up, fit one after another, and agree on one result.</summary>
internal sealed class ModelsSetup : Setup
{
    /// <summary>What stands between a topic of the set-up and the name of its model. The first model has the plain topics.</summary>
    public const string OfModel = " of model ";

    private readonly FitSetup[] _fits;

    public ModelsSetup(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>> ownOf)
        : base(experiment, "time")
    {
        _fits = [.. experiment.EachModel.Select((model, k) => FitSetup.Of(model with { Runtime = experiment.Runtime }, Asking(k), ownOf))];

        SetupOptions Asking(int k) =>
            k > 0 && options.Sites is { } sites
                ? options with
                {
                    Sites = new Renamed(sites, OfModel + experiment.EachModel[k].Name),
                }
                : options;
    }

    public IReadOnlyList<int> Own => _fits[0].Parts.Own;

    public override IReadOnlyList<string> Warnings =>
        [.. ModelsPage.Together([.. _fits.Select(fit => (fit.Experiment.Name, fit.Warnings))])];

    public override Fingerprint Fingerprint => throw OnlyAtSites();

    internal override RunWords Words => _fits[0].Words;

    internal override int Nodes => _fits[0].Nodes;

    internal override int Dimension => _fits.Sum(fit => fit.Dimension);

    internal override RunDescription Description => throw OnlyAtSites();

    internal override void FreeRows() => Array.ForEach(_fits, fit => fit.FreeRows());

    internal override Runnable Begin(IProcesses? processes = null) => throw OnlyAtSites();

    internal override IMemberRun AsMember(IMemberContext site) => new InTurn([.. _fits.Select(fit => fit.AsMember(site))]);

    internal override IReadOnlyList<string> LackingIn(byte[] result) =>
        _fits[0].LackingIn(JsonSerializer.Deserialize<byte[][]>(result)![0]);

    internal override Summary Conclude(byte[] result, RunFolder folder, RunOptions options)
    {
        List<Summary> models = [];
        foreach ((FitSetup fit, byte[] agreed) in _fits.Zip(JsonSerializer.Deserialize<byte[][]>(result)!))
        {
            RunFolder own = new(folder[fit.Experiment.Name]) { Home = Path.Combine(folder.Home, fit.Experiment.Name) };
            RunOptions inOwn = options with { Folder = Path.Combine(options.Folder, fit.Experiment.Name) };
            Directory.CreateDirectory(own.Path);
            fit.Study = Study;
            RunOutput.Prepare(fit, own, inOwn, isNew: Results.RunFiles.StudyOf(own) != Study);
            models.Add(fit.Conclude(agreed, own, inOwn));
        }
        // Each model has its passes in its own folder now.
        Core.DiskFile.Delete(folder[RunFolder.Metrics]);
        Summary summary = ModelsOutput.Write(Experiment, models, folder);
        folder.FlushToDisk();
        return summary;
    }

    private static NotSupportedException OnlyAtSites() => new("one process fits several models one by one");

    /// <summary>After a site is lost or comes back, all models are fitted again, so that all have the same rows.</summary>
    private sealed class InTurn(IMemberRun[] fits) : IMemberRun
    {
        public IEnumerable<string> MustMatch => fits.SelectMany(fit => fit.MustMatch);

        public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
        {
            List<byte[]> results = [];
            foreach (IMemberRun fit in fits)
                results.Add(await fit.Train(round, quorum, ends));
            return results[0].Length == 0 ? [] : JsonSerializer.SerializeToUtf8Bytes(results);
        }

        public void Dispose() => Array.ForEach(fits, fit => fit.Dispose());
    }

    /// <summary>The other sites, asked under the topics of one model.</summary>
    private sealed class Renamed(ISites sites, string suffix) : ISites
    {
        public IReadOnlyList<int> Own => sites.Own;

        public string? OwnData => sites.OwnData;

        public string? OwnName => sites.OwnName;

        public bool IsReplica => sites.IsReplica;

        public bool NodesMove => sites.NodesMove;

        public bool IsInvited => sites.IsInvited;

        public int LeastRows => sites.LeastRows;

        public Core.FileHashes Hashes => sites.Hashes;

        public bool IsMasked => sites.IsMasked;

        public IReadOnlyList<NodeShare<T>> Gather<T>(
            string topic,
            Func<int, T> own,
            Func<IReadOnlyList<NodeShare<T>>, IEnumerable<(string Site, string Why)>>? misfits = null,
            Func<NodeShare<T>, bool>? isSame = null,
            MaskedTotal<T>? total = null,
            Func<IReadOnlyList<NodeShare<T>>, IEnumerable<NodeShare<T>>>? kept = null
        ) => sites.Gather(topic + suffix, own, misfits, isSame, total, kept);
    }
}
