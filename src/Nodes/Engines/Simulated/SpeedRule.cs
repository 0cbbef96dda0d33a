namespace Gossip.Nodes.Engines.Simulated;

/// <summary>
/// How slow nodes keep the weight of their data, on a real cluster and in virtual time. With plain steps, a node counts by the
/// gradients that it takes. So each step is shortened by the slowest node's rate over the node's own; no step gets longer.
/// Learners have a number of rounds, which each spreads over the time until the slowest can end. So nobody learns alone at the end.
/// </summary>
internal static class SpeedRule
{
    /// <summary>A learner that is behind plays so many rounds in a unit at most.</summary>
    public const double MostRounds = 2;

    /// <summary>The factor of a node's steps, from the gradients in a unit that it takes, and that the slowest node takes.</summary>
    public static double Weight(double own, double slowest) => own > slowest ? slowest / own : 1;

    /// <summary>The rounds in a unit with which a learner ends at a given time.</summary>
    public static double RoundRate(double roundsLeft, double timeLeft) =>
        roundsLeft >= MostRounds * timeLeft ? MostRounds : roundsLeft / timeLeft;

    /// <summary>Adds the rounds that a tick is worth to a learner's credit, and takes out the whole ones.</summary>
    public static int RoundsDue(ref double credit, double rounds)
    {
        credit += rounds;
        int due = (int)credit;
        credit -= due;
        return due;
    }

    /// <summary>The share of its ticks that a node takes if each gradient lasts ρ units: the throughput of an M/D/1 queue with limited room.</summary>
    public static double ShareOfTicks(double ρ)
    {
        // a[k] is the chance of k ticks during a gradient; π[j] is proportional to the chance that j ticks wait after one.
        double[] a = new double[UnitRule.MostWaitingTicks + 1];
        double[] π = new double[a.Length];
        (a[0], π[0]) = (Math.Exp(-ρ), 1);
        for (int j = 1; j < a.Length; j++)
        {
            a[j] = a[j - 1] * ρ / j;
            double arriving = π[0] * a[j - 1] + Enumerable.Range(1, j - 1).Sum(i => π[i] * a[j - i]);
            π[j] = (π[j - 1] - arriving) / a[0];
        }
        return 1 / (1 / π.Sum() + ρ);
    }
}
