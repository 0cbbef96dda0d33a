namespace Gossip.Core;

/// <summary>A value made of a file whose keys do not go with each other whatever they are.</summary>
public interface IChecked
{
    /// <summary>What does not go together; nothing where all is well.</summary>
    IEnumerable<Mistake> Mistakes();
}
