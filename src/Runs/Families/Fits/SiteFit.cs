using System.Runtime.InteropServices;
using System.Text.Json;
using Gossip.Data.Tables;
using Gossip.Experiments.Measures;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Engines.Federated.Secure;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Problems;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Privacy;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>
/// A process's part in a fit. Each pass is one sum: answers are added on their way up the tree, the root takes the method's step, and the
/// next request travels down. Every member keeps the best parameters, so any root of a later round continues from them.
/// A root that stays in a pool keeps its method, with all that this has learned of the curvature. In a job, every member keeps the
/// <see cref="FitJournal"/>, and a pass waits for members that are away.
/// </summary>
internal sealed class SiteFit(SumSetup setup, Platform wall, Action begin, Action<string> progress) : IMemberRun, ICarried<FitJournal>
{
    private static readonly TimeSpan s_glance = TimeSpan.FromSeconds(0.5);

    private FitJournal _journal = new();

    /// <summary>The request that this member has last begun to answer.</summary>
    private (byte[] Request, Task<byte[]> Answer)? _answer;
    private long? _began;
    private double _earlierSeconds;
    private FitProgress _progress = new();
    private double[] _best = [];
    private volatile bool _isDisposed;

    /// <summary>How the process holds its nodes.</summary>
    public Ownership Ownership { get; init; } = Ownership.Fixed;

    /// <summary>Keeps the best parameters of a pool, for the member's next assignment and for new machines; null keeps none.</summary>
    public Nodes.Cluster.Node.PoolState? Kept
    {
        get;
        init
        {
            field = value;
            if (value?.Read(PoolParts.Progress) is { } bytes && FitMessage.Parse(bytes) is var (earlier, best))
                (_progress, _best, _earlierSeconds) = (earlier, best.X, earlier.Seconds);
        }
    }

    /// <inheritdoc cref="IMemberContext.Carryover"/>
    public Carryover? Carryover { get; init; }

    public IEnumerable<string> MustMatch => [$"{setup.Dimension}", IdentityParts.Preparation(setup.Features)];

    /// <summary>The fewest rows that a bin of the AUC's histogram may have when it leaves this member.</summary>
    public int LeastInBin { get; init; } = 1;

    /// <summary>Told each pass, with the best parameters so far.</summary>
    public Action<Row, double[]>? Show { get; init; }

    /// <summary>Takes all passes after each one; null publishes none.</summary>
    public MemberProgress? Published { get; init; }

    /// <inheritdoc cref="IMemberContext.State"/>
    public MemberState State { get; init; } = new();

    /// <summary>In virtual time the root adds the answers of single nodes in their order, as one process does.</summary>
    private bool IsExact => setup.Experiment.Runtime.IsVirtualCluster;

    private bool IsMasked => setup.Experiment.Exchange.Secure == true;

    /// <summary>The method's state, while this member is or was the root. It is kept only where the rows stay the same.</summary>
    private FitState? Leading
    {
        get => Ownership.Fit as FitState ?? field;
        set
        {
            field = Carryover is null ? null : value;
            Ownership.Fit = value;
        }
    }

    private double Seconds => _earlierSeconds + (_began is { } began ? wall.GetElapsedTime(began).TotalSeconds : 0);

