using System.Collections.Immutable;
using Gossip.Core;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// What a node's model has been through, and so what it brings to an era. With the <see cref="Census"/>, that decides among
/// <see cref="KeptRows"/>, a <see cref="Restart"/>, a <see cref="StageRestart"/> and a <see cref="SharedModel"/>.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="stages">Its stages; null where the constants are fixed.</param>
internal sealed class ModelHistory(LiveNode node, LiveStages? stages)
{
    /// <summary>The estimate and the share of its checkpoint, until a start has considered them.</summary>
    private (double[] Estimate, SavedShare? Share) _checkpoint = ([], null);

    /// <summary>Its estimate when the last of the largest sets of members lost one, for a restart with the same members.</summary>
    private (ImmutableArray<int> Members, double[] Estimate) _beforeLoss = ([], []);

    /// <summary>Other threads may read it.</summary>
    public Lineage Lineage { get; private set; } = new(Lineage.OfCheckpoints, Weight: 0);

    /// <summary>Whether the model has been trained, here or by the nodes that it comes from.</summary>
    public bool HasLearned { get; set; }

    public GrowthWatch Growth { get; private set; } = new();

    public DriftWatch Drift => field ??= new(Rows, outlastsAbsences: stages is null);

    private LiveRows Rows => node.Rows;

    private MembershipView Epoch => node.Epoch;

    /// <summary>Takes the checkpoint of an earlier life.</summary>
    public void Resume(NodeCheckpoint saved)
    {
        HasLearned = true;
        Lineage = new(Lineage.OfCheckpoints, saved.Weight);
        if (node.HasDualRows)
            _checkpoint = (LongVectors.Copy(saved.X.AsSpan(0, node.Dimension)), saved.Share);
        stages?.Resume(saved);
    }

    /// <inheritdoc cref="LiveNode.SaveShare"/>
    public SavedShare? SaveShare(double[] buffer)
    {
        if (Lineage.Objective is not { } shared)
            return _checkpoint.Share;
        Rows.ReadShare(buffer);
        return new(shared, node.Time, buffer);
    }

    /// <summary>The model has been trained by all members for so many further seconds.</summary>
    public void AddWeight(double seconds) => Lineage = Lineage with { Weight = Lineage.Weight + Epoch.Members.Length * seconds };

    /// <summary>The present members part.</summary>
    public void Part()
    {
        if (node.HasDualRows && node.HasStarted && HasLearned && Epoch.Members.Length >= _beforeLoss.Members.Length)
            _beforeLoss = (Epoch.Members, node.Estimate());
    }

    /// <summary>Exports and checkpoints get the model before the absence. The restart after it compares the two.</summary>
    public void UndoDrift()
    {
        if (Drift.Undo() is { } drifted)
            _beforeLoss = ([.. Epoch.Members.Concat(Epoch.Away).Order()], drifted);
    }

    /// <summary>The node's part of the census; empty where it brings nothing.</summary>
    public double[] PlacedEntry()
    {
        // A restart makes up for a lost pull sooner, but it needs the gradients of all nodes.
        bool hasRows = Lineage.Objective == Epoch.Objective && !(Lineage.HasLostPull && Epoch.Away.IsEmpty) && MayKeepRows();
        bool hasSavedShare = _checkpoint.Share?.Objective == Epoch.Objective;
        if (!HasLearned && !hasRows && !hasSavedShare)
            return [];
        CensusEntry entry = new(HasLearned, Lineage.Name, Lineage.Weight)
        {
            Share =
                hasRows ? ShareSource.Rows
                : hasSavedShare ? ShareSource.Checkpoint
                : ShareSource.None,
            SavedAt = _checkpoint.Share?.Time ?? 0,
            Peak = Growth.Peak,
            Radius = hasRows ? Drift.Radius() : 0,
            HasDrifted = hasRows && Drift.StaysDrifted(Epoch.Away, node.CheckedAt),
            UsualAbsence = hasRows ? Drift.UsualAbsence(Epoch.Away, node.CheckedAt) : 0,
            TimeWithAll = node.TimeWithAll,
            Stage = stages?.Entry(Epoch) ?? [],
        };
        return entry.Placed(node.Id, Epoch.Incarnations.Length);
    }

