using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Objectives;

/// <summary>
/// A loss of rows whose x is no linear model of them, and may have any length. A run leaves no model.json of it, but model.safetensors
/// if its objective has <see cref="INamedParameters"/>. Online learners do not take it.
/// </summary>
public abstract record NonlinearLoss : RowsLoss
{
    /// <summary>Whether features are coordinates, which the loss scales itself. Text columns and keys that change features are then refused.</summary>
    public virtual bool HasCoordinates => false;

    /// <summary>x₀ of all nodes, for rows with so many features; null for the origin.</summary>
    public virtual double[]? Start(int features, ulong seed) => null;

    /// <inheritdoc/>
    public sealed override RowLoss OfRow(int classes) => throw InputException.At("problem.stream.loss", $"'{Name}'", "the loss of a linear model, such as least-squares");
}
