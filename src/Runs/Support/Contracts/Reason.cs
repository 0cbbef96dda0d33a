namespace Gossip.Runs.Support.Contracts;

/// <summary>Why a combination of keys is refused.</summary>
internal enum Reason
{
    /// <summary>The result would be wrong, or a promise would be broken.</summary>
    Unsound,

    /// <summary>A key would change nothing.</summary>
    NoEffect,

    /// <summary>The combination could work, but the code for it does not exist.</summary>
    NotBuilt,
}
