using Gossip.Core;

namespace Gossip.Methods.Trust;

/// <summary>
/// What some nodes do wrong on purpose. Lies are told in differences: a client's update, or the liar's message less that of its receiver.
/// So one attack serves methods with and without a server.
/// </summary>
public abstract record Attack
{
    /// <summary>The liars.</summary>
    [Key("the numbers of the attacking nodes or clients, from 0 on", Least = 0)]
    public required IReadOnlyList<int> Nodes { get; init; }

    /// <summary>Whether liars learn from turned labels.</summary>
    public virtual bool FlipsLabels => false;

    /// <summary>How many times as long liars take.</summary>
    public virtual double Slowness => 1;

    /// <summary>Whether a node is one of them.</summary>
    public bool Has(int node)
    {
        for (int k = 0; k < Nodes.Count; k++)
            if (Nodes[k] == node) return true;
        return false;
    }

    /// <summary>Replaces a true difference, of length d, by what a receiver is told.</summary>
    public void Tell(Span<double> difference, HonestDifferences honest, int receiver)
    {
        for (int k = 0; k < difference.Length; k++) difference[k] = Lie(new(difference[k], honest.Mean(k), honest.Deviation(k), receiver, k));
    }

    /// <summary>One coordinate of that.</summary>
    protected virtual double Lie(Sight sight) => sight.Truth;

    /// <summary>What a liar knows of one coordinate.</summary>
    /// <param name="Truth">What it would send if it were honest.</param>
    /// <param name="Mean">The mean of the honest differences that it sees.</param>
    /// <param name="Deviation">Their standard deviation.</param>
    /// <param name="Receiver">The node that is told; 0 for one server.</param>
    /// <param name="Coordinate">From 0 to d − 1.</param>
    protected readonly record struct Sight(double Truth, double Mean, double Deviation, int Receiver, int Coordinate);
}
