using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives;

/// <summary>What some rows do at a <see cref="Layer"/>.</summary>
/// <param name="Inputs">a, rows × inputs; the last column is 1.</param>
/// <param name="Gradients">
/// For each class c, rows × outputs: the gradient at the layer's outputs of the loss that a row would have with the label c, times √p(c), the root of the
/// probability that the model gives it. So a sum of squares over the classes is a mean over the model's own labels, as in the Fisher matrix.
/// </param>
public sealed record LayerView(Matrix<double> Inputs, IReadOnlyList<Matrix<double>> Gradients);
