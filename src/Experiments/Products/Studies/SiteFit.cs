using System.Runtime.InteropServices;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Actors;
using Gossip.Nodes.Cluster.Agreements;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Sums;
using Gossip.Nodes.Cluster.Wire;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Shares;

namespace Gossip.Experiments.Products.Studies;

/// <summary>
/// A process's part in a fit. Each pass is one sum: answers are added on their way up the tree, the root takes the method's step, and the
/// next request travels down. Every member keeps the best parameters, so any root of a later round continues from them.
/// A root that stays in a pool keeps its method, with all that this has learned of the curvature.
/// </summary>
internal sealed class SiteFit(SumSetup setup, Platform wall, Action begin, Action<string> progress) : IMemberRun
{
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
                (_progress, _best) = (earlier, best.X);
        }
    }

    public IEnumerable<string> MustMatch => [$"{setup.Dimension}", IdentityParts.Preparation(setup.Features)];

    /// <summary>Whether the histogram for the AUC stays here, since its bins may hold single rows.</summary>
    public bool WithholdsHistogram { get; init; }

    /// <summary>Told each pass, with the best parameters so far.</summary>
    public Action<Row, double[]>? Show { get; init; }

    /// <summary>In virtual time the root adds the answers of single nodes in their order, as one process does.</summary>
    private bool IsExact => setup.Experiment.Runtime.IsVirtualCluster;

    private bool IsMasked => setup.Experiment.Exchange.Secure == true;

    /// <summary>Fits with the members of a round. The root returns the result, and the others nothing.</summary>
    public async Task<byte[]> Train(SumRound round, Quorum quorum, bool ends)
    {
        SetupExchange.RequireCover(setup.Experiment, round, quorum);
        begin();
        long began = wall.GetTimestamp();
        MaskedSums? masks = IsMasked ? await MaskedSums.Agree(round) : null;
        FirstTable? described = quorum.IsComplete || setup.Parts.OwnFirstTable is not { } mine ? null : await Together(round, mine);
        FitLeader? leader = null;
        SumRequest? request = null;
        byte[] message = await round.Fold(Own().ToBytes(), Further, Begin);
        if (FitMessage.Parse(message) is { GoesOn: true } resumed)
        {
            Hear(resumed, answered: null);
            message = await round.Fold(
                [],
                (_, _) => [],
                _ => new FitMessage(resumed.Progress with { Rows = [] }, leader!.Request).ToBytes()
            );
            request = resumed.Request;
        }
        while (message.Length > 0)
        {
            FitMessage heard = FitMessage.Parse(message);
            request = Hear(heard, request);
            Kept?.Keep(PoolParts.Progress, _progress.Passes, Own().ToBytes, isModel: true);
            Ownership.Advance(round, _progress.Passes, unit: 0);
            byte[] own = await wall.Compute(() => Answer(heard, masks, round.Over)).WaitAsync(round.Over);
            message = await round.Fold(own, heard.IsWide ? MaskedSums.AddWide : Add, total => Step(request, total));
        }
        double seconds = wall.GetElapsedTime(began).TotalSeconds;
        return leader is null ? [] : (leader.Result! with { Seconds = seconds, Described = described?.Sums }).ToBytes();

        byte[] Begin(byte[] furthest)
        {
            (FitProgress earlier, SumRequest best) = FitMessage.Parse(furthest);
            if (Ownership.Fit is FitState kept && kept.Progress.Passes >= earlier.Passes && quorum.IsComplete)
            {
                leader = new(setup, MembersOf(quorum), kept);
                return new FitMessage(kept.Progress, new(leader.X, Wanted.None)) { GoesOn = true }.ToBytes();
            }
            leader = new(setup, MembersOf(quorum), earlier, Array.Exists(best.X, each => each != 0) ? best.X : null);
            return new FitMessage(earlier, leader.Request).ToBytes();
        }

        byte[] Step(SumRequest request, byte[] total)
        {
            int known = leader!.Progress.Rows.Count;
            // A step may outlast its round, and no later one may take the method in the middle of it.
            Ownership.Fit = null;
            leader.Take(leader.IsWide ? MaskedSums.WideTotal(total) : TotalOf(request, total));
            Ownership.Fit = leader.Result is null ? leader.State : null;
            FitProgress news = leader.Progress with { Rows = [.. leader.Progress.Rows.Skip(known)] };
            return leader.Result is null
                ? new FitMessage(news, leader.Request) { IsBest = leader.X.SequenceEqual(request.X), IsWide = leader.IsWide }.ToBytes()
                : [];
        }
    }

    public void Dispose() => _isDisposed = true;

    /// <summary>The first table of the members that are present. Nobody has stored the share of a lost site, so it cannot be subtracted.</summary>
    private static async Task<FirstTable> Together(SumRound round, FirstTable own)
    {
        byte[] total = await round.Fold(Pack(own), (a, b) => Pack(FirstTable.Together([Unpack(a), Unpack(b)])), sum => sum);
        return Unpack(total);

        static byte[] Pack(FirstTable table) => JsonSerializer.SerializeToUtf8Bytes(table.Sums, Folds.Json);

        static FirstTable Unpack(byte[] bytes) => new(JsonSerializer.Deserialize<Dictionary<string, ColumnSums>>(bytes, Folds.Json)!);
    }

    private static byte[] Further(byte[] a, byte[] b) => FitMessage.Parse(b).Progress.Passes > FitMessage.Parse(a).Progress.Passes ? b : a;

    private static double[] Numbers(byte[] bytes) => [.. MemoryMarshal.Cast<byte, double>(bytes)];

    private static byte[] Bytes(double[] numbers) => [.. MemoryMarshal.AsBytes(numbers.AsSpan())];

    private FitMessage Own() => new(_progress, new(_best, Wanted.None));

    private FitMembers MembersOf(Quorum quorum) =>
        IsExact
            ? setup.Members
            : FitMembers.Of(setup.Parts, [.. quorum.Names], quorum.NodesOf, quorum.Tree) with
            {
                Lacking = quorum.Missing,
                IsMasked = IsMasked,
            };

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
            Show?.Invoke(row, _best);
        }
        return message.Request;
    }

    /// <summary>The nodes' answers. Those that compute together count as one gradient. A pass that nobody needs ends early.</summary>
    private IEnumerable<double[]> Answers(SumRequest request, CancellationToken over)
    {
        int threads = setup.Experiment.Runtime.Threads ?? setup.Parts.Threads;
        if ((setup.Experiment.Runtime.Threads ?? setup.Parts.MostThreads) is { } most)
            Ownership.Work?.Meter.Processors = Math.Min(most, Environment.ProcessorCount);
        WorkKind kind = WorkKind.OfProcess($"pass for {request.Wanted}");
        using IEnumerator<double[]> answers = setup.Parts.Answers(request, threads).GetEnumerator();
        foreach ((int place, int node) in setup.Parts.Own.Index())
        {
            if (over.IsCancellationRequested || _isDisposed)
                throw new OperationCanceledException(over);
            using (place % threads == 0 ? Ownership.Work?.BeginGradients(kind, 1) : null)
            {
                wall.Charge(node);
                answers.MoveNext();
            }
            yield return answers.Current;
        }
    }

    private byte[] Answer(FitMessage message, MaskedSums? masks, CancellationToken over)
    {
        SumRequest request = message.Request;
        IEnumerable<double[]> answers = Answers(request, over);
        if (IsExact)
            return Bytes([.. setup.Parts.Own.Zip(answers, (node, answer) => (double[])[node, .. answer]).SelectMany(each => each)]);
        RowTotals own = new(setup.Parts.Shape, request.Wanted, FitParts.Total(answers));
        if (WithholdsHistogram)
            own.Histogram.Clear();
        return masks is null ? Bytes(own.Numbers)
            : message.IsWide ? masks.MaskWide(own.Numbers)
            : masks.Mask(own.Numbers, areTooSmall: own.LeastSize() < MaskedSums.LeastSize);
    }

    private byte[] Add(byte[] a, byte[] b) =>
        IsExact ? [.. a, .. b]
        : IsMasked ? MaskedSums.Add(a, b)
        : Bytes(FitParts.Total([Numbers(a), Numbers(b)]));

    private double[] TotalOf(SumRequest request, byte[] sum)
    {
        if (!IsExact)
            return IsMasked ? MaskedSums.Total(sum) : Numbers(sum);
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

    private byte Flags => (byte)((IsBest ? 1 : 0) | (IsWide ? 2 : 0) | (GoesOn ? 4 : 0));

    public byte[] ToBytes() => [Flags, .. JsonSerializer.SerializeToUtf8Bytes(Progress, Folds.Json), (byte)'\n', .. Request.ToBytes()];

    public static FitMessage Parse(byte[] bytes)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        FitProgress progress = JsonSerializer.Deserialize<FitProgress>(bytes.AsSpan(1..end), Folds.Json)!;
        return new(progress, SumRequest.Parse(bytes.AsSpan(end + 1)))
        {
            IsBest = (bytes[0] & 1) != 0,
            IsWide = (bytes[0] & 2) != 0,
            GoesOn = (bytes[0] & 4) != 0,
        };
    }
}
