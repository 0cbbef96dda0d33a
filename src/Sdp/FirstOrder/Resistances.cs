using Gossip.Core;
using Gossip.Sdp.Algebra;
using Gossip.Topology;

namespace Gossip.Sdp.FirstOrder;

/// <summary>
/// The effective resistances R_e = eᵀΛ⁺e of all edges and their derivatives along any direction, by elimination
/// (Λ = LDLᵀ) and the backward recurrence that needs the filled entries only (Takahashi, Fagan and Chin, 1973). With
/// p_i = w_ki/d_k and s_j = Σ p_i R_ij over the rows of column k: R_kj = 1/d_k + s_j − ½ Σ p_i s_i.
/// </summary>
internal sealed unsafe class Resistances
{
    private readonly Shape _shape;
    private readonly double[] _w, _p, _d, _r, _dw, _dp, _dd, _dr, _mass, _diagonal;
    private readonly int[] _at, _chain, _waiting, _slot;
    private readonly double[] _column, _s, _ds;
    private readonly Dense _tail, _green, _change, _product;

    public Resistances(Graph graph)
    {
        _shape = new(graph);
        (int n, int entries, int sparse, int t) = (graph.Nodes, _shape.Rows.Length, _shape.Tail, graph.Nodes - _shape.Tail);
        (_w, _p, _r, _dw, _dp, _dr) = (new double[entries], new double[entries], new double[entries], new double[entries], new double[entries], new double[entries]);
        (_d, _dd, _mass, _diagonal) = (new double[sparse], new double[sparse], new double[n], new double[n]);
        (_at, _chain, _waiting, _slot) = (new int[sparse], new int[sparse], new int[sparse], new int[n]);
        (_column, _s, _ds) = (new double[n], new double[n], new double[n]);
        (_tail, _green, _change, _product) = (new(t, t), new(t, t), new(t, t), new(t, t));
        Work = 4.0 * t * t * t;
        for (int k = 0; k < sparse; k++) Work += 12.0 * (_shape.First[k + 1] - _shape.First[k]) * (_shape.First[k + 1] - _shape.First[k]);
    }

    /// <summary>Roughly how many operations R_e and their derivatives take.</summary>
    public double Work { get; }

    /// <summary>Eliminates Λ of these rates and fills in R_e; false where the rates do not connect the graph.</summary>
    public bool Of(ReadOnlySpan<double> rates, Span<double> resistances)
    {
        Scatter(rates, _w, _tail);
        Eliminate();
        if (!FactorTail()) return false;
        Backward();
        Gather(_r, _green, resistances);
        return true;
    }

    /// <summary>
    /// dR_e/dt at t = 0 of the last rates plus t times <paramref name="direction"/>: −Σ_f v_f (eᵀΛ⁺f)². With
    /// <paramref name="masses"/> of Λ + t(direction + Π): −|Λ⁺e|² is added, and Tr Λ⁺ is returned (otherwise NaN).
    /// </summary>
    public double Slope(ReadOnlySpan<double> direction, bool masses, Span<double> slopes)
    {
        Scatter(direction, _dw, _change);
        Array.Fill(_mass, masses ? 1 : 0);
        EliminateDirection(masses);
        DirectTail(masses);
        double trace = masses ? TailDiagonal() : double.NaN;
        BackwardDirection(masses, ref trace);
        Gather(_dr, _product, slopes);
        return trace;
    }

