using System.Collections.Immutable;

namespace Gossip.Methods.Linear;

/// <summary>
/// The rows of a method with dual rows that belong to a common point x: rows = s ⊗ x + u ⊗ (∇fᵢ(x) − ∇F(x)), where F is the mean of the fᵢ.
/// The flow and exchanges leave these rows as they are. At the optimum, gradients do too.
/// </summary>
/// <param name="Point">s, one number for each row.</param>
/// <param name="Deviation">u, one number for each row.</param>
/// <param name="Share">
/// c, one number for each row, with cᵀu = 1. A node's share is d = cᵀ·rows. Only exchanges change it, and they keep the sum of all shares.
/// </param>
internal sealed record RestState(ImmutableArray<double> Point, ImmutableArray<double> Deviation, ImmutableArray<double> Share)
{
    /// <summary>
    /// The units of time for which momentum lasts, which is about what a restart costs; 0 without momentum. In this time, the distance
    /// from the optimum falls to about a third.
    /// </summary>
    public double Momentum { get; init; }

    /// <summary>
    /// b, where two rows make up the share; else empty. Over all nodes, bᵀ·rows sums to zero, as the shares do. After an absence it does
    /// not, and what is left fades more slowly than any other error.
    /// </summary>
    public ImmutableArray<double> Imbalance { get; init; } = [];

    /// <summary>v, with bᵀv = −1 and cᵀv = 0. So adding v ⊗ m takes m from the imbalance, and keeps the share and the message.</summary>
    public ImmutableArray<double> Balance { get; init; } = [];

    /// <summary>l, where the method has momentum: lᵀ·rows is how far that leads the estimate.</summary>
    public ImmutableArray<double> Lead { get; init; } = [];

    /// <summary>p: adding p ⊗ v to the rows of a common point gives them the momentum v, and leaves all messages alike.</summary>
    public ImmutableArray<double> Push { get; init; } = [];

    /// <summary>The message of every node at a common point, with a momentum or none.</summary>
    public double[] MessageAt(LinearMethod method, double[] x, double[]? momentum = null)
    {
        double ofPoint = method.Message.Zip(Point).Sum(row => row.First * row.Second);
        double ofMomentum = method.Message.Zip(Push).Sum(row => row.First * row.Second);
        return [.. x.Select((number, c) => ofPoint * number + ofMomentum * (momentum?[c] ?? 0))];
    }
}
