using Gossip.Core.Kernels;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives.Losses;

/// <summary>
/// A linear loss whose gradients come from a device. All that describes it stays with the objective on the host: μ, L, values,
/// Hessians, and with them the optimum and the bounds. A job has no optimum to find, and takes its measures from <see cref="Device"/>.
/// </summary>
internal sealed class DeviceObjective(IRowHessians host, IGradientsOnDevice device) : IRowHessians, IClippedRows
{
    public IRowHessians Host => host;

    public IGradientsOnDevice Device => device;

    public int Dimension => host.Dimension;

    public int Rows => host.Rows;

    public double L2 => host.L2;

    public double Mu => host.Mu;

    public double L => host.L;

    public bool IsQuadratic => host.IsQuadratic;

    public int RowsAtOnce => int.MaxValue;

    public AlignedMatrix? Features => host.Features;

    public bool IsInFile => host.IsInFile;

    public int Width => host.Width;

    public long NumbersRead => host.NumbersRead;

    public double MaxCurvature => host.MaxCurvature;

    public int Outputs => host.Outputs;

    /// <summary>The objective on a device; the objective itself where there is none.</summary>
    public static IFiniteSum Of(IFiniteSum host, IGradientsOnDevice? device) =>
        device is null ? host : new DeviceObjective((IRowHessians)host, device);

    /// <summary>The objective on a device behind a node's objective; null where its gradients come from the CPU.</summary>
    public static DeviceObjective? Behind(IObjective objective) =>
        (Minibatch.WholeOf(objective) is var whole && whole is WeightedRows weighted ? weighted.Plain : whole) as DeviceObjective;

    /// <summary>The copies of the rows behind a node's objective, on its device and on the host.</summary>
    public static IEnumerable<IFreesRows> CopiesOf(IObjective objective) =>
        new object?[] { Behind(objective)?.Device, WeightedRows.Split(Minibatch.WholeOf(objective)).Plain }.OfType<IFreesRows>();

    /// <summary>Frees these copies.</summary>
    public static void FreeRowsOf(IObjective objective) => KeptParts.None.FreeOthers(CopiesOf(objective));

    /// <summary>The same objective with the host's gradients.</summary>
    public static IObjective OnHost(IObjective objective) =>
        objective switch
        {
            DeviceObjective onDevice => onDevice.Host,
            WeightedRows { Plain: DeviceObjective onDevice } weighted => new WeightedRows(onDevice.Host, weighted.Weight, weighted.Free),
            _ => objective,
        };

    public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient)
    {
        for (int k = 0; k < gradient.Length; k++)
            gradient[k] = L2 * x[k];
        device.AddGradients(x, [], 1.0 / Rows, gradient);
    }

    public void AddRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient)
    {
        if (!rows.IsEmpty)
            device.AddGradients(x, rows, scale, gradient);
    }

    public void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum)
    {
        if (!rows.IsEmpty)
            device.AddGradients(x, rows, 1, sum, new(Clip: clip));
    }

    public double Value(ReadOnlySpan<double> x) => host.Value(x);

    public double Divergence(ReadOnlySpan<double> x, ReadOnlySpan<double> y) => host.Divergence(x, y);

    public void AddHessian(ReadOnlySpan<double> x, double scale, Matrix<double> h) => host.AddHessian(x, scale, h);

    public void AddHessianProduct(ReadOnlySpan<double> x, ReadOnlySpan<double> v, double scale, Span<double> result) =>
        host.AddHessianProduct(x, v, scale, result);

    public double SquareOf(int row) => host.SquareOf(row);

    public void CopyRow(int row, Span<double> to) => host.CopyRow(row, to);

    public void RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors) => host.RowFactors(x, row, factors);
}
