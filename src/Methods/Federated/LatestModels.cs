using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>
/// The table of <see cref="CombineRule.LatestModels"/>: the server's model is the mean of every client's latest model, plus momentum.
/// Capitals are weighted means, and a prime marks the value at the moment when client i got the model. Its difference δ gives
/// <code>
/// yᵢ = x′ + η_g δ      vᵢ = yᵢ − Y′      dᵢ = yᵢ − z′
/// z = Y + βV           x = prox(z)
/// </code>
/// Without a penalty, x = z. β shrinks while some entries are much older than the others, and is 0 while V points against D.
/// A slow client's entry has less weight and a longer dᵢ, see <see cref="Stretch"/>.
/// A silent client loses its influence, see <see cref="ClientInfluences"/>. Where few of many clients train at once, the entries are
/// those of the latest updates, see <see cref="SampledClients"/>. docs/methods/federated.md has the sources, and says what is proven.
/// </summary>
internal sealed class LatestModels : IDisposable
{
    /// <summary>An age counts for at most so many mean ages. With 2, some schedules diverge at twice the default step.</summary>
    private const double AgeCap = 1.5;

    /// <summary>An entry is stretched only if its local round has lasted more than so many mean ones.</summary>
    private const double LongRound = 1.5;

    /// <summary>A stretched entry goes at most this fraction of the way to its client's optimum, as the default step size does.</summary>
    private const double FarthestWay = 0.5;

    /// <summary>An update looks at so many ages at most, on average. More clients therefore do not make it dearer.</summary>
    private const int AgesPerUpdate = 128;

    /// <summary>The sums are added up anew after so many updates per entry, so that their rounding errors do not pile up.</summary>
    private const int UpdatesPerRecount = 64;

    /// <summary>The update of a sampled client starts from the present model if it is staler than so many times the places at work.</summary>
    private const double MostStaleness = 1.5;

    /// <summary>
    /// The rows of a place: an entry, then what the client at work there was handed. The server has one more place, with the sums of
    /// the entries, then what a client would be handed now.
    /// </summary>
    private const int Y = 0,
        V = 1,
        D = 2,
        HandedY = 3,
        HandedX = 4;

    private readonly FederatedMethod _method;
    private readonly double[] _p;
    private readonly int _length;
    private readonly int _rowsEach;
    private SampledClients? _sample;

    /// <summary>Whether every client keeps an entry and its whole weight. Only a stored table without influences does so.</summary>
    private bool _keepsAllShares;
    private AlignedBuffer _rows;
    private Place[] _places;
    private Totals _totals;

    /// <summary>λ of each entry, see <see cref="Stretch"/>.</summary>
    private double[] _stretches;

    /// <summary>The sum of the entries' weights times their λ, with which their differences count.</summary>
    private double _stretchedWeight;

    /// <summary>The table at the start of a run, where each entry is the padded first model.</summary>
    public LatestModels(FederatedMethod method, IReadOnlyList<double> importance, ReadOnlySpan<double> x)
    {
        (_method, _p) = (method, [.. importance]);
        (_length, _rowsEach) = (x.Length, VectorsEach(method.Term is not null));
        Influences = new(_p.Length, (method.Trigger as BufferTrigger)?.Concurrency ?? _p.Length);
        int places = method.TablePlaces(_p.Length);
        _sample = places < _p.Length ? new(_p, method.OddsOfDraws(_p), places) : null;
        Allocate(places);
        FillWith(x);
    }

    /// <summary>How many numbers the table holds.</summary>
    public long Numbers => _rows.Length;

    /// <summary>Whether the model stands still, see <see cref="Refill"/>.</summary>
    public bool IsRefilling => _totals.IsRefilling;

    /// <summary>Whether the entries are those of the latest updates, and not one for each client.</summary>
    public bool IsSampled => _sample is not null;

    /// <summary>Whether a client that has answered before falls silent only by <see cref="Silence"/>, since a machine may pause.</summary>
    public bool BearsPauses { get; set; }

    /// <summary>How much of its weight each client has, and how slow it is.</summary>
    public ClientInfluences Influences { get; }

    /// <summary>The slowest of the slow clients that have an entry of their own; null for none.</summary>
    public int? Slowest => IsSampled ? null : Influences.Slowest(Enumerable.Range(0, _p.Length).Where(i => _places[i].Weight > 0));

    /// <summary>The row of z′. Without a penalty, it is the row of x′.</summary>
    private int HandedZ => _rowsEach - 1;

    private int Server => _places.Length;

