namespace Gossip.Objectives.Contracts;

/// <summary>An objective that may say in a hash what it is, without a pass over its data.</summary>
internal interface IContentHashed
{
    /// <summary>A hash that any other data, model or precision changes; null where only a gradient can tell.</summary>
    string? ContentHash { get; }
}
