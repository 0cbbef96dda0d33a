using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>Gives sparse files that belong together one width and one storage.</summary>
internal static class SparseFiles
{
    /// <summary>A run holds at least so many vectors with a number for each column, however few entries there are.</summary>
    private const int Vectors = 32;

    /// <summary>Refuses a width whose models would not fit into memory.</summary>
    public static int CheckedWidth(int rows, long width, string path)
    {
        Capacity.Require(Math.Min(rows, Vectors), width, path);
        return (int)width;
    }

    /// <summary>
    /// The files, of which the first <paramref name="count"/> are learnt from. They stay compressed if all of them are sparse, and together
    /// <see cref="SparseRows.Suit"/> that storage.
    /// </summary>
    public static RawData[] Settle(RawData[] files, int count, ColumnOptions options, List<string> notes)
    {
        SparseShape[] shapes = [.. files.Select(SparseShape.Of).OfType<SparseShape>()];
        if (shapes.Length < files.Length)
            return Array.ConvertAll(files, Dense);
        SparseShape all = options.Shape ?? SparseShape.Together(shapes[..count]);
        if (!all.StaysSparse())
            return Array.ConvertAll(files, file => Dense(options.Shape is null ? file : Fitted(file, all.Width, notes)));
        return Array.ConvertAll(files, file => Fitted(file, all.Width, notes));
    }

    /// <summary>A file that does not state its width, in the width of the training rows. Further columns have no coefficients.</summary>
    public static RawData Fitted(RawData file, int width, List<string> notes)
    {
        if (file is not { FirstIndex: not null, Content: SparseRows rows })
            return file;
        if (file.Width > width)
            notes.Add($"{Path.GetFileName(file.Source)} has columns beyond the {width} of the training rows; they are not used");
        return file with { Width = width, Content = rows.Resized(width) };
    }

    private static RawData Dense(RawData file)
    {
        if (file.Content is not SparseRows rows)
            return file;
        Capacity.Require(rows.Rows, rows.Width, file.Source);
        return file with { Content = new Numbers<double>(rows.Wide()) };
    }
}
