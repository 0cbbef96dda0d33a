namespace Gossip.Objectives.Contracts;

/// <summary>A finite sum with so many parameters that a pass over them is worth saving.</summary>
internal interface IWritesRowGradients
{
    /// <summary>gradient ← scale·Σ ∇φᵣ(x) over the given rows, whatever it held before. Vectors are padded.</summary>
    void WriteRowGradients(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double scale, Span<double> gradient);
}
