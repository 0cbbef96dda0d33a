using System.Runtime.InteropServices;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>
/// All that a server knows, as a plain value: the model, what the open round has gathered, and a few numbers a client.
/// Saved and loaded it goes on with the same bits. Only the table of <see cref="CombineRule.LatestModels"/> is saved apart, by the runtime.
/// </summary>
internal sealed class ServerState : IDisposable
{
    private readonly AlignedBuffer _vectors;
    private readonly int _length;
    private IServerStep? _step;

    /// <summary>The state before the first round, from the model <paramref name="start"/> of length d; zero where it is empty.</summary>
    public ServerState(int clients, int dimension, ReadOnlySpan<double> start = default)
    {
        (Clients, Dimension, _length) = (clients, dimension, Padding.Of(dimension));
        _vectors = new AlignedBuffer(3L * _length);
        start.CopyTo(Model);
        (Updates, Weight) = (new long[clients], new double[clients]);
        (LastRound, Gap) = (new long[clients], new double[clients]);
        (Times, Next, Pending) = (new int[clients], new int[clients], new double[clients]);
        Array.Fill(LastRound, -1);
        Array.Fill(Gap, 1);
    }

    /// <summary>M.</summary>
    public int Clients { get; }

    /// <summary>d.</summary>
    public int Dimension { get; }

    /// <summary>x, padded.</summary>
    public Span<double> Model => _vectors.Slice(0, _length);

    /// <summary>Σ ωᵢ δᵢ of the open round, padded: what the server takes as its gradient, downhill.</summary>
    public Span<double> Sum => _vectors.Slice(_length, _length);

    /// <summary>The sum of the models at the ends of the <see cref="Averaged"/> last rounds, padded.</summary>
    public Span<double> Total => _vectors.Slice(2 * _length, _length);

    /// <summary>n, the rounds that have ended.</summary>
    public long Rounds { get; internal set; }

    /// <summary>The rounds that <see cref="Total"/> is of.</summary>
    public long Averaged { get; internal set; }

    /// <summary>Updates that the open round has gathered.</summary>
    public int Gathered { get; internal set; }

    /// <summary>Clients of the open round's cohort.</summary>
    public int Cohort { get; internal set; }

    /// <summary>Updates of all clients, also those that were dropped as stale.</summary>
    public long AllUpdates { get; internal set; }

    /// <summary>Updates of each client.</summary>
    public long[] Updates { get; }

    /// <summary>Σ ωᵢ over the updates of each client in the rounds that have ended.</summary>
    public double[] Weight { get; }

    /// <summary>ĝᵢ, the mean number of rounds between two updates of a client. With measured round times, the credit that its next update spends.</summary>
    public double[] Gap { get; }

    /// <summary>What a private or robust sum keeps.</summary>
    internal double[] Kept { get; private set; } = [];

    /// <summary>Σ ωᵢ η_l Kᵢ of the open round, as one number; none without a <see cref="FederatedMethod.Term"/>.</summary>
    internal double[] Stride { get; private set; } = [];

    /// <summary>The releases that each client has cost, where clients are protected.</summary>
    public ReadOnlySpan<double> Releases => Kept.AsSpan(0, Clients);

    /// <summary>The rounds that had too few updates for their aggregator, where there is one.</summary>
    public long SkippedRounds => (long)Kept[^1];

    /// <summary>How many clients a cluster has excluded. Its members know that, so it is not saved.</summary>
    public int Excluded { get; set; }

    /// <summary>Null for cohorts. <see cref="Save"/> leaves it out: a simulation recounts it on its schedule, and a cluster replicates it beside the state.</summary>
    internal StalenessTally? Staleness { get; private set; }

    /// <summary>The table of latest models, once a server works with it. <see cref="Save"/> leaves it out: the next server of a cluster refills it.</summary>
    internal LatestModels? Latest { get; set; }

    /// <summary>Whether a client's next update is overdue: by ten times its usual gap, or ten updates of each other client before its first.</summary>
    internal bool IsOverdue(int client)
    {
        double usualGap = Updates[client] == 0 ? Clients : (LastRound[client] + 1.0) / Updates[client];
        return Rounds - LastRound[client] > 10 * usualGap;
    }

    /// <summary>Makes room for what a method's sum keeps, before the state is used or loaded.</summary>
    public ServerState For(FederatedMethod method)
    {
        if (Kept.Length == 0) Kept = new double[method.KeptNumbers(Clients, Dimension)];
        if (Stride.Length == 0 && method.Term is not null) Stride = [0];
        if (StalenessTally.Size(method, Clients) > 0) Staleness ??= new(Clients);
        return this;
    }

    internal long[] LastRound { get; }

    /// <summary>How often each client was drawn for the open round.</summary>
    internal int[] Times { get; }

    /// <summary>The clients of the updates that the open round has gathered; after its end, those that get the next model.</summary>
    internal int[] Next { get; }

    /// <summary>Σ ωᵢ of the open round.</summary>
    internal double[] Pending { get; }

    /// <summary>The server's rule at work, which begins at the present model.</summary>
    internal IServerStep StepOf(ServerRule rule, double rate) => _step ??= rule.Start(rate, Model, Dimension);

    /// <summary>The mean of the models at the ends of the rounds that count for it, length d; null before the first of these.</summary>
    public double[]? MeanModel()
    {
        if (Averaged == 0) return null;
        var mean = new double[Dimension];
        for (int k = 0; k < Dimension; k++) mean[k] = Total[k] / Averaged;
        return mean;
    }

    /// <summary>Writes all of it, little-endian.</summary>
    public void Save(BinaryWriter to)
    {
        to.Write(MemoryMarshal.AsBytes(AllVectors));
        SaveRest(to);
    }

    /// <summary><see cref="Model"/>, <see cref="Sum"/> and <see cref="Total"/>, with which <see cref="Save"/> begins.</summary>
    internal Span<double> AllVectors => _vectors.Slice(0, 3 * _length);

    /// <summary>Writes what follows <see cref="AllVectors"/> in <see cref="Save"/>.</summary>
    internal void SaveRest(BinaryWriter to)
    {
        foreach (long number in (long[])[Rounds, Averaged, Gathered, Cohort, AllUpdates]) to.Write(number);
        to.Write(MemoryMarshal.AsBytes<long>(Updates));
        to.Write(MemoryMarshal.AsBytes<double>(Weight));
        to.Write(MemoryMarshal.AsBytes<double>(Pending));
        to.Write(MemoryMarshal.AsBytes<double>(Gap));
        to.Write(MemoryMarshal.AsBytes<long>(LastRound));
        to.Write(MemoryMarshal.AsBytes<int>(Times));
        to.Write(MemoryMarshal.AsBytes<int>(Next));
        to.Write(MemoryMarshal.AsBytes<double>(Kept));
        to.Write(MemoryMarshal.AsBytes<double>(Stride));
        _step?.Save(to);
    }

    /// <summary>Reads what <see cref="Save"/> of a state of the same shape wrote.</summary>
    public void Load(BinaryReader from)
    {
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(AllVectors));
        (Rounds, Averaged, Gathered) = (from.ReadInt64(), from.ReadInt64(), (int)from.ReadInt64());
        (Cohort, AllUpdates) = ((int)from.ReadInt64(), from.ReadInt64());
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Updates.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Weight.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Pending.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Gap.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(LastRound.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Times.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Next.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Kept.AsSpan()));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(Stride.AsSpan()));
        _step?.Load(from);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _vectors.Dispose();
        _step?.Dispose();
        Latest?.Dispose();
    }
}
