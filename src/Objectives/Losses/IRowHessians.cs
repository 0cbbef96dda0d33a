using Gossip.Core.Kernels;

namespace Gossip.Objectives.Losses;

/// <summary>A finite sum whose rows have Hessians H_r = Σ uuᵀ + l2·I with few vectors u, so that what a minibatch does is known without drawing any.</summary>
internal interface IRowHessians : IFiniteSum, ITwiceDifferentiable
{
    /// <summary>The rows' features aᵣ; null for compressed rows.</summary>
    AlignedMatrix? Features { get; }

    /// <summary>Whether the rows stay in their file until they are used. <see cref="Features"/> then copies them to the host.</summary>
    bool IsInFile => false;

    /// <summary>AᵀA of a plain loss, where a pass over its file has summed it; else null.</summary>
    AlignedMatrix? KnownGram => null;

    /// <summary>The number of features.</summary>
    int Width { get; }

    /// <summary>The multiplications of one prediction of all rows, with those of the l2 term.</summary>
    long NumbersRead { get; }

    /// <summary>|aᵣ|².</summary>
    double SquareOf(int row);

    /// <summary>Writes aᵣ with its zeros.</summary>
    void CopyRow(int row, Span<double> to);

    /// <summary>c: H_r − l2·I ≤ c·aᵣaᵣᵀ for each of the model's outputs, everywhere.</summary>
    double MaxCurvature { get; }

    /// <summary>How many vectors u a row has.</summary>
    int Outputs { get; }

    /// <summary>Writes the vectors u of a row at x, one after another, each of length d.</summary>
    void RowFactors(ReadOnlySpan<double> x, int row, Span<double> factors);
}
