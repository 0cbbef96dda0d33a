namespace Gossip.Peers;

/// <summary>Tells the user why a loop does not gain from its peers, each reason once.</summary>
internal sealed class Advice(PeerSettings settings, IPeerDriver driver)
{
    /// <summary>Steps allowed after another peer has finished, or at another learning rate, before a warning.</summary>
    private const int Tail = 32;

    private readonly HashSet<string> _given = [];
    private readonly Dictionary<string, long> _stepsAtEndOf = [];
    private readonly Dictionary<string, int> _stepsApartFrom = [];
    private long _stepsWithPartners;

    /// <summary>Compares the fingerprints of the first inputs.</summary>
    public void OnInputs(string own, PeerStanding other)
    {
        if (own.Length > 0 && own == other.Inputs && _given.Add("inputs"))
            driver.Notice(
                $"{other.Name} reads the same batches as this peer, so they gain nothing from each other; inside the block, add peer.index "
                    + "to the seed of whatever draws the batches, or give the loader sampler=peer.sampler(dataset)"
            );
    }

    /// <summary>The loop has come to so many steps beside some others.</summary>
    public void OnStep(long steps, RateHistory rates, IEnumerable<PeerStanding> others)
    {
        foreach (PeerStanding other in others)
        {
            if (other is { Phase: PeerPhase.Finished, IsBroken: false })
                OnTrainingOn(steps, other, other.Anchors(steps));
            else if (other.Phase == PeerPhase.Training)
                OnRates(rates, other);
        }
    }

    /// <summary>The loop has taken a step beside another one that trains.</summary>
    private void OnRates(RateHistory own, PeerStanding other)
    {
        if (other.Rate is not { } rate || _given.Contains("rates"))
            return;
        int steps = _stepsApartFrom[other.Name] = own.IsFarFrom(rate, other.Clock) ? _stepsApartFrom.GetValueOrDefault(other.Name) + 1 : 0;
        // A loop that leads is earlier at each bend of a common schedule.
        double lead = settings.Lead is < double.PositiveInfinity and { } bounded ? bounded : 0;
        if (steps >= Math.Max(Tail, 4 * lead) && _given.Add("rates"))
            driver.Notice(
                $"the learning rate is {own.Rate:G2} here and {rate:G2} at {other.Name}, and the larger one disturbs the common model; "
                    + "let the schedule follow peer.steps"
            );
    }

    /// <summary>The loop has taken a step at which all its partners trained too.</summary>
    public void OnMixing(double exchanges)
    {
        // An exchange lasts two or three steps, whatever the wish.
        double far = 4 * Math.Max(3, settings.Every);
        double every = ++_stepsWithPartners / exchanges;
        if (_stepsWithPartners >= 5 * far && every > far && _given.Add("every"))
            driver.Notice(
                $"H is {(exchanges > 0 ? $"{every:0}" : $"above {_stepsWithPartners}")} instead of {settings.Every:0.#}, which makes the model worse: "
                    + "the links are slow for steps this short; take larger batches"
            );
    }

    /// <summary>The peer has come while the others compute their final mean.</summary>
    public void OnComingTooLate()
    {
        if (_given.Add("late"))
            driver.Notice(
                "the others have ended their run; this peer goes on from their weights without them, and ends with another model"
            );
    }

    /// <summary>The loop has come to so many steps, and another one has ended.</summary>
    private void OnTrainingOn(long steps, PeerStanding ended, bool isAnchor)
    {
        _stepsAtEndOf.TryAdd(ended.Name, steps);
        if (steps - _stepsAtEndOf[ended.Name] <= Math.Max(Tail, steps / 10) || !_given.Add($"{isAnchor} {ended.Name}"))
            return;
        string effect = isAnchor
            ? "Its weights hold this peer near them, so further steps add little"
            : "That is so few that the model forgets its data";
        driver.Notice($"{ended.Name} has ended its loop after {ended.Steps} steps. {effect}; give all loops equally many steps");
    }
}
