using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>
/// The table of <see cref="CombineRule.LatestModels"/>: the server's model is the mean of every client's latest model, plus momentum.
/// Capitals are means with the weights pᵢ, and a prime marks the value at the moment when client i got the model. Its difference δ gives
/// <code>
/// yᵢ = x′ + η_g δ      vᵢ = yᵢ − Y′      dᵢ = yᵢ − z′
/// z = Y + βV           x = prox(z)
/// </code>
/// Without a penalty, x = z. β shrinks while some entries are much older than the others, and is 0 while V points against D.
/// docs/methods/federated.md has the sources, and says what is proven.
/// </summary>
internal sealed class LatestModels : IDisposable
{
    /// <summary>An age counts for at most so many mean ages. With 2, some schedules diverge at twice the default step.</summary>
    private const double AgeCap = 1.5;

    /// <summary>An update looks at so many ages at most, on average. More clients therefore do not make it dearer.</summary>
    private const int AgesPerUpdate = 128;

    /// <summary>The sums are added up anew after so many updates per client, so that their rounding errors do not pile up.</summary>
    private const int UpdatesPerRecount = 64;

    /// <summary>The rows of a client: its entry, then what it was handed. The server's own rows are the sums of the entries, then z.</summary>
    private const int Y = 0,
        V = 1,
        D = 2,
        HandedY = 3,
        HandedX = 4;

    private readonly FederatedMethod _method;
    private readonly double[] _p;
    private readonly int _length;
    private readonly int _rowsEach;
    private readonly AlignedBuffer _rows;
    private readonly Client[] _clients;
    private Totals _totals;

    /// <summary>The table at the start of a run, where each client's entry is the padded first model.</summary>
    public LatestModels(FederatedMethod method, IReadOnlyList<double> importance, ReadOnlySpan<double> x)
    {
        (_method, _p) = (method, [.. importance]);
        (_length, _rowsEach) = (x.Length, VectorsEach(method.Term is not null));
        _rows = new((_p.Length + 1L) * _rowsEach * _length);
        _clients = [.. _p.Select(p => new Client { Weight = p })];
        for (int i = 0; i < _p.Length; i++)
            x.CopyTo(Row(i, Y));
        BeginAt(x);
    }

    /// <summary>How many numbers the table holds.</summary>
    public long Numbers => _rows.Length;

    /// <summary>Whether the model stands still, see <see cref="Refill"/>.</summary>
    public bool IsRefilling => _totals.IsRefilling;

    /// <summary>The row of z′. Without a penalty, it is the row of x′.</summary>
    private int HandedZ => _rowsEach - 1;

    private Span<double> Z => Row(_p.Length, HandedZ);

    /// <summary>The vectors that the table holds for each client, and once more for the server.</summary>
    public static int VectorsEach(bool hasTerm) => hasTerm ? 6 : 5;

    /// <summary>The model that a client was handed last, padded.</summary>
    public ReadOnlySpan<double> HandedTo(int client) => Row(client, HandedX);

    /// <summary>Whether a client is present, but does not count until its next update.</summary>
    public bool LacksEntry(int client) => !_clients[client].IsAbsent && _clients[client].Weight < _p[client];

    /// <summary>Whether a client has done its part of a refill, so that another local round would only repeat it.</summary>
    public bool IsWaiting(int client) => IsRefilling && _clients[client].Weight > 0;

    /// <summary>Remembers that a client begins a local round at the server's present model.</summary>
    public void HandOut(int client, ReadOnlySpan<double> x)
    {
        Z.CopyTo(Row(client, HandedZ));
        if (HandedZ != HandedX)
            x.CopyTo(Row(client, HandedX));
        if (_totals.Weight > 0)
            WriteMean(β: 0, Row(client, HandedY));
        else
            Z.CopyTo(Row(client, HandedY));
        _clients[client].HandedAt = _totals.Updates;
    }

    /// <summary>Replaces a client's entry by the end of its local round, whose step sizes add up to <paramref name="stride"/>.</summary>
    public void Replace(int client, ReadOnlySpan<double> δ, double stride)
    {
        ref Client entry = ref _clients[client];
        if (entry.IsAbsent)
            return;
        ReplaceRows(client, δ);
        _totals.Stride += _p[client] * stride - entry.Weight * entry.Stride;
        _totals.Weight += _p[client] - entry.Weight;
        (entry.Weight, entry.Stride, entry.BornAt) = (_p[client], stride, entry.HandedAt);
        _totals.Updates++;
        if (_totals.Updates % ((long)UpdatesPerRecount * _p.Length) == 0)
            Recount();
        if (_totals.Updates % ((_p.Length + AgesPerUpdate - 1) / AgesPerUpdate) == 0)
            _totals.Freshness = Freshness();
    }

    /// <summary>Writes the model that follows from the entries. The model stays as it is while the table is refilled.</summary>
    public void WriteModel(Span<double> x)
    {
        if (_totals.Weight == 0 || (_totals.IsRefilling && !TryEndRefill()))
            return;
        bool goesUphill = Vectors.Dot(Sum(V), Sum(D)) < 0;
        WriteMean(goesUphill ? 0 : _method.Momentum * _totals.Freshness, Z);
        Z.CopyTo(x);
        _method.Term?.Prox(x, _method.ServerRate * Math.Max(0, _totals.Stride) / _totals.Weight);
    }

