using System.Numerics;
using System.Runtime.CompilerServices;

namespace Gossip.Objectives.Likelihoods;

/// <summary>One pass over some rows, block by block, so that each row is fetched from memory once.</summary>
internal sealed class RowPass(GlmFamily family, ModelShape shape, FitRows rows, SumRequest request, RowTotals totals)
{
    private const int Block = Design.Block;

    private readonly Design _design = rows.Design;
    private readonly int _outputs = shape.Outputs;
    private readonly Expansion _block = new(shape.Outputs);
    private readonly double[] _weights = new double[Block];
    private readonly double[] _pairs = new double[Block];

    /// <summary>Whether the design takes vectors as they are, without padding.</summary>
    private bool IsTight => _design.Stride == shape.Width && Design.Room(_outputs) == _outputs;

    public void Run()
    {
        double[] x = IsTight ? request.X : Padded(request.X);
        Span<double> gradient = IsTight || !request.Wants(Wanted.Gradient) ? totals.Gradient : Padded([]);
        Span<double> diagonal = IsTight || !request.Wants(Wanted.Diagonal) ? totals.Diagonal : Padded([]);
        GramBlocks? factor = request.Wants(Wanted.Kronecker) ? new(_design, 1) : null;
        GramBlocks? hessian = request.Wants(Wanted.Hessian) ? new(_design, _outputs) : null;
        GramBlocks? meat = request.Wants(Wanted.Meat) && rows.Clusters is null ? new(_design, _outputs) : null;
        ScoreProducts? clustered = request.Wants(Wanted.Meat) && meat is null ? new(rows.Clusters, totals) : null;
        for (int first = 0; first < _design.Rows; first += Block)
        {
            _design.Predict(first, _outputs, x, _block.Predictions);
            Load(first);
            family.Expand(_block, _outputs);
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
            for (int at = r; at < _outputs * Block; at += Block)
                _block.Predictions[at] = counts ? _block.Predictions[at] + (rows.Offsets?[first + r] ?? 0) : 0;
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddScalars()
    {
        (double loss, double weight, double right, double count, double slopes, double curvatures) = (0, 0, 0, 0, 0, 0);
        for (int r = 0; r < Block; r++)
        {
            double w = _weights[r];
            loss += w * _block.Values[r];
            weight += w;
            right += w * ShareOf(_block.Chosen[r], r);
            count += w > 0 ? 1 : 0;
            for (int at = r; at < _outputs * Block; at += Block)
            {
                slopes += w * _block.Slopes[at] * _block.Slopes[at];
                curvatures += w * _block.Curvatures[at];
            }
        }
        totals.Loss += loss;
        totals.Weight += weight;
        totals.Right += shape.Classes > 0 ? right : 0;
        totals.Rows += count;
        totals.SquaredSlopes += family.HasDispersion ? slopes : 0;
        totals.Curvatures += family.HasDispersion ? curvatures : 0;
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
                RiskHistogram.Add(_block.Predictions[r], ShareOf(1, r), _weights[r], totals.Histogram);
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
        family.Expand(_block, _outputs);
        for (int at = 0; at < _outputs * Block; at++)
            _block.Slopes[at] += _block.Curvatures[at] * (t[at] - _block.Predictions[at]);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Weigh()
    {
        for (int at = 0; at < _outputs * Block; at++)
        {
            _block.Slopes[at] *= _weights[at % Block];
            _block.Curvatures[at] *= _weights[at % Block];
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
        Span<double> sums = totals.OutputFactor;
        double[] shares = new double[_outputs];
        for (int r = 0; r < Block; r++)
        for (int o = 0, first = 0; o < _outputs; first += ++o)
        {
            shares[o] = _block.Shares[o * Block + r];
            double factor = -_weights[r] * shares[o];
            Span<double> line = sums.Slice(first, o + 1);
            int other = 0;
            for (; other + Vector<double>.Count <= o; other += Vector<double>.Count)
                (new Vector<double>(line[other..]) + new Vector<double>(shares, other) * factor).CopyTo(line[other..]);
            for (; other < o; other++)
                line[other] += factor * shares[other];
            line[o] += _block.Curvatures[o * Block + r];
        }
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

    private double[] Padded(double[] vector)
    {
        double[] padded = new double[Design.Room(_outputs) * _design.Stride];
        for (int o = 0; o * shape.Width < vector.Length; o++)
            Array.Copy(vector, o * shape.Width, padded, o * _design.Stride, shape.Width);
        return padded;
    }

    private void Unpad(Span<double> padded, Span<double> vector)
    {
        for (int o = 0; !IsTight && o * shape.Width < vector.Length; o++)
            padded.Slice(o * _design.Stride, shape.Width).CopyTo(vector[(o * shape.Width)..]);
    }
}