    private double ProximalStep => _totals.Weight > 0 ? _method.ServerRate * Math.Max(0, _totals.Stride) / _stretchedWeight : 0;

    private Span<double> Z => Row(Server, HandedZ);

    /// <summary>The vectors that the table holds for each place, and once more for the server.</summary>
    public static int VectorsEach(bool hasTerm) => hasTerm ? 6 : 5;

    /// <summary>The model that a client was handed last, padded.</summary>
    public ReadOnlySpan<double> HandedTo(int client) => Row(_sample is null ? client : _sample.PlaceOf(client) ?? Server, HandedX);

    /// <summary>Whether a client's update is long overdue.</summary>
    public bool IsOverdue(int client) => Influences.IsOverdue(client, _totals.Updates);

    /// <summary>Whether a client is present, but counts only from its next update on.</summary>
    public bool LacksWeight(int client) => !IsSampled && !_places[client].IsAbsent && _places[client].Weight == 0 && _p[client] > 0;

    /// <summary>Whether a client has done its part of a refill, so that another local round would only repeat it.</summary>
    public bool IsWaiting(int client) => IsRefilling && _places[client].Weight > 0;

    /// <summary>Remembers that a client begins a local round at the server's present model.</summary>
    public void HandOut(int client)
    {
        Influences.Begin(client, _totals.Updates);
        if ((_sample is null ? client : _sample.Take(client)) is { } place)
            HandTo(place);
    }

    /// <summary>Notes that a client's local round is over, with or without an update.</summary>
    public void Release(int client)
    {
        Influences.End(client);
        _sample?.Free(client);
    }

    /// <summary>Makes an entry of the end of a client's local round, whose step sizes add up to <paramref name="stride"/>.</summary>
    public void Replace(int client, ReadOnlySpan<double> δ, double stride)
    {
        Release(client);
        if (_sample is null && _places[client].IsAbsent)
            return;
        double usualLength = _keepsAllShares ? 0 : Influences.MeanLength(client);
        Influences.Answer(client, _totals.Updates);
        if (_sample is null)
            ReplaceOwn(client, δ, stride);
        else
            ReplaceOldest(_sample, client, δ, stride, usualLength);
        _totals.Updates++;
        if (_totals.Updates % ((long)UpdatesPerRecount * _places.Length) == 0)
            Recount();
        if (IsSampled || _totals.Updates % ((_places.Length + AgesPerUpdate - 1) / AgesPerUpdate) != 0)
            return;
        SilenceOverdue();
        _totals.Freshness = Freshness();
    }

    /// <summary>Writes the model that follows from the entries. The model stays as it is while the table is refilled.</summary>
    public void WriteModel(Span<double> x)
    {
        if (_totals.Weight == 0 || (_totals.IsRefilling && !TryEndRefill()))
            return;
        WriteMean(Momentum(), Z);
        Z.CopyTo(x);
        if (_method.Term is not { } term)
            return;
        term.Prox(x, ProximalStep);
        x.CopyTo(Row(Server, HandedX));
    }

    /// <summary>Takes a client's influence until it answers. A refill no longer waits for it.</summary>
    public void Silence(int client)
    {
        if (IsSampled || (_keepsAllShares && !IsRefilling))
            return;
        Influences.Silence(client);
        Remove(client);
        CountAfterRemovals();
    }

    /// <summary>Removes the entries of absent clients. A client that returns counts again from its next update on.</summary>
    public void KeepOnly(ReadOnlySpan<bool> isPresent)
    {
        if (IsSampled)
            return;
        for (int i = 0; i < _p.Length; i++)
        {
            _places[i].IsAbsent = !isPresent[i];
            if (!isPresent[i])
                Remove(i);
        }
        CountAfterRemovals();
    }

    /// <summary>
    /// Begins anew, for a server that has taken over only the model. Sampled clients go on at once. Otherwise, the model stands still until
    /// every present client has answered or is silent: the mean of some clients would pull it away from where it had settled.
    /// </summary>
    public void Refill(ReadOnlySpan<double> x)
    {
        FillWith(x);
        if (IsSampled)
            return;
        for (int i = 0; i < _p.Length; i++)
            Remove(i);
        Recount();
        _totals.IsRefilling = true;
    }

