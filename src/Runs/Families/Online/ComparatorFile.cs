using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Methods.Online;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Families.Online;

/// <summary>
/// Points that dynamic regret is measured against: lines <c>c1..cd</c>, each for an equal part of the rounds, or <c>round,c1..cd</c>,
/// each from its round on. A head is skipped.
/// </summary>
internal static class ComparatorFile
{
    /// <summary>The points, padded, each for an equal part of <paramref name="rounds"/>.</summary>
    public static IReadOnlyList<double[]> Read(Experiment experiment, string file, Domain domain, int dimension, long rounds)
    {
        string path = experiment.Locate(file);
        if (!File.Exists(path)) throw InputException.At(experiment.Place("record", "comparators"), $"'{file}', which is not a file in {experiment.Folder}", "a number, or a file with a point for each part or round");
        List<double[]> points = [];
        List<long> starts = [];
        int line = 0;
        foreach (string text in InputFile.Lines(path, "points"))
        {
            string place = $"{path}, line {++line}";
            string[] cells = text.Split(',', StringSplitOptions.TrimEntries);
            if (string.IsNullOrWhiteSpace(text) || line == 1 && !cells.Any(cell => double.TryParse(cell, CultureInfo.InvariantCulture, out _))) continue;
            double[] numbers = [.. cells.Select(cell => double.TryParse(cell, CultureInfo.InvariantCulture, out double x) && double.IsFinite(x) ? x : throw InputException.At(place, $"'{cell}'", "a finite number"))];
            bool hasRound = numbers.Length == dimension + 1;
            if (!hasRound && numbers.Length != dimension || points.Count > 0 && hasRound != starts.Count > 0)
                throw InputException.At(place, $"{numbers.Length} numbers", $"{dimension}, the dimension of the problem, or a round first on all lines");
            if (hasRound) starts.Add(StartOf(numbers[0], starts, place));
            double[] point = new double[Padding.Of(dimension)];
            numbers.AsSpan(hasRound ? 1 : 0).CopyTo(point);
            double outside = domain.Violation(point, dimension);
            if (outside > 1e-9) throw InputException.At(place, $"a point that is {NumberFormat.Number(outside)} outside the domain", "one inside");
            points.Add(point);
        }
        if (points.Count == 0) throw InputException.At(path, "no points", "at least one");
        if (points.Count > rounds && starts.Count == 0) throw InputException.At(path, $"{points.Count} points", $"at most {rounds}, the number of rounds");
        return starts.Count == 0 ? points : [.. EachRound(points, starts, rounds)];
    }

    private static long StartOf(double number, List<long> earlier, string place) =>
        double.IsInteger(number) && (earlier.Count == 0 ? number == 1 : number > earlier[^1]) ? (long)number
        : throw InputException.At(place, $"round {number.ToString(CultureInfo.InvariantCulture)}", earlier.Count == 0 ? "1, the first" : $"a whole number above {earlier[^1]}");

    private static IEnumerable<double[]> EachRound(List<double[]> points, List<long> starts, long rounds)
    {
        int at = 0;
        for (long t = 1; t <= rounds; t++)
        {
            while (at + 1 < starts.Count && starts[at + 1] <= t) at++;
            yield return points[at];
        }
    }
}
