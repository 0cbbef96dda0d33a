using Gossip.Experiments;
using Gossip.Experiments.Measures;

namespace Gossip.Runs.Running;

/// <summary>
/// The gradients and exchanges of a cluster while some node was away. They are part of the totals, but bring no goal of <c>stop</c> nearer.
/// So a run with such a goal notes them in columns of their own, from which it can also be resumed.
/// </summary>
internal readonly record struct AbsentWork(double Gradients, double Exchanges)
{
    public IEnumerable<(string Column, double Value)> Cells =>
        [(Columns.GradientsInAbsences, Gradients), (Columns.ExchangesInAbsences, Math.Floor(Exchanges))];

    /// <summary>The columns that an experiment needs.</summary>
    public static IEnumerable<string> ColumnsOf(Experiment experiment) =>
        experiment.Profile.IsOnGraph && (experiment.Stop.Asks("gradients") || experiment.Stop.Asks("exchanges"))
            ? [Columns.GradientsInAbsences, Columns.ExchangesInAbsences]
            : [];

    /// <summary>What a row notes; nothing where it lacks the columns.</summary>
    public static AbsentWork Of(Row row) => new(Known(row[Columns.GradientsInAbsences]), Known(row[Columns.ExchangesInAbsences]));

    /// <summary>A row as the goals judge it.</summary>
    public static Row Without(Row row)
    {
        AbsentWork work = Of(row);
        return row.Columns.Row([
            .. row.Columns.Names.Zip(row.Values),
            ("gradients", row["gradients"] - work.Gradients),
            ("exchanges", row["exchanges"] - work.Exchanges),
        ]);
    }

    private static double Known(double count) => double.IsNaN(count) ? 0 : count;
}
