namespace Gossip.Peers;

/// <summary>A model with its rows and its optimizer, whose loop Gossip runs itself. Only <see cref="Mirror"/> is for other threads than the loop's.</summary>
internal interface IPeerModel
{
    Fragments Fragments { get; }

    /// <inheritdoc cref="IPeerDriver.Mirror"/>
    Span<float> Mirror(long offset, int count);

    /// <summary>Does the work on the fragment that begins at an offset.</summary>
    void CarryOut(DriverOrder order, long offset);

    /// <summary>Takes a step that begins at a time and has a duration, and returns the loss of its batch.</summary>
    double Step(double time, double duration);
}
