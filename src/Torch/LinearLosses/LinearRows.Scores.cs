using System.Runtime.InteropServices;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch.LinearLosses;

/// <summary>The measures of a model. Only sums come back, and the host adds those of the stretches in float64.</summary>
internal sealed partial class LinearRows
{
    public bool ScoresForHost => _data.Table.InFile is not null && !HasFailedCheck;

    public RowScore Score(ReadOnlySpan<double> x, double scale = 0, Span<double> gradient = default)
    {
        try
        {
            using HeldRows<Held>.Use use = _held.Keep();
            Held held = Hold();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor model = Model(x);
            torch.Tensor? sum = gradient.IsEmpty ? null : torch.zeros_like(model);
            bool hasClasses = _data.Loss.Labels is Labels.Classes or Labels.Signs;
            double[] means = new double[1 + (hasClasses ? 1 : _data.Outputs)];
            foreach ((int first, int count) in DeviceMemory.Stretches(Rows, NumbersEach))
            {
                using DisposeScope stretch = torch.NewDisposeScope();
                Held some = held.Range(first, count);
                torch.Tensor t = some.A.Predict(model);
                torch.Tensor quality = IsRight(t, some.B) ?? (Response(t) - some.B).square();
                torch.cat([_φ.Value(t, some.B).sum().view(1), quality.sum(dim: 0)]).AddTo(1, means);
                sum?.Add(1, some.A.Combine(_φ.Slope(t, some.B)));
            }
            sum?.AddTo(scale / Rows, gradient);
            means = Array.ConvertAll(means, total => total / Rows);
            return hasClasses ? new(means[0], means[1], []) : new(means[0], double.NaN, means[1..]);
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }
    }

    public double[] Confusion(ReadOnlySpan<double> x)
    {
        try
        {
            using HeldRows<Held>.Use use = _held.Keep();
            Held held = Hold();
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor model = Model(x);
            int classes = Math.Max(2, _data.Outputs);
            double[] counts = new double[classes * classes];
            foreach ((int first, int count) in DeviceMemory.Stretches(Rows, NumbersEach))
            {
                using DisposeScope stretch = torch.NewDisposeScope();
                Held some = held.Range(first, count);
                torch.Tensor t = some.A.Predict(model);
                (torch.Tensor known, torch.Tensor predicted) = held.Classes is { } all
                    ? (some.B, t.argmax(1, keepdim: true).to(Type).eq(all))
                    : (BySign(some.B), BySign(t));
                known.to(Type).t().mm(predicted.to(Type)).AddTo(1, counts);
            }
            return counts;
        }
        catch (ExternalException error) when (DeviceFaults.Of(error, Device) is { } fault)
        {
            throw fault;
        }

        static torch.Tensor BySign(torch.Tensor t) => torch.cat([t.gt(Sums.Zero).logical_not(), t.gt(Sums.Zero)], 1);
    }

    /// <summary>What the predictions of a regression say of its targets.</summary>
    private torch.Tensor Response(torch.Tensor t) => _data.Loss.Response == ResponseFunction.Exponential ? t.exp() : t;
}
