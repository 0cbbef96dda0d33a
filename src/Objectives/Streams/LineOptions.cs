namespace Gossip.Objectives.Streams;

/// <summary>What lines of a live stream look like, and how their features are prepared.</summary>
/// <param name="Features">How many features a line has.</param>
public sealed record LineOptions(int Features)
{
    /// <summary>The names of the features where lines name them, <c>{"x": {"age": 42}, ...}</c>; else lines list them all.</summary>
    public IReadOnlyList<string>? Names { get; init; }

    /// <summary>Whether lines that are no rows are skipped and told; else they end the run.</summary>
    public bool Skips { get; init; }

    /// <summary>Whether somebody heeds a line's <c>hint</c>; else it is ignored and told.</summary>
    public bool TakesHints { get; init; }

    /// <summary>What features are divided by.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>Whether features are standardised by the moments of the lines so far.</summary>
    public bool Standardise { get; init; }

    /// <summary>Whether a feature that is always 1 is appended.</summary>
    public bool Bias { get; init; }
}
