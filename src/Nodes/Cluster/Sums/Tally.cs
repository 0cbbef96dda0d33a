using System.Runtime.InteropServices;

namespace Gossip.Nodes.Cluster.Sums;

/// <summary>Numbers that members add up. Each part has the same length at all members, or is empty where a member adds nothing.</summary>
internal sealed record Tally
{
    /// <summary>Numbers of which the sum counts.</summary>
    public double[] Sums { get; init; } = [];

    /// <summary>Numbers of which the maximum counts.</summary>
    public double[] Maxima { get; init; } = [];

    /// <summary>A model or a gradient, of which the sum counts.</summary>
    public double[] Vector { get; init; } = [];

    /// <summary>Whether <see cref="Vector"/> travels in 32 bits a number.</summary>
    public bool IsSingle { get; init; }

    public Tally Plus(Tally other) =>
        this with
        {
            Sums = Combined(Sums, other.Sums, (a, b) => a + b),
            Maxima = Combined(Maxima, other.Maxima, Math.Max),
            Vector = Combined(Vector, other.Vector, (a, b) => a + b),
        };

    public byte[] ToBytes()
    {
        using MemoryStream stream = new();
        using BinaryWriter to = new(stream);
        to.Write(IsSingle);
        Write<double>(to, Sums);
        Write<double>(to, Maxima);
        if (IsSingle)
            Write<float>(to, Array.ConvertAll(Vector, number => (float)number));
        else
            Write<double>(to, Vector);
        return stream.ToArray();
    }

    public static Tally Parse(byte[] bytes)
    {
        using BinaryReader from = new(new MemoryStream(bytes));
        bool isSingle = from.ReadBoolean();
        return new()
        {
            IsSingle = isSingle,
            Sums = Read<double>(from),
            Maxima = Read<double>(from),
            Vector = isSingle ? Array.ConvertAll(Read<float>(from), number => (double)number) : Read<double>(from),
        };
    }

    private static double[] Combined(double[] a, double[] b, Func<double, double, double> combine) =>
        a.Length == 0 ? b
        : b.Length == 0 ? a
        : [.. a.Zip(b, combine)];

    private static void Write<T>(BinaryWriter to, ReadOnlySpan<T> numbers)
        where T : struct
    {
        to.Write7BitEncodedInt(numbers.Length);
        to.Write(MemoryMarshal.AsBytes(numbers));
    }

    private static T[] Read<T>(BinaryReader from)
        where T : struct
    {
        T[] numbers = new T[from.Read7BitEncodedInt()];
        from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
        return numbers;
    }
}
