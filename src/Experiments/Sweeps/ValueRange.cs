using System.Globalization;
using Gossip.Core;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Sweeps;

/// <summary><c>{ from: 0.01, to: 1, steps: 5, scale: log }</c>: numbers from one to another, both among them.</summary>
internal sealed record ValueRange(
    [Key("a number: the start of the range")] double From,
    [Key("a number: the end of the range")] double To,
    [Key("the distance between numbers", Above = 0)] double? Step = null,
    [Key("the number of values", Least = 2)] int? Steps = null,
    [Key("the scale", Words = "linear | log")] string Scale = "linear")
{
    private const int Most = 10_000;

    /// <summary>The numbers as texts; none where the range has a mistake, which is noted.</summary>
    public static IReadOnlyList<string> Read(Section section)
    {
        (double from, double to, double? step, int? steps, string scale) = section.Make<ValueRange>();
        if (!section.Has("from") || !section.Has("to")) return [];
        if (!(from < to)) section.Refuse("to", FormattableString.Invariant($"a number above {from}"));
        else if (scale == "log" && from <= 0) section.Refuse("from", "a number > 0, for scale: log");
        else if (scale == "log" && step is not null) section.Refuse("step", "steps: a logarithmic range has no step");
        else if (steps is null == step is null) section.Refuse("steps", "either steps, the number of values, or step, their distance");
        else if ((to - from) / step > Most || steps > Most) section.Refuse(steps is null ? "step" : "steps", $"at most {Most} numbers");
        else return [.. Numbers(from, to, steps, step, scale == "log").Select(Text)];
        return [];
    }

    private static IEnumerable<double> Numbers(double from, double to, int? steps, double? step, bool isLog)
    {
        if (step is { } size)
        {
            for (int k = 0; from + k * size <= to + 1e-9 * size; k++) yield return from + k * size;
            yield break;
        }
        for (int k = 0; k < steps; k++)
        {
            double share = (double)k / (steps!.Value - 1);
            yield return isLog ? from * Math.Pow(to / from, share) : from + share * (to - from);
        }
    }

    /// <summary>Without the digits that rounding made.</summary>
    private static string Text(double number) => number.ToString("G10", CultureInfo.InvariantCulture);
}
