namespace Gossip.Core;

/// <summary>Makes a constructor parameter or a property a key of files. Its default is the one in the code.</summary>
/// <param name="meaning">What the value is.</param>
[AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Property)]
public sealed class KeyAttribute(string meaning) : Attribute
{
    /// <summary>What the value is.</summary>
    public string Meaning => meaning;

    /// <summary>The word in files, where it is not the name in the code: MinRate is min-rate.</summary>
    public string? Name { get; init; }

    /// <summary>Another name that users may try. A file with that name is refused, and told the right one.</summary>
    public string? Also { get; init; }

    /// <summary>Numbers have to be above this.</summary>
    public double Above { get; init; } = double.NegativeInfinity;

    /// <summary>Numbers may be this or more.</summary>
    public double Least { get; init; } = double.NegativeInfinity;

    /// <summary>Numbers have to be below this.</summary>
    public double Below { get; init; } = double.PositiveInfinity;

    /// <summary>Numbers may be this or less.</summary>
    public double Most { get; init; } = double.PositiveInfinity;

    /// <summary>The word for no value, where there is one.</summary>
    public string? None { get; init; }

    /// <summary>The words that it takes, with bars between them; of a choice, those that choose nothing.</summary>
    public string? Words { get; init; }

    /// <summary>Instead of words, that of which it takes the names.</summary>
    public Type? NamesOf { get; init; }

    /// <summary>The key that one word in the place of a section stands for; that of a choice is called name unless this says otherwise.</summary>
    public string? Word { get; init; }

    /// <summary>Whether the keys of the value stand beside this one, not below it.</summary>
    public bool IsFlat { get; init; }

    /// <summary>What has to stand beside it: other keys, or <c>key: word</c>, with bars between them where one is enough.</summary>
    public string? Beside { get; init; }

    /// <summary>What must not stand beside it, likewise.</summary>
    public string? Without { get; init; }

    /// <summary>Of what something has to be chosen before.</summary>
    public Type? For { get; init; }

    /// <summary>Of what nothing may be chosen before.</summary>
    public Type? Not { get; init; }

    /// <summary>How the key counts in the identity of a run. A key of which nobody says anything counts in full.</summary>
    public KeyScope Scope { get; init; }
}

/// <summary>How a key counts in the identity of a run, which decides whether checkpoints and stored results are that run's.</summary>
public enum KeyScope
{
    /// <summary>The key has the scope of its section, or else <see cref="Shared"/>.</summary>
    Inherited,

    /// <summary>Another value makes another run, and all members of a cluster need the same value.</summary>
    Shared,

    /// <summary>Another value makes another run, but each member may have its own, such as the path of its table.</summary>
    Member,

    /// <summary>The key says when the run ends or what it records, so a run can go on with another value.</summary>
    End,

    /// <summary>The key changes at most the last bits, such as a device. Each start of each member may have its own value.</summary>
    Process,

    /// <summary>The key says where or how fast the run is executed, and is no part of its settings.</summary>
    None,
}

/// <summary>Names a choice that a key does not take, although it has the key's type.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class ExceptAttribute(Type choice) : Attribute
{
    public Type Choice => choice;
}
