using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Methods.Proximal;
using Gossip.Runs.Running;

namespace Gossip.Experiments.Sweeps;

/// <summary>The weight of a regulariser as an axis of a sweep. Cells that differ in nothing else are one path, from the largest weight down.</summary>
/// <param name="Axis">The number of the axis.</param>
/// <param name="IsWarm">Whether each cell starts where the one before it has ended.</param>
internal sealed record PenaltyPath(int Axis, bool IsWarm)
{
    /// <summary>That of some axes; null where none is such a weight.</summary>
    public static PenaltyPath? Of(List<Axis> axes, bool isWarm) =>
        axes.FindIndex(axis => axis.Numbers is not null && Catalogue.Of<Regulariser>().Any(entry => axis.Name == $"problem.regulariser.{entry.Name}")) is >= 0 and var found ? new(found, isWarm) : null;

    public double WeightOf(SweepCell cell) => double.Parse(cell.Values[Axis].Label, System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>What the path of a cell is called.</summary>
    public string NameOf(SweepCell cell) => (cell with { Values = [.. cell.Values.Where((_, k) => k != Axis)] }).Name;

    /// <summary>The cells, path by path.</summary>
    public IEnumerable<SweepCell[]> Through(IEnumerable<SweepCell> cells) => cells.GroupBy(NameOf).Select(path => path.OrderByDescending(WeightOf).ToArray());

    /// <summary>A result with the coefficients, and with what the next cell starts from.</summary>
    public CellResult Add(CellResult result, Setup setup, Runnable run) => result.Summary.StopReason == StopReason.Diverged ? result
        : result with { Coefficients = setup.CoefficientsOf(run.Result), Rows = IsWarm ? run.Rows() : null };
}
