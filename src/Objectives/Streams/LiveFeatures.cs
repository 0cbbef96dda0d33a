using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives.Models;

namespace Gossip.Objectives.Streams;

/// <summary>
/// Prepares rows that nobody has seen before: divides them, standardises them by the mean and the deviation of the rows so far, this one among
/// them (Welford, 1962), and appends a 1. A feature that a line leaves out is NaN, and counts as its mean, or as 0 where nothing is standardised.
/// </summary>
internal sealed class LiveFeatures(LineOptions options)
{
    private readonly double[] _count = new double[options.Features], _mean = new double[options.Features], _square = new double[options.Features];

    /// <summary>Features of a prepared row.</summary>
    public int Count => options.Features + (options.Bias ? 1 : 0);

    /// <summary>Prepares a row in place. Only a row that <paramref name="counts"/> changes the moments.</summary>
    public void Prepare(Span<double> row, bool counts)
    {
        for (int k = 0; k < options.Features; k++)
        {
            double x = row[k] / options.Scale;
            row[k] = double.IsNaN(x) ? 0 : options.Standardise ? Standardised(k, x, counts) : x;
        }
        if (options.Bias) row[^1] = 1;
    }

    /// <summary>What is done to the next line, apart from the change that this line itself makes.</summary>
    public FeatureMap Map(IReadOnlyList<string> classes)
    {
        double[] shifts = new double[options.Features], factors = new double[options.Features];
        for (int k = 0; k < factors.Length; k++)
            (shifts[k], factors[k]) = options.Standardise ? (_mean[k] * options.Scale, Deviation(k, _mean[k]) is > 0 and var deviation ? 1 / (deviation * options.Scale) : 0) : (0, 1 / options.Scale);
        return new(options.Names ?? new NumberedNames(options.Features), [], shifts, factors, options.Bias, classes);
    }

    public void Save(BinaryWriter to)
    {
        to.WriteNumbers(Everything);
    }

    public void Load(BinaryReader from)
    {
        from.ReadNumbers(Everything);
    }

    private double[][] Everything => options.Standardise ? [_count, _mean, _square] : [];

    private double Standardised(int k, double x, bool counts)
    {
        if (counts)
        {
            double from = x - _mean[k];
            _mean[k] += from / ++_count[k];
            _square[k] += from * (x - _mean[k]);
        }
        return Deviation(k, x) is > 0 and var deviation ? (x - _mean[k]) / deviation : 0;
    }

    /// <summary>The deviation of a feature; 0 where it is the rounding of numbers like <paramref name="x"/>.</summary>
    private double Deviation(int k, double x) => Math.Sqrt(_square[k] / _count[k]) is var deviation && deviation > 1e-13 * Math.Abs(x) ? deviation : 0;
}
