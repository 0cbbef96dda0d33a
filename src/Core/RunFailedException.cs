namespace Gossip.Core;

/// <summary>A run that cannot go on, told in one line; the command line exits with code 1.</summary>
public sealed class RunFailedException : Exception
{
    /// <summary>A failure that one line explains.</summary>
    public RunFailedException(string line) : base(line) { }

    /// <summary>A failure with the exception behind it, such as that of a user's objective.</summary>
    internal RunFailedException(string line, Exception? cause) : base(line, cause) { }

    /// <inheritdoc cref="InputException.IsShortage"/>
    internal bool IsShortage { get; init; }
}
