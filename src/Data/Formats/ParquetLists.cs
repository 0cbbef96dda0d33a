using Apache.Arrow;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Tables;

namespace Gossip.Data.Formats;

/// <summary>A Parquet column of equally long lists of float16 or float32.</summary>
/// <param name="Path">The file.</param>
/// <param name="Name">The column.</param>
/// <param name="Leaf">Its place among the columns as the file stores them.</param>
/// <param name="Rows">The rows that the file states.</param>
/// <param name="Width">The length of its first list.</param>
internal sealed record ParquetLists(string Path, string Name, int Leaf, int Rows, int Width) : IListColumn
{
    public bool TryVisit(RowVisitor visit, ReadOptions? reading)
    {
        float[] widened = new float[Width];
        int row = 0;
        try
        {
            foreach (IArrowArray lists in ParquetFile.BatchesOf(this))
            {
                IArrowArray? items = ArrowTable.ItemsOf(lists);
                if (lists.NullCount > 0 || items is not (FloatArray or HalfFloatArray) || items.NullCount > 0 || lists.Length > Rows - row)
                    return false;
                for (int k = 0; k < lists.Length; k++)
                {
                    (int start, int length) = ArrowTable.RangeOf(lists, k);
                    if (length != Width)
                        return false;
                    visit(row++, items is FloatArray all ? all.Values.Slice(start, Width) : Widen((HalfFloatArray)items, start, widened));
                }
                reading?.Stop.ThrowIfCancellationRequested();
                if (100L * row / Rows is var percent and < 100 && percent > 100L * (row - lists.Length) / Rows)
                    reading?.Told?.Invoke($"reading {System.IO.Path.GetFileName(Path)}, {percent} %");
            }
        }
        catch (Exception error) when (ParquetFile.IsOfLibrary(error) && error is not RunFailedException)
        {
            return false;
        }
        return row == Rows;
    }

    private static float[] Widen(HalfFloatArray items, int start, float[] to)
    {
        Halves.Widen(items.Values.Slice(start, to.Length), to);
        return to;
    }
}
