using Gossip.Core;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Figures;

/// <summary>What a figure of runs shows.</summary>
internal sealed record FigureSettings
{
    /// <summary>The widths of a journal's columns, in millimetres.</summary>
    public const double OneColumn = 88, TwoColumns = 180;

    private const double Narrowest = 60, Widest = 400;

    /// <summary>What may stand along the x-axis.</summary>
    public static IReadOnlyList<string> Abscissas { get; } = ["time", "gradients", "messages", "exchanges", "bytes", "simulated_time", "simulated_seconds", "round"];

    /// <summary>One of <see cref="Abscissas"/>; or what a sweep gives numbers, for the last measurements against them.</summary>
    public string X { get; init; } = "time";

    /// <summary>Columns of metrics.csv, each in a panel; none takes the error, the regret or the loss, whichever is measured.</summary>
    public IReadOnlyList<string> Y { get; init; } = [];

    /// <summary>Whether all of <see cref="Y"/> are in the panel of the first.</summary>
    public bool IsTogether { get; init; }

    /// <summary>Whether the y-axis is logarithmic; null decides by the column.</summary>
    public bool? IsLog { get; init; }

    /// <summary>The key whose values have a panel each; null for one panel.</summary>
    public string? Grid { get; init; }

    /// <summary>The width on paper; null for screens.</summary>
    public double? Millimetres { get; init; }

    /// <summary>The names of the curves, in the order of the runs; runs with the same name are one curve with a band. Empty for the folders' names.</summary>
    public IReadOnlyList<string> Labels { get; init; } = [];

    /// <summary>The width that a word or a number says.</summary>
    public static double WidthOf(string text, string place) => text switch
    {
        "single" => OneColumn,
        "double" => TwoColumns,
        _ => Interval.Finite.TryParse(text, out double width) && width is >= Narrowest and <= Widest ? width
            : throw InputException.At(place, $"'{text}'", $"single ({OneColumn} mm), double ({TwoColumns} mm), or millimetres from {Narrowest} to {Widest}"),
    };
}