    /// <summary>Fits with the members of a round. The root returns the result, and the others nothing.</summary>
    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        MaskCover.Require(setup.Experiment, round, quorum);
        begin();
        if (Carryover is null)
            _journal = new();
        _began ??= wall.GetTimestamp();
        CatchUp(Kept is null ? 0 : Ownership.Seconds ?? 0);
        Describe(isPassing: quorum.Awaited.Count == 0);
        try
        {
            return await TakePasses(round, quorum);
        }
        finally
        {
            // Where no sum waits, the time until the next round may be that of another model.
            if (Carryover is null)
                (_earlierSeconds, _began) = (Seconds, null);
            Describe(isPassing: false);
            Published?.Dispose();
        }
    }

    private async Task<byte[]> TakePasses(SumRound round, Quorum quorum)
    {
        await (Carryover?.Recall(round, quorum, this) ?? Task.CompletedTask);
        Givers givers = quorum.GiversIn(round, wall);
        MaskedSums? masks = IsMasked ? await MaskedSums.Agree(round) : null;
        bool hasAllRows = quorum.Count + quorum.Awaited.Count >= quorum.All;
        FirstTable? described = hasAllRows || setup.Parts.OwnFirstTable is not { } mine ? null : await Together(round, givers, mine);
        FitLeader? leader = null;
        FitMessage heard = FitMessage.Parse(await round.Fold(Own().ToBytes(), Further, Begin));
        CatchUp(heard.Progress.Seconds);
        SumRequest request = Hear(heard, answered: null);
        if (heard.GoesOn)
        {
            byte[]? next = leader is null ? null : new FitMessage(heard.Progress with { Rows = [] }, leader.Request).ToBytes();
            request = Hear(heard = FitMessage.Parse(await round.Broadcast(next)), request);
        }
        else
        {
            _journal.Entries.Clear();
            _journal.Add(heard.Entry);
        }
        while (await Pass(heard) is [_, ..] message)
        {
            request = Hear(heard = FitMessage.Parse(message), request);
            _journal.Add(heard.Entry);
        }
        return leader is null ? [] : (leader.Result! with { Seconds = Seconds, Described = described?.Sums }).ToBytes();

        Task<byte[]> Pass(FitMessage asked)
        {
            Kept?.Keep(PoolParts.Progress, _progress.Passes, Own().ToBytes, isModel: true);
            Ownership.Advance(round, _progress.Passes, unit: 0, Kept is null ? null : Seconds);
            if (Carryover is not null)
                _journal.Ask(asked.Request.ToBytes());
            Func<byte[], byte[], byte[]> add = asked.IsWide ? FixedPointForm.Wide.Sum : Add;
            return Whole(round, () => _journal.Answers.Add(round, givers, () => OwnAnswer(asked, masks, round), add, Step));
        }

        byte[] Begin(byte[] furthest)
        {
            FitProgress earlier = FitMessage.Parse(furthest).Progress;
            FitState? kept = Leading?.Progress.Passes >= earlier.Passes ? Leading : Replay(quorum, earlier);
            if (kept is not null && (quorum.IsComplete || Carryover is not null))
            {
                leader = new(setup, MembersOf(quorum), Leading = kept);
                return new FitMessage(kept.Progress with { Seconds = earlier.Seconds }, new(leader.X, Wanted.None))
                {
                    GoesOn = true,
                }.ToBytes();
            }
            leader = LeaderFrom(furthest, quorum);
            return new FitMessage(earlier, leader.Request) { Entry = Carryover is null ? null : furthest }.ToBytes();
        }

        byte[] Step(byte[] total)
        {
            int known = leader!.Progress.Rows.Count;
            // A step may outlast its round, and no later one may take the method in the middle of it.
            Leading = null;
            bool isEntry = _journal.HasRoomFor(total) && !leader.IsClosing;
            leader.Take(leader.IsWide ? FixedPointForm.Wide.Decode(total) : TotalOf(request, total), travelsDown: isEntry);
            if (leader.Result is not null)
                return [];
            Leading = leader.State;
            return new FitMessage(leader.Progress with { Rows = [.. leader.Progress.Rows.Skip(known)] }, leader.Request)
            {
                IsBest = leader.X.SequenceEqual(request.X),
                IsWide = leader.IsWide,
                Entry = isEntry ? total : null,
            }.ToBytes();
        }
    }

    public FitJournal Save() => _journal with { Best = Own().ToBytes() };

    public void Load(FitJournal state)
    {
        (_progress, SumRequest best) = FitMessage.Parse(state.Best);
        (_journal, _best, Leading) = (state, best.X, null);
        (_earlierSeconds, _began) = (_progress.Seconds, wall.GetTimestamp());
    }

    public void Discard() => (_journal, Leading) = (new(), null);

    public void Dispose() => _isDisposed = true;

    /// <summary>Takes the seconds of the fit from somebody who has seen more of it.</summary>
    private void CatchUp(double seconds) => _earlierSeconds += Math.Max(0, seconds - Seconds);

    /// <summary>Tells visitors of the nodes, which have no reports of their own.</summary>
    private void Describe(bool isPassing) =>
        State.Describe = report => report with { Fit = new(setup.Parts.Own, isPassing), Seconds = Seconds };

    /// <summary>Adds to an open sum until it has all parts. Those of absent members come in a later round.</summary>
    private async Task<byte[]> Whole(SumRound round, Func<Task<byte[]?>> add)
    {
        byte[]? total;
        while ((total = await add()) is null)
            await Task.Delay(s_glance, wall, round.Over);
        return total;
    }

    /// <summary>The first table of the members that count. Nobody has stored a lost site's share, so it cannot be subtracted.</summary>
    private async Task<FirstTable> Together(SumRound round, Givers givers, FirstTable own)
    {
        return Unpack(await Whole(round, () => _journal.FirstTable.Add(round, givers, () => Task.FromResult(Pack(own)), Add)));

        static byte[] Add(byte[] a, byte[] b) => Pack(FirstTable.Together([Unpack(a), Unpack(b)]));

        static byte[] Pack(FirstTable table) => JsonSerializer.SerializeToUtf8Bytes(table.Sums, Folds.Json);

        static FirstTable Unpack(byte[] bytes) => new(JsonSerializer.Deserialize<Dictionary<string, ColumnSums>>(bytes, Folds.Json)!);
    }

    /// <summary>A method that begins at the best parameters of a message.</summary>
    private FitLeader LeaderFrom(byte[] message, Quorum quorum)
    {
        (FitProgress earlier, SumRequest best) = FitMessage.Parse(message);
        return new(setup, MembersOf(quorum), earlier, Array.Exists(best.X, each => each != 0) ? best.X : null);
    }

    /// <summary>The method after the totals of the journal; null without them, and if it does not come to the open request.</summary>
    private FitState? Replay(Quorum quorum, FitProgress progress)
    {
        if (_journal.Entries is not [var opening, .. var totals])
            return null;
        FitLeader leader = LeaderFrom(opening, quorum);
        foreach (byte[] total in totals.TakeWhile(_ => leader.Result is null))
            leader.Take(Numbers(total));
        bool isSame = leader.Result is null && leader.Request.ToBytes().SequenceEqual(_journal.Request);
        return isSame ? leader.State with { Progress = progress } : null;
    }

    /// <summary>Where sums wait, an answer is computed on when the members change. Else it ends with its round.</summary>
    private Task<byte[]> OwnAnswer(FitMessage asked, MaskedSums? masks, SumRound round)
    {
        if (Carryover is null)
            return wall.Compute(() => Answer(asked, masks, round.Over.ThrowIfCancellationRequested));
        byte[] request = _journal.Request;
        if (_answer is not (var answered, { IsFaulted: false, IsCanceled: false }) || !answered.SequenceEqual(request))
            _answer = (request, wall.Compute(() => Answer(asked, masks, RequireRequest)));
        return _answer.Value.Answer;

        void RequireRequest()
        {
            if (!_journal.Request.SequenceEqual(request))
                throw new OperationCanceledException();
        }
    }

    private static byte[] Further(byte[] a, byte[] b)
    {
        FitProgress first = FitMessage.Parse(a).Progress;
        FitProgress second = FitMessage.Parse(b).Progress;
        return (second.Passes, second.Seconds).CompareTo((first.Passes, first.Seconds)) > 0 ? b : a;
    }

    private static double[] Numbers(byte[] bytes) => [.. MemoryMarshal.Cast<byte, double>(bytes)];

    private static byte[] Bytes(double[] numbers) => [.. MemoryMarshal.AsBytes(numbers.AsSpan())];

    private FitMessage Own() => new(_progress with { Seconds = Seconds }, new(_best, Wanted.None));

    private FitMembers MembersOf(Quorum quorum) =>
        IsExact ? setup.Members : FitMembers.Of(setup.Parts, quorum) with { IsMasked = IsMasked };

    /// <summary>Notes a message of the root, and returns its request. The first of a round has all rows, and later ones the newest.</summary>
    private SumRequest Hear(FitMessage message, SumRequest? answered)
    {
        _progress = answered is null ? message.Progress : message.Progress with { Rows = [.. _progress.Rows, .. message.Progress.Rows] };
        _best =
            answered is null ? message.Request.X
            : message.IsBest ? answered.X
            : _best;
        if (_progress.Rows is [.., var values] && new Row(setup.Columns, values) is var row)
        {
            progress($"pass {_progress.Passes}: loss {NumberFormat.Number(row["loss"])}{setup.Remaining(row)}");
            Row[] passes = [.. _progress.Rows.Select(each => new Row(setup.Columns, each))];
            Published?.Publish(passes, KeyValuePair.Create(Columns.Passes, (double)_progress.Passes));
            Show?.Invoke(row, _best);
        }
        return message.Request;
    }

    /// <summary>The nodes' answers. Those that compute together count as one gradient. A pass that nobody needs ends early.</summary>
    private IEnumerable<double[]> Answers(SumRequest request, Action requireNeed)
    {
        int threads = setup.Experiment.Runtime.Threads ?? setup.Parts.Threads;
        if ((setup.Experiment.Runtime.Threads ?? setup.Parts.MostThreads) is { } most)
            Ownership.Work?.Meter.Processors = Math.Min(most, Environment.ProcessorCount);
        WorkKind kind = WorkKind.OfProcess($"pass for {request.Wanted}");
        using IEnumerator<double[]> answers = setup.Parts.Answers(request, threads).GetEnumerator();
        foreach ((int place, int node) in setup.Parts.Own.Index())
        {
            requireNeed();
            if (_isDisposed)
                throw new OperationCanceledException();
            using (place % threads == 0 ? Ownership.Work?.BeginGradients(kind, 1) : null)
            {
                wall.Charge(node);
                answers.MoveNext();
            }
            yield return answers.Current;
        }
    }

    private byte[] Answer(FitMessage message, MaskedSums? masks, Action requireNeed)
    {
        SumRequest request = message.Request;
        if (LeastInBin > 1 && request.Wants(Wanted.Scores))
            request = request with { Wanted = request.Wanted | Wanted.RowsOfBins };
        IEnumerable<double[]> answers = Answers(request, requireNeed);
        if (IsExact)
            return Bytes([.. setup.Parts.Own.Zip(answers, (node, answer) => (double[])[node, .. answer]).SelectMany(each => each)]);
        RowTotals own = new(setup.Parts.Shape, request.Wanted, FitParts.Total(answers));
        if (!own.RowsOfBins.IsEmpty)
            RiskHistogram.Widen(own.Histogram, own.RowsOfBins, LeastInBin);
        // Sums that would lose digits count as not fitting, so the root asks again for the wide form.
        if (masks is not null && !message.IsWide && own.LeastSize() < FixedPointForm.LeastNarrow)
            own.Weight = double.NaN;
        double[] sent = own.Numbers[..^own.RowsOfBins.Length];
        return masks?.Mask(message.IsWide ? FixedPointForm.Wide : FixedPointForm.Narrow, sent) ?? Bytes(sent);
    }

    private byte[] Add(byte[] a, byte[] b) =>
        IsExact ? [.. a, .. b]
        : IsMasked ? FixedPointForm.Narrow.Sum(a, b)
        : Bytes(FitParts.Total([Numbers(a), Numbers(b)]));

    private double[] TotalOf(SumRequest request, byte[] sum)
    {
        if (!IsExact)
            return IsMasked ? FixedPointForm.Narrow.Decode(sum) : Numbers(sum);
        int length = new RowTotals(setup.Parts.Shape, request.Wanted).Numbers.Length;
        return FitParts.Total(Numbers(sum).Chunk(1 + length).OrderBy(answer => answer[0]).Select(answer => answer[1..]));
    }
}

