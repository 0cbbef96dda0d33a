using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting.Members;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>Compares one set of nodes with the run that a member of a pool knows, and adds to that run what they show.</summary>
/// <param name="run">The run.</param>
/// <param name="experiment">The experiment, with the caller's parts of these nodes.</param>
/// <param name="hashes">The hashes of the files.</param>
/// <param name="place">Where the run is kept, for messages.</param>
internal sealed class PoolHistory(PoolRun run, Experiment experiment, FileHashes hashes, string place) : IMemberHistory
{
    private RunIdentity _identity = new([]);
    private Problem? _problem;

    public AgreementState? Earlier { get; } = run.Agreement;

    /// <summary>
    /// Whether the process has just found a result in its folder. No member has then shown the nodes' code to be the same.
    /// </summary>
    public bool HasFoundResult { get; init; }

    /// <summary>Whether a run on other inputs may take the place of that result, as in a new Job of the chart.</summary>
    public bool MayReplace { get; init; }

    public bool HasUnknown => _identity.Unknown is not null;

    public Verdict CompareInputs(ISites? sites)
    {
        _identity = new([.. IdentityParts.OfInputs(experiment, hashes)]);
        RunIdentity files = new([.. _identity.Parts.Where(part => !part.IsOfNode)]);
        // A script that runs already does not change with its file.
        return Judge(files.DifferenceFrom(run.Inputs.Identity) ?? run.Conflict(_identity));
    }

    public Verdict CompareNodes(Setup setup, Problem? problem, IReadOnlyList<int> own)
    {
        _identity = new([.. _identity.Parts, .. IdentityParts.OfBuilt(setup, problem, own)], own);
        _problem = problem;
        if (Earlier?.Log.On(Decision.Result) is { } result)
            AddAnswersAt(result.Value);
        if (run.Conflict(_identity) is { } difference)
            return Judge(difference);
        IEnumerable<string> unknown = HasFoundResult ? own.Except(run.Built.Nodes!).Select(node => $"node {node}") : [];
        return _identity.Parts.FirstOrDefault(part => part.IsOfNode && unknown.Contains(part.Item)) is { } doubt
            ? new($"nothing shows that {doubt.Name} is the same")
            : Verdict.Keep;
    }

    /// <summary>Only confirmed decisions are kept, so an unfinished run may lack the last ones.</summary>
    public Verdict CompareTopic(string topic) => Earlier is { IsOver: true } ? Abandon($"its set-up had no {topic}") : Verdict.Keep;

    public Verdict Abandon(string reason) =>
        HasFoundResult && MayReplace
            ? new(reason)
            : throw InputException.At(place, $"a finished run, and {reason}", $"the same run; {MemberCheckpoints.Anew}");

    /// <summary>The nodes may be saved and dealt anew before the first measurement.</summary>
    public void TakeOver() => Store(RunPhase.Training);

    public void Store(RunPhase phase, byte[]? result = null)
    {
        run.IsConfirmed = true;
        if (Earlier is { IsOver: true })
            return;
        if (phase == RunPhase.Finished)
            AddAnswersAt(result!);
        run.Learn(_identity, phase == RunPhase.Diverged);
    }

    public void Store(AgreementState state, byte[] digest) => run.Decide(state);

    private Verdict Judge(Difference? difference) =>
        difference is null ? Verdict.Keep
        : HasFoundResult && MayReplace ? new($"{difference.Part.Name} has changed")
        : throw run.Inputs.Refusal(difference, place);

    /// <summary>The machines of a pool may round differently, and a program's files are compared anyway.</summary>
    private void AddAnswersAt(byte[] result)
    {
        if (experiment.Given.Objectives is not null)
            _identity = MemberHistory.WithAnswersAt(result, _identity, experiment, _problem);
    }
}
