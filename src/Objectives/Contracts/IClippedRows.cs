namespace Gossip.Objectives.Contracts;

/// <summary>Rows whose gradients can be shortened one by one.</summary>
internal interface IClippedRows
{
    /// <summary>m, the number of rows.</summary>
    int Rows { get; }

    /// <summary>sum ← sum + Σ ∇φᵣ(x)·min(1, C/|∇φᵣ(x)|) over some rows, without the quadratic term. Vectors are padded.</summary>
    void AddClipped(ReadOnlySpan<double> x, ReadOnlySpan<int> rows, double clip, Span<double> sum);
}
