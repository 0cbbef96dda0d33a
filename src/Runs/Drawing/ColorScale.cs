namespace Gossip.Runs.Drawing;

/// <summary>Shades for errors, in equal steps of their logarithm from the least positive to the largest. The shades span a factor of ten at least, so that nearly equal errors look alike.</summary>
internal sealed class ColorScale
{
    public ColorScale(IReadOnlyList<double> errors)
    {
        double[] usable = errors.Where(e => e > 0 && double.IsFinite(e)).ToArray();
        (Least, Most) = usable.Length > 0 ? (usable.Min(), usable.Max()) : (0, 0);
        if (Most < 10 * Least) (Least, Most) = (Math.Sqrt(Least) * Math.Sqrt(Most / 10), Math.Sqrt(Least) * Math.Sqrt(10 * Most));
    }

    public double Least { get; }
    public double Most { get; }

    /// <summary>The class q0 … of an error; zero is the lightest, what is not finite the darkest.</summary>
    public string Of(double error)
    {
        if (!double.IsFinite(error)) return $"q{Theme.Shades - 1}";
        if (!(error > 0)) return "q0";
        double ratio = Math.Log(Most / Least);
        double position = ratio > 1e-9 ? Math.Log(error / Least) / ratio : 0.5;
        return $"q{Math.Clamp((int)(position * Theme.Shades), 0, Theme.Shades - 1)}";
    }
}
