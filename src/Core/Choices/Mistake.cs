namespace Gossip.Core;

/// <summary>A value of a file that is readable and yet wrong.</summary>
/// <param name="Key">The key.</param>
/// <param name="Expected">What should stand there, to complete "expected …".</param>
public readonly record struct Mistake(string Key, string Expected);
