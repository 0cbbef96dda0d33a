namespace Gossip.Methods.Online;

/// <summary>When learners on a graph play and exchange.</summary>
public enum LearnerSchedule
{
    /// <summary>All of them every round.</summary>
    Synchronous,

    /// <summary>Each on Poisson clocks of its own.</summary>
    Asynchronous,
}
