using System.Buffers;
using System.Runtime.CompilerServices;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Losses;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives;

/// <summary>
/// f(x) = (1/m) Σᵣ φ(tᵣ; bᵣ) + (l2/2)|x|², where a row's predictions are t_c = aᵣᵀx_c. For p features, the parameters of output c stand at
/// x[c·p], …, x[c·p + p − 1]. With λ the eigenvalues of AᵀA, μ = min φ″·λmin/m + l2 and L = max φ″·λmax/m + l2.
/// Compressed rows count as λmin = 0.
/// </summary>
public abstract unsafe class LinearObjective : IRowHessians, IPrefetchable, IClippedRows, IRowLosses, IScoredRows, IFreesRows
{
    private const int Block = RowProducts.Block;

    private readonly RowProducts _rows;
    private readonly PredictionLoss _loss;

    /// <summary>A line for each target.</summary>
    private readonly AlignedMatrix _targets;
    private readonly Lazy<(double Least, double Greatest)> _eigenvalues;
    private AlignedMatrix? _knownGram;

    private protected LinearObjective(Table data, RowProducts rows, PredictionLoss loss, double l2)
    {
        (_rows, _loss) = (rows, loss);
        if (Dense is null)
            Capacity.Require(loss.Outputs, rows.Width, data.Source);
        (Dimension, Rows, L2) = (checked(loss.Outputs * rows.Width), rows.Rows, l2);
        _targets = new(loss.Targets, Rows);
        for (int c = 0; c < loss.Targets; c++)
        for (int r = 0; r < Rows; r++)
            _targets[c][r] = data.Targets[r * data.Outputs + c];
        _eigenvalues = new(() => rows.Eigenvalues(needsLeast: loss.MinCurvature > 0));
        if (Outputs == 1 && this is not LeastSquares)
            Dense?.ExpectPasses();
    }

    /// <inheritdoc/>
    public int Dimension { get; }

    /// <inheritdoc/>
    public int Rows { get; }

    /// <summary>The number of a row's predictions.</summary>
    public int Outputs => _loss.Outputs;

    /// <inheritdoc/>
    public double L2 { get; }

    /// <inheritdoc/>
    public double Mu => _loss.MinCurvature == 0 || Dense is null ? L2 : _loss.MinCurvature * _eigenvalues.Value.Least / Rows + L2;

    /// <inheritdoc/>
    public double L => _loss.MaxCurvature * _eigenvalues.Value.Greatest / Rows + L2;

    /// <inheritdoc/>
    public bool IsQuadratic => _loss.MinCurvature == _loss.MaxCurvature;

    /// <summary>The memory that a gradient reads once, so that an engine can fetch it ahead; none if there is no such block.</summary>
    public virtual (nint Address, long Bytes) Data => Dense is { } dense && _loss is not Softmax ? dense.Data : default;

    AlignedMatrix? IRowHessians.Features => Dense?.A;

    int IRowHessians.Width => _rows.Width;

    bool IRowHessians.IsInFile => Dense is { IsInFile: true };

    AlignedMatrix? IRowHessians.KnownGram => Dense?.KnownGram;

    long IRowHessians.NumbersRead => Outputs * _rows.Entries + Dimension;

    double IRowHessians.MaxCurvature => _loss.MaxCurvature;

    internal RowProducts Products => _rows;

    private DenseProducts? Dense => _rows as DenseProducts;

    /// <summary>One of a row's targets.</summary>
    public double Target(int row, int output) => _targets[output][row];

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double Value(ReadOnlySpan<double> x)
    {
        using Predictions t = new(this, x);
        double sum = 0;
        for (int r = 0; r < Rows; r++)
            sum += _loss.Value(t[r], t.TargetsOf(r));
        return sum / Rows + Penalty(x);
    }

    /// <inheritdoc/>
    public void RowLosses(ReadOnlySpan<double> x, Span<double> losses)
    {
        using Predictions t = new(this, x);
        for (int r = 0; r < Rows; r++)
            losses[r] = _loss.Value(t[r], t.TargetsOf(r));
    }

