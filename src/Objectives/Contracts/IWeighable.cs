namespace Gossip.Objectives.Contracts;

/// <summary>A mean over rows that weighs itself, and so keeps all that its kind can do.</summary>
internal interface IWeighable
{
    /// <summary>The objective without its weight, and that weight.</summary>
    (IObjective Plain, double Weight) Parts { get; }

    /// <summary>The objective whose rows count so many times as much. Its penalty stays.</summary>
    IFiniteSum Times(double weight);
}
