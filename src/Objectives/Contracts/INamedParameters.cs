namespace Gossip.Objectives;

/// <summary>An objective whose vector x is made of named arrays, one after another.</summary>
public interface INamedParameters : IObjective
{
    /// <summary>The arrays in their order in x; their sizes add up to d.</summary>
    IReadOnlyList<NamedArray> Parameters { get; }

    /// <summary>What else the model is made of, and no part of x.</summary>
    IReadOnlyList<NamedValues> Constants => [];

    /// <summary>The same beside the parameters x, which the statistics of BatchNorm follow.</summary>
    internal IReadOnlyList<NamedValues> ConstantsAt(ReadOnlySpan<double> x) => Constants;

    /// <summary>Whether they are 32-bit floats to the model; else 64-bit.</summary>
    bool IsSingle { get; }
}