    /// <inheritdoc/>
    public virtual void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (
            double* from = x,
                to = gradient
        )
            PaddedLayout.Scale(L2, from, to, length);
        _rows.AddGradients(_loss, _targets, new(Rows), x, gradient);
    }

    /// <inheritdoc/>
    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        PaddedLayout.Check(Dimension, x, gradient);
        _rows.AddGradients(_loss, _targets, new(rows, scale), x, gradient);
    }

    /// <inheritdoc/>
    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h)
    {
        if (IsQuadratic || Outputs == 1)
        {
            // All outputs have the same block.
            _rows.AddGram(Curvatures(x, 0, scale)[0], scale * L2, h, [.. Enumerable.Range(0, Outputs).Select(c => (c, c))]);
            return;
        }
        for (int other = 0; other < Outputs; other++)
        {
            double[][] weights = Curvatures(x, other, scale);
            for (int c = other; c < Outputs; c++)
                _rows.AddGram(weights[c], ridge: 0, h, c == other ? [(c, c)] : [(c, other), (other, c)]);
        }
        for (int k = 0; k < Dimension; k++)
            h[k, k] += scale * L2;
    }

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result)
    {
        int width = _rows.Width;
        for (int k = 0; k < Dimension; k++)
            result[k] += scale * L2 * v[k];
        if (IsQuadratic && (_knownGram ??= Dense?.KnownGram) is { } gram)
        {
            for (int k = 0; k < Dimension; k++)
                result[k] += scale / Rows * _loss.MaxCurvature * InOrder.Dot(gram[k % width], v[(k - k % width)..]);
            return;
        }
        using Predictions t = new(this, x);
        using Predictions along = new(this, v);
        for (int r = 0; r < Rows; r++)
        {
            Span<double> curved = along[r];
            _loss.MultiplyByCurvature(t[r], t.TargetsOf(r), scale / Rows, curved);
            for (int c = 0; c < curved.Length; c++)
                _rows.AddRow(r, curved[c], result[(c * width)..]);
        }
    }

    /// <inheritdoc/>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y)
    {
        double[] delta = new double[Padding.Of(Dimension)];
        for (int k = 0; k < Dimension; k++)
            delta[k] = x[k] - y[k];
        // The divergence of a quadratic is the same at every point, and the origin costs no products.
        using Predictions t = new(this, IsQuadratic ? [] : y);
        using Predictions step = new(this, delta);
        double sum = 0;
        for (int r = 0; r < Rows; r++)
            sum += _loss.Divergence(t[r], step[r], t.TargetsOf(r));
        return sum / Rows + Penalty(delta);
    }

    double IRowHessians.SquareOf(int row) => _rows.SquareOf(row);

    void IRowHessians.CopyRow(int row, Span<double> to) => _rows.CopyRow(row, to);

    void IRowHessians.RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors)
    {
        Span<double> room = Outputs <= Block ? stackalloc double[3 * Block] : new double[3 * Outputs];
        Span<double> t = room[..Outputs];
        Span<double> root = room.Slice(Outputs, Outputs);
        for (int c = 0; c < Outputs; c++)
            t[c] = Predict(row, c, x);
        factors[..(Outputs * Dimension)].Clear();
        for (int column = 0; column < Outputs; column++)
        {
            t.CopyTo(root);
            _loss.ToRootOfCurvature(root, TargetsOf(row, room[(2 * Outputs)..]), column);
            for (int c = 0; c < Outputs; c++)
                _rows.AddRow(row, root[c], factors[(column * Dimension + c * _rows.Width)..]);
        }
    }

    void IClippedRows.AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum) =>
        _rows.AddRowByRow(_loss, _targets, new(rows, 1), x, clip, sum);

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    RowScore IScoredRows.Score(ReadOnlySpan<double> x, double scale, Span<double> gradient)
    {
        using Predictions predictions = new(this, x);
        bool classifies = this is IClassifier;
        double[] squares = new double[classifies ? 0 : Outputs];
        (double sum, double right) = (0, 0);
        for (int r = 0; r < Rows; r++)
        {
            Span<double> t = predictions[r];
            ReadOnlySpan<double> b = predictions.TargetsOf(r);
            right += classifies && LinearClassifier.Chosen(t) == LinearClassifier.Known(b[0]) ? 1 : 0;
            for (int c = 0; c < squares.Length; c++)
                squares[c] += (t[c] - b[c]) * (t[c] - b[c]) / Rows;
            sum += _loss.Value(t, b);
            if (!gradient.IsEmpty && (r % Block == Block - 1 || r == Rows - 1))
                AddGradients(r - r % Block, predictions.OfBlock, scale / Rows, gradient);
        }
        return new(sum / Rows, classifies ? right / Rows : double.NaN, squares);
    }

    void IFreesRows.FreeRows() => Dense?.Free();

    /// <summary>aᵣᵀx_c.</summary>
    private protected double Predict(int row, int output, ReadOnlySpan<double> x) => _rows.Dot(row, x[(output * _rows.Width)..]);

    /// <summary>(l2/2)|x|².</summary>
    private protected double Penalty(ReadOnlySpan<double> x) => L2 / 2 * InOrder.Dot(x[..Dimension], x);

    /// <summary>Adds the gradients of a block of rows whose predictions are known.</summary>
    private void AddGradients(int first, Span<double> t, double scale, Span<double> gradient)
    {
        int count = Padding.Of(Math.Min(Block, Rows - first));
        fixed (double* lines = t)
            _loss.ToSlopes(new(lines, Block), RowTiles.Lines.Of(_targets, 0).From(0, first), count, scale);
        _rows.AddRows(first, Outputs, t, gradient);
    }

    /// <summary>A column of (scale/m)∇²φ, with an array over the rows for each entry.</summary>
    private double[][] Curvatures(ReadOnlySpan<double> x, int column, double scale)
    {
        if (IsQuadratic)
            return
            [
                [.. Enumerable.Repeat(scale / Rows * _loss.MaxCurvature, Rows)],
            ];
        double[][] entries = [.. Enumerable.Range(0, Outputs).Select(_ => new double[Rows])];
        double[] v = new double[Outputs];
        using Predictions t = new(this, x);
        for (int r = 0; r < Rows; r++)
        {
            Array.Clear(v);
            v[column] = 1;
            _loss.MultiplyByCurvature(t[r], t.TargetsOf(r), scale / Rows, v);
            for (int c = 0; c < v.Length; c++)
                entries[c][r] = v[c];
        }
        return entries;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ReadOnlySpan<double> TargetsOf(int row, Span<double> room)
    {
        for (int c = 0; c < _targets.Rows; c++)
            room[c] = _targets.Row(c)[row];
        return room[.._targets.Rows];
    }

    /// <summary>The predictions of a model for all rows, which are asked for in turn, and found a block at a time.</summary>
    private protected readonly ref struct Predictions
    {
        private readonly LinearObjective _f;
        private readonly ReadOnlySpan<double> _x;
        private readonly double[] _room;
        private readonly Span<double> _row;
        private readonly Span<double> _targets;

        /// <summary>An empty x stands for the origin.</summary>
        public Predictions(LinearObjective f, ReadOnlySpan<double> x)
        {
            _f = f;
            _x = x;
            int length = (f.Outputs + ProductTile.Lines) * Block;
            _room = ArrayPool<double>.Shared.Rent(length + 2 * f.Outputs);
            _row = _room.AsSpan(length, f.Outputs);
            _targets = _room.AsSpan(length + f.Outputs, f.Outputs);
            OfBlock = _room.AsSpan(0, length);
            OfBlock[..(f.Outputs * Block)].Clear();
        }

        /// <summary>The predictions of the block of the last row.</summary>
        public Span<double> OfBlock { get; }

        /// <summary>A copy of the next row's predictions.</summary>
        public Span<double> this[int row]
        {
            [MethodImpl(MethodImplOptions.AggressiveInlining)]
            get
            {
                int place = row % Block;
                if (place == 0 && !_x.IsEmpty)
                    _f._rows.Predict(row, _row.Length, _x, OfBlock);
                for (int c = 0; c < _row.Length; c++)
                    _row[c] = OfBlock[c * Block + place];
                return _row;
            }
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public ReadOnlySpan<double> TargetsOf(int row) => _f.TargetsOf(row, _targets);

        public void Dispose() => ArrayPool<double>.Shared.Return(_room);
    }
}

/// <summary>A linear model of numbers, of which a prediction t says <paramref name="response"/>(t).</summary>
internal sealed class LinearRegression(Table data, PredictionLoss loss, double l2, Func<double, double> response)
    : LinearObjective(data, RowProducts.Of(data), loss, l2),
        IRegression
{
    double IRegression.Predict(int row, int output, ReadOnlySpan<double> x) => response(Predict(row, output, x));
}
