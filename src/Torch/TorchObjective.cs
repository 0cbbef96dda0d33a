using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Objectives;
using Gossip.Torch.Devices;
using TorchSharp;

namespace Gossip.Torch;

/// <summary>The cross-entropy of the model's scores for each row, and its label.</summary>
internal sealed class TorchObjective(Network network, Table data, double l2, torch.Device device) : TorchRows(network, data, Labels(data), l2, device), IMovableRows, ILayered
{
    private InputMove? _move;

    /// <inheritdoc/>
    public int Classes => Network.Classes;

    /// <inheritdoc/>
    public IReadOnlyList<Layer> Layers => field ??= DenseLayers.Of(Network);

    /// <inheritdoc/>
    public IEnumerable<IReadOnlyList<LayerView>> Pass(double[] x, bool withGradients) =>
        Layers.Count > 0 ? Parts(x, (replica, rows) => DenseLayers.See(replica, rows, withGradients)) : throw new InvalidOperationException("this network does not show its layers");

    /// <inheritdoc/>
    public double Accuracy(ReadOnlySpan<double> x) => Measure(x).Accuracy;

    /// <inheritdoc/>
    public IEnumerable<(int Known, int Predicted)> Classify(ReadOnlySpan<double> x)
    {
        List<(int, int)> found = [];
        Look(x, (scores, labels) => found.AddRange(Numbers(labels).Zip(Numbers(scores.argmax(1)), (known, predicted) => ((int)known, (int)predicted))));
        return found;

        static long[] Numbers(torch.Tensor classes) => MemoryMarshal.Cast<byte, long>(classes.cpu().bytes).ToArray();
    }

    /// <summary>The scores of the classes for each row.</summary>
    public double[][] Scores(ReadOnlySpan<double> x)
    {
        List<double[]> found = [];
        Look(x, (scores, _) => found.AddRange(scores.Download().ToArray().Chunk(Classes)));
        return [.. found];
    }

    /// <inheritdoc/>
    public (double Value, double Accuracy) Measure(ReadOnlySpan<double> x)
    {
        double sum = 0;
        long right = 0;
        Look(x, (scores, labels) =>
        {
            sum += Sum(scores, labels).Download()[0];
            right += scores.argmax(1).eq(labels).sum().item<long>();
        });
        return (IsMoved ? Value(x) : sum / Rows + Penalty(x), (double)right / Rows);
    }

    /// <inheritdoc/>
    public IMovableRows Moved(InputMove move, string name, bool trains)
    {
        TorchObjective moved = (TorchObjective)MemberwiseClone();
        (moved._move, moved.IsMoved) = (move, trains);
        moved.ContentHash = Convert.ToHexStringLower(SHA256.HashData(System.Text.Encoding.UTF8.GetBytes(ContentHash + name)));
        return moved;
    }

    /// <inheritdoc/>
    public double PerturbedAccuracy(ReadOnlySpan<double> x)
    {
        if (_move is null) return double.NaN;
        long right = 0;
        Look(x, (scores, labels) => right += scores.argmax(1).eq(labels).sum().item<long>(), moves: true);
        return (double)right / Rows;
    }

    /// <inheritdoc/>
    internal override torch.Tensor Sum(torch.Tensor scores, torch.Tensor labels) => torch.nn.functional.cross_entropy(scores, labels, reduction: torch.nn.Reduction.Sum);

    /// <inheritdoc/>
    private protected override torch.Tensor Outputs(ThreadModule replica, torch.Tensor rows, torch.Tensor targets) => replica.Scores(rows);

    /// <summary>The gradients of the parameters stay as they are.</summary>
    private protected override torch.Tensor Move(ThreadModule replica, torch.Tensor rows, torch.Tensor labels)
    {
        using IDisposable on = torch.enable_grad();
        torch.Tensor found = torch.zeros(rows.shape, torch.ScalarType.Float64);
        _move!(MemoryMarshal.Cast<byte, double>(found.bytes), (int)(rows.numel() / rows.shape[0]), (delta, gradient) =>
        {
            using DisposeScope scope = torch.NewDisposeScope();
            torch.Tensor shift = torch.empty(rows.shape, torch.ScalarType.Float64);
            delta.CopyTo(MemoryMarshal.Cast<byte, double>(shift.bytes));
            torch.Tensor moved = rows.Plus(shift.to(rows.dtype).to(rows.device));
            torch.Tensor slope = InputGradient(replica, moved, labels);
            MemoryMarshal.Cast<byte, double>(slope.cpu().to(torch.ScalarType.Float64).contiguous().bytes).CopyTo(gradient);
        });
        return rows.Plus(found.to(rows.dtype).to(rows.device));
    }

    private torch.Tensor InputGradient(ThreadModule replica, torch.Tensor rows, torch.Tensor labels) => torch.autograd.grad([Sum(replica.Scores(rows.requires_grad_()), labels)], [rows])[0];

    private static torch.Tensor Labels(Table data)
    {
        torch.Tensor labels = torch.zeros([data.Rows], torch.ScalarType.Int64);
        Span<long> to = MemoryMarshal.Cast<byte, long>(labels.bytes);
        for (int r = 0; r < to.Length; r++) to[r] = (long)data.Targets[r];
        return labels;
    }
}
