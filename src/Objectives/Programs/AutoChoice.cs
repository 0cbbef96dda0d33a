namespace Gossip.Objectives.Programs;

/// <summary>What <c>problem.device: auto</c> stands for in one run. The first trial decides, and all later parts of the run follow it.</summary>
internal sealed class AutoChoice
{
    /// <summary>The word for the choice.</summary>
    public const string Word = "auto";

    /// <summary>Whether GPUs are taken without a trial.</summary>
    public bool PrefersGpus { get; init; }

    /// <summary>Called when the choice is made.</summary>
    public Action? Decided { get; init; }

    /// <summary>A value of <c>problem.device</c>, and the sentence that tells why; null before the choice.</summary>
    public (string Device, string Note)? Made
    {
        get;
        set
        {
            field = value;
            Decided?.Invoke();
        }
    }
}
