using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Streams;

/// <summary>How the rows of a table become a stream.</summary>
internal sealed record TableOptions
{
    /// <summary>T; null takes each row once a pass.</summary>
    public long? Rounds { get; init; }

    /// <summary>P, how often the table is gone through where nothing else ends the stream.</summary>
    public int Passes { get; init; } = 1;

    /// <summary>Whether every pass has a random order of its own (the random order model); else that of the file.</summary>
    public bool IsShuffled { get; init; }

    /// <summary>m_t, rows of a round, in turns.</summary>
    public IReadOnlyList<int> Batches { get; init; } = [1];

    /// <summary>Label shift: how many times the share of each class rises and falls over the rounds; 0 for none.</summary>
    public double LabelPeriods { get; init; }

    /// <summary>Drift: how many times neighbouring features are turned into each other over the rounds; 0 for none.</summary>
    public double Turns { get; init; }

    /// <summary>The root seed.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>The node whose stream it is: it gets an order of its own.</summary>
    public int Node { get; init; }

    /// <summary>The table's rows on a device, which then takes the learner's gradients; null for the CPU. Features must not turn.</summary>
    internal IGradientsOnDevice? Device { get; init; }
}
