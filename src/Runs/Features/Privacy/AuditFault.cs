namespace Gossip.Experiments.Trust;

/// <summary>A mistake that an audit can plant, to show that it finds it.</summary>
public enum AuditFault
{
    /// <summary>None.</summary>
    None,

    /// <summary>The mean of a batch is clipped, and not each row.</summary>
    ClipOfMean,

    /// <summary>The noise follows from the seed.</summary>
    SeededNoise,
}