/// <summary>The root's next request, or a member's best parameters at the start of a round; each with the progress so far.</summary>
internal sealed record FitMessage(FitProgress Progress, SumRequest Request)
{
    /// <summary>Whether the parameters of the request before are the best so far.</summary>
    public bool IsBest { get; init; }

    /// <inheritdoc cref="FitLeader.IsWide"/>
    public bool IsWide { get; init; }

    /// <summary>Whether the root goes on with its method. The message then has the best parameters, and the request follows.</summary>
    public bool GoesOn { get; init; }

    /// <summary>The next entry of the <see cref="FitJournal"/>; null for none.</summary>
    public byte[]? Entry { get; init; }

    private byte Flags => (byte)((IsBest ? 1 : 0) | (IsWide ? 2 : 0) | (GoesOn ? 4 : 0) | (Entry is null ? 0 : 8));

    /// <summary>An entry stands at the end, before its length.</summary>
    public byte[] ToBytes() =>
        [
            Flags,
            .. JsonSerializer.SerializeToUtf8Bytes(Progress, Folds.Json),
            (byte)'\n',
            .. Request.ToBytes(),
            .. Entry ?? [],
            .. Entry is null ? [] : BitConverter.GetBytes(Entry.Length),
        ];

    public static FitMessage Parse(byte[] bytes)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        FitProgress progress = JsonSerializer.Deserialize<FitProgress>(bytes.AsSpan(1..end), Folds.Json)!;
        bool hasEntry = (bytes[0] & 8) != 0;
        int trailer = hasEntry ? sizeof(int) + BitConverter.ToInt32(bytes.AsSpan(^sizeof(int))) : 0;
        return new(progress, SumRequest.Parse(bytes.AsSpan((end + 1)..^trailer)))
        {
            Entry = hasEntry ? bytes[^trailer..^sizeof(int)] : null,
            IsBest = (bytes[0] & 1) != 0,
            IsWide = (bytes[0] & 2) != 0,
            GoesOn = (bytes[0] & 4) != 0,
        };
    }
}