    /// <summary>X ← Λ⁺X for X (n × r), a row a node.</summary>
    public void Solve(Dense x)
    {
        int n = _shape.Nodes, tail = _shape.Tail, width = x.Columns;
        Dense y = new(n, width), bottom = new(n - tail, width);
        for (int k = 0; k < n; k++) x.Row(_shape.Order[k]).CopyTo(y.Row(k));
        for (int k = 0; k < tail; k++)
            for (int e = _shape.First[k]; e < _shape.First[k + 1]; e++) DenseKernels.AddScaled(_p[e], y.RowAt(k), y.RowAt(_shape.Rows[e]), width);
        MatrixMultiply.Add(1, _green.All, y.All.Part(tail, 0, n - tail, width), bottom.All);
        for (int k = tail; k < n; k++) bottom.Row(k - tail).CopyTo(y.Row(k));
        for (int k = tail - 1; k >= 0; k--)
        {
            double* row = y.RowAt(k);
            for (int c = 0; c < width; c++) row[c] /= _d[k];
            for (int e = _shape.First[k]; e < _shape.First[k + 1]; e++) DenseKernels.AddScaled(_p[e], y.RowAt(_shape.Rows[e]), row, width);
        }
        double[] mean = new double[width];
        for (int k = 0; k < n; k++) DenseKernels.AddScaled(1.0 / n, y.Row(k), mean);
        for (int k = 0; k < n; k++)
        {
            y.Row(k).CopyTo(x.Row(_shape.Order[k]));
            DenseKernels.AddScaled(-1, mean, x.Row(_shape.Order[k]));
        }
    }

    private void Scatter(ReadOnlySpan<double> rates, double[] entries, Dense tail)
    {
        Array.Clear(entries);
        tail.Clear();
        for (int e = 0; e < rates.Length; e++)
        {
            if (_shape.Slot[e] >= 0) entries[_shape.Slot[e]] = rates[e];
            else tail[_shape.Ends[e].Low - _shape.Tail, _shape.Ends[e].High - _shape.Tail] = rates[e];
        }
    }

    private void Gather(double[] entries, Dense green, Span<double> forms)
    {
        for (int e = 0; e < forms.Length; e++)
        {
            (int i, int j) = (_shape.Ends[e].Low - _shape.Tail, _shape.Ends[e].High - _shape.Tail);
            forms[e] = _shape.Slot[e] >= 0 ? entries[_shape.Slot[e]] : green[i, i] + green[j, j] - 2 * green[i, j];
        }
    }

    /// <summary>Star to mesh: eliminating k adds w_ki p_j to w_ij.</summary>
    private void Eliminate()
    {
        int[] first = _shape.First, rows = _shape.Rows;
        Array.Fill(_waiting, -1);
        for (int k = 0; k < _shape.Tail; k++)
        {
            for (int j = _waiting[k], next; j >= 0; j = next)
            {
                next = _chain[j];
                double share = _p[_at[j]];
                for (int e = ++_at[j]; e < first[j + 1]; e++) _column[rows[e]] += share * _w[e];
                Wait(j);
            }
            double d = 0;
            for (int e = first[k]; e < first[k + 1]; e++)
            {
                d += _w[e] += _column[rows[e]];
                _column[rows[e]] = 0;
            }
            _d[k] = d;
            for (int e = first[k]; e < first[k + 1]; e++) _p[e] = _w[e] / d;
            _at[k] = first[k];
            Wait(k);
        }
        for (int j = 0; j < _shape.Tail; j++)
            for (int e = _at[j]; e < first[j + 1]; e++)
            {
                double* row = _tail.RowAt(rows[e] - _shape.Tail) - _shape.Tail;
                for (int f = e + 1; f < first[j + 1]; f++) row[rows[f]] += _p[e] * _w[f];
            }
    }

    private void Wait(int j)
    {
        if (_at[j] == _shape.First[j + 1] || _shape.Rows[_at[j]] >= _shape.Tail) return;
        int k = _shape.Rows[_at[j]];
        (_chain[j], _waiting[k]) = (_waiting[k], j);
    }

