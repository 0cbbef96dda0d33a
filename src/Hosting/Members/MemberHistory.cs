using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Stored;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Problems;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>
/// A member's earlier starts, and the identity of this one. The inputs are compared before the nodes are built, and the built nodes
/// before they meet anybody. So nothing is written until <see cref="SecondStart"/> has decided.
/// </summary>
internal sealed class MemberHistory : IMemberHistory
{
    private readonly Experiment _experiment;
    private readonly MemberRequest _request;
    private readonly MemberCheckpoints _checkpoints;
    private readonly SecondStart _start;
    private readonly bool _beginsAnew;
    private readonly Lock _writing = new();
    private AgreementFile? _unwritten;
    private RunIdentity? _identity;
    private Verdict? _pending;
    private Problem? _problem;

    public MemberHistory(Experiment experiment, MemberRequest request)
    {
        (_experiment, _request, _checkpoints) = (experiment, request, request.Checkpoints!);
        _start = new(_checkpoints)
        {
            Experiment = experiment,
            IsReplica = request.IsReplica,
            WantsResult = request.Ends,
        };
        bool hasTrained = Found.Members.Count > 0 || NodeCheckpoints.AreIn(_checkpoints.Folder) || EarlierRun.HashFiles(_checkpoints).Any();
        // A member that was refused during its set-up has nothing to lose, and its data may have been mended since.
        bool keepsState = hasTrained || Found.HasEnded || _checkpoints.IsInvited || !HasIdentity;
        _pending = Found.HasEnded && request.Verdict.WhyAnew is not null ? request.Verdict : null;
        _beginsAnew = _pending is not null;
        request.Ledger?.ReplacesRun = _beginsAnew;
        Agreement = keepsState && !_beginsAnew ? Found.Agreement : null;
    }

    /// <summary>The stored state of the agreement; null for none.</summary>
    public AgreementFile? Agreement { get; }

    public AgreementState? Earlier => Agreement?.State;

    /// <summary>Whether the finished run is to go on to a later stop, once the other members have confirmed their inputs.</summary>
    public bool Reopens { get; private set; }

    /// <summary>Whether other inputs make a finished run train anew in the same folder.</summary>
    public bool MayTrainAnew => !_checkpoints.IsInvited && _experiment.Privacy is null;

    public bool HasUnknown => _identity?.Unknown is not null;

    /// <summary>A hash of the contents of its files, and of what its code answers.</summary>
    public string HashOfInputs =>
        MemberDigest.Short(
            string.Join('\n', from part in _identity?.Parts ?? [] where part.Kind is PartKind.Contents or PartKind.Code select part.Value)
        );

    /// <summary>What has marked the files of the stored run, whose digest may differ in another release; null for no such run.</summary>
    public string? StoredId => HasIdentity && Agreement is { } stored ? MemberDigest.Short(stored.Id) : null;

    /// <summary>Whether the output folder has the files of a stored run without an identity, which were marked otherwise.</summary>
    public bool HasUnmarkedFiles => Found.Members.Count == 0 && new EarlierRun(_experiment, _request, sites: null).HasOwnFiles;

    private StoredRun Found => _start.Found;

    /// <summary>A parent decides for its processes, and a service goes on under any keys that suit its model.</summary>
    private bool HasIdentity => !_request.WithParent && !_experiment.Serves;

    public Verdict CompareInputs(ISites? sites)
    {
        if (!HasIdentity)
            return Verdict.Keep;
        IEnumerable<IdentityPart> inputs = IdentityParts.OfInputs(
            _experiment,
            _request.Hashes,
            Found.HasEnded && !_beginsAnew ? null : OwnFiles(sites)
        );
        if (_experiment.Problem.Program is not null && _request.Hashes.Of(_request.Data ?? "") is { } table)
            inputs = inputs.Append(IdentityParts.Contents("--data", table));
        _identity = new([.. inputs], _checkpoints.IsInvited ? null : sites?.Own);
        return _beginsAnew
            ? Verdict.Keep
            : _start.Decide(_identity, isBuilt: false, () => new EarlierRun(_experiment, _request, sites).Difference(Agreement));
    }

