using System.Globalization;
using Gossip.Core.Texts;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives;

namespace Gossip.Data.Formats;

/// <summary>How the training files write their labels. The name of a class has lost that: 01, 1.0 and true are all the class 1.</summary>
/// <param name="Written">The labels as they are written, by the names of their classes; only those that differ.</param>
/// <param name="Type">What the files say of the column.</param>
/// <param name="AreTruths">Whether 0 and 1 stand for false and true.</param>
internal sealed record LabelSpelling(IReadOnlyDictionary<string, string> Written, ColumnType Type, bool AreTruths)
{
    public static readonly LabelSpelling None = new(new Dictionary<string, string>(), ColumnType.None, AreTruths: false);

    /// <summary>The spelling of the only target, unless a formula computes it. Where files differ, the first one counts.</summary>
    public static LabelSpelling Of(IReadOnlyList<RawData> files, IReadOnlyList<ColumnRoles> roles, ColumnOptions options)
    {
        if (roles[0].Targets is not [var first] || options.Formula?.Response.Kind is not (null or ExpressionKind.Name))
            return None;
        IEnumerable<KeyValuePair<string, string>> written = files
            .Zip(roles)
            .SelectMany(each => each.Second.Targets.SelectMany(target => each.First.Spellings.GetValueOrDefault(target) ?? []));
        return new(
            written.DistinctBy(label => label.Key).ToDictionary(),
            files[0].Types.GetValueOrDefault(first),
            files[0].Truths.Contains(first)
        );
    }

    /// <summary>Whether the labels are texts, although some look like numbers or truth values.</summary>
    public bool HidesTexts(IEnumerable<string> classes) =>
        Type.HasFlag(ColumnType.Text) && classes.Any(name => Codes.IsNumber(name) || SameText.Truth(name) is not null);

    /// <summary>The label of a class.</summary>
    public string LabelOf(string name)
    {
        if (Written.TryGetValue(name, out string? label))
            return label;
        if (AreTruths && name is ("0" or "1"))
            return name == "1" ? "True" : "False";
        bool isWhole = long.TryParse(name, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number);
        return isWhole && Type.HasFlag(ColumnType.Real) ? string.Create(CultureInfo.InvariantCulture, $"{number}.0") : name;
    }
}
