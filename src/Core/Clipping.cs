namespace Gossip.Core;

/// <summary>v ← v·min(1, C/|v|), for vectors of any length. A vector without a finite length becomes zero.</summary>
public static class Clipping
{
    /// <summary>|v|.</summary>
    public static double Length(ReadOnlySpan<double> v)
    {
        double square = 0;
        foreach (double each in v) square += each * each;
        return Math.Sqrt(square);
    }

    /// <summary>Shortens a vector in place, and returns the length that it had.</summary>
    public static double Shorten(Span<double> v, double clip)
    {
        double length = Length(v), factor = clip / length;
        if (!double.IsFinite(length)) v.Clear();
        else if (length > clip)
            foreach (ref double each in v) each *= factor;
        return length;
    }

    /// <summary>Shortens a vector in place, and adds it to a sum.</summary>
    public static void Add(Span<double> v, double clip, Span<double> sum)
    {
        Shorten(v, clip);
        for (int k = 0; k < v.Length; k++) sum[k] += v[k];
    }
}
