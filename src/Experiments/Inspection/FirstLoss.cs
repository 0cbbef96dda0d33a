using System.Globalization;
using Gossip.Core;
using Gossip.Data.Preparation;

namespace Gossip.Experiments.Inspection;

/// <summary>Two or more readings of the data, of which only the user knows the right one.</summary>
/// <param name="Found">What the data have, in words.</param>
/// <param name="Answers">The readings.</param>
/// <param name="Evident">The one that clear evidence speaks for; null for none.</param>
internal sealed record DataQuestion(string Found, DataQuestion.Answer[] Answers, DataQuestion.Answer? Evident = null)
{
    /// <summary>What to do about a reading that no key gives; null for none.</summary>
    public string? Otherwise { get; init; }

    /// <summary>The mistake of a caller who cannot be asked. <paramref name="spelt"/> says how that caller gives a change.</summary>
    public InputException Refusal(string data, Func<string, string> spelt)
    {
        string?[] choices = ["a choice", Otherwise, .. Answers.Select(each => $"for {each.Meaning}: {spelt(each.Change)}")];
        return InputException.At(data, Found, string.Join("; ", choices.OfType<string>()));
    }

    /// <summary>One reading, and the change that chooses it, as for <c>--set</c>.</summary>
    internal sealed record Answer(string Meaning, string Change);
}

/// <summary>The loss that a target suggests, in the rows of all sites together.</summary>
/// <param name="Loss">The loss, or the likeliest one where a question is open.</param>
/// <param name="Values">What the target has, in words.</param>
/// <param name="Question">What only the user knows; null where the target allows one reading.</param>
internal sealed record FirstLoss(string Loss, string Values, DataQuestion? Question = null)
{
    private const string OfAmounts = "least-squares";
    private const string OfClasses = "softmax";

    /// <summary>Without a name that says so, only so many evenly filled numbers are evidently classes.</summary>
    private const int FewClasses = 10;

    /// <summary>So many whole numbers with holes between them are amounts.</summary>
    private const int ManyNumbers = 100;

    private static readonly DataQuestion.Answer s_classes = new("classes", $"problem.loss={OfClasses}");
    private static readonly DataQuestion.Answer s_amounts = new("amounts", $"problem.loss={OfAmounts}");
    private static readonly DataQuestion.Answer s_counts = new("counts", "problem.loss=poisson");

    /// <summary>The loss of a target.</summary>
    /// <param name="target">The column.</param>
    /// <param name="isNamed">Whether its name is the user's. Files that keep their labels apart give it none.</param>
    /// <param name="hasPoisson">Whether the method can take the loss of counts.</param>
    public static FirstLoss Of(PooledColumn target, bool isNamed, bool hasPoisson)
    {
        if (target.Texts.Length > 0)
            return OfTexts(target);
        string range = string.Create(CultureInfo.InvariantCulture, $"from {target.Least:G6} to {target.Most:G6}");
        if (target is { IsCategory: true, HasFractions: false } && target.CountNumbers() is { Count: > 2 } levels)
            return new(OfClasses, $"{levels.Count} classes {range}");
        if (target.HasFractions || target.CountNumbers() is not { Count: > 1 } counts)
            return new(OfAmounts, $"numbers {range}");
        if (counts.Count == 2)
            return new("logistic", $"the classes {Key.Text(target.Least)} and {Key.Text(target.Most)}");
        string values = $"{counts.Count} whole numbers {range}";
        double span = target.Most - target.Least + 1;
        bool isCalledClasses = isNamed && NamesClasses(target.Name);
        bool areNumbered = span == counts.Count && target.Least is >= -1 and <= 1;
        bool areCodes = areNumbered && AreFilled(counts, isCalledClasses);
        bool mayBeCodes = areCodes || isCalledClasses || (areNumbered && counts.Count > FewClasses && target.Numbers >= 2L * counts.Count);
        // Amounts thin out towards their ends, where some occur only once.
        bool areScattered = counts.Count > ManyNumbers && span > 1.25 * counts.Count && counts.ContainsValue(1);
        bool areAmounts = target.Numbers < 3L * counts.Count || areScattered;
        if (areAmounts && !mayBeCodes)
            return new(OfAmounts, values);
        DataQuestion.Answer[] answers = target.Least < 0 || !hasPoisson ? [s_classes, s_amounts] : [s_classes, s_amounts, s_counts];
        return new(OfClasses, values, new($"{values} in the target {target.Name}", answers, areCodes ? s_classes : null));
    }

    private static FirstLoss OfTexts(PooledColumn target)
    {
        string[] texts = target.Texts;
        FirstLoss classes = new(texts.Length == 2 ? "logistic" : OfClasses, $"the classes {WordList.Of(texts, 5)}");
        DataQuestion.Answer asClasses = new("classes", $"problem.loss={classes.Loss}");
        if (target.HasOtherMark)
        {
            DataQuestion.Answer asNumbers = new("numbers", $"problem.decimal={target.OtherMark}");
            DataQuestion.Answer[] answers = target.Numbers > 0 ? [asNumbers] : [asNumbers, asClasses];
            return classes with { Question = new($"texts such as '{texts[0]}' in the target {target.Name}", answers) };
        }
        if (target.Numbers > 0)
        {
            DataQuestion.Answer asCodes = new("classes", $"problem.codes={FirstExperiment.Quoted(target.Name)}");
            string mixed = $"texts such as '{texts[0]}' among the numbers of the target {target.Name}";
            string mending = $"for numbers, correct or empty such cells ({target.Example})";
            return classes with { Question = new(mixed, [asCodes]) { Otherwise = mending } };
        }
        if (texts.Length <= FewClasses || (target.Rows >= 2L * texts.Length && !HaveOneUnit(texts)))
            return classes;
        string found = $"{texts.Length} different texts such as '{texts[0]}' in the {target.Rows} rows of the target {target.Name}";
        return classes with
        {
            Question = new($"{found}, which may be amounts with a unit, or the wrong column", [asClasses])
            {
                Otherwise = "for amounts, save plain numbers",
            },
        };
    }

    /// <summary>Whether texts are numbers with the same unit, as 35 % and $1,200 are. A letter in front makes a code.</summary>
    private static bool HaveOneUnit(string[] texts)
    {
        IEnumerable<string> units = texts.Select(text => string.Concat(text.Where(c => !char.IsAsciiDigit(c) && !".,+- ".Contains(c))));
        return units.Distinct().ToArray() is [not ""] && !texts.Any(text => text is [var first, ..] && char.IsLetter(first));
    }

    /// <summary>Counts thin out towards their ends, and classes do not. Under a name such as label, classes may be more unequal.</summary>
    private static bool AreFilled(SortedDictionary<double, long> counts, bool isCalledClasses)
    {
        long rarest = counts.Values.Min();
        double rarity = rarest / counts.Values.Average();
        return rarest > 1 && (isCalledClasses ? rarity >= 0.1 : rarity >= 0.5 && counts.Count <= FewClasses);
    }

    private static bool NamesClasses(string name) =>
        name.Contains("class", StringComparison.OrdinalIgnoreCase) || name.Contains("label", StringComparison.OrdinalIgnoreCase);
}
