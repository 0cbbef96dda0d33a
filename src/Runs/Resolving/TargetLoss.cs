using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Runs.Resolving;

/// <summary>Two or more readings of the data, of which only the user knows the right one.</summary>
/// <param name="Found">What the data have, in words.</param>
/// <param name="Answers">The readings.</param>
internal sealed record DataQuestion(string Found, DataQuestion.Answer[] Answers)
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
internal sealed record TargetLoss(string Loss, string Values, DataQuestion? Question = null)
{
    private const string OfAmounts = "least-squares";
    private const string OfClasses = "softmax";

    /// <summary>So few different values may be classes, however few rows they have.</summary>
    private const int FewClasses = 10;

    /// <summary>So many whole numbers with holes between them are amounts.</summary>
    private const int ManyNumbers = 100;

    private static readonly DataQuestion.Answer s_classes = new("classes", $"problem.loss={OfClasses}");
    private static readonly DataQuestion.Answer s_amounts = new("amounts", $"problem.loss={OfAmounts}");
    private static readonly DataQuestion.Answer s_counts = new("counts", "problem.loss=poisson");

    /// <summary>The loss of a table's target. Sites may export their columns in any order, so their last ones may differ.</summary>
    public static TargetLoss Of(PooledTable table, bool isNamed)
    {
        if (table.Targets is [var only])
            return Of(only, isNamed: !table.HasOwnLabels);
        if (isNamed || table.HasOwnLabels)
            return new("multi-output-least-squares", "several numbers");
        string[] names = [.. table.Targets.Select(column => column.Name)];
        DataQuestion.Answer[] answers = [.. names.Select(name => new DataQuestion.Answer(name, $"problem.target={YamlText.Flow(name)}"))];
        return new(OfAmounts, "", new($"files that suggest different targets ({WordList.Of(names)})", answers));
    }

    /// <summary>The loss of a column. Files that keep their labels apart give it no name of the user's.</summary>
    private static TargetLoss Of(PooledColumn target, bool isNamed)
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
        if (isCalledClasses && areNumbered && target.Numbers >= 2L * counts.Count)
            return new(OfClasses, $"{values}, and is called so");
        bool mayBeCodes = isCalledClasses || (areNumbered && target.Numbers >= 2L * counts.Count);
        // Amounts thin out towards their ends, where some occur only once.
        bool areScattered = counts.Count > ManyNumbers && span > 1.25 * counts.Count && counts.ContainsValue(1);
        bool areAmounts = target.Numbers < 3L * counts.Count || areScattered;
        if (areAmounts && !mayBeCodes)
            return new(OfAmounts, values);
        DataQuestion.Answer[] answers = target.Least < 0 ? [s_classes, s_amounts] : [s_classes, s_amounts, s_counts];
        return new(OfClasses, values, new($"{values} in the target {target.Name}", answers));
    }

    private static TargetLoss OfTexts(PooledColumn target)
    {
        string[] texts = target.Texts;
        TargetLoss classes = new(texts.Length == 2 ? "logistic" : OfClasses, $"the classes {WordList.Of(texts, 5)}");
        DataQuestion.Answer asClasses = new("classes", $"problem.loss={classes.Loss}");
        if (target.HasOtherMark)
        {
            DataQuestion.Answer asNumbers = new("numbers", $"problem.decimal={target.OtherMark}");
            DataQuestion.Answer[] answers = target.Numbers > 0 ? [asNumbers] : [asNumbers, asClasses];
            return classes with { Question = new($"texts such as '{texts[0]}' in the target {target.Name}", answers) };
        }
        if (target.Numbers > 0)
        {
            DataQuestion.Answer asCodes = new("classes", $"problem.codes={YamlText.Flow(target.Name)}");
            string mixed = $"texts such as '{texts[0]}' among the numbers of the target {target.Name}";
            string mending = $"for numbers, correct or empty such cells ({target.Example})";
            return classes with { Question = new(mixed, [asCodes]) { Otherwise = mending } };
        }
        if (texts.Length <= FewClasses || (target.Rows >= 2L * texts.Length && !RareTexts.HaveOneUnit(texts)))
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

    private static bool NamesClasses(string name) =>
        name.Contains("class", StringComparison.OrdinalIgnoreCase) || name.Contains("label", StringComparison.OrdinalIgnoreCase);
}
