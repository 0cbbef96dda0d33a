namespace Gossip.Methods.Federated;

/// <summary>
/// Estimated weights for clients whose round times nobody knows, and which may change at any moment. Every round adds the same credit
/// to all clients, and an update of client i has the weight pᵢ times the credit that the client has gathered. So the sums of the
/// weights stay in proportion to the pᵢ.
/// A round adds 1 until some client has more than the usual credit, which clients of equal speed gather between two updates.
/// From then on, rounds add less and less, and no credit passes <see cref="MostCredit"/> times the usual one. Beside a slow client,
/// the others' updates therefore shrink, and the slow client's update never becomes a giant step.
/// </summary>
/// <param name="trigger">What ends a round: a buffer or a timer.</param>
/// <param name="credits">The credit of each client, in rounds. It is part of the server's state.</param>
internal sealed class ClientCredits(Trigger trigger, double[] credits)
{
    /// <summary>Default step sizes are half the stable ones for clients of equal speed, so they bear this factor.</summary>
    public const double MostCredit = 1.5;

    /// <summary><see cref="Share"/> looks back on so many updates of each client.</summary>
    private const int Memory = 32;

    private readonly double _usual = trigger is TimerTrigger timer
        ? Math.Max(1, Math.Ceiling(1 / timer.Interval - 1e-9))
        : (double)credits.Length / ((BufferTrigger)trigger).Size;

    private readonly int[] _dropsInRow = new int[credits.Length];

    /// <summary>Whether each client can deliver. An absent client gathers no more than the usual credit, and slows nobody down.</summary>
    public bool[] IsPresent { get; } = [.. credits.Select(_ => true)];

    /// <summary>What the rounds have added lately, as a share of what they add among clients of equal speed.</summary>
    public double Share { get; private set; } = 1;

    /// <summary>The awaited client with the most credit: the one for which the others make room.</summary>
    public int Slowest => Enumerable.Range(0, credits.Length).MaxBy(i => IsAwaited(i) ? credits[i] : -1);

    /// <summary>Whether so many updates of a client were too stale that the others no longer make room for it.</summary>
    public bool IsShutOut(int client) => _dropsInRow[client] >= Weighting.MostCompensation;

    /// <summary>An update of a client was dropped as too stale.</summary>
    public void CountDropped(int client) => _dropsInRow[client]++;

    /// <summary>Takes a client's credit for its update.</summary>
    public double Spend(int client)
    {
        double credit = Math.Min(credits[client], MostCredit * _usual);
        (credits[client], _dropsInRow[client]) = (0, 0);
        return credit;
    }

    /// <summary>Adds the credit of a round, or of a share of one.</summary>
    public void Accrue(double rounds)
    {
        double largest = 0;
        for (int i = 0; i < credits.Length; i++)
            if (IsAwaited(i))
                largest = Math.Max(largest, credits[i]);
        double gain = Gain(largest, rounds);
        Share += (gain - rounds * Share) / (Memory * _usual);
        for (int i = 0; i < credits.Length; i++)
            credits[i] = IsAwaited(i) ? credits[i] + gain : Math.Min(_usual, credits[i] + gain);
    }

    private bool IsAwaited(int client) => IsPresent[client] && !IsShutOut(client);

    /// <summary>What some rounds add to the largest credit. Above the usual credit, the room r to the cap follows r′ = −(r/r₀)².</summary>
    private double Gain(double largest, double rounds)
    {
        double whole = Math.Clamp(_usual - largest, 0, rounds);
        double r0 = (MostCredit - 1) * _usual;
        double r = Math.Clamp(MostCredit * _usual - largest, 0, r0);
        double shrinking = r * (rounds - whole) / (r0 * r0);
        return whole + r * shrinking / (1 + shrinking);
    }
}
