namespace Gossip.Objectives.Streams;

/// <summary>What lines of a live stream look like, and how their features are prepared.</summary>
/// <param name="Features">How many features a line has.</param>
internal sealed record LineOptions(int Features)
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

    /// <summary>Where features are not listed, they are hashed into 2^bits slots; else null.</summary>
    internal int? HashBits { get; init; }

    /// <summary>The labels of the classes; null where targets are numbers.</summary>
    internal LiveClasses? Classes { get; init; }

    /// <summary>Whether a line may have an <c>id</c>.</summary>
    internal bool TakesIds { get; init; }

    /// <summary>The limit of the size of numbers.</summary>
    internal double LargestNumber { get; init; } = double.MaxValue;

    /// <summary>The weights of one output of the model. That of the bias is the last.</summary>
    internal int Slots => (HashBits is { } bits ? 1 << bits : Features) + (Bias ? 1 : 0);
}
