using Gossip.Core;
using Gossip.Experiments.Results;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Studies;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>
/// A site's earlier starts, and the identity of this one. The inputs are compared before the nodes are built, and the built nodes
/// before they meet anybody. So nothing is written until <see cref="SecondStart"/> has decided.
/// </summary>
internal sealed class SiteHistory
{
    private readonly Experiment _experiment;
    private readonly SiteRequest _request;
    private readonly StudyCheckpoints _checkpoints;
    private readonly SecondStart _start;
    private RunIdentity? _identity;

    public SiteHistory(Experiment experiment, SiteRequest request)
    {
        (_experiment, _request, _checkpoints) = (experiment, request, request.Checkpoints!);
        _start = new(_checkpoints, request.Notice) { IsReplica = request.Layout is not null, WantsResult = request.Ends };
        bool hasTrained =
            Found.Members.Count > 0 || NodeCheckpoints.AreIn(_checkpoints.Folder) || EarlierStudy.HashFiles(_checkpoints).Any();
        // A member that was refused during its set-up has nothing to lose, and its data may have been mended since.
        Study = hasTrained || Found.HasEnded || _checkpoints.IsInvited || !HasIdentity ? Found.Study : null;
    }

    /// <summary>The stored state of the study; null for none.</summary>
    public StudyStateFile? Study { get; }

    /// <summary>Whether the run may be replaced by a new one in the same folder, when another member's inputs have changed.</summary>
    public bool MayTrainAnew => HasIdentity && !_checkpoints.IsInvited && !_start.IsPrivate;

    private StoredRun Found => _start.Found;

    /// <summary>A parent decides for its processes, and a service goes on under any keys that suit its model.</summary>
    private bool HasIdentity => !_request.WithParent && !_experiment.Serves;

    /// <summary>Compares the settings, the files and the arrays.</summary>
    /// <exception cref="InputException">The start is refused.</exception>
    /// <exception cref="StartAgainException">The stored run has made room.</exception>
    public void CompareInputs(ISites? sites)
    {
        if (!HasIdentity)
            return;
        IEnumerable<IdentityPart> inputs = IdentityParts.OfInputs(_experiment, _request.Hashes, Found.HasEnded ? null : OwnFiles(sites));
        if (_experiment.Problem.Program is not null && _request.Hashes.Of(_request.Data ?? "") is { } table)
            inputs = inputs.Append(IdentityParts.Contents("--data", table));
        _identity = new([.. inputs], _checkpoints.IsInvited ? null : sites?.Own);
        if (Found.Members.Count > 0)
            Decide(isBuilt: false);
        else if (new EarlierStudy(_experiment, _request, sites).Difference(Study) is { } reason)
            Abandon(reason);
    }

    /// <summary>Compares the nodes, the preparation of their data, and the user's code. It throws as <see cref="CompareInputs"/> does.</summary>
    public void CompareNodes(Setup setup, Problem? problem, IReadOnlyList<int> own)
    {
        if (_identity is null)
            return;
        _identity = new([.. _identity.Parts, .. IdentityParts.OfBuilt(setup, problem, own)], own);
        if (Found.Members.Count > 0)
            Decide(isBuilt: true);
    }

    /// <summary>The builder has a question that the stored set-up does not answer. A run that has trained had asked all of its own.</summary>
    public void RequireOpenSetup(string topic)
    {
        if (
            Study is { State.IsOver: true }
            || (Study is not null && Found.Own is not null && IdentityParts.CodeOf(_experiment) is not null)
        )
            Abandon($"its set-up had no {topic}");
    }

    /// <summary>Whether this process alone can tell that the inputs of all nodes are the same.</summary>
    public bool SeesAll(int nodes) => _identity is null || _start.SeesAll(_identity, nodes);

    /// <summary>Moves a run aside that has ended, and refuses to replace one that has not.</summary>
    public void Abandon(string reason)
    {
        if (!Found.HasEnded)
            throw InputException.At(_checkpoints.Folder, $"an unfinished run, and {reason}", $"the same run; {SecondStart.Cure}");
        _start.SetAside(reason);
        throw new StartAgainException();
    }

    /// <summary>Binds the checkpoints to this start's identity. A stored result keeps the identity that it was trained with.</summary>
    public void Store(RunPhase phase)
    {
        if (Study is not { State.IsOver: true })
            _checkpoints.Store(_identity, phase);
    }

    public void Store(StudyState state, byte[] digest) =>
        new StudyStateFile(
            Study is { HasResult: true } ? Study.Study : $"{Convert.ToHexStringLower(digest)} {_request.Invitation}",
            state
        ).Write(_checkpoints.StudyFile);

    private void Decide(bool isBuilt)
    {
        if (_start.MakeRoom(_identity!, isBuilt))
            throw new StartAgainException();
    }

    /// <summary>The files of the own nodes, where the process reads no others; else null.</summary>
    private IReadOnlyList<string>? OwnFiles(ISites? sites)
    {
        try
        {
            return SiteTable.OptionsOf(_experiment) is { } options ? SiteProblem.OwnFiles(options with { Sites = sites })?.Files : null;
        }
        catch (InputException)
        {
            // The builder reports the mistake.
            return null;
        }
    }
}

/// <summary>The stored run has been moved aside or reopened, so the process reads its folder once more.</summary>
internal sealed class StartAgainException : Exception;
