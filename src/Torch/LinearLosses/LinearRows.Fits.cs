using System.Runtime.InteropServices;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>The sums of <c>newton</c> and <c>lbfgs</c>, as <see cref="RowPass"/> takes them on the CPU.</summary>
internal sealed partial class LinearRows
{
    private const Wanted Matrices = Wanted.Kronecker | Wanted.Hessian | Wanted.Meat;

    public void Sum(GlmFamily family, SumRequest request, RowTotals totals)
    {
        try
        {
            using HeldRows<Held>.Use use = _held.Keep();
            Held held = Hold();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor model = Model(request.X);
            torch.Tensor sums = torch.zeros([totals.Numbers.Length], Type, Device);
            long each = request.Wants(Matrices) ? 2L * Width + _data.Outputs : NumbersEach;
            using (BusyClock.Measure(Device))
            {
                foreach ((int first, int count) in DeviceMemory.Stretches(Rows, each))
                {
                    using DisposeScope stretch = torch.NewDisposeScope();
                    sums.Add(1, torch.cat([.. Parts(family, request, held.Range(first, count), model).Select(part => part.flatten())]));
                }
            }
            sums.Download().CopyTo(totals.Numbers);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    /// <summary>The wanted sums of some rows, in the order of <see cref="RowTotals"/>.</summary>
    private IEnumerable<torch.Tensor> Parts(GlmFamily family, SumRequest request, Held rows, torch.Tensor model)
    {
        (RowBlock a, torch.Tensor b) = (rows.A, rows.B);
        torch.Tensor w = rows.Weights ?? torch.ones([b.shape[0], 1], Type, Device);
        torch.Tensor t = rows.Offsets is null ? a.Predict(model) : a.Predict(model).Plus(rows.Offsets);
        // A row without weight must not overflow.
        t = t.masked_fill(w.eq(Sums.Zero), Sums.Zero);
        (torch.Tensor slopes, torch.Tensor curvatures) = (_φ.Slope(t, b), _φ.Curvature(t, b));
        torch.Tensor zero = torch.zeros([1], Type, Device);

        yield return (w * _φ.Value(t, b)).sum();
        yield return w.sum();
        yield return IsRight(t, b) is { } isRight ? (w * isRight).sum() : zero;
        yield return zero.expand(3);
        yield return w.sign().sum();
        yield return family.HasDispersion ? (w * slopes.square()).sum() : zero;
        yield return family.HasDispersion ? (w * curvatures).sum() : zero;

        if (request.Wants(Wanted.FromTargets))
        {
            torch.Tensor t0 = Suggest(family, b);
            curvatures = _φ.Curvature(t0, b);
            (slopes, t) = (_φ.Slope(t0, b).Plus(curvatures * (t - t0)), t0);
        }
        (slopes, curvatures) = (w * slopes, w * curvatures);
        if (request.Wants(Wanted.Gradient))
            yield return a.Combine(slopes);
        if (request.Wants(Wanted.Diagonal))
            yield return a.Squared().Combine(curvatures);

        torch.Tensor? dense = request.Wants(Matrices) ? a.Dense() : null;
        bool needsShares = _data.Loss.Labels == Labels.Classes && request.Wants(Matrices | Wanted.OutputFactor);
        torch.Tensor? shares = needsShares ? t.softmax(1) : null;
        if (request.Wants(Wanted.Kronecker))
            yield return Triangle(Gram(dense!, curvatures.sum(1, keepdim: true)));
        if (request.Wants(Wanted.Kronecker | Wanted.OutputFactor))
            yield return Triangle(shares is null ? curvatures.sum(dim: 0).diag() : (w * shares).sum(dim: 0).diag() - Gram(shares, w));
        if (request.Wants(Wanted.Hessian))
            yield return Blocks(dense!, (o, e) => o == e ? Of(curvatures, o)
                : shares is null ? null
                : -w * Of(shares, o) * Of(shares, e));
        if (request.Wants(Wanted.Meat))
            yield return Blocks(dense!, (o, e) => Of(slopes, o) * Of(slopes, e));

        static torch.Tensor Of(torch.Tensor byOutput, int output) => byOutput.narrow(1, output, 1);
    }

    /// <summary>The share of each row that is classified correctly, [m, 1]; null for a regression.</summary>
    private torch.Tensor? IsRight(torch.Tensor t, torch.Tensor b) =>
        _data.Loss.Labels switch
        {
            Labels.Classes => b.gather(1, t.argmax(1, keepdim: true)),
            Labels.Signs => LossFormulas.Share(torch.where(t.gt(Sums.Zero), b, -b)),
            _ => null,
        };

    /// <summary>See <see cref="GlmFamily.Suggest"/>. Only Poisson's suggestion is not in proportion to the target.</summary>
    private static torch.Tensor Suggest(GlmFamily family, torch.Tensor b) =>
        family is PoissonFamily ? torch.ones_like(b).Times(0.5).Plus(b).log() : b.Times(family.Suggest(1));

    /// <summary>Σᵣ cᵣ aᵣaᵣᵀ.</summary>
    private static torch.Tensor Gram(torch.Tensor a, torch.Tensor c) => (a * c).t().mm(a);

    /// <summary>The lower triangle of a matrix with a Gram matrix for each pair of outputs. Null weights stand for zeros.</summary>
    private torch.Tensor Blocks(torch.Tensor a, Func<int, int, torch.Tensor?> weights)
    {
        torch.Tensor all = torch.zeros([_data.Outputs * Width, _data.Outputs * Width], Type, Device);
        for (int o = 0; o < _data.Outputs; o++)
        for (int e = 0; e <= o; e++)
        {
            using DisposeScope scope = torch.NewDisposeScope();
            if (weights(o, e) is { } c)
                all.narrow(0, o * Width, Width).narrow(1, e * Width, Width).copy_(Gram(a, c));
        }
        return Triangle(all);
    }

    private static torch.Tensor Triangle(torch.Tensor matrix) =>
        matrix.masked_select(torch.ones_like(matrix, torch.ScalarType.Bool).tril());
}