    /// <summary>Writes the table. A NaN in front tells it from a table without influences, which begins with the totals.</summary>
    public void Save(BinaryWriter to)
    {
        if (!_keepsAllShares)
        {
            to.Write(double.NaN);
            to.Write(Influences.Bytes);
            _sample?.Save(to);
        }
        to.Write(MemoryMarshal.AsBytes(new Span<Totals>(ref _totals)));
        to.Write(MemoryMarshal.AsBytes(_places.AsSpan()));
        for (long at = 0; at < Numbers; at += _length)
            to.Write(MemoryMarshal.AsBytes(_rows.Slice(at, _length)));
        if (_keepsAllShares)
            return;
        to.Write(_stretchedWeight);
        to.WriteNumbers(_stretches, _sample?.Waits ?? []);
    }

    /// <summary>Reads a table, which goes on under the rule that it was written with.</summary>
    public void Load(BinaryReader from)
    {
        Span<byte> totals = MemoryMarshal.AsBytes(new Span<Totals>(ref _totals));
        _totals.Weight = from.ReadDouble();
        _keepsAllShares = !double.IsNaN(_totals.Weight);
        if (_keepsAllShares)
        {
            _sample = null;
            _rows.Dispose();
            Allocate(_p.Length);
        }
        else
        {
            from.BaseStream.ReadExactly(Influences.Bytes);
            _sample?.Load(from);
            _totals.Weight = from.ReadDouble();
        }
        from.BaseStream.ReadExactly(totals[sizeof(double)..]);
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_places.AsSpan()));
        for (long at = 0; at < Numbers; at += _length)
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_rows.Slice(at, _length)));
        _stretchedWeight = _keepsAllShares ? _totals.Weight : from.ReadDouble();
        if (_keepsAllShares)
            CompleteTable();
        else
            from.ReadNumbers(_stretches, _sample?.Waits ?? []);
    }

    public void Dispose() => _rows.Dispose();

    private Span<double> Row(int place, int row) => _rows.Slice(((long)place * _rowsEach + row) * _length, _length);

    private Span<double> Sum(int row) => Row(Server, row);

    [MemberNotNull(nameof(_rows), nameof(_places), nameof(_stretches))]
    private void Allocate(int places)
    {
        _rows = new((places + 1L) * _rowsEach * _length);
        _places = new Place[places];
        _stretches = [.. Enumerable.Repeat(1.0, places)];
    }

    /// <summary>A table without influences does not say who is at work, and with a penalty it may lack the server's x.</summary>
    private void CompleteTable()
    {
        for (int i = 0; i < _p.Length; i++)
        {
            Influences.Begin(i, _places[i].HandedAt);
            if (_method.Trigger is BufferTrigger buffer && buffer.Concurrency < _p.Length)
                Influences.End(i);
        }
        Span<double> x = Row(Server, HandedX);
        if (_method.Term is not { } term || x.ContainsAnyExcept(0.0))
            return;
        Z.CopyTo(x);
        term.Prox(x, ProximalStep);
    }

    /// <summary>Makes x the model, and every entry.</summary>
    private void FillWith(ReadOnlySpan<double> x)
    {
        x.CopyTo(Z);
        x.CopyTo(Row(Server, HandedX));
        for (int place = 0; place < _places.Length; place++)
        {
            Remove(place);
            x.CopyTo(Row(place, Y));
            _places[place].Weight = IsSampled ? 1 : _p[place];
        }
        Recount();
        for (int place = 0; place < _places.Length; place++)
            HandTo(place);
    }

    /// <summary>Writes x, z and Y into a place.</summary>
    private void HandTo(int place)
    {
        for (int row = HandedX; row < _rowsEach; row++)
            Row(Server, row).CopyTo(Row(place, row));
        if (_totals.Weight > 0)
            WriteMean(β: 0, Row(place, HandedY));
        else
            Z.CopyTo(Row(place, HandedY));
        if (place != Server)
            _places[place].HandedAt = _totals.Updates;
    }

    private void ReplaceOwn(int client, ReadOnlySpan<double> δ, double stride)
    {
        double λ = 1;
        // An entry without a difference is that of the start, or has been removed.
        if (!_keepsAllShares && Row(client, D).ContainsAnyExcept(0.0))
        {
            λ = Stretch(client, δ);
            Influences[client] = 1;
        }
        else if (Influences[client] < 1)
        {
            double distance = Math.Sqrt(Vectors.SquaredDistance(Z, Row(client, HandedZ)));
            Influences.Restore(client, _method.ServerRate * Vectors.Norm(δ), _keepsAllShares ? 0 : distance);
        }
        Reweigh(client, Influences[client] * _p[client] / λ);
        _stretchedWeight += _places[client].Weight * (λ - _stretches[client]);
        _stretches[client] = λ;
        Write(client, from: client, _method.ServerRate, δ, λ * stride);
    }

    /// <summary>
    /// λ ≥ 1 for a client's new difference. Its entry is z′ + λd with the weight p/λ, so d counts fully whatever λ is, but the old model z′
    /// ties the server less. λ follows the client's slowness, as far as its last two differences show that λd does not overshoot.
    /// </summary>
    private double Stretch(int client, ReadOnlySpan<double> δ)
    {
        double slowness = 1 / (LongRound * Influences.Speed(client));
        if (slowness <= 1)
            return 1;
        ReadOnlySpan<double> x = Row(client, HandedX);
        ReadOnlySpan<double> z = Row(client, HandedZ);
        ReadOnlySpan<double> lastEntry = Row(client, Y);
        ReadOnlySpan<double> lastStretched = Row(client, D);
        double ofModels = 0;
        double ofDifferences = 0;
        for (int k = 0; k < _length; k++)
        {
            double move = z[k] - (lastEntry[k] - lastStretched[k]);
            double change = x[k] + _method.ServerRate * δ[k] - z[k] - lastStretched[k] / _stretches[client];
            ofModels += move * move;
            ofDifferences += change * change;
        }
        // This is the fraction of the way to its optimum that a local round goes, along the model's last move.
        double way = Math.Sqrt(ofDifferences / ofModels);
        return way < FarthestWay ? Math.Min(slowness, FarthestWay / way) : 1;
    }

    private void ReplaceOldest(SampledClients sample, int client, ReadOnlySpan<double> δ, double stride, double usualLength)
    {
        long τ = Influences.Staleness(client, _totals.Updates);
        int from = τ <= MostStaleness * _places.Length ? sample.PlaceOf(client) ?? Server : Server;
        if (from == Server)
            HandTo(Server);
        Influences[client] = sample.Influence(client, τ, usualLength);
        double ω = sample.Weigh(client, τ, Influences[client]);
        Write((int)(_totals.Updates % _places.Length), from, ω * _method.ServerRate, δ, ω * stride);
    }

    /// <summary>Sets an entry to the model that was handed to a place, plus a·δ, and stretches it by its λ.</summary>
    private void Write(int entry, int from, double a, ReadOnlySpan<double> δ, double stride)
    {
        Exchange(entry, Y, Row(from, HandedX), a, δ);
        Exchange(entry, D, Row(entry, Y), -1, Row(from, HandedZ));
        if (_stretches[entry] != 1)
        {
            Exchange(entry, Y, Row(from, HandedZ), _stretches[entry], Row(entry, D));
            Exchange(entry, D, Row(entry, Y), -1, Row(from, HandedZ));
        }
        Exchange(entry, V, Row(entry, Y), -1, Row(from, HandedY));
        ref Place own = ref _places[entry];
        _totals.Stride += own.Weight * stride - own.Weight * own.Stride;
        (own.Stride, own.BornAt) = (stride, from == Server ? _totals.Updates : _places[from].HandedAt);
    }

    /// <summary>Changes the weight of an entry, and the sums with it.</summary>
    private void Reweigh(int entry, double weight)
    {
        double change = weight - _places[entry].Weight;
        if (change == 0)
            return;
        for (int row = Y; row <= D; row++)
            Vectors.Add(change, Row(entry, row), Sum(row));
        _totals.Weight += change;
        _stretchedWeight += change * _stretches[entry];
        _totals.Stride += change * _places[entry].Stride;
        _places[entry].Weight = weight;
    }

    private void SilenceOverdue()
    {
        if (IsRefilling || _keepsAllShares)
            return;
        for (int i = 0; i < _p.Length; i++)
        {
            // Clients without a weight may be all that answer, and the mean needs an entry.
            bool isNeeded = _places[i].Weight > (1 - 1e-6) * _totals.Weight;
            if (!IsOverdue(i) || isNeeded || (BearsPauses && Influences.HasAnswered(i)))
                continue;
            Influences.Silence(i);
            Reweigh(i, 0);
        }
    }

    private void Remove(int entry)
    {
        _places[entry].Weight = 0;
        _stretches[entry] = 1;
        for (int row = Y; row <= D; row++)
            Row(entry, row).Clear();
    }

    /// <summary>β. That of a sample is constant, since the noise of sampling would decide a test for uphill, and so bias the model.</summary>
    private double Momentum()
    {
        if (_sample is not null)
            return Math.Min(_method.Momentum, _sample.MostMomentum);
        bool goesUphill = Vectors.Dot(Sum(V), Sum(D)) < 0;
        return goesUphill ? 0 : _method.Momentum * _totals.Freshness;
    }

    private void CountAfterRemovals()
    {
        Recount();
        if (IsRefilling && _totals.Weight > 0)
            TryEndRefill();
    }

    /// <summary>Once all present clients have an entry or are silent, the training goes on from their mean, with V = D = 0.</summary>
    private bool TryEndRefill()
    {
        for (int i = 0; i < _p.Length; i++)
            if (_places[i] is { IsAbsent: false, Weight: 0 } && _p[i] * Influences[i] > 0)
                return false;
        WriteMean(β: 0, Z);
        for (int i = 0; i < _p.Length; i++)
        {
            Z.CopyTo(Row(i, HandedY));
            if (HandedZ != HandedX)
                Z.CopyTo(Row(i, HandedZ));
            if (_places[i].Weight == 0)
                continue;
            Vectors.Combine(Row(i, Y), -1, Z, Row(i, V));
            Row(i, V).CopyTo(Row(i, D));
        }
        Recount();
        _totals.IsRefilling = false;
        return true;
    }

    private void Recount()
    {
        (_totals.Weight, _totals.Stride) = (0, 0);
        _stretchedWeight = 0;
        foreach ((int entry, Place place) in _places.Index())
        {
            _totals.Weight += place.Weight;
            _stretchedWeight += place.Weight * _stretches[entry];
            _totals.Stride += place.Weight * place.Stride;
        }
        for (int row = Y; row <= D; row++)
        {
            Sum(row).Clear();
            for (int i = 0; i < _places.Length; i++)
                Vectors.Add(_places[i].Weight, Row(i, row), Sum(row));
        }
    }

    /// <summary>
    /// The mean of min(aᵢ, 1.5Aλᵢ/sᵢ)/A, where the age aᵢ counts the updates since the model behind yᵢ was handed out.
    /// An entry with a small influence sᵢ or a large λᵢ pulls weakly, and may be older.
    /// </summary>
    private double Freshness()
    {
        double ages = 0;
        foreach (ref Place place in _places.AsSpan())
            ages += place.Weight * (_totals.Updates - place.BornAt);
        double cap = AgeCap * ages / _totals.Weight;
        double capped = 0;
        for (int i = 0; i < _places.Length; i++)
            if (_places[i].Weight > 0)
                capped += _places[i].Weight * Math.Min(_totals.Updates - _places[i].BornAt, cap * _stretches[i] / Influences[i]);
        return ages > 0 ? capped / ages : 0;
    }

    /// <summary>Writes Y + βV.</summary>
    private void WriteMean(double β, Span<double> to)
    {
        Vectors.Combine(Sum(Y), β, Sum(V), to);
        Vectors.Scale(1 / _totals.Weight, to);
    }

    /// <summary>Sets a row of an entry to u + a·w, and moves the sum of such rows by its change.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Exchange(int place, int row, ReadOnlySpan<double> u, double a, ReadOnlySpan<double> w)
    {
        ReadOnlySpan<Vector512<double>> first = Vectors.Of(u);
        ReadOnlySpan<Vector512<double>> second = Vectors.Of(w);
        Span<Vector512<double>> entry = Vectors.Of(Row(place, row));
        Span<Vector512<double>> sum = Vectors.Of(Sum(row));
        Vector512<double> factor = Vector512.Create(a);
        Vector512<double> p = Vector512.Create(_places[place].Weight);
        for (int k = 0; k < entry.Length; k++)
        {
            Vector512<double> next = Vector512.FusedMultiplyAdd(factor, second[k], first[k]);
            sum[k] = Vector512.FusedMultiplyAdd(p, next - entry[k], sum[k]);
            entry[k] = next;
        }
    }

    /// <summary>The numbers of a place beside its rows. Checkpoints hold these bytes.</summary>
    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private struct Place
    {
        /// <summary>pᵢ times its client's influence over λᵢ, or 1 for a sampled client; 0 without an entry.</summary>
        public double Weight;

        /// <summary>The sum of the step sizes behind its entry.</summary>
        public double Stride;

        /// <summary>The count of updates when the model behind its entry was handed out.</summary>
        public long BornAt;

        /// <summary>The count of updates when the place was handed its last model.</summary>
        public long HandedAt;
        public bool IsAbsent;
    }

    /// <summary>The numbers of the whole table. Checkpoints hold these bytes.</summary>
    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private struct Totals
    {
        /// <summary>Σ pᵢ over the entries, which turns their sums into means.</summary>
        public double Weight;
        public double Stride;
        public double Freshness;
        public long Updates;
        public bool IsRefilling;
    }
}
