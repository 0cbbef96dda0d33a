namespace Gossip.Core;

/// <summary>
/// The name by which a file chooses a type, and what it is in a line. Where a file may choose, every type with a name that derives from the
/// one asked for is there to be chosen: nothing else lists them.
/// </summary>
/// <param name="name">The word in files.</param>
/// <param name="meaning">What it is, with its source.</param>
[AttributeUsage(AttributeTargets.Class, Inherited = false)]
public sealed class ChoiceAttribute(string name, string meaning) : Attribute
{
    /// <summary>The word in files.</summary>
    public string Name => name;

    /// <summary>What it is.</summary>
    public string Meaning => meaning;
}
