namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// The answer to a <see cref="SumRequest"/>: sums over rows, each row with its weight w and without any penalty. They stand in one array,
/// so that the answers of members add up entry by entry. A part that was not wanted is empty. Symmetric matrices have their lower
/// triangle, row after row.
/// </summary>
internal sealed class RowTotals
{
    private const int Scalars = 9,
        Moments = 5;

    private readonly int[] _ends;

    /// <summary>Zeros, or the given numbers.</summary>
    public RowTotals(ModelShape shape, Wanted wanted, double[]? numbers = null)
    {
        (int d, int classes) = (shape.Dimension, shape.Classes);
        (Wanted Part, long Length)[] parts =
        [
            (Wanted.Gradient, d),
            (Wanted.Diagonal, d),
            (Wanted.Kronecker, Triangle(shape.Width)),
            (Wanted.Kronecker | Wanted.OutputFactor, Triangle(shape.Outputs)),
            (Wanted.Hessian, Triangle(d)),
            (Wanted.Meat, Triangle(d)),
            (Wanted.Scores, Moments),
            (Wanted.Scores, classes),
            (Wanted.Scores, classes * classes),
            (Wanted.Scores, classes * classes),
            (Wanted.Scores, shape.HasHistogram ? RiskHistogram.Length : 0),
            (Wanted.Meat, shape.HasClusters ? 1 : 0),
            (Wanted.Gradient, shape.Measures),
            (Wanted.Gradient, shape.Measures),
            (Wanted.RowsOfBins, shape.HasHistogram ? RiskHistogram.Length : 0),
        ];
        _ends = new int[parts.Length + 1];
        _ends[0] = Scalars;
        for (int k = 0; k < parts.Length; k++)
            _ends[k + 1] = checked(_ends[k] + (int)((wanted & parts[k].Part) != 0 ? parts[k].Length : 0));
        Numbers = numbers ?? new double[_ends[^1]];
    }

    public double[] Numbers { get; }

    /// <summary>Σ w φ.</summary>
    public ref double Loss => ref Numbers[0];

    /// <summary>Σ w.</summary>
    public ref double Weight => ref Numbers[1];

    /// <summary>The weight of the rows that are classified correctly.</summary>
    public ref double Right => ref Numbers[2];

    public ref double TestLoss => ref Numbers[3];

    public ref double TestWeight => ref Numbers[4];

    public ref double TestRight => ref Numbers[5];

    /// <summary>The number of rows with a weight above 0.</summary>
    public ref double Rows => ref Numbers[6];

    /// <summary>Σ w φ′², for a loss with a dispersion. The scores of binomial and Poisson's losses have Pearson's Σ w φ′²/φ″ here.</summary>
    public ref double SquaredSlopes => ref Numbers[7];

    /// <summary>Σ w φ″.</summary>
    public ref double Curvatures => ref Numbers[8];

    public Span<double> Gradient => Part(0);

    public Span<double> Diagonal => Part(1);

    /// <summary>G = Σ w tr(φ″) aaᵀ.</summary>
    public Span<double> FeatureFactor => Part(2);

    /// <summary>S = Σ w φ″.</summary>
    public Span<double> OutputFactor => Part(3);

    public Span<double> Hessian => Part(4);

    public Span<double> Meat => Part(5);

    /// <summary>The sums of <see cref="GlmFamily.AddMoments"/>.</summary>
    public Span<double> TargetMoments => Part(6);

    /// <summary>The weight of each class.</summary>
    public Span<double> ClassWeights => Part(7);

    /// <summary>The number of rows of each class (down) by the predicted class (across).</summary>
    public Span<double> Confusion => Part(8);

    public Span<double> TestConfusion => Part(9);

    /// <summary>See <see cref="RiskHistogram"/>.</summary>
    public Span<double> Histogram => Part(10);

    /// <summary>The number of clusters, if the <see cref="Meat"/> has any.</summary>
    public Span<double> Clusters => Part(11);

    /// <summary>The sum of each of the <see cref="ModelShape.Measures"/>.</summary>
    public Span<double> Measured => Part(12);

    /// <summary>The number of the objectives in each of those sums.</summary>
    public Span<double> MeasuredWeights => Part(13);

    /// <summary>The number of rows behind each weight of the <see cref="Histogram"/>. It is the last part.</summary>
    public Span<double> RowsOfBins => Part(14);

    /// <summary>Σ wy and Σ wy² of the held-out rows of least squares, in the two moments that its family leaves free.</summary>
    public Span<double> TestMoments => TargetMoments.IsEmpty ? [] : TargetMoments[^2..];

    /// <summary>The least sum of squares that is not 0. All other sums need as many digits after the point as it does.</summary>
    public double LeastSize()
    {
        double[] sizes = [Math.Abs(Loss), Weight, .. Diagonal, .. DiagonalOf(FeatureFactor), .. DiagonalOf(Hessian), .. DiagonalOf(Meat)];
        return sizes.Where(size => size > 0).DefaultIfEmpty(1).Min();
    }

    /// <summary>The entries of a symmetric matrix with so many rows, which is also where the next row would begin.</summary>
    public static long Triangle(int rows) => rows * (rows + 1L) / 2;

    private static List<double> DiagonalOf(ReadOnlySpan<double> triangle)
    {
        List<double> diagonal = [];
        for (int rows = 1; Triangle(rows) <= triangle.Length; rows++)
            diagonal.Add(triangle[(int)Triangle(rows) - 1]);
        return diagonal;
    }

    private Span<double> Part(int part) => Numbers.AsSpan(_ends[part], _ends[part + 1] - _ends[part]);
}
