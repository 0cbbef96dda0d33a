namespace Gossip.Core.Choices;

/// <summary>A part of a section whose keys do not stand in the code but follow from what there is, such as one for each measure.</summary>
internal interface IKeyed
{
    /// <summary>The keys.</summary>
    IReadOnlyList<Key> Keys { get; }

    /// <summary>Takes the value of one of them.</summary>
    void Set(Key key, object value);
}
