using Gossip.Core;
using Gossip.Methods.Fits;
using Gossip.Objectives;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Runs.Families.Fits;

/// <summary>Draws the sample of a <see cref="Pilot"/> from the rows of a process, and fits it.</summary>
internal static class FitSample
{
    /// <summary>The pilot of some nodes' tables, among so many rows of all nodes; null where none pays.</summary>
    public static Pilot? PilotOf(FitProblem problem, FitColumns columns, IReadOnlyList<Table> tables, long allRows)
    {
        long wanted = (long)Pilot.RowsPerCoefficient * problem.Shape.Dimension;
        long own = tables.Sum(table => (long)table.Rows);
        if (!Pilot.Suits(problem) || !Pilot.Pays(allRows, problem.Shape.Dimension, problem.Family.IsQuadratic) || own < wanted)
            return null;
        Table[] parts = [.. tables.Select(table => table.Part(OneIn((int)(own / wanted), table.Rows))).Where(part => part.Rows > 0)];
        if (parts is [])
            return null;
        // Each part would have a Hessian of its own, which takes longer than the entries of compressed rows.
        if (parts[0].Sparse is not null)
            parts = [Gossip.Data.Formats.HeldOut.Joined(parts)];
        Likelihood[] sample = [.. parts.Select(part => new Likelihood(problem.Family, problem.Shape, columns.RowsOf(part), test: null))];
        int rows = parts.Sum(part => part.Rows);
        return Pilot.Of(problem, rows, (double)allRows / rows, request =>
            new(problem.Shape, request.Wanted, FitParts.Total(sample.Select(part => part.Answer(request).Numbers)))
        );
    }

    /// <summary>One row of each stretch. It is drawn, since tables may repeat themselves with the period of a stretch.</summary>
    private static int[] OneIn(int stretch, int rows)
    {
        Draws draws = new CounterStream(0, RandomStreamId.Split).From();
        int[] drawn = new int[rows / stretch];
        for (int k = 0; k < drawn.Length; k++)
            drawn[k] = k * stretch + draws.Below(stretch);
        return drawn;
    }
}
