namespace Gossip.Peers;

/// <summary>
/// How far the other loops have come, and so how far this one may go: it leads each of them by a bounded number of steps.
/// A loop that pauses or dies holds nobody, and nobody waits later for the steps that it has missed.
/// </summary>
/// <param name="lead">The bound, which may be infinite.</param>
internal sealed class Pace(double lead)
{
    private readonly Dictionary<string, Other> _others = [];

    /// <summary>Seconds without a step after which a loop with steps of this length pauses, as for an evaluation.</summary>
    public static double Patience(double stepSeconds) => Math.Max(2, 4 * stepSeconds);

    public void Hear(string address, PeerStanding standing, double now)
    {
        Other other = _others[address] = _others.GetValueOrDefault(address) ?? new() { AtOwnStep = standing.Steps };
        bool trains = standing is { Phase: PeerPhase.Ready or PeerPhase.Training, IsBroken: false };
        if (trains && !other.Trains)
            other.MovedAt = now;
        (other.Trains, other.Patience) = (trains, Patience(standing.StepSeconds));
        HearSteps(address, standing.Steps, now);
    }

    public void HearSteps(string address, long steps, double now)
    {
        if (_others.TryGetValue(address, out Other? other) && steps > other.Steps)
            (other.Steps, other.MovedAt) = (steps, now);
    }

    public void Forget(string address) => _others.Remove(address);

    public bool IsMoving(string address, double now) => _others.GetValueOrDefault(address)?.IsMoving(now) == true;

    /// <summary>The count of own steps at which the loop has to wait.</summary>
    public double Limit(double now) =>
        _others
            .Values.Where(other => other.IsMoving(now))
            .Select(other => other.Steps + other.Forgiven + lead)
            .DefaultIfEmpty(double.PositiveInfinity)
            .Min();

    /// <summary>This loop has come to so many steps. Returns the most steps that another loop has taken since the last call.</summary>
    public long Reach(long steps)
    {
        long missed = 0;
        foreach (Other other in _others.Values)
        {
            missed = Math.Max(missed, other.Steps - other.AtOwnStep);
            other.AtOwnStep = other.Steps;
            other.Forgiven = Math.Max(other.Forgiven, steps - lead - other.Steps);
        }
        return missed;
    }

    private sealed class Other
    {
        public long Steps { get; set; }

        public long AtOwnStep { get; set; }

        /// <summary>The steps by which it has fallen behind the bound while it held nobody.</summary>
        public double Forgiven { get; set; }

        public bool Trains { get; set; }

        public double MovedAt { get; set; }

        public double Patience { get; set; }

        public bool IsMoving(double now) => Trains && now <= MovedAt + Patience;
    }
}
