using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Likelihoods;

/// <summary>One pass over some rows, block by block, so that each row is fetched from memory once.</summary>
internal sealed class RowPass(GlmFamily family, ModelShape shape, FitRows rows, SumRequest request, RowTotals totals)
{
    private const int Block = Design.Block;

    /// <summary>The numbers of a line of the outputs' factor that stay in registers while all rows of a block meet them.</summary>
    private const int Stretch = 16;

    private readonly Design _design = rows.Design;
    private readonly int _outputs = shape.Outputs;
    private readonly PredictionLoss _loss = family.LossOf(shape.Outputs);
    private readonly Expansion _block = new(shape.Outputs);
    private readonly double[] _weights = new double[Block];
    private readonly double[] _pairs = new double[Block];
    private readonly double[] _offsets = new double[Block];
    private readonly List<double[]> _rented = [];
    private double[]? _sharesByRow;

    /// <summary>Whether the design takes vectors as they are, without padding.</summary>
    private bool IsTight => _design.Stride == shape.Width && Expansion.RoomFor(_outputs) == _outputs && StepOfFeature == 1;

    private int StepOfFeature => _design.StepsOf(_outputs).OfFeature;

    public void Run()
    {
        Span<double> x = IsTight ? request.X : Padded(request.X);
        Span<double> gradient = IsTight || !request.Wants(Wanted.Gradient) ? totals.Gradient : Padded([]);
        Span<double> diagonal = IsTight || !request.Wants(Wanted.Diagonal) ? totals.Diagonal : Padded([]);
        GramBlocks? factor = request.Wants(Wanted.Kronecker) ? new(_design, 1) : null;
        GramBlocks? hessian = request.Wants(Wanted.Hessian) ? new(_design, _outputs) : null;
        GramBlocks? meat = request.Wants(Wanted.Meat) && rows.Clusters is null ? new(_design, _outputs) : null;
        ScoreProducts? clustered = request.Wants(Wanted.Meat) && meat is null ? new(shape.Dimension, rows.Clusters, totals) : null;
        for (int first = 0; first < _design.Rows; first += Block)
        {
            _design.Predict(first, _outputs, x, _block.Predictions);
            Load(first);
            _loss.Expand(_block);
            AddScalars();
            if (request.Wants(Wanted.Scores))
                AddScores(first);
            if (request.Wants(Wanted.FromTargets))
                ExpandAtTargets();
            Weigh();
            if (!gradient.IsEmpty)
                _design.AddRows(first, _outputs, _block.Slopes, gradient);
            if (!diagonal.IsEmpty)
                _design.AddSquares(first, _outputs, _block.Curvatures, diagonal);
            if (factor is not null)
                AddFeatureFactor(first, factor);
            if (!totals.OutputFactor.IsEmpty)
                AddOutputFactor();
            if (hessian is not null || meat is not null)
                AddMatrices(first, hessian, meat);
            if (clustered is not null)
                AddToClusters(first, clustered);
        }
        Unpad(gradient, totals.Gradient);
        Unpad(diagonal, totals.Diagonal);
        _rented.ForEach(room => ArrayPool<double>.Shared.Return(room));
        factor?.CopyTo(totals.FeatureFactor);
        hessian?.CopyTo(totals.Hessian);
        meat?.CopyTo(totals.Meat);
        clustered?.Close();
    }