    /// <summary>The start that follows a census; null where every node goes on with its own model.</summary>
    public IEraStart? BeginStart(EraMeans means, Census census)
    {
        if (!node.HasDualRows)
        {
            bool areAlike = census.Current.IsEmpty || census.Current.Count == Epoch.Members.Length;
            return node.SharesModel && !areAlike ? new SharedModel(means, Rows, census.Current.Contains(node.Id)) : null;
        }
        // A model that has drifted is compared with the one before the loss, which needs the gradients of all nodes.
        // A stage goes on when a single node returns within its time, since the sum of the shares tells that node's exactly.
        bool endsStage = stages?.Stage is { } stage && (census.Current.Count != Epoch.Members.Length - 1 || means.Time >= stage.End);
        if (!census.HasRows || ((census.HasDrifted || endsStage) && Epoch.Away.IsEmpty))
            return BeginRestart(means, census);
        int era = Lineage.NameOf(Epoch, node.Era);
        return new KeptRows(node.Id, era, Epoch, means, census, Rows, Lineage, _checkpoint.Share?.Numbers ?? []);
    }

    /// <summary>The rows stay as they are until the end, in case another era comes first.</summary>
    public IRestart BeginRestart(EraMeans means, Census census)
    {
        // The first stage needs the sums at the mean of the starting points.
        bool isCurrent = census.Current.Contains(node.Id) || (stages is not null && census.Current.IsEmpty);
        double[] x = isCurrent ? node.Estimate() : [];
        IRestart restart = stages is null
            ? new Restart(means, Rows, node.PooledTerm) { GoesByLoss = census.HasDrifted }
            : new StageRestart(means, Rows, Epoch, stages, LiveStages.HaveAnchor(census, Epoch));
        if (!isCurrent)
            restart.Begin([], Screened(_checkpoint.Estimate), SecondPoint.Checkpoint);
        else if (_beforeLoss.Members.SequenceEqual(Epoch.Members))
            restart.Begin(Screened(x), Screened(_beforeLoss.Estimate), SecondPoint.BeforeLoss);
        else
            restart.Begin(Screened(x), [], SecondPoint.Checkpoint);
        return restart;
    }

    /// <summary>The start that follows a stage which all members have begun together.</summary>
    public IRestart BeginStageEnd(EraMeans means)
    {
        Invariants.Assert(!stages!.AnchorOf(Epoch).IsEmpty, "only a stage that all members have begun together ends without a census");
        HasLearned = true;
        StageRestart restart = new(means, Rows, Epoch, stages, allHaveAnchor: true);
        restart.Begin(Screened(node.Estimate()), [], SecondPoint.StartOfStage);
        return restart;
    }

    /// <summary>Puts the agreed rows in place.</summary>
    /// <param name="start">The start of the era; null for none.</param>
    /// <param name="census">Its census; null after a stage.</param>
    public AgreedStart Finish(IEraStart? start, Census? census)
    {
        AgreedStart agreed = start?.Finish() ?? AgreedStart.Plain;
        _checkpoint = ([], null);
        HasLearned |= start is not null && census?.Current.IsEmpty == false;
        // After a restart without some nodes, their pull is lost. With adaptive constants, each change then needs another restart.
        bool hasAllShares = node.HasDualRows && (start is KeptRows || Epoch.Away.IsEmpty || stages is null);
        Lineage = new(Lineage.NameOf(Epoch, node.Era), census?.Weight ?? Lineage.Weight)
        {
            Objective = hasAllShares ? Epoch.Objective : null,
            Kept =
                start is KeptRows || !hasAllShares
                    ? agreed.Kept
                    : Epoch.Away.ToDictionary(away => away, away => KeptShare.Lost(away, node.Time, node.Dimension)),
        };
        if (!node.HasDualRows)
            return agreed;
        if (census?.Current.Contains(node.Id) == false)
            Drift.ForgetAbsences();
        Drift.Begin(Epoch.Objective, node.KeepsPull ? Epoch.Away : [], census, node.CheckedAt);
        if (start is IRestart)
            Growth = new();
        else if (census!.Current.Count < Epoch.Members.Length + Epoch.Away.Length)
            Growth.Arm(census.Largest(entry => entry.Peak));
        return agreed;
    }

    /// <summary>An own vector for a sum, or none if the screen forbids its length: a broken objective would else move all nodes.</summary>
    public double[] Screened(double[] vector) => node.Screen?.IsForbidden(Clipping.Length(vector)) == true ? [] : vector;

    /// <summary>Lies and clipping do not keep the sum of the shares, and broken rows would spoil those of all nodes that return.</summary>
    private bool MayKeepRows() =>
        Rows.Method.Distrust is null
        && Enumerable
            .Range(0, Rows.Method.Rows.Length)
            .Select(Rows.Store.Length)
            .All(length => double.IsFinite(length) && node.Screen?.IsForbidden(length) != true);
}
