using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Objectives.Kernels;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives;

/// <summary>
/// f(x) = (1/m) Σᵣ (aᵣᵀx − bᵣ)² + (l2/2)|x|², summed over the targets if a row has several. Each target has the Hessian
/// H = 2AᵀA/m + l2·I, whose extreme eigenvalues are μ and L. With at most 2m features, a gradient is Hx − h, with H and h = 2Aᵀb/m formed
/// once. Else it takes two passes over A.
/// </summary>
public sealed unsafe class LeastSquares : LinearObjective, IRegression
{
    private readonly SymmetricForm? _form;

    /// <summary>Rows that stay in their file get their form with the first gradient.</summary>
    private readonly Lazy<SymmetricForm>? _formOfFile;

    /// <summary>h of each target, if there are several. The form holds that of the first.</summary>
    private AlignedMatrix? _linear;

    /// <summary>The least-squares loss of the rows of <paramref name="data"/>, all of its columns being features.</summary>
    public LeastSquares(Table data, double l2 = 0)
        : base(data, new DenseProducts(data), SquareLoss.OfOutputs(data.Outputs), l2)
    {
        if (data.Width > 2 * Rows) return;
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
        int length = PaddedLayout.Check(Dimension, x, gradient);
        fixed (double* from = x, to = gradient)
        {
            if (_form.HasValue && _linear is null) Nullable.GetValueRefOrDefaultRef(in _form).Apply(from, to);
            else Apply(_form ?? _formOfFile!.Value, from, to, length);
        }
        GC.KeepAlive(this);
    }

    double IRegression.Predict(int row, int output, ReadOnlySpan<double> x) => Predict(row, output, x);

    /// <summary>The objective of a table's rows, dense or compressed as they are.</summary>
    internal static LinearObjective Of(Table data, double l2) => data.Sparse is null
        ? new LeastSquares(data, l2)
        : new LinearRegression(data, SquareLoss.OfOutputs(data.Outputs), l2, t => t);

    /// <summary>
    /// Hx_c − h_c, one after another: what one writes beyond its end, the next one writes again. The last ones have no room for that,
    /// and take a detour.
    /// </summary>
    private void Apply(in SymmetricForm form, double* x, double* gradient, int length)
    {
        int p = Products.Width, padded = Padding.Of(p), c = 0;
        for (; c < Outputs && c * p + padded <= length; c++)
            form.Apply(_linear is null ? form.Pointer : _linear.Row(c), x + c * p, gradient + c * p);
        double* room = stackalloc double[c < Outputs ? 2 * padded : 0];
        for (; c < Outputs; c++)
        {
            new Span<double>(x + c * p, p).CopyTo(new(room, p));
            form.Apply(_linear!.Row(c), room, room + padded);
            new Span<double>(room + padded, p).CopyTo(new(gradient + c * p, p));
        }
        new Span<double>(gradient + Dimension, length - Dimension).Clear();
    }

    private SymmetricForm Form()
    {
        DenseProducts rows = (DenseProducts)Products;
        (AlignedMatrix a, double weight) = (rows.A, 2.0 / Rows);
        AlignedMatrix h = rows.KnownGram is { } gram ? Scaled(gram, weight) : Gram.OfColumns(a, [.. Enumerable.Repeat(weight, Rows)]);
        AlignedMatrix linear = new(Outputs, a.Columns, brief: Outputs == 1);
        for (int i = 0; i < a.Columns; i++) h[i][i] += L2;
        for (int r = 0; r < Rows; r++)
            for (int c = 0; c < Outputs; c++)
                Gram.AddScaled(weight * Target(r, c), a.Row(r), linear.Row(c), 0, a.Columns);
        _linear = Outputs > 1 ? linear : null;
        SymmetricForm form = new(h, linear[0]);
        GC.KeepAlive((a, linear));
        return form;
    }

    private static AlignedMatrix Scaled(AlignedMatrix gram, double factor)
    {
        AlignedMatrix scaled = new(gram.Rows, gram.Columns, brief: true);
        for (int i = 0; i < gram.Rows; i++) Gram.AddScaled(factor, gram.Row(i), scaled.Row(i), 0, gram.Columns);
        return scaled;
    }
}
