namespace Gossip.Runs.Families.Fits;

/// <summary>How far a fit is, over all its attempts.</summary>
internal sealed record FitProgress
{
    public int Passes { get; init; }

    /// <summary>The passes in which each member sent a gradient.</summary>
    public int Gradients { get; init; }

    /// <summary>The matrices of products of features that each member sent.</summary>
    public int Matrices { get; init; }

    /// <summary>The numbers that each member sent toward the root.</summary>
    public long Numbers { get; init; }

    /// <summary>The payload of all links, both ways.</summary>
    public long Bytes { get; init; }

    /// <summary>The gradients of all nodes; null before the first pass, and in stored fits that did not add them up.</summary>
    public long? NodeGradients { get; init; }

    /// <summary>The sums that went over a link; null where <see cref="NodeGradients"/> is.</summary>
    public long? Exchanges { get; init; }

    /// <summary>The seconds of the fit when a member has kept this progress, or has opened a round with it.</summary>
    public double Seconds { get; init; }

    /// <summary>The measurements, as the values of rows.</summary>
    public IReadOnlyList<double[]> Rows { get; init; } = [];
}
