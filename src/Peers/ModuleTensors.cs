using System.Security.Cryptography;
using System.Text;
using TorchSharp;
using static TorchSharp.torch;

namespace Gossip.Peers;

/// <summary>A module's trainable weights, then its floating-point buffers, as one row of numbers. Tied weights count once.</summary>
internal sealed class ModuleTensors
{
    private readonly Tensor[] _tensors;
    private readonly long[] _offsets;

    public ModuleTensors(
        (string Name, Tensor Tensor)[] weights,
        (string Name, Tensor Tensor)[] statistics,
        (string Name, Tensor Tensor)[] frozen
    )
    {
        (string Name, Tensor Tensor)[] all = [.. weights, .. statistics];
        _tensors = [.. all.Select(each => each.Tensor)];
        _offsets = new long[all.Length + 1];
        for (int k = 0; k < all.Length; k++)
            _offsets[k + 1] = _offsets[k] + _tensors[k].numel();
        (Weights, Statistics) = (_offsets[weights.Length], _offsets[^1] - _offsets[weights.Length]);
        Description = string.Join('\n', [.. all.Select(Shape), Hash(frozen)]);
    }

    public long Weights { get; }

    public long Statistics { get; }

    /// <summary>The names and shapes of the tensors, and a hash of the frozen weights.</summary>
    public string Description { get; }

    public static ModuleTensors Of(nn.Module module)
    {
        (string Name, Tensor Tensor)[] parameters =
        [
            .. module.named_parameters().DistinctBy(each => each.parameter.Handle).Select(each => (each.name, (Tensor)each.parameter)),
        ];
        return new(
            [.. parameters.Where(each => each.Tensor.requires_grad)],
            [.. module.named_buffers().Where(each => each.buffer.is_floating_point())],
            [.. parameters.Where(each => !each.Tensor.requires_grad)]
        );
    }

    /// <summary>Calls <paramref name="work"/> with each tensor's part of a stretch of the row, and the same part of <paramref name="mirror"/>, which holds that stretch.</summary>
    public void ForEachPart(long offset, Tensor mirror, Action<Tensor, Tensor> work)
    {
        using IDisposable noGradients = no_grad();
        using DisposeScope scope = NewDisposeScope();
        for (int k = 0; k < _tensors.Length; k++)
        {
            long first = Math.Max(offset, _offsets[k]);
            long count = Math.Min(offset + mirror.numel(), _offsets[k + 1]) - first;
            if (count <= 0)
                continue;
            // This is a view, unless the tensor is not contiguous.
            Tensor row = _tensors[k].reshape(-1);
            work(row.narrow(0, first - _offsets[k], count), mirror.narrow(0, first - offset, count));
            if (!_tensors[k].is_contiguous())
                _tensors[k].copy_(row.view(_tensors[k].shape));
        }
    }

    private static string Shape((string Name, Tensor Tensor) each) => $"{each.Name} [{string.Join(", ", each.Tensor.shape)}]";

    private static string Hash(IEnumerable<(string Name, Tensor Tensor)> frozen)
    {
        using IncrementalHash sha = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach ((string Name, Tensor Tensor) each in frozen)
        {
            using DisposeScope scope = NewDisposeScope();
            sha.AppendData(Encoding.UTF8.GetBytes(Shape(each)));
            sha.AppendData(each.Tensor.detach().cpu().contiguous().bytes);
        }
        return Convert.ToHexStringLower(sha.GetHashAndReset());
    }
}
