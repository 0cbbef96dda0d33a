using System.Runtime.InteropServices;

namespace Gossip.Core;

/// <summary>A zeroed block of doubles outside the garbage collector's heap, aligned to 64 bytes.</summary>
internal sealed unsafe class AlignedBuffer : IDisposable
{
    private const int HugePages = 14; // MADV_HUGEPAGE
    private const nuint LargePage = 2 << 20;
    private static long s_held;
    private double* _pointer;

    /// <summary>Reserves <paramref name="length"/> doubles, all zero.</summary>
    public AlignedBuffer(long length)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        Length = length;
        nuint bytes = checked((nuint)Math.Max(length, 1) * sizeof(double));
        bool large = bytes >= 4 * LargePage;
        Resizing?.Invoke(Held + (long)bytes);
        _pointer = (double*)NativeMemory.AlignedAlloc(bytes, large ? LargePage : 64);
        Interlocked.Add(ref s_held, (long)bytes);
        PreferLargePages(_pointer, bytes);
        NativeMemory.Clear(_pointer, bytes);
        GC.AddMemoryPressure((long)bytes);
    }

    /// <summary>The bytes of all buffers of the process.</summary>
    internal static long Held => Interlocked.Read(ref s_held);

    /// <summary>Hears what <see cref="Held"/> is about to grow to, or has shrunk to. It refuses growth by an <see cref="OutOfMemoryException"/>.</summary>
    internal static Action<long>? Resizing { get; set; }

    /// <summary>Number of doubles.</summary>
    public long Length { get; }

    /// <summary>Address of the first double; valid until disposal.</summary>
    public double* Pointer => _pointer;

    /// <summary>A view of <paramref name="length"/> doubles from <paramref name="start"/> on.</summary>
    public Span<double> Slice(long start, int length)
    {
        if ((ulong)start + (ulong)length > (ulong)Length) throw new ArgumentOutOfRangeException(nameof(length));
        return new Span<double>(_pointer + start, length);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Free();
        GC.SuppressFinalize(this);
    }

    /// <summary>Frees the block of a buffer that nobody disposed.</summary>
    ~AlignedBuffer() => Free();

    /// <summary>Asks for pages of 2 MiB in a large block: they are cheaper to get, and random visits miss the address cache less. A refusal does no harm.</summary>
    internal static void PreferLargePages(void* start, nuint bytes)
    {
        nuint before = (LargePage - (nuint)start % LargePage) % LargePage;
        if (bytes >= 4 * LargePage && OperatingSystem.IsLinux()) _ = Advise((byte*)start + before, bytes - before, HugePages);
    }

    [DllImport("libc", EntryPoint = "madvise"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Advise(void* address, nuint length, int advice);

    private void Free()
    {
        if (_pointer == null) return;
        NativeMemory.AlignedFree(_pointer);
        _pointer = null;
        long bytes = Math.Max(Length, 1) * sizeof(double), held = Interlocked.Add(ref s_held, -bytes);
        GC.RemoveMemoryPressure(bytes);
        Resizing?.Invoke(held);
    }
}
