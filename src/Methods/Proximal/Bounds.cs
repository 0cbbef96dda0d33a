using Gossip.Core;

namespace Gossip.Methods.Proximal;

/// <summary>lowₖ ≤ xₖ ≤ highₖ for named features, in the units of the file. Where several bounds name a feature, all hold.</summary>
/// <param name="AtLeast">Lower bounds, by names or patterns.</param>
/// <param name="AtMost">Upper bounds.</param>
[Choice("bounds", "bounds of single coefficients, in the units of the file")]
internal sealed record Bounds(
    [Key("lower bounds by column, as { age: 0, dose_*: -1 }")] IReadOnlyDictionary<string, double>? AtLeast = null,
    [Key("upper bounds by column")] IReadOnlyDictionary<string, double>? AtMost = null) : ConvexSet
{
    /// <inheritdoc/>
    public override IProximal On(Coefficients coefficients)
    {
        if ((AtLeast ?? AtMost) is null) throw InputException.At(coefficients.Place, "no bound", "at-least or at-most, such as { age: 0 }");
        (double Low, double High)[] limits = [.. coefficients.Features.Select(_ => (double.NegativeInfinity, double.PositiveInfinity))];
        foreach ((int k, double low) in Each(AtLeast, "at-least")) limits[k].Low = Math.Max(limits[k].Low, low);
        foreach ((int k, double high) in Each(AtMost, "at-most")) limits[k].High = Math.Min(limits[k].High, high);
        foreach ((int k, (double low, double high)) in limits.Index())
        {
            double factor = coefficients.Factors?[k] ?? 1;
            if (low > high || factor == 0 && (low > 0 || high < 0))
                throw InputException.At(coefficients.Place, $"no value left for {coefficients.Features[k]}", low > high ? "at-least below at-most" : "bounds around 0: this column is constant");
            if (factor != 0) limits[k] = (low / factor, high / factor);
        }
        return new Intervals([.. Enumerable.Repeat(limits, coefficients.Outputs).SelectMany(output => output)]);

        IEnumerable<(int, double)> Each(IReadOnlyDictionary<string, double>? given, string key) => given?.SelectMany(bound => coefficients.Find(bound.Key, key).Select(k => (k, bound.Value))) ?? [];
    }

    private sealed class Intervals((double Low, double High)[] limits) : IProximal
    {
        public void Prox(Span<double> x, double t)
        {
            for (int k = 0; k < limits.Length; k++) x[k] = Math.Clamp(x[k], limits[k].Low, limits[k].High);
        }
    }
}