    /// <summary>Removes the entries of absent clients. A client that returns counts again from its next update on.</summary>
    public void KeepOnly(ReadOnlySpan<bool> isPresent)
    {
        for (int i = 0; i < _p.Length; i++)
        {
            _clients[i].IsAbsent = !isPresent[i];
            if (!isPresent[i])
                Remove(i);
        }
        Recount();
        if (IsRefilling && _totals.Weight > 0)
            TryEndRefill();
    }

    /// <summary>
    /// Empties the table, for a server that has taken over only the model. The model then stands still until every present client
    /// has answered once: the mean of some clients would pull it away from where it had settled.
    /// </summary>
    public void Refill(ReadOnlySpan<double> x)
    {
        for (int i = 0; i < _p.Length; i++)
            Remove(i);
        _totals.IsRefilling = true;
        BeginAt(x);
    }

    public void Save(BinaryWriter to)
    {
        to.Write(MemoryMarshal.AsBytes(new Span<Totals>(ref _totals)));
        to.Write(MemoryMarshal.AsBytes(_clients.AsSpan()));
        for (long at = 0; at < Numbers; at += _length)
            to.Write(MemoryMarshal.AsBytes(_rows.Slice(at, _length)));
    }

    public void Load(BinaryReader from)
    {
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(new Span<Totals>(ref _totals)));
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_clients.AsSpan()));
        for (long at = 0; at < Numbers; at += _length)
            from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(_rows.Slice(at, _length)));
    }

    public void Dispose() => _rows.Dispose();

    private Span<double> Row(int client, int row) => _rows.Slice(((long)client * _rowsEach + row) * _length, _length);

    private Span<double> Sum(int row) => Row(_p.Length, row);

    private void BeginAt(ReadOnlySpan<double> x)
    {
        x.CopyTo(Z);
        Recount();
        for (int i = 0; i < _p.Length; i++)
            HandOut(i, x);
    }

    private void Remove(int client)
    {
        _clients[client].Weight = 0;
        for (int row = Y; row <= D; row++)
            Row(client, row).Clear();
    }

    /// <summary>Once all present clients have an entry, the training goes on from their mean, with V = D = 0.</summary>
    private bool TryEndRefill()
    {
        for (int i = 0; i < _p.Length; i++)
            if (LacksEntry(i))
                return false;
        WriteMean(β: 0, Z);
        for (int i = 0; i < _p.Length; i++)
        {
            Z.CopyTo(Row(i, HandedY));
            if (HandedZ != HandedX)
                Z.CopyTo(Row(i, HandedZ));
            if (_clients[i].Weight == 0)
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
        foreach (Client client in _clients)
        {
            _totals.Weight += client.Weight;
            _totals.Stride += client.Weight * client.Stride;
        }
        for (int row = Y; row <= D; row++)
        {
            Sum(row).Clear();
            for (int i = 0; i < _p.Length; i++)
                Vectors.Add(_clients[i].Weight, Row(i, row), Sum(row));
        }
    }

    /// <summary>Σ pᵢ min(aᵢ, 1.5A)/A, where the age aᵢ counts the updates since the model behind yᵢ was handed out.</summary>
    private double Freshness()
    {
        double ages = 0;
        foreach (ref Client client in _clients.AsSpan())
            ages += client.Weight * (_totals.Updates - client.BornAt);
        double cap = AgeCap * ages / _totals.Weight;
        double capped = 0;
        foreach (ref Client client in _clients.AsSpan())
            capped += client.Weight * Math.Min(_totals.Updates - client.BornAt, cap);
        return ages > 0 ? capped / ages : 0;
    }

    /// <summary>Writes Y + βV.</summary>
    private void WriteMean(double β, Span<double> to)
    {
        Vectors.Combine(Sum(Y), β, Sum(V), to);
        Vectors.Scale(1 / _totals.Weight, to);
    }

    private void ReplaceRows(int client, ReadOnlySpan<double> δ)
    {
        Exchange(client, Y, Row(client, HandedX), _method.ServerRate, δ);
        Exchange(client, V, Row(client, Y), -1, Row(client, HandedY));
        Exchange(client, D, Row(client, Y), -1, Row(client, HandedZ));
    }

    /// <summary>Sets a row of an entry to u + a·w, and moves the sum of such rows by its change.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Exchange(int client, int row, ReadOnlySpan<double> u, double a, ReadOnlySpan<double> w)
    {
        ReadOnlySpan<Vector512<double>> first = Vectors.Of(u);
        ReadOnlySpan<Vector512<double>> second = Vectors.Of(w);
        Span<Vector512<double>> entry = Vectors.Of(Row(client, row));
        Span<Vector512<double>> sum = Vectors.Of(Sum(row));
        Vector512<double> factor = Vector512.Create(a);
        Vector512<double> p = Vector512.Create(_p[client]);
        for (int k = 0; k < entry.Length; k++)
        {
            Vector512<double> next = Vector512.FusedMultiplyAdd(factor, second[k], first[k]);
            sum[k] = Vector512.FusedMultiplyAdd(p, next - entry[k], sum[k]);
            entry[k] = next;
        }
    }

    /// <summary>The numbers of a client beside its rows. Checkpoints hold these bytes.</summary>
    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private struct Client
    {
        /// <summary>pᵢ; 0 while the client has no entry, whose rows are then zero.</summary>
        public double Weight;

        /// <summary>The sum of the step sizes behind its entry.</summary>
        public double Stride;

        /// <summary>The count of updates when it got the model behind its entry.</summary>
        public long BornAt;

        /// <summary>The count of updates when it got its last model.</summary>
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
