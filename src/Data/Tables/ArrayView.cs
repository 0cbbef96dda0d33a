using System.Runtime.CompilerServices;

namespace Gossip.Data.Tables;

/// <summary>Numbers that are only read: a part of an array, or memory that the calling program has lent.</summary>
internal readonly unsafe struct ArrayView<T>
    where T : unmanaged
{
    private readonly T[]? _array;

    /// <summary>The first number's place in the array, or else its address.</summary>
    private readonly nint _start;

    private ArrayView(T[]? array, nint start, int length) => (_array, _start, Length) = (array, start, length);

    public int Length { get; }

    public ReadOnlySpan<T> Span
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _array is null ? new((T*)_start, Length) : new(_array, (int)_start, Length);
    }

    public static implicit operator ArrayView<T>(T[] array) => new(array, 0, array.Length);

    /// <summary>Lent memory, which must outlive the view.</summary>
    public static ArrayView<T> At(nint address, int length) => new(null, address, length);

    public ArrayView<T> Slice(int first, int length) => new(_array, _start + (nint)first * (_array is null ? sizeof(T) : 1), length);
}
