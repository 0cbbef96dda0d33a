namespace Gossip.Experiments.Studies;

/// <summary>What one member or all have done.</summary>
/// <param name="Gradients">Gradients taken.</param>
/// <param name="Exchanges">Exchanges, of which each end counts a half; or the updates of servers on a graph.</param>
/// <param name="Bytes">Bytes sent between processes.</param>
/// <param name="SumBytes">The part of these bytes that went into sums.</param>
internal readonly record struct RunCounts(double Gradients, double Exchanges, double Bytes, double SumBytes)
{
    public static RunCounts Of(double[] numbers) => new(numbers[0], numbers[1], numbers[2], numbers[3]);

    public double[] ToArray() => [Gradients, Exchanges, Bytes, SumBytes];

    public RunCounts Plus(RunCounts other) => Of([.. ToArray().Zip(other.ToArray(), (a, b) => a + b)]);

    /// <summary>What was added since earlier counts. Counts that have fallen, as those of an excluded node, add nothing.</summary>
    public RunCounts Since(RunCounts earlier) => Of([.. ToArray().Zip(earlier.ToArray(), (now, then) => Math.Max(0, now - then))]);
}