    /// <summary>The derivative of <see cref="Eliminate"/>; a node's mass is a conductance t to a floating node, shared out like the rest.</summary>
    private void EliminateDirection(bool masses)
    {
        int[] first = _shape.First, rows = _shape.Rows;
        Array.Fill(_waiting, -1);
        for (int k = 0; k < _shape.Tail; k++)
        {
            for (int j = _waiting[k], next; j >= 0; j = next)
            {
                next = _chain[j];
                (double share, double change) = (_p[_at[j]], _dp[_at[j]]);
                for (int e = ++_at[j]; e < first[j + 1]; e++) _column[rows[e]] += share * _dw[e] + change * _w[e];
                Wait(j);
            }
            double dd = _mass[k];
            for (int e = first[k]; e < first[k + 1]; e++)
            {
                dd += _dw[e] += _column[rows[e]];
                _column[rows[e]] = 0;
            }
            _dd[k] = dd;
            for (int e = first[k]; e < first[k + 1]; e++)
            {
                _dp[e] = (_dw[e] - _p[e] * dd) / _d[k];
                if (masses) _mass[rows[e]] += _p[e] * _mass[k];
            }
            _at[k] = first[k];
            Wait(k);
        }
        for (int j = 0; j < _shape.Tail; j++)
            for (int e = _at[j]; e < first[j + 1]; e++)
            {
                double* row = _change.RowAt(rows[e] - _shape.Tail) - _shape.Tail;
                for (int f = e + 1; f < first[j + 1]; f++) row[rows[f]] += _p[e] * _dw[f] + _dp[e] * _w[f];
            }
    }

    /// <summary>Weights above the diagonal → Laplacian.</summary>
    private static void Complete(Dense m)
    {
        int t = m.Rows;
        double[] degree = new double[t];
        for (int i = 0; i < t; i++)
            for (int j = i + 1; j < t; j++)
            {
                double w = m[i, j];
                degree[i] += w;
                degree[j] += w;
                m[i, j] = -w;
            }
        for (int i = 0; i < t; i++)
        {
            for (int j = i + 1; j < t; j++) m[j, i] = m[i, j];
            m[i, i] = degree[i];
        }
    }

    /// <summary>The inverse with the last node grounded, bordered by zeros.</summary>
    private bool FactorTail()
    {
        int t = _tail.Rows;
        Complete(_tail);
        Dense factor = new(t - 1, t - 1), inverse = new(t - 1, t - 1);
        for (int i = 0; i < t - 1; i++) _tail.Row(i)[..(t - 1)].CopyTo(factor.Row(i));
        if (!Cholesky.Factor(factor)) return false;
        Cholesky.Invert(factor, inverse);
        GC.KeepAlive(factor);
        for (int i = 0; i < t - 1; i++) inverse.Row(i).CopyTo(_green.Row(i));
        return true;
    }

    private void DirectTail(bool masses)
    {
        int t = _tail.Rows;
        Complete(_change);
        if (masses)
            for (int i = 0; i < t; i++)
            {
                for (int j = 0; j < t; j++) _change[i, j] -= _mass[_shape.Tail + i] * _mass[_shape.Tail + j] / _shape.Nodes;
                _change[i, i] += _mass[_shape.Tail + i];
            }
        Dense half = new(t, t);
        MatrixMultiply.Add(1, _change.All, _green.All, half.All);
        _product.Clear();
        MatrixMultiply.Add(-1, _green.All, half.All, _product.All, lower: true);
        _product.MirrorLower();
        GC.KeepAlive(half);
    }

    /// <summary>(Λ⁺)_jj of the tail's nodes and their sum.</summary>
    private double TailDiagonal()
    {
        (int n, int t) = (_shape.Nodes, _tail.Rows);
        double[] m = _mass[_shape.Tail..], gm = new double[t];
        double sigma = 0, trace = 0;
        for (int k = 0; k < _shape.Tail; k++) sigma += _mass[k] * _mass[k] / _d[k];
        for (int i = 0; i < t; i++) gm[i] = Reals.Dot(_green.Row(i), m) / n;
        double constant = sigma / n / n + Reals.Dot(gm, m) / n;
        for (int i = 0; i < t; i++) trace += _diagonal[_shape.Tail + i] = constant + _green[i, i] - 2 * gm[i];
        return trace;
    }

