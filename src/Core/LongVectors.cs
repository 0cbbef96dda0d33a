namespace Gossip.Core;

/// <summary>
/// Makes short-lived vectors that may be as long as a large model. The garbage collector lets dead ones pile up to several times
/// the live heap, which is gigabytes here. So the dead ones are collected before much more is made, and their memory is used again.
/// </summary>
internal static class LongVectors
{
    /// <summary>The numbers from which on a vector counts as long: 8 MB.</summary>
    private const int Least = 1 << 20;

    /// <summary>The numbers that may be made between two collections, 128 MB. Copying them takes longer than a collection does.</summary>
    private const long Budget = 1 << 24;

    private static long s_made;

    /// <summary>A vector of zeros.</summary>
    public static double[] New(int length)
    {
        MakeRoom(length);
        return new double[length];
    }

    /// <summary>A copy of a vector.</summary>
    public static double[] Copy(ReadOnlySpan<double> vector)
    {
        MakeRoom(vector.Length);
        return vector.ToArray();
    }

    /// <summary>Two or three vectors, one after the other.</summary>
    public static double[] Joined(ReadOnlySpan<double> first, ReadOnlySpan<double> second, ReadOnlySpan<double> third = default)
    {
        int length = first.Length + second.Length + third.Length;
        MakeRoom(length);
        double[] joined = GC.AllocateUninitializedArray<double>(length);
        first.CopyTo(joined);
        second.CopyTo(joined.AsSpan(first.Length));
        third.CopyTo(joined.AsSpan(first.Length + second.Length));
        return joined;
    }

    /// <summary>Gives the memory of dead vectors back to the system, after a stage that has made many of this length.</summary>
    public static void Release(int length)
    {
        if (length >= Least)
            GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
    }

    private static void MakeRoom(int length)
    {
        if (length < Least || Interlocked.Add(ref s_made, length) < Budget)
            return;
        Interlocked.Exchange(ref s_made, 0);
        GC.Collect();
    }
}