    public Verdict CompareNodes(Setup setup, Problem? problem, IReadOnlyList<int> own)
    {
        if (_identity is null)
            return Verdict.Keep;
        _identity = new([.. _identity.Parts, .. IdentityParts.OfBuilt(setup, problem, own)], own);
        _problem = problem;
        if (Agreement is { State.IsOver: true })
            AddAnswersAt(Agreement.State.Log.On(Decision.Result)!.Value);
        if (_beginsAnew)
            return Verdict.Keep;
        Verdict verdict = _start.Decide(_identity, isBuilt: true);
        Reopens = verdict.Reopens;
        return Reopens && MustAskOthers(setup.Nodes) ? Verdict.Keep : verdict;
    }

    /// <summary>
    /// Whether only the other members can tell that a stored result still holds, and all could train anew if it does not. Members whose
    /// result may have to be handed over compare in their agreement instead, where a latecomer finds them.
    /// </summary>
    public bool MustAskOthers(int nodes) =>
        Agreement is { State: { IsOver: true, Latecomers: [] } state }
        && (Reopens || !state.HasGivenUpMember)
        && MayTrainAnew
        && !_start.IsPrivate
        && !SeesAll(nodes);

    /// <summary>Moves the stored run aside, if that was the verdict. A mistake that the builder finds before this has changed nothing.</summary>
    public void TakeOver()
    {
        lock (_writing)
        {
            _pending?.CarryOut(_checkpoints, _request.Notice);
            _unwritten?.Write(_checkpoints.OwnState);
            (_pending, _unwritten) = (null, null);
        }
    }

    /// <summary>A run that has trained had asked all of its own questions.</summary>
    public Verdict CompareTopic(string topic)
    {
        bool hasTrainedCode = Agreement is not null && Found.Own is not null && IdentityParts.CodeOf(_experiment) is not null;
        if (Agreement is not { State.IsOver: true } && !hasTrainedCode)
            return Verdict.Keep;
        _start.RefuseEarlierSetup();
        return _start.Anew($"its set-up had no {topic}");
    }

    /// <summary>Whether this process alone can tell that the inputs of all nodes are the same.</summary>
    public bool SeesAll(int nodes) => _identity is null || _start.SeesAll(_identity, nodes);

    public Verdict Abandon(string reason) => _start.Anew(reason);

    public void Store(RunPhase phase, byte[]? result = null)
    {
        if (Agreement is { State.IsOver: true })
            return;
        if (phase == RunPhase.Finished)
            AddAnswersAt(result!);
        _checkpoints.Store(_identity, phase);
    }

    /// <summary>Stores the state of the agreement, as soon as the run that it replaces has made room.</summary>
    public void Store(AgreementState state, byte[] digest)
    {
        AgreementFile file = new(Agreement?.Id ?? $"{Convert.ToHexStringLower(digest)} {_request.Invitation}", state);
        lock (_writing)
        {
            if (_pending is null)
                file.Write(_checkpoints.OwnState);
            else
                _unwritten = file;
        }
    }

    /// <summary>An identity with what the user's code answers at a result, where it has code that repeats its answers.</summary>
    public static RunIdentity WithAnswersAt(byte[] result, RunIdentity identity, Experiment experiment, Problem? problem)
    {
        if (problem is null || identity.Unknown is not null || IdentityParts.CodeOf(experiment) is not { } key)
            return identity;
        double[] model = experiment.Profile.EndsByItself ? AgreedResult.NumbersOf(result) : MemberResult.Parse(result).Model;
        return model.Length == problem.Dimension
            ? identity with
            {
                Parts = [.. identity.Parts, .. IdentityParts.AtResult(key, problem, identity.Nodes!, model)],
            }
            : identity;
    }

    /// <summary>Near an optimum, rounding alone changes a gradient much. So only a run that could train anew compares these answers.</summary>
    private void AddAnswersAt(byte[] result)
    {
        if (MayTrainAnew && _identity is not null)
            _identity = WithAnswersAt(result, _identity, _experiment, _problem);
    }

    /// <summary>The files of the own nodes, where the process reads no others; else null.</summary>
    private IReadOnlyList<string>? OwnFiles(ISites? sites)
    {
        try
        {
            return MemberModel.TablesOf(_experiment) is { } options ? SiteProblem.OwnFiles(options with { Sites = sites })?.Files : null;
        }
        catch (InputException)
        {
            // The builder reports the mistake.
            return null;
        }
    }
}
