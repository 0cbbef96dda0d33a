using Gossip.Core;

namespace Gossip.Topology.Files;

/// <summary>The numbers at the links of a file, by what they are; those without a name are under <see cref="LinkWeight.Ignore"/>.</summary>
/// <param name="file">The file, for messages.</param>
public sealed class LinkNumbers(GraphText file)
{
    private readonly Dictionary<LinkWeight, Column> _columns = [];

    /// <summary>Gives a link a number; a text that is none is refused if it turns out to count.</summary>
    public void Add(int link, LinkWeight weight, ReadOnlySpan<char> text, int line)
    {
        double number = GraphText.Number(text);
        bool isRight = number >= 0 && double.IsFinite(number);
        Add(link, weight, isRight ? number : double.NaN);
        if (!isRight) _columns[weight].Odd[link] = (line, text.ToString());
    }

    /// <summary>The same of what is a number.</summary>
    public void Add(int link, LinkWeight weight, double number)
    {
        if (!_columns.TryGetValue(weight, out Column? column)) _columns.Add(weight, column = new());
        while (column.Values.Count <= link) column.Values.Add(double.NaN);
        column.Values[link] = number;
        if (number >= 0 && double.IsFinite(number)) column.Odd.Remove(link);
        else column.Odd[link] = (0, number.ToString(System.Globalization.CultureInfo.InvariantCulture));
    }

    /// <summary>What stands at links in the place of a finite number that is not negative. The line is 0 where it is not known.</summary>
    internal (int Link, int Line, string Text)[] Odd(LinkWeight weight) =>
        _columns.TryGetValue(weight, out Column? column) ? [.. column.Odd.Select(odd => (odd.Key, odd.Value.Line, odd.Value.Text))] : [];

    /// <summary>The mistake of such a cell, by its line or else by its link.</summary>
    internal InputException Wrong(LinkWeight weight, (int Link, int Line, string Text) cell, Func<int, string> nameOf, string besides = "")
    {
        (string found, string expected) = ($"'{cell.Text}'", $"a {Word(weight)}, finite and not negative{besides}");
        if (weight == LinkWeight.Rate && CellUnits.HasUnit(cell.Text)) expected += "; for measurements, set 'weight' to time (round trips), latency (one way), bandwidth or length";
        return cell.Line > 0 ? file.Wrong(cell.Line, found, expected) : InputException.At($"{file.Name}, link {nameOf(cell.Link)}", found, expected);
    }

    /// <summary>Leaves the numbers of one kind out.</summary>
    public void Forget(LinkWeight weight) => _columns.Remove(weight);

    /// <summary>Decides what the numbers without a name are: what the user wants them to be, or else what they are in such a file.</summary>
    /// <returns>a note where nobody said what they are</returns>
    public string? Settle(LinkWeight? wanted, LinkWeight usual)
    {
        if (wanted == LinkWeight.Ignore) _columns.Clear();
        // ones only say that there is a link
        if (wanted is null && usual == LinkWeight.Ignore && _columns.TryGetValue(LinkWeight.Ignore, out Column? plain) && plain.Values.All(value => value == 1)) _columns.Remove(LinkWeight.Ignore);
        bool isNamed = !_columns.ContainsKey(LinkWeight.Ignore);
        LinkWeight now = wanted ?? usual;
        if (now != LinkWeight.Ignore && !_columns.ContainsKey(now) && _columns.Count > 0)
        {
            // a column that is called rate or cost is nothing else
            LinkWeight from = wanted is null || _columns.ContainsKey(LinkWeight.Ignore) ? LinkWeight.Ignore : _columns.Keys.FirstOrDefault(key => key > LinkWeight.Cost, LinkWeight.Ignore);
            if (_columns.Remove(from, out Column? column)) _columns.Add(now, column);
        }
        if (wanted is { } kind and not LinkWeight.Ignore && !_columns.ContainsKey(kind)) throw InputException.At(file.Name, $"links without a {Word(kind)}", "a number for each link");
        if (wanted is not null || isNamed) return null;
        return usual != LinkWeight.Ignore ? ReadAs(usual)
            : _columns.Count == 1 ? "the numbers at the links are ignored; set 'weight' to time (round trips), latency (one way), bandwidth, length, rate or cost to use them" : null;
    }

    /// <summary>The note on numbers without a name that are taken to be of one kind.</summary>
    internal static string ReadAs(LinkWeight kind) => $"the third column is read as {Word(kind)}s; set 'weight' to confirm or change that";

    /// <summary>The numbers of one kind by link, NaN where one has none; null where none has.</summary>
    public double[]? Of(LinkWeight weight, int links) =>
        _columns.TryGetValue(weight, out Column? column) ? [.. column.Values, .. Enumerable.Repeat(double.NaN, links - column.Values.Count)] : null;

    /// <summary>The same, but null where some link has none above 0.</summary>
    public double[]? Complete(LinkWeight weight, int links) => Of(weight, links) is { } numbers && numbers.All(number => number > 0) ? numbers : null;

    /// <summary>The same where every link needs one.</summary>
    public double[]? Every(LinkWeight weight, int links, Func<int, string> nameOf)
    {
        if (Of(weight, links) is not { } numbers) return null;
        if (Odd(weight) is [var first, ..]) throw Wrong(weight, first, nameOf);
        int missing = Array.FindIndex(numbers, double.IsNaN);
        return missing < 0 ? numbers : throw InputException.At(file.Name, $"no {Word(weight)} of the link {nameOf(missing)}", $"one for each link, or 'weight: ignore'");
    }

    /// <summary>What a column or an attribute is by its name; null where it does not matter.</summary>
    public static LinkWeight? Meaning(string name) => string.Concat(name.Where(char.IsLetter)).ToLowerInvariant() switch
    {
        "rate" or "rates" => LinkWeight.Rate,
        "cost" or "costs" => LinkWeight.Cost,
        "price" or "prices" => LinkWeight.Price,
        "time" or "times" or "rtt" => LinkWeight.Time,
        "latency" or "delay" => LinkWeight.Latency,
        "bandwidth" or "capacity" or "speed" or "linkspeedraw" => LinkWeight.Bandwidth,
        "length" or "distance" or "dist" or "km" => LinkWeight.Length,
        "weight" or "weights" or "value" => LinkWeight.Ignore,
        _ => null,
    };

    private static string Word(LinkWeight weight) => weight.ToString().ToLowerInvariant();

    private sealed class Column
    {
        public List<double> Values { get; } = [];

        public SortedDictionary<int, (int Line, string Text)> Odd { get; } = [];
    }
}
