namespace Gossip.Nodes.Engines.Peers;

/// <summary>Tells the user why a loop does not gain from its peers, each reason once.</summary>
internal sealed class Advice(PeerSettings settings, IPeerDriver driver)
{
    /// <summary>Steps beyond the end of another loop that are no reason yet.</summary>
    private const int Tail = 32;

    private readonly HashSet<string> _given = [];
    private readonly Dictionary<string, long> _stepsAtEndOf = [];
    private long _stepsWithPartners;

    /// <summary>Compares the fingerprints of the first gradients.</summary>
    public void OnGradients(string own, PeerStanding other)
    {
        if (own.Length > 0 && own == other.Gradients && _given.Add("gradients"))
            driver.Notice(
                $"{other.Name} computes the same gradients as this peer: both read the same batches, and gain nothing from each other; "
                    + "add peer.index to the seed inside the block, or give the loader sampler=peer.sampler(dataset)"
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
    public void OnTrainingOn(long steps, PeerStanding ended, bool isAnchor)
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
