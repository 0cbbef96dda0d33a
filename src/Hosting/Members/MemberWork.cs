using Gossip.Core;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Node;
using Gossip.Nodes.Cluster.Process;
using Gossip.Objectives.Models;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>A process's part in a run, with the result once there is one.</summary>
internal interface IProcessWork
{
    Setup Setup { get; }

    /// <summary>The result that the members have agreed on; null before the end.</summary>
    byte[]? Agreed { get; }

    /// <summary>Says that the result is a stored one; null where this start has trained.</summary>
    string? Stored { get; }

    /// <summary>The line of a <see cref="PartialResult"/>; null for a result with all rows that it needs.</summary>
    string? Lack => null;

    /// <summary>The summary that was written; null before the end, and where the member has no folder.</summary>
    Summary? Summary { get; }
}

/// <summary>The part of a <see cref="Member"/> that exists once its nodes are built: their training, and the output of the result.</summary>
internal sealed class MemberWork : IMemberContext, IProcessWork
{
    private readonly Member _member;
    private readonly MemberRequest _request;
    private readonly ProcessHost? _host;
    private readonly double _beganAt;
    private bool _hasOutput;

    /// <param name="member">The member.</param>
    /// <param name="setup">Its nodes.</param>
    /// <param name="host">Their host; null for methods that need none, and for a run that is over.</param>
    public MemberWork(Member member, Setup setup, ProcessHost? host)
    {
        (_member, _request, Setup, _host, _beganAt) = (member, member.Request, setup, host, member.Now);
        setup.Study = member.Id;
        Run = setup.AsMember(this);
        SettingsHash = MemberDigest.OfEnd(member.Experiment, Run.MustMatch);
    }

    public Setup Setup { get; }

    public IMemberRun Run { get; }

    /// <summary>A hash of all that the members must have in common to train.</summary>
    public string SettingsHash { get; }

    /// <summary>Whether the nodes have clocks.</summary>
    public bool IsHosted => _host is not null;

    public byte[]? Agreed { get; private set; }

    public string? Stored { get; set; }

    public string? Lack { get; private set; }

    public Summary? Summary { get; set; }

    public MemberState State => _member.State;

    public SumLane Lane => _member.Lane;

    public ProcessHost Host => _host!;

    public Platform Platform => _request.Platform;

    public Carryover? Carryover => field ??= _request.Absence.SumsWait ? new(_member.History?.HashOfInputs ?? "") : null;

    public RunFolder? Folder => _member.Folder;

    public bool Continues => _member.Continues;

    public bool Ends => _request.Ends;

    public bool WithParent => _request.WithParent;

    public Ownership Ownership => _request.Ownership;

    /// <summary>Several models are all fitted again after a change.</summary>
    public PoolState? Kept => _member.Experiment.EachModel.Count == 0 ? Ownership.State : null;

    public ISharedOutput? SharedOutput => _request.SharedOutput;

    public string? CheckpointFile(string ending) => _request.Checkpoints?.OwnFile(ending);

    public void Notice(string line) => _request.Notice(line);

    public void Progress(string line) => _request.Progress(line);

    public void Show(Row row, double[] model)
    {
        Progress progress = new(Setup.Words, row.Time, row["loss"], row["gradients"] / (_member.Now - _beganAt), Remaining: null);
        _request.Measured?.Invoke(new(Setup, progress, model) { Row = row });
    }

    public void BeginOutput()
    {
        if (_hasOutput)
            return;
        _hasOutput = true;
        _member.Past?.Store(RunPhase.Training);
        SharedOutput?.Begin(Setup);
        if (Folder is not null && !_request.WithParent)
            RunOutput.Prepare(Setup, Folder, Output(), isNew: !Continues, keepsNodes: true, isStored: _member.WasOver);
    }

    public async Task Write(byte[] result)
    {
        Progress("writing the results");
        BeginOutput();
        if (_member.PartialResultOf(Setup) is { } partial)
        {
            // A member that has come only for the result still has the state with which it was lost.
            if (IsHosted && !Run.HasRunClocks)
                Run.KeepWholeState(partial.Nodes);
            Lack = _member.LineOn(partial, Setup);
        }
        if (_request.WithParent && Folder is not null)
            AtomicFile.WriteBytes(Folder[MemberRequest.ResultFile], to => to.Write(result));
        else if (Folder is { } folder)
            Summary = await Task.Run(() => Setup.Conclude(result, folder, Output()));
        if (!_request.WithParent)
            _member.Past?.Store(
                (Summary?.StopReason ?? Setup.OutcomeOf(result).Reason) == StopReason.Diverged ? RunPhase.Diverged : RunPhase.Finished,
                result
            );
        Agreed = result;
        if (!Ownership.TellsOfMembers)
            Progress($"waiting until the other {_request.Noun}s have their results");
    }

    private RunOptions Output() =>
        new()
        {
            Folder = _request.Out!,
            Notice = note => Notice($"note: {note}"),
            IsPartial = Lack is not null,
        };
}

/// <summary>The common model at one measurement.</summary>
/// <param name="Setup">The member's nodes.</param>
/// <param name="Progress">The time and the loss.</param>
/// <param name="Parameters">The model's d numbers; empty where the method has none before its end.</param>
internal sealed record MemberSight(Setup Setup, Progress Progress, double[] Parameters)
{
    /// <summary>The whole measurement; null for a service, and for peers in a pool.</summary>
    public Row? Row { get; init; }

    public TrainedModel? Model =>
        Parameters.Length > 0 && Array.TrueForAll(Parameters, double.IsFinite) ? Setup.LinearModel(Parameters) : null;
}
