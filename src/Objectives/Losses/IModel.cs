namespace Gossip.Objectives;

/// <summary>A parametric model of another room, such as a neural network: it makes the objectives of nodes' rows.</summary>
public interface IModel
{
    /// <summary>The parameters that training starts from, of length d.</summary>
    double[] Start { get; }

    /// <summary>What the user should know of it, a sentence each.</summary>
    IReadOnlyList<string> Notes { get; }

    /// <summary>The objective of some rows, with the term (l2/2)|x|², on the device of a node.</summary>
    IFiniteSum Objective(Table rows, double l2, int node);

    /// <summary>Shows it the training rows that this process has, before their objectives are made.</summary>
    /// <param name="training">A table for each node.</param>
    /// <param name="areAlike">Whether they are random shares of one table, which every process has.</param>
    internal void Meet(IReadOnlyList<Table> training, bool areAlike) { }
}
