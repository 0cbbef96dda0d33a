using Gossip.Core;

namespace Gossip.Objectives.Measures;

/// <summary>
/// A number that is taken of the models of a run where <c>record.measures</c> or <c>stop</c> names it. Nothing else has to know it: it is a column of
/// all files, pictures and pages, and what a run can end with or a sweep can compare.
/// </summary>
public abstract record Measure
{
    /// <summary>All of them.</summary>
    public static IReadOnlyList<Measure> All => Catalogue.Derive<IReadOnlyList<Measure>>(static () => [.. Catalogue.Of<Measure>().Select(entry => (Measure)entry.Make(_ => null))]);

    /// <summary>Its name in experiment files.</summary>
    public virtual string Name => Catalogue.NameOf(this);

    /// <summary>Its name for people.</summary>
    public virtual string Title => Name.Replace('-', ' ');

    /// <summary>What kind of number it is.</summary>
    public virtual MeasureKind Kind => MeasureKind.Number;

    /// <summary>What a run must have for it, for the message to those that do not; null for the usual words.</summary>
    public virtual string? Needs => null;

    /// <summary>The number now; NaN where these models have none.</summary>
    public abstract double Of(Snapshot now);
}
