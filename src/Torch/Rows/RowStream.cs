using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Gossip.Core;
using TorchSharp;

namespace Gossip.Torch.Rows;

/// <summary>
/// The CUDA stream of the rows on one device. It has a high priority, and does not wait for the default stream, which computes gradients.
/// All nodes of the device share it, because libtorch keeps freed memory and a workspace for each stream.
/// TorchSharp has no streams, so this calls the C functions that libtorch exports.
/// </summary>
internal sealed unsafe class RowStream
{
    private static readonly nint s_fromPool = Find("torch_get_cuda_stream_from_pool");
    private static readonly nint s_getCurrent = Find("aoti_torch_get_current_cuda_stream");
    private static readonly nint s_setCurrent = Find("torch_set_current_cuda_stream");
    private static readonly ConcurrentDictionary<int, RowStream> s_byDevice = new();

    private readonly int _device;
    private readonly nint _handle;

    private RowStream(torch.Device device)
    {
        const byte HighPriority = 1;
        // These functions return no cause of a failure. So a tensor opens the device, and throws the cause if that fails.
        torch.zeros([1], torch.ScalarType.Float32, device).Dispose();
        _device = device.index;
        nint handle = 0;
        Require(((delegate* unmanaged<byte, int, nint*, int>)s_fromPool)(HighPriority, _device, &handle));
        _handle = handle;
    }

    /// <summary>Whether the loaded libtorch for CUDA has these functions.</summary>
    public static bool IsAvailable => s_fromPool != 0 && s_getCurrent != 0 && s_setCurrent != 0;

    public static RowStream Of(torch.Device device) => s_byDevice.GetOrAdd(device.index, _ => new(device));

    /// <summary>Sends this thread's work on the device to the stream, until the result is disposed of.</summary>
    public Visit Enter()
    {
        nint before = 0;
        Require(((delegate* unmanaged<int, nint*, int>)s_getCurrent)(_device, &before));
        MakeCurrent(_handle);
        return new(this, before);
    }

    private static nint Find(string name) =>
        NativeLibrary.TryLoad(LibtorchFolder.FileName("torch_cuda"), out nint library)
        && NativeLibrary.TryGetExport(library, name, out nint function)
            ? function
            : 0;

    private void MakeCurrent(nint stream) => Require(((delegate* unmanaged<nint, int, int>)s_setCurrent)(stream, _device));

    private void Require(int status)
    {
        if (status != 0)
            throw new RunFailedException(FormattableString.Invariant($"cuda:{_device} refuses a second stream; 'gossip doctor' checks it"));
    }

    /// <summary>Ends by giving the thread its earlier stream back.</summary>
    internal readonly struct Visit(RowStream rows, nint before) : IDisposable
    {
        public void Dispose() => rows.MakeCurrent(before);
    }
}