    /// <summary>Rows beyond the last, and rows without weight, get harmless numbers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Load(int first)
    {
        (int count, int each) = (_design.CountFrom(first), rows.Targets.Length / _design.Rows);
        for (int r = 0; r < Block; r++)
        {
            _weights[r] = r < count ? rows.Weights?[first + r] ?? 1 : 0;
            bool counts = _weights[r] > 0;
            for (int o = 0; o < each; o++)
                _block.Targets[o * Block + r] = counts ? rows.Targets[(first + r) * each + o] : 0;
            _offsets[r] = counts ? rows.Offsets?[first + r] ?? 0 : 0;
        }
        for (int at = 0; at < _outputs * Block; at += 8)
        {
            Vector512<double> counts = Vector512.GreaterThan(Vector512.Create(_weights, at % Block), Vector512<double>.Zero);
            Vector512<double> t = Vector512.Create(_block.Predictions, at) + Vector512.Create(_offsets, at % Block);
            (t & counts).CopyTo(_block.Predictions, at);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddScalars()
    {
        (double loss, double weight, double right, double count, double slopes, double curvatures) = (0, 0, 0, 0, 0, 0);
        int dispersed = family.HasDispersion ? _outputs * Block : 0;
        for (int r = 0; r < Block; r++)
        {
            double w = _weights[r];
            loss += w * _block.Values[r];
            weight += w;
            right += w * ShareOf(_block.Chosen[r], r);
            count += w > 0 ? 1 : 0;
            for (int at = r; at < dispersed; at += Block)
            {
                slopes += w * _block.Slopes[at] * _block.Slopes[at];
                curvatures += w * _block.Curvatures[at];
            }
        }
        totals.Loss += loss;
        totals.Weight += weight;
        totals.Right += shape.Classes > 0 ? right : 0;
        totals.Rows += count;
        totals.SquaredSlopes += slopes;
        totals.Curvatures += curvatures;
    }

    private void AddScores(int first)
    {
        // The intercept of centred features is the targets' mean, so squares around it lose no digits.
        double origin = family is GaussianFamily && shape.HasIntercept ? request.X[^1] : 0;
        for (int r = 0; r < Block; r++)
        {
            if (_weights[r] == 0)
                continue;
            family.AddMoments(_block.Targets[r] - origin, rows.Offsets?[first + r] ?? 0, _weights[r], totals.TargetMoments);
            if (!family.HasDispersion && _outputs == 1 && _block.Curvatures[r] > 0)
                totals.SquaredSlopes += _weights[r] * _block.Slopes[r] * _block.Slopes[r] / _block.Curvatures[r];
            if (shape.Classes == 0)
                continue;
            if (shape.HasHistogram)
                RiskHistogram.Add(_block.Predictions[r], ShareOf(1, r), _weights[r], totals.Histogram, totals.RowsOfBins);
            for (int c = 0; c < shape.Classes; c++)
                totals.ClassWeights[c] += _weights[r] * ShareOf(c, r);
            totals.Confusion[ClassOf(r) * shape.Classes + _block.Chosen[r]]++;
        }
    }

    /// <summary>Replaces each loss by its parabola at the suggested prediction t₀, whose slope at t is φ′(t₀) + φ″(t₀)(t − t₀).</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void ExpandAtTargets()
    {
        double[] t = [.. _block.Predictions];
        for (int at = 0; at < _outputs * Block; at++)
            _block.Predictions[at] = family.Suggest(_block.Targets[at]);
        _loss.Expand(_block);
        for (int at = 0; at < _outputs * Block; at++)
            _block.Slopes[at] += _block.Curvatures[at] * (t[at] - _block.Predictions[at]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Weigh()
    {
        for (int at = 0; at < _outputs * Block; at += 8)
        {
            Vector512<double> weights = Vector512.Create(_weights, at % Block);
            (Vector512.Create(_block.Slopes, at) * weights).CopyTo(_block.Slopes, at);
            (Vector512.Create(_block.Curvatures, at) * weights).CopyTo(_block.Curvatures, at);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddFeatureFactor(int first, GramBlocks factor)
    {
        Array.Clear(_pairs);
        for (int at = 0; at < _outputs * Block; at++)
            _pairs[at % Block] += _block.Curvatures[at];
        factor.Add(first, 0, 0, _pairs);
    }

    /// <summary>Adds each row's <see cref="Curvature"/> to a triangle, a line at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddOutputFactor()
    {
        int stride = _outputs + Stretch;
        double[] shares = _sharesByRow ??= new double[Block * stride];
        for (int o = 0; o < _outputs; o++)
        for (int r = 0; r < Block; r++)
            shares[r * stride + o] = _block.Shares[o * Block + r];
        Span<double> sums = totals.OutputFactor;
        for (int o = 0, first = 0; o < _outputs; first += ++o)
        {
            for (int r = 0; r < Block; r++)
            {
                _pairs[r] = -_weights[r] * _block.Shares[o * Block + r];
                sums[first + o] += _block.Curvatures[o * Block + r];
            }
            for (int other = 0; other < o; other += Stretch)
                AddShares(shares.AsSpan(other), stride, sums.Slice(first + other, Math.Min(Stretch, o - other)));
        }
    }

    /// <summary>Adds the shares of each row, times its number in <see cref="_pairs"/>, to a stretch of a line.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddShares(ReadOnlySpan<double> shares, int stride, Span<double> line)
    {
        Span<double> room = stackalloc double[Stretch];
        line.CopyTo(room);
        Vector512<double> left = Vector512.Create<double>(room);
        Vector512<double> right = Vector512.Create<double>(room[8..]);
        for (int r = 0; r < Block; r++)
        {
            ReadOnlySpan<double> row = shares.Slice(r * stride, Stretch);
            left += Vector512.Create(row) * _pairs[r];
            right += Vector512.Create(row[8..]) * _pairs[r];
        }
        left.CopyTo(room);
        right.CopyTo(room[8..]);
        room[..line.Length].CopyTo(line);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddMatrices(int first, GramBlocks? hessian, GramBlocks? meat)
    {
        for (int o = 0; o < _outputs; o++)
        for (int other = 0; other <= o; other++)
        {
            for (int r = 0; hessian is not null && r < Block; r++)
                _pairs[r] = Curvature(o, other, r);
            hessian?.Add(first, o, other, _pairs);
            for (int r = 0; meat is not null && r < Block; r++)
                _pairs[r] = _block.Slopes[o * Block + r] * _block.Slopes[other * Block + r];
            meat?.Add(first, o, other, _pairs);
        }
    }

    private void AddToClusters(int first, ScoreProducts clusters)
    {
        (double[] a, double[] score) = (new double[shape.Width], new double[shape.Dimension]);
        for (int r = 0; r < Block; r++)
        {
            if (_weights[r] == 0)
                continue;
            _design.CopyRow(first + r, a);
            for (int k = 0; k < score.Length; k++)
                score[k] = _block.Slopes[k / a.Length * Block + r] * a[k % a.Length];
            clusters.AddScore(first + r, score);
        }
    }

    /// <summary>An entry of w φ″.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double Curvature(int o, int other, int r) =>
        o == other ? _block.Curvatures[o * Block + r] : -_weights[r] * _block.Shares[o * Block + r] * _block.Shares[other * Block + r];

    /// <summary>Of two classes, the first has the target −1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private int ClassOf(int r) => Math.Max(0, (int)_block.Targets[r]);

    /// <summary>The share of a row that belongs to a class: 0 or 1, unless the target is a proportion.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private double ShareOf(int c, int r) =>
        _outputs == 1 ? (1 + (2 * c - 1) * _block.Targets[r]) / 2
        : c == ClassOf(r) ? 1
        : 0;

    /// <summary>The copy begins with a line of the cache, since a register that straddles two lines costs twice.</summary>
    private unsafe Span<double> Padded(double[] vector)
    {
        int length = Expansion.RoomFor(_outputs) * _design.Stride;
        _rented.Add(ArrayPool<double>.Shared.Rent(length + 7));
        // Large arrays stay where they are, and for the others a move costs only time.
        int skipped = (int)(-(nint)Unsafe.AsPointer(ref _rented[^1][0]) & 63) / sizeof(double);
        Span<double> padded = _rented[^1].AsSpan(skipped, length);
        padded.Clear();
        if (vector.Length > 0)
            Rearrange(vector, (shape.Width, 1), padded, _design.StepsOf(_outputs));
        return padded;
    }

    private void Unpad(ReadOnlySpan<double> padded, Span<double> vector)
    {
        if (!IsTight && !vector.IsEmpty)
            Rearrange(padded, _design.StepsOf(_outputs), vector, (shape.Width, 1));
    }

    /// <summary>Copies a vector into another order, a stretch of its features at a time, which stays in the cache.</summary>
    private void Rearrange(
        ReadOnlySpan<double> from,
        (int Output, int Feature) fromSteps,
        Span<double> to,
        (int Output, int Feature) toSteps
    )
    {
        for (int first = 0; first < shape.Width; first += Block)
        for (int o = 0; o < _outputs; o++)
        {
            int source = o * fromSteps.Output + first * fromSteps.Feature;
            int target = o * toSteps.Output + first * toSteps.Feature;
            for (int left = Math.Min(Block, shape.Width - first); left > 0; left--, source += fromSteps.Feature, target += toSteps.Feature)
                to[target] = from[source];
        }
    }
}
