using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Tables;

namespace Gossip.Objectives.Dispatch;

/// <summary>A table <c>node,demand,min,max,quadratic,linear</c>. A node has any number of rows: their demands add up, and each with limits is a generator.</summary>
internal static class DispatchFile
{
    private static readonly string[] s_columns = ["node", "demand", "min", "max", "quadratic", "linear"];

    /// <summary>The problem whose optimum is the price, with a <see cref="Bus"/> for each of the named nodes.</summary>
    /// <exception cref="InputException">The file has a mistake, or the generators cannot meet the demand.</exception>
    public static Problem Read(string path, IReadOnlyList<string> nodes, ColumnOptions options, ReadOptions? reading = null)
    {
        FileGroup.RefuseUnusedKeys([path], options);
        RawData data = DataFile.ReadRaw(path, options with { ClientColumn = s_columns[0], Needed = [] }, reading);
        int[] at = [.. s_columns.Select(name => data.Names?.Contains(name) == true ? data.Find(name) : throw InputException.At(path, $"no column '{name}'", $"the columns {string.Join(", ", s_columns)}"))];
        foreach (int column in at[1..].Where(data.Found.ContainsKey)) data.RequireNumbers(column);
        data.RequireValues(at[0]);
        Dictionary<string, List<(double Demand, Generator? Generator)>> rows = nodes.ToDictionary(name => name, _ => new List<(double, Generator?)>());
        foreach ((int r, double[] row) in data.Values.Chunk(data.Width).Index())
        {
            string node = data.Words.TryGetValue(at[0], out string[]? names) ? names[(int)row[at[0]]] : Key.Text(row[at[0]]);
            if (!rows.TryGetValue(node, out var own)) throw InputException.At(data.Place(r), $"node '{node}'", $"a node of the graph: {WordList.Of(nodes)}{Nearest.Hint(node, nodes)}");
            own.Add((double.IsNaN(row[at[1]]) ? 0 : row[at[1]], GeneratorOf([.. at[2..].Select(k => row[k])], data.Place(r))));
        }
        Bus[] buses = [.. nodes.Select(node => new Bus(rows[node].Sum(row => row.Demand), [.. rows[node].Select(row => row.Generator).OfType<Generator>()]))];
        double demand = buses.Sum(bus => bus.Demand), least = buses.Sum(bus => bus.Output(double.NegativeInfinity)), most = buses.Sum(bus => bus.Output(double.PositiveInfinity));
        if (!(least < demand && demand < most)) throw InputException.At(path, FormattableString.Invariant($"a demand of {demand:G10}"), FormattableString.Invariant($"more than {least:G10} and less than {most:G10}, the limits of all generators"));
        return new(buses) { Notes = data.Names!.Except(s_columns).ToArray() is [_, ..] others ? [$"these columns are not used: {WordList.Of(others)}"] : [] };
    }

    private static Generator? GeneratorOf(double[] cells, string place)
    {
        if (cells.All(cell => cell is 0 or double.NaN)) return null;
        if (Array.FindIndex(cells, double.IsNaN) is >= 0 and var gap) throw InputException.At(place, $"nothing in column {s_columns[2 + gap]}", "a number: a generator has min, max, quadratic and linear");
        Generator made = new(cells[2], cells[3], cells[0], cells[1]);
        if (made.Min > made.Max) throw InputException.At(place, $"min {Key.Text(made.Min)}", $"at most max, which is {Key.Text(made.Max)}");
        return made.A > 0 ? made : throw InputException.At(place, $"quadratic {Key.Text(made.A)}", "a number above 0: with linear costs, a price does not determine the output");
    }
}
