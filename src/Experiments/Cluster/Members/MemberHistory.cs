using Gossip.Core;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Members;

/// <summary>
/// A member's earlier starts, and the identity of this one. The inputs are compared before the nodes are built, and the built nodes
/// before they meet anybody. So nothing is written until <see cref="SecondStart"/> has decided.
/// </summary>
internal sealed class MemberHistory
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
    private int _decided;

    public MemberHistory(Experiment experiment, MemberRequest request)
    {
        (_experiment, _request, _checkpoints) = (experiment, request, request.Checkpoints!);
        _start = new(_checkpoints)
        {
            Experiment = experiment,
            IsReplica = request.IsReplica,
            HasMetPool = request.Pool?.Deal.Version > 0,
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

    /// <summary>Whether the finished run is to go on to a later stop, once the other members have confirmed their inputs.</summary>
    public bool Reopens { get; private set; }

    /// <summary>Whether other inputs make a finished run train anew in the same folder.</summary>
    public bool MayTrainAnew => !_checkpoints.IsInvited && _experiment.Privacy is null;

    /// <summary>Whether an input cannot be compared with that of an earlier start.</summary>
    public bool HasUnknown => _identity?.Unknown is not null;

    /// <summary>The hashes of the files that the experiment names.</summary>
    public IEnumerable<string> Files =>
        _identity!.Parts.Where(part => part.Kind == PartKind.Contents && !part.IsOfNode).Select(part => part.Value);

    private StoredRun Found => _start.Found;

    /// <summary>A parent decides for its processes, and a service goes on under any keys that suit its model.</summary>
    private bool HasIdentity => !_request.WithParent && !_experiment.Serves;

    /// <summary>Compares the settings, the files and the arrays.</summary>
    /// <exception cref="InputException">The start is refused.</exception>
    public Verdict CompareInputs(ISites? sites)
    {
        if (!HasIdentity)
            return Verdict.Keep;
        IEnumerable<IdentityPart> inputs = IdentityParts.OfInputs(
            _experiment,
            _request.Hashes,
            (Found.HasEnded && !_beginsAnew) || _checkpoints.IsOfPool ? null : OwnFiles(sites)
        );
        if (_experiment.Problem.Program is not null && _request.Hashes.Of(_request.Data ?? "") is { } table)
            inputs = inputs.Append(IdentityParts.Contents("--data", table));
        _identity = new([.. inputs], _checkpoints.IsInvited ? null : sites?.Own);
        return _beginsAnew
            ? Verdict.Keep
            : _start.Decide(_identity, isBuilt: false, () => new EarlierRun(_experiment, _request, sites).Difference(Agreement));
    }

    /// <summary>Compares the nodes, the preparation of their data, and the user's code. It throws as <see cref="CompareInputs"/> does.</summary>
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
        && !_checkpoints.IsOfPool
        && !_start.IsPrivate
        && !SeesAll(nodes);

    /// <summary>Moves the stored run aside, if that was the verdict. A mistake that the builder finds before this has changed nothing.</summary>
    public void MakeRoom()
    {
        lock (_writing)
        {
            _pending?.CarryOut(_checkpoints, _request.Notice);
            _unwritten?.Write(_checkpoints.OwnState);
            (_pending, _unwritten) = (null, null);
        }
    }

    /// <summary>The builder has a question that the stored set-up does not answer. A run that has trained had asked all of its own.</summary>
    public Verdict CompareTopic(string topic)
    {
        bool hasTrainedCode = Agreement is not null && Found.Own is not null && IdentityParts.CodeOf(_experiment) is not null;
        // A pool stores only the decisions that are confirmed, so its folder may lack the last ones.
        return Agreement is { State.IsOver: true } || (hasTrainedCode && !_checkpoints.IsOfPool)
            ? _start.Anew($"its set-up had no {topic}")
            : Verdict.Keep;
    }

    /// <summary>Whether this process alone can tell that the inputs of all nodes are the same.</summary>
    public bool SeesAll(int nodes) => _identity is null || _start.SeesAll(_identity, nodes);

    /// <summary>Gives up a run that has ended, and refuses to give up one that has not.</summary>
    public Verdict Abandon(string reason) => _start.Anew(reason);

    /// <summary>Binds the checkpoints to this start's identity. A stored result keeps the identity that it was trained with.</summary>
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
        AgreementFile file = new(
            Agreement is { HasResult: true } ? Agreement.Id : $"{Convert.ToHexStringLower(digest)} {_request.Invitation}",
            state
        );
        lock (_writing)
        {
            if (_checkpoints.IsOfPool)
                StoreNews(file);
            else if (_pending is null)
                file.Write(_checkpoints.OwnState);
            else
                _unwritten = file;
        }
    }

    /// <summary>A pool stores only what is decided, since any of its parts would decide alike. Its run is over with its result.</summary>
    private void StoreNews(AgreementFile file)
    {
        if (file.State.Log.Confirmed <= _decided || file.State.Log.Confirmed < file.State.Log.Decisions.Count)
            return;
        _decided = file.State.Log.Confirmed;
        _checkpoints.StoreUnlessEnded(file with { State = file.State with { IsOver = file.HasResult } });
    }

    /// <summary>Near an optimum, rounding alone changes a gradient much. So only a run that could train anew compares these answers.</summary>
    private void AddAnswersAt(byte[] result)
    {
        if (!MayTrainAnew || _problem is null || _identity is not { Unknown: null } || IdentityParts.CodeOf(_experiment) is not { } key)
            return;
        // The machines of a pool may round differently, and a program's files are compared anyway.
        if (_checkpoints.IsOfPool && _experiment.Given.Objectives is null)
            return;
        double[] model = MemberResult.Parse(result).Model;
        if (model.Length == _problem.Dimension)
            _identity = _identity with { Parts = [.. _identity.Parts, .. IdentityParts.AtResult(key, _problem, _identity.Nodes!, model)] };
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
