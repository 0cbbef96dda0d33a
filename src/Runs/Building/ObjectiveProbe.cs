using System.Globalization;
using Gossip.Core;
using Gossip.Methods;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;

namespace Gossip.Runs.Building;

/// <summary>
/// The fingerprint of an objective whose code cannot be hashed: its constants, and what it answers at two fixed points. It is taken
/// without noise and without a ledger, so it spends no privacy, and it is stored only beside the own checkpoints.
/// </summary>
internal static class ObjectiveProbe
{
    /// <summary>The distances of the two points from the start, in each coordinate.</summary>
    public const double Near = 0.01,
        Far = 2;

    /// <summary>Answers that differ by more than this share do not repeat. Parallel sums of 32-bit numbers stay below it.</summary>
    public const double Rounding = 1e-5;

    /// <summary>Stands for what cannot be compared, such as a number that is another one at each call.</summary>
    public const string Unknown = "?";

    /// <summary>The fingerprint, as words that are numbers or hashes.</summary>
    public static string FingerprintOf(IObjective f, double[]? start)
    {
        double[] near = Answers(f, Point(f, start, Near));
        double[] again = Answers(f, Point(f, start, Near));
        double[] far = Answers(f, Point(f, start, Far));
        List<string> words = [$"{f.Dimension}", Text(f.Mu), Text(f.L), Text(Projection(start ?? [], 1)), HashOf(f)];
        for (int k = 0; k < near.Length; k++)
            words.AddRange(AreClose(near[k], again[k], Rounding) ? [Text(near[k]), Text(far[k])] : [Unknown, Unknown]);
        // Without any gradient, the answers say nothing of the code.
        return string.Join(' ', double.IsFinite(near[1]) ? words : [.. words, Unknown]);
    }

    /// <summary>The answers at a result. They show a change of the code that matters there, however far that is from the start.</summary>
    public static string FingerprintAt(IObjective f, double[] result) => string.Join(' ', Answers(f, Padding.Copy(result)).Select(Text));

    /// <summary>The fingerprint of one gradient.</summary>
    public static string FingerprintOf(double[] g) => $"{Text(Projection(g, 1))} {Text(Projection(g, Math.E))}";

    /// <summary>Whether all answers of a fingerprint repeat, so that an equal fingerprint shows the same objective.</summary>
    public static bool IsComplete(string fingerprint) => !fingerprint.Contains(Unknown, StringComparison.Ordinal);

    /// <summary>Whether two fingerprints agree within a relative tolerance, in all answers that repeat. Code that has failed at a point may have been mended.</summary>
    public static bool Agree(string one, string other, double tolerance) =>
        one.Split(' ').Zip(other.Split(' '), (a, b) => WordsAgree(a, b, tolerance)).All(agrees => agrees);

    /// <summary>A padded point beside the start. Each coordinate grows, so a start without negative numbers gets none.</summary>
    public static double[] Point(IObjective f, double[]? start, double distance)
    {
        double[] x = LongVectors.New(Padding.Of(f.Dimension));
        for (int k = 0; k < f.Dimension; k++)
            x[k] = (start?[k] ?? 0) + distance * (1 + Math.Sin(1 + k) / 2);
        return x;
    }

    /// <summary>The value, and the gradient's length and two projections. A module's gradient says all of its value.</summary>
    private static double[] Answers(IObjective f, double[] x)
    {
        LongVectors.Release(x.Length);
        double[] g = LongVectors.New(x.Length);
        IUserObjective? own = f as IUserObjective;
        if (own is null)
            f.Gradient(x, 0, g);
        else
            own.ProbeGradient(x, 0, g);
        return [own?.ProbeValue(x) ?? 0, Vectors.Norm(g), Projection(g, 1), Projection(g, Math.E)];
    }

    /// <summary>A projection of v, plus ten times its length. So rounding changes it by a small share, also where the terms cancel.</summary>
    private static double Projection(double[] v, double frequency)
    {
        (double sum, double squares) = (0, 0);
        for (int k = 0; k < v.Length; k++)
            (sum, squares) = (sum + v[k] * Math.Sin(frequency * (1 + k)), squares + v[k] * v[k]);
        return sum + 10 * Math.Sqrt(squares);
    }

    private static string HashOf(IObjective f) => $"#{(f is IUserObjective and IContentHashed said ? said.ContentHash : "")}";

    private static bool WordsAgree(string a, string b, double tolerance) =>
        a == b || a is Unknown or "NaN" || b is Unknown or "NaN" || (Number(a) is { } x && Number(b) is { } y && AreClose(x, y, tolerance));

    private static bool AreClose(double a, double b, double tolerance) =>
        a.Equals(b) || Math.Abs(a - b) <= tolerance * Math.Min(Math.Abs(a), Math.Abs(b));

    private static double? Number(string word) => double.TryParse(word, CultureInfo.InvariantCulture, out double number) ? number : null;

    private static string Text(double number) => number.ToString(CultureInfo.InvariantCulture);
}
