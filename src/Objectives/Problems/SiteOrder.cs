using System.Globalization;
using Gossip.Core;

namespace Gossip.Objectives.Problems;

/// <summary>Finds sites whose natural order is not that of <c>reading: 1</c>, which has site-10 before site-2.</summary>
internal static class SiteOrder
{
    /// <summary>The sites in the order of their nodes, if the first edition gives some node another site; else null.</summary>
    /// <param name="options">The problem.</param>
    /// <param name="source">Its files, in the order of the nodes.</param>
    /// <param name="clients">The tables of a file with a client column.</param>
    public static IReadOnlyList<string>? Moved(ProblemOptions options, DataSource source, IEnumerable<Table> clients)
    {
        if (source.PerNode)
        {
            DataSource earlier = (options with { Table = options.Table with { Edition = Editions.SiteOrder.Since - 1 } }).Find();
            return earlier.Files.SequenceEqual(source.Files) ? null : source.Sites;
        }
        if (options.ClientColumn is null)
            return null;
        string[] names = [.. clients.Select(table => table.Owner!)];
        bool areNumbers = names.All(name => double.TryParse(name, NumberStyles.Float, CultureInfo.InvariantCulture, out _));
        bool areMatchedByName = options.NodeNames?.Intersect(names).Any() == true;
        return areNumbers || areMatchedByName || names.SequenceEqual(names.Order(StringComparer.Ordinal)) ? null : names;
    }
}