    private void Backward()
    {
        (int tail, int[] first, int[] rows) = (_shape.Tail, _shape.First, _shape.Rows);
        Array.Fill(_slot, -1);
        for (int k = tail - 1; k >= 0; k--)
        {
            (int from, int to) = (first[k], first[k + 1]);
            for (int a = from; a < to; a++) (_slot[rows[a]], _s[a - from]) = (a, 0);
            for (int a = from; a < to; a++)
            {
                int i = rows[a];
                if (i < tail)
                {
                    for (int e = first[i]; e < first[i + 1]; e++)
                        if (_slot[rows[e]] is int b and >= 0)
                        {
                            _s[a - from] += _p[b] * _r[e];
                            _s[b - from] += _p[a] * _r[e];
                        }
                    continue;
                }
                double* row = _green.RowAt(i - tail) - tail;
                double own = row[i], sum = 0;
                for (int b = a + 1; b < to; b++)
                {
                    int j = rows[b];
                    double between = own + _green.P[(nint)(j - tail) * (_green.Stride + 1)] - 2 * row[j];
                    sum += _p[b] * between;
                    _s[b - from] += _p[a] * between;
                }
                _s[a - from] += sum;
            }
            double shift = 0;
            for (int a = from; a < to; a++) shift += _p[a] * _s[a - from];
            shift = 1 / _d[k] - shift / 2;
            for (int a = from; a < to; a++)
            {
                _r[a] = _s[a - from] + shift;
                _slot[rows[a]] = -1;
            }
        }
    }

    /// <summary>
    /// The derivative of <see cref="Backward"/>. The floating node's share is p₀ = t m_k/d_k and its resistance to j is
    /// 1/(nt) + (Λ⁺)_jj + O(t), which leaves the terms in μ = m_k/d_k.
    /// </summary>
    private void BackwardDirection(bool masses, ref double trace)
    {
        (int tail, int[] first, int[] rows) = (_shape.Tail, _shape.First, _shape.Rows);
        for (int k = tail - 1; k >= 0; k--)
        {
            (int from, int to) = (first[k], first[k + 1]);
            for (int a = from; a < to; a++) (_slot[rows[a]], _s[a - from], _ds[a - from]) = (a, 0, 0);
            for (int a = from; a < to; a++)
            {
                int i = rows[a];
                if (i < tail)
                {
                    for (int e = first[i]; e < first[i + 1]; e++)
                        if (_slot[rows[e]] is int b and >= 0) Mix(a, b, from, _r[e], _dr[e]);
                    continue;
                }
                double* row = _green.RowAt(i - tail) - tail, change = _product.RowAt(i - tail) - tail;
                for (int b = a + 1; b < to; b++)
                {
                    int j = rows[b];
                    nint diagonal = (nint)(j - tail) * (_green.Stride + 1);
                    Mix(a, b, from, row[i] + _green.P[diagonal] - 2 * row[j], change[i] + _product.P[diagonal] - 2 * change[j]);
                }
            }
            double q = 0, dq = 0, mu = _mass[k] / _d[k], mean = 0;
            for (int a = from; a < to; a++)
            {
                q += _p[a] * _s[a - from];
                dq += _dp[a] * _s[a - from] + _p[a] * _ds[a - from];
                if (masses) mean += _p[a] * _diagonal[rows[a]];
            }
            double shift = -_dd[k] / (_d[k] * _d[k]) - dq / 2 + mu * mu / _shape.Nodes - mu * mean;
            for (int a = from; a < to; a++)
            {
                _dr[a] = _ds[a - from] + shift + mu * _diagonal[rows[a]];
                _slot[rows[a]] = -1;
            }
            if (masses) trace += _diagonal[k] = 1 / _d[k] + mean - q / 2 - 2 * mu / _shape.Nodes;
        }
    }

    private void Mix(int a, int b, int from, double r, double dr)
    {
        _s[a - from] += _p[b] * r;
        _s[b - from] += _p[a] * r;
        _ds[a - from] += _dp[b] * r + _p[b] * dr;
        _ds[b - from] += _dp[a] * r + _p[a] * dr;
    }
}
