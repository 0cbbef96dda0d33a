using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Online;
using Gossip.Objectives.Programs;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Families.Online;

/// <summary>Looks for the best fixed points of a stream, and tells how far it is: where a program computes the losses, that takes minutes.</summary>
/// <param name="stream">A stream whose rounds can be returned to.</param>
/// <param name="domain">Where the points lie.</param>
/// <param name="rounds">T.</param>
/// <param name="options">Who is told, and what ends it.</param>
internal sealed class PointSearch(LossStream stream, Domain domain, long rounds, SetupOptions options)
{
    private const long Pause = 100;
    private long _told;

    /// <summary>The multiplications of a search with parts: twice over all rows, by ten Newton steps or a thousand gradients.</summary>
    public static double Work(int dimension, double rows) => 2 * rows * dimension * (dimension <= BestPoint.MostCurved ? 10 * dimension : 1000);

    /// <summary>The best point of all rounds, beside points that are given.</summary>
    public Comparators Beside(IReadOnlyList<double[]> given) => new(Best(1, 1, 1, rounds), given, rounds);

    /// <summary>The best point of all rounds, and that of each of some equal parts.</summary>
    public Comparators OfParts(int parts)
    {
        int all = parts == 1 ? 1 : parts + 1;
        double[] best = Best(1, all, 1, rounds);
        // part k are the rounds t with ⌊(t − 1)·parts/T⌋ = k
        long First(long k) => (k * rounds + parts - 1) / parts + 1;
        return new(best, parts == 1 ? [best] : [.. Enumerable.Range(0, parts).Select(k => Best(k + 2, all, First(k), First(k + 1) - 1))], rounds);
    }

    private double[] Best(int number, int all, long first, long last)
    {
        long looks = 0;
        return BestPoint.Of(stream, domain, first, last, looked: () =>
        {
            options.Stop.ThrowIfCancellationRequested();
            long pass = looks++ / (last - first + 1) + 1;
            if (Environment.TickCount64 - _told < Pause) return;
            _told = Environment.TickCount64;
            options.Told?.Invoke($"computing the best fixed point: {number} of {all}, pass {pass} over its rounds");
        })!;
    }
}
