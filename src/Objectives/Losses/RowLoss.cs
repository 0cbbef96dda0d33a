namespace Gossip.Objectives.Streams;

/// <summary>What a model x loses on a row: features a and targets y, mostly one. Nothing is allocated.</summary>
public abstract class RowLoss
{
    /// <summary>How many targets a row has.</summary>
    public virtual int Outputs => 1;

    /// <summary>Numbers of the model for rows with so many features.</summary>
    public virtual int DimensionFor(int features) => features;

    /// <summary>The loss of x on a row.</summary>
    public abstract double Value(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y);

    /// <summary>Adds <paramref name="factor"/> times the loss's gradient, and returns the loss.</summary>
    public abstract double AddGradient(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, double factor, Span<double> gradient);

    /// <summary>Writes the second derivatives of the loss by the row's C predictions ⟨a, x_c⟩, C × C: its Hessian has these times aaᵀ as blocks.</summary>
    /// <param name="x">The model.</param>
    /// <param name="a">The features.</param>
    /// <param name="y">The targets.</param>
    /// <param name="to">C² numbers, where C is <see cref="DimensionFor"/> one feature.</param>
    public abstract void Curvature(ReadOnlySpan<double> x, ReadOnlySpan<double> a, ReadOnlySpan<double> y, Span<double> to);

    /// <summary>What x says of one of a row's targets: a number, the probability of 1, or a class.</summary>
    public abstract double Predict(ReadOnlySpan<double> x, ReadOnlySpan<double> a, int output);

    /// <summary>An L for rows with |a|² of at most so much.</summary>
    public abstract double Smoothness(double square);

    /// <summary>A G for a row of these |a| and |y| and models of |x| up to <paramref name="reach"/>.</summary>
    public abstract double GradientBound(double size, double y, double reach);

    /// <summary>An α such that exp(−αf) is concave for rows and models of these sizes.</summary>
    public abstract double ExpConcavity(double size, double largestTarget, double reach);

    /// <summary>Which live targets it takes, to complete "expected …".</summary>
    public virtual string Targets => "a number";

    /// <summary>A live target as the loss wants it; null where it is none.</summary>
    public abstract double? Target(double given);

    /// <summary>⟨x, a⟩.</summary>
    protected static double Dot(ReadOnlySpan<double> x, ReadOnlySpan<double> a) => Core.InOrder.Dot(a, x);

    /// <summary>Adds a multiple of <paramref name="a"/>.</summary>
    public static void Add(double factor, ReadOnlySpan<double> a, Span<double> to)
    {
        for (int k = 0; k < a.Length; k++) to[k] += factor * a[k];
    }
}
