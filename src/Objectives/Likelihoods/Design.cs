namespace Gossip.Objectives.Likelihoods;

/// <summary>
/// The features aᵣ of a member's rows, as the products that a fit needs. Each product covers one block of rows, from row <c>first</c> on.
/// Numbers by row stand at <c>output·Block + r</c>, and are 0 beyond the block's rows. <see cref="StepsOf"/> places those by feature.
/// </summary>
internal abstract class Design
{
    /// <summary>The most rows in a block.</summary>
    public const int Block = Losses.Expansion.Block;

    public abstract int Rows { get; }

    /// <summary>The number of features.</summary>
    public abstract int Width { get; }

    /// <summary>The numbers of an output in a vector, and of a row of a Gram matrix; at least <see cref="Width"/>.</summary>
    public abstract int Stride { get; }

    /// <summary>Some columns of a table, in ascending order.</summary>
    public static Design Of(Table table, int[] columns) =>
        table.Sparse is { } rows ? SparseDesign.Of(rows, columns) : new DenseDesign(table, columns);

    /// <summary>The distances between two outputs and between two features in a vector.</summary>
    public virtual (int OfOutput, int OfFeature) StepsOf(int outputs) => (Stride, 1);

    /// <summary>Writes the <see cref="Width"/> features of one row.</summary>
    public abstract void CopyRow(int row, Span<double> features);

    /// <summary>Asks the processor for a row that will be needed soon.</summary>
    public virtual void Prefetch(int row) { }

    /// <summary>tₒᵣ = aᵣᵀxₒ.</summary>
    public abstract void Predict(int first, int outputs, ReadOnlySpan<double> x, Span<double> t);

    /// <summary>sumsₒ ← sumsₒ + Σᵣ cₒᵣ aᵣ.</summary>
    public abstract void AddRows(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums);

    /// <summary>sumsₒₖ ← sumsₒₖ + Σᵣ cₒᵣ aᵣₖ².</summary>
    public abstract void AddSquares(int first, int outputs, ReadOnlySpan<double> c, Span<double> sums);

    /// <summary>gram ← gram + Σᵣ cᵣ aᵣaᵣᵀ, with Stride² numbers. Only entries on and above the diagonal are meaningful.</summary>
    public abstract void AddGram(int first, ReadOnlySpan<double> c, Span<double> gram);

    /// <summary>The rows of the block that begins with a row.</summary>
    public int CountFrom(int first) => Math.Min(Block, Rows - first);
}
