using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Node;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Pools;

/// <summary>
/// The run as one member of a pool knows it, through all its assignments: the inputs, the built nodes, the decisions and the state.
/// It learns from its own nodes, and from the <see cref="Snapshot"/>s of other members. For several threads.
/// </summary>
internal sealed class PoolRun(PoolInputs inputs, PoolState state)
{
    /// <summary>The name of the part with the decisions. Its progress is their number, and +∞ with the result.</summary>
    public const string Decisions = "decisions";

    private readonly Lock _gate = new();
    private readonly TaskCompletionSource _finished = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public PoolInputs Inputs => inputs;

    public PoolState State => state;

    /// <summary>The parts of the identity that only built nodes show, for all nodes that it has heard of.</summary>
    public RunIdentity Built { get; private set; } = new([], []);

    public bool HasDiverged { get; private set; }

    /// <summary>Whether this process has built nodes of its inputs, so that these are no mere mistake.</summary>
    public bool IsConfirmed { get; set; }

    /// <summary>The agreed result; null before the end. The first that it hears of counts.</summary>
    public byte[]? Result { get; private set; }

    /// <summary>Done when it has the result.</summary>
    public Task Finished => _finished.Task;

    /// <summary>The time of the run.</summary>
    public double Time => Math.Max(0, Math.Max(state.ProgressOf(PoolParts.Pulse), state.ProgressOf(PoolParts.Progress)));

    public RunIdentity Identity => new([.. inputs.Identity.Parts, .. Built.Parts], Built.Nodes);

    /// <summary>The decisions so far; null for none.</summary>
    public AgreementState? Agreement => state.Read(Decisions) is { } bytes ? Parse(bytes) : null;

    /// <summary>Whether a snapshot has the result of a run that somebody has stopped, and that is thus unfinished.</summary>
    public static bool WasStopped(Snapshot snapshot)
    {
        if (!HasResult(snapshot))
            return false;
        PoolState.Part decisions = snapshot.Parts.First(each => each.Part.Name == Decisions).Part;
        byte[]? result = Parse(decisions.Content.Value.ToArray()).Log.On(Decision.Result)?.Value;
        // The results of several models and of a user's own loop begin otherwise, and no order stops these.
        return result is [(byte)'{', ..] && AgreedResult.Unpack<Ending>(result, out _).Reason == StopReason.StoppedByOperator;
    }

    public static bool HasResult(Snapshot snapshot) =>
        snapshot.Parts.Any(each => each.Part is { Name: Decisions, Progress: double.PositiveInfinity });

    public static PoolState.Part PartOf(AgreementState agreement)
    {
        double progress = agreement.Log.On(Decision.Result) is null ? agreement.Log.Confirmed : double.PositiveInfinity;
        return new(
            Decisions,
            progress,
            new(Blob.Of(to => to.Write([.. BitConverter.GetBytes(agreement.Attempt), .. agreement.Log.ToBytes()])))
        );
    }

    /// <summary>Keeps only what is decided, since any part of a pool would decide alike.</summary>
    public void Decide(AgreementState agreement)
    {
        DecisionLog log = agreement.Log;
        lock (_gate)
        {
            if (Result is not null || log.Confirmed < log.Decisions.Count)
                return;
            Result = log.On(Decision.Result)?.Value;
            if (Result is not null || log.Confirmed > Math.Max(0, state.ProgressOf(Decisions)))
                state.Put(PartOf(agreement));
        }
        if (Result is not null)
            _finished.TrySetResult();
    }

    /// <summary>Takes what some nodes have shown, unless it knows that already.</summary>
    public void Learn(RunIdentity identity, bool hasDiverged)
    {
        IEnumerable<IdentityPart> built = identity.Parts.Where(part => part.IsOfNode || part.Kind == PartKind.Built);
        lock (_gate)
        {
            Built = new([.. Built.Parts.UnionBy(built, part => part.Name)], [.. Built.Nodes!.Union(identity.Nodes ?? []).Order()]);
            HasDiverged |= hasDiverged;
        }
    }

    /// <summary>The first part by which built nodes differ from those that it knows; null for none.</summary>
    public Difference? Conflict(RunIdentity identity)
    {
        RunIdentity known = Built;
        RunIdentity shown = new([.. identity.Parts.IntersectBy(known.Parts.Select(part => part.Name), part => part.Name)]);
        return shown.DifferenceFrom(new([.. known.Parts.IntersectBy(shown.Parts.Select(part => part.Name), part => part.Name)]));
    }

    /// <summary>All that it knows beyond a state whose parts have some progress.</summary>
    public Snapshot Beyond(IReadOnlyDictionary<string, double> known) => Snapshot.Of(Identity, HasDiverged, state.NewsFor(known));

    /// <summary>Takes all that has come further in a snapshot, or nothing if one such part is damaged.</summary>
    /// <param name="snapshot">A snapshot of the same run.</param>
    /// <param name="takesResult">Whether its result holds here. Else the run goes on beyond it.</param>
    public void Merge(Snapshot snapshot, bool takesResult = true)
    {
        Dictionary<string, double> known = state.Progress;
        List<PoolState.Part> news = [];
        AgreementState? agreement = null;
        foreach ((PoolState.Part part, long length) in snapshot.Parts)
        {
            bool isResult = part is { Name: Decisions, Progress: double.PositiveInfinity };
            if (!isResult && !state.Adds(part.Name, part.Progress, length, known))
                continue;
            known[part.Name] = part.Progress;
            if (part.Name == Decisions)
                agreement = Parse(part.Content.Value.ToArray());
            else
                news.Add(part with { Content = new(part.Content.Value) });
        }
        news.ForEach(state.Put);
        if (agreement is not null)
            Decide(takesResult ? agreement : agreement.Reopened());
        // Parts of a pool that were cut off from each other may have ended at different models.
        bool hasSameResult =
            agreement?.Log.On(Decision.Result) is { } theirs && Result is { } own && own.AsSpan().SequenceEqual(theirs.Value);
        Learn(hasSameResult ? snapshot.Identity : snapshot.Identity.BeforeResult(), hasSameResult && snapshot.HasDiverged);
    }

    private static AgreementState Parse(byte[] bytes)
    {
        DecisionLog log = DecisionLog.Parse(bytes[sizeof(long)..]);
        return new(BitConverter.ToInt64(bytes), log, IsOver: log.On(Decision.Result) is not null);
    }

    /// <summary>What the results of all methods have in common.</summary>
    private sealed record Ending(StopReason Reason);
}
