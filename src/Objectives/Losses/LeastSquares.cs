using Gossip.Objectives.Kernels;

namespace Gossip.Objectives;

/// <summary>
/// f(x) = (1/m) Σᵣ (aᵣᵀx − bᵣ)² + (l2/2)|x|², Hessian H = 2AᵀA/m + l2·I. μ and L are H's extreme eigenvalues.
/// Where d ≤ 2m the gradient is Hx − h with H and h = 2Aᵀb/m formed once, else two passes over A.
/// </summary>
public sealed unsafe class LeastSquares : LinearModel<SquarePointwise>, IRegression
{
    private readonly SymmetricForm? _form;

    /// <summary>Rows that stay in their file get their form with the first gradient.</summary>
    private readonly Lazy<SymmetricForm>? _formOfFile;

    /// <summary>The least-squares loss of the rows of <paramref name="data"/>, all of its columns being features.</summary>
    public LeastSquares(Table data, double l2 = 0)
        : base(data, l2, byFeatures: false)
    {
        if (Dimension > 2 * Rows) return;
        if (data.InFile is null) _form = Form();
        else _formOfFile = new(Form);
    }

    /// <inheritdoc/>
    public override (nint Address, long Bytes) Data => _form is { } form ? ((nint)form.Pointer, form.Bytes) : base.Data;

    /// <inheritdoc/>
    public override void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        if (!_form.HasValue && _formOfFile is null)
        {
            base.Gradient(x, draw, gradient);
            return;
        }
        PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient)
        {
            if (_form.HasValue) Nullable.GetValueRefOrDefaultRef(in _form).Apply(from, to);
            else _formOfFile!.Value.Apply(from, to);
        }
        GC.KeepAlive(this);
    }

    double IRegression.Target(int row, int output) => Target(row);

    double IRegression.Predict(int row, int output, ReadOnlySpan<double> x) => Predict(row, x);

    private SymmetricForm Form()
    {
        (AlignedMatrix a, double weight) = (A, 2.0 / Rows);
        AlignedMatrix h = KnownGram is { } gram ? Scaled(gram, weight) : Gram.OfColumns(a, [.. Enumerable.Repeat(weight, Rows)]);
        var linear = new double[Dimension];
        for (int i = 0; i < Dimension; i++) h[i][i] += L2;
        for (int r = 0; r < Rows; r++)
            for (int k = 0; k < Dimension; k++)
                linear[k] = Math.FusedMultiplyAdd(weight * Target(r), a.Row(r)[k], linear[k]);
        GC.KeepAlive(a);
        return new(h, linear);
    }

    private static AlignedMatrix Scaled(AlignedMatrix gram, double factor)
    {
        AlignedMatrix scaled = new(gram.Rows, gram.Columns, brief: true);
        for (int i = 0; i < gram.Rows; i++) Gram.AddScaled(factor, gram.Row(i), scaled.Row(i), 0, gram.Columns);
        return scaled;
    }
}
