namespace Gossip.Objectives.Contracts;

/// <summary>An objective of a user's code. It can be probed at points that training may never reach, where it need not be defined.</summary>
internal interface IUserObjective : IObjective
{
    /// <summary>Beyond this size of x, a value that is no number means that the method diverges, and is no fault of the code.</summary>
    const double Moderate = 1e6;

    /// <summary>Beyond this size of x, the same holds for a gradient.</summary>
    const double FarOut = 1e50;

    /// <summary>What messages call it.</summary>
    string Place { get; }

    /// <summary>The value; NaN where the code reports an error.</summary>
    double ProbeValue(ReadOnlySpan<double> x);

    /// <summary>Writes the gradient; NaN where the code reports an error.</summary>
    void ProbeGradient(ReadOnlySpan<double> x, long draw, Span<double> gradient);
}
