using MathNet.Numerics.LinearAlgebra;

namespace Gossip.Objectives;

/// <summary>A dense layer s = Wa within a vector of parameters. The last input is always 1, so the last column of W is the bias.</summary>
/// <param name="Start">Where it begins in the vector: first the weights, output by output, and then the biases.</param>
/// <param name="Outputs">The rows of W.</param>
/// <param name="Inputs">The columns of W, with the bias.</param>
public sealed record Layer(int Start, int Outputs, int Inputs)
{
    /// <summary>Where an entry of W stands in the vector.</summary>
    public int At(int output, int input) => Start + (input < Inputs - 1 ? output * (Inputs - 1) + input : Outputs * (Inputs - 1) + output);

    /// <summary>A copy of W.</summary>
    public Matrix<double> Read(double[] x) => Matrix<double>.Build.Dense(Outputs, Inputs, (output, input) => x[At(output, input)]);

    /// <summary>Writes W.</summary>
    public void Write(Matrix<double> w, Span<double> x)
    {
        foreach ((int output, int input, double value) in w.EnumerateIndexed()) x[At(output, input)] = value;
    }
}
