using System.Text.RegularExpressions;
using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>Reads numbers that carry their unit, such as <c>10 ms</c> or <c>1 Gbit/s</c>. A cell's unit wins over that of its column.</summary>
internal static partial class CellUnits
{
    private static readonly LinkWeight[] s_kinds = [LinkWeight.Time, LinkWeight.Latency, LinkWeight.Length, LinkWeight.Bandwidth];

    /// <summary>Whether a cell is a number with a known unit.</summary>
    public static bool HasUnit(string cell) => ValueOf(cell, null) is not null;

    /// <summary>Whether a cell is a number, with or without a unit, or the sign of a missing or failed one.</summary>
    public static bool IsMeasurement(string cell) => LinkMeasurements.ValueOf(cell) is not null || HasUnit(cell);

    /// <summary>A cell in milliseconds, kilometres or bits per second; null unless it has a unit of that kind, or of any where none is given.</summary>
    public static double? ValueOf(string cell, LinkWeight? kind)
    {
        if (Quantity().Match(cell) is not { Success: true, Groups: var parts })
            return null;
        LinkWeight[] kinds = kind is { } given and not LinkWeight.Ignore ? [given] : s_kinds;
        double? factor = kinds
            .Select(each => LinkColumn.FactorOfUnit(each, parts["unit"].Value))
            .FirstOrDefault(found => found is not null);
        double number = GraphText.Number(parts["number"].Value.Replace(',', '.'));
        // −1 marks a failed measurement in any unit.
        return number < 0 && factor is not null ? number : number * factor;
    }

    /// <summary>Replaces all such cells of a draft by numbers.</summary>
    /// <exception cref="InputException">Only some bandwidths have a unit.</exception>
    public static void Convert(GraphDraft draft)
    {
        int bare = Array.FindIndex(draft.Numbers.Of(LinkWeight.Bandwidth, draft.Links.Count) ?? [], speed => speed > 0);
        string? example = null;
        foreach (LinkWeight kind in (LinkWeight[])[.. s_kinds, LinkWeight.Cost, LinkWeight.Price])
        {
            foreach ((int link, _, string text) in draft.Numbers.Odd(kind))
            {
                if (ValueOf(text, kind) is not { } value)
                    continue;
                if (kind == LinkWeight.Bandwidth && bare >= 0 && !draft.HasBandwidthUnit)
                    throw InputException.At(
                        $"{draft.Name}, link {draft.NameOf(bare)}",
                        $"a bandwidth without a unit beside '{text}'",
                        "a unit in each cell, or in the column's name, as in bandwidth_mbps"
                    );
                draft.HasBandwidthUnit |= kind == LinkWeight.Bandwidth;
                draft.Numbers.Add(link, kind, value);
                example ??= text;
            }
        }
        if (example is not null)
            draft.Notes.Add($"cells such as '{example}' are read with their units");
    }

    /// <summary>A comma before exactly three digits may group thousands, so such a cell is not read.</summary>
    [GeneratedRegex(
        @"^\s*(?<number>[-+]?(?:[0-9]+(?:\.[0-9]*|,(?![0-9]{3}[^0-9])[0-9]+)?|\.[0-9]+)(?:[eE][-+]?[0-9]+)?)\s*(?<unit>\p{L}[\p{L}/]*)\s*$"
    )]
    private static partial Regex Quantity();
}
