namespace Gossip.Objectives.Contracts;

/// <summary>An objective that knows more of a point than its value.</summary>
internal interface IMeasured : IObjective
{
    /// <summary>What it measures, by name.</summary>
    IReadOnlyList<string> MeasureNames { get; }

    /// <summary>f(x), and beside it a number for each name; NaN where there is none.</summary>
    double Measure(ReadOnlySpan<double> x, Span<double> values);
}
