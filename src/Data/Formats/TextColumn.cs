using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Formats;

/// <summary>The texts of one column in all files of a problem, and the features that they become.</summary>
/// <param name="Name">The column.</param>
/// <param name="Texts">All texts in ordinal order.</param>
/// <param name="GapIsText">Whether gaps have a feature of their own.</param>
/// <param name="IsLeft">Whether there are to be no features.</param>
internal sealed record TextColumn(string Name, string[] Texts, bool GapIsText, bool IsLeft)
{
    /// <summary>Beyond so few texts there must be two rows for each, lest they are names of rows.</summary>
    public const int Few = 10;

    /// <summary>The place of a text that no site has in its training rows. It sets no feature.</summary>
    public const int Unseen = -2;

    /// <summary>Whether rows with gaps are kept.</summary>
    public bool KeepsGaps { get; private init; }

    /// <summary>The texts that have too few rows here to leave the site. These rows count as those of <see cref="StandIn"/>.</summary>
    public HashSet<string> Hidden { get; init; } = [];

    /// <summary>Whether the same holds for the gaps.</summary>
    public bool HidesGaps { get; init; }

    /// <summary>The commonest text of the site; null where that is rare too.</summary>
    public string? StandIn { get; init; }

    /// <summary>Whether a file declares the column to be a category.</summary>
    public bool IsDeclared { get; private init; }

    /// <inheritdoc cref="RawData.HasOtherMark"/>
    public bool HasOtherMark { get; private init; }

    /// <summary>Whether the texts are false and true, which are 0 and 1.</summary>
    public bool IsFlag { get; } = Texts is not [] && Array.TrueForAll(Texts, text => text.ToUpperInvariant() is "TRUE" or "FALSE");

    /// <summary>What each feature tells apart; nothing where there is one that is 0 or 1.</summary>
    public IReadOnlyList<string> Kinds => IsFlag || IsLeft ? [] : GapIsText ? [.. Texts, FeatureMap.Gap] : Texts;

    /// <summary>How many features there are.</summary>
    public int Width => IsFlag ? 1 : IsLeft ? 0 : Texts.Length + (GapIsText ? 1 : 0);

    /// <summary>The column that stands at <paramref name="places"/> of the files; null where it has numbers. Where nodes have agreed on its texts and gaps, only these count.</summary>
    public static TextColumn? Of(IReadOnlyList<RawData> files, IReadOnlyList<int> places, ColumnOptions options, IEnumerable<string>? elsewhere = null, bool hasGaps = false)
    {
        SortedSet<string>? texts = elsewhere?.Any() == true ? new(elsewhere, StringComparer.Ordinal) : null;
        bool isAgreed = texts is not null;
        for (int k = 0; k < files.Count; k++)
        {
            if (files[k].Mixed.ContainsKey(places[k])) files[k].RefuseMixed(places[k]);
            if (!isAgreed && files[k].Words.TryGetValue(places[k], out string[]? words)) (texts ??= new(StringComparer.Ordinal)).UnionWith(words);
        }
        if (texts is null) return null;
        for (int k = 0; k < files.Count; k++)
        {
            hasGaps |= !isAgreed && files[k].HasGaps && files[k].CellsOf(places[k]).Any(double.IsNaN);
            bool hasValues = files[k].CellsOf(places[k]).Any(cell => !double.IsNaN(cell));
            if (!hasValues || files[k].Words.ContainsKey(places[k])) continue;
            int other = Enumerable.Range(0, files.Count).FirstOrDefault(file => files[file].Words.ContainsKey(places[file]), -1);
            if (other < 0) throw InputException.At(files[k].Source, $"numbers in column {files[k].NameOf(places[k])}", "text as at other nodes").In(files[k].NameOf(places[k]));
            throw new InputException($"{files[other].Found[places[other]]} in column {files[other].NameOf(places[other])}, expected a number as in {Path.GetFileName(files[k].Source)}");
        }
        // one site writes True and another TRUE
        string[] flags = [.. texts.Where(text => SameText.Truth(text) is not null)];
        if (flags.DistinctBy(text => SameText.Truth(text)).Count() < flags.Length)
        {
            texts.ExceptWith(flags);
            texts.UnionWith(flags.Select(text => $"{SameText.Truth(text)}"));
        }
        bool keepsGaps = options.Missing is not (MissingValues.Refuse or MissingValues.Drop);
        return new(files[0].FeatureOf(places[0]), [.. texts], hasGaps && keepsGaps, options.TextLimit == 0)
        {
            KeepsGaps = keepsGaps,
            IsDeclared = files.Zip(places).Any(each => each.First.Is(each.Second, ColumnType.Category)),
            HasOtherMark = files[0].HasOtherMark(places[0]) && !options.Factors.Contains(files[0].FeatureOf(places[0])),
        };
    }

    /// <summary>Whether the texts are lists of numbers, as a CSV file of embeddings has them.</summary>
    public bool HasLists => Texts is [['[' or '(', .., ']' or ')'] first, ..] && first.Any(char.IsAsciiDigit);

    /// <summary>Refuses a column with so many texts that they tell rows apart and not kinds of rows. One that <paramref name="isNeeded"/> cannot be dropped.</summary>
    public void Check(string source, long rows, int? limit, bool isNeeded)
    {
        if (limit is { } most ? Texts.Length <= most : AreKinds(Texts.Length, rows, IsDeclared)) return;
        string drop = isNeeded ? "" : $"problem.drop: {Name} removes the column, ";
        string cure =
            HasOtherMark ? "but these are numbers with another decimal mark: save the file with one mark, or correct problem.decimal"
            : DateTexts.IsDate(Texts[0]) ? "problem.dates: days makes numbers of dates"
            : HasLists ? ListColumn.Cure
            : $"problem.categories: {Texts.Length} makes a feature of each text";
        string found = $"{Texts.Length} different texts in column {Name}";
        throw InputException.At(source, found, $"numbers, or fewer texts; {drop}{cure}").In(Name);
    }

    /// <summary>Whether so many texts tell kinds of rows apart, and not single ones. A declared category may have many levels.</summary>
    public static bool AreKinds(int texts, long rows, bool isDeclared = false) =>
        rows < 2L * texts ? texts <= Few : isDeclared || texts <= ColumnOptions.MostTexts;

    /// <summary>The place among all texts of each text of one file.</summary>
    public int[] Places(RawData data, int column) =>
        data.Words.TryGetValue(column, out string[]? words) ? [.. words.Select(PlaceOf)] : [];

    private int PlaceOf(string text) => !Hidden.Contains(text) ? Find(text) : StandIn is null ? Unseen : Find(StandIn);

    private int Find(string text) =>
        Array.BinarySearch(Texts, text, StringComparer.Ordinal) is >= 0 and var place ? place
        : SameText.Truth(text) is not null && Array.FindIndex(Texts, known => SameText.AreSame(known, text)) is >= 0 and var twin ? twin
        : Unseen;

    /// <summary>The one feature that the text of a place sets, and its value. A gap has the place −1, and may be NaN.</summary>
    public (int Feature, double Value) EntryOf(int place) =>
        place == -1 && HidesGaps ? EntryOf(StandIn is null ? Unseen : Find(StandIn))
        : place >= 0 ? IsFlag ? (0, Texts[place][0] is 't' or 'T' ? 1 : 0) : (place, 1)
        : IsFlag ? (0, double.NaN)
        : place != Unseen && GapIsText ? (Width - 1, 1)
        : (0, place == Unseen || KeepsGaps ? 0 : double.NaN);
}
