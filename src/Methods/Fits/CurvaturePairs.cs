namespace Gossip.Methods.Fits;

/// <summary>The last steps s and changes y of the gradient, which stand for an inverse Hessian (Nocedal, 1980).</summary>
internal sealed class CurvaturePairs(int dimension, int memory)
{
    /// <summary>A smaller relative change of the slope is rounding, as where Huber's loss is flat. It would give a huge step.</summary>
    private const double LeastChange = 1e-10;

    private readonly List<(double[] S, double[] Y, double Product)> _pairs = [];
    private readonly double[] _room = new double[dimension];

    public int Count => _pairs.Count;

    /// <summary>Whether the last step has shown a curvature, and was kept.</summary>
    public bool HasLast { get; private set; }

    /// <summary>Keeps the pair of two points and their gradients, unless it shows no curvature.</summary>
    /// <param name="from">The earlier point.</param>
    /// <param name="to">The later point.</param>
    /// <param name="before">The earlier gradient.</param>
    /// <param name="after">The later gradient.</param>
    /// <param name="ofMovingOnly">Whether coordinates that rested are left out, so that the pair belongs to the Hessian of the others.</param>
    public void Add(double[] from, double[] to, ReadOnlySpan<double> before, ReadOnlySpan<double> after, bool ofMovingOnly)
    {
        (double[] s, double[] y, _) = _pairs.Count == memory ? _pairs[0] : (new double[dimension], new double[dimension], 0);
        if (_pairs.Count == memory)
            _pairs.RemoveAt(0);
        to.CopyTo(s, 0);
        FitVectors.Add(-1, from, s);
        after.CopyTo(y);
        FitVectors.Add(-1, before, y);
        for (int k = 0; ofMovingOnly && k < dimension; k++)
            y[k] = s[k] == 0 ? 0 : y[k];
        double product = FitVectors.Dot(s, y);
        HasLast = product > LeastChange * Math.Abs(FitVectors.Dot(before, s));
        if (HasLast)
            _pairs.Add((s, y, product));
    }

    public void Clear()
    {
        _pairs.Clear();
        HasLast = false;
    }

    /// <summary>q ← H⁻¹q by the two-loop recursion. It starts from the preconditioner, scaled to suit the last pair.</summary>
    public void Solve(double[] q, Preconditioner preconditioner)
    {
        double[] α = new double[_pairs.Count];
        for (int i = _pairs.Count - 1; i >= 0; i--)
        {
            α[i] = FitVectors.Dot(_pairs[i].S, q) / _pairs[i].Product;
            FitVectors.Add(-α[i], _pairs[i].Y, q);
        }
        preconditioner.Solve(ScaleOf(preconditioner), q, q);
        for (int i = 0; i < _pairs.Count; i++)
            FitVectors.Add(α[i] - FitVectors.Dot(_pairs[i].Y, q) / _pairs[i].Product, _pairs[i].S, q);
    }

    private double ScaleOf(Preconditioner preconditioner)
    {
        if (_pairs is not [.., var last])
            return 1;
        preconditioner.Solve(1, last.Y, _room);
        return last.Product / FitVectors.Dot(last.Y, _room);
    }
}
