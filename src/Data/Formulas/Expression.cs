using System.Globalization;

namespace Gossip.Data.Formulas;

/// <summary>What a part of a formula is.</summary>
internal enum ExpressionKind
{
    Number,
    Name,
    Quoted,
    Operator,
    Call,
}

/// <summary>A part of a formula, as R would parse it.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Head">The number or the quoted text as it was written, the name, the operator, or the function. Brackets are the operator <c>(</c>.</param>
/// <param name="Arguments">The operands, or the arguments of the function.</param>
/// <param name="At">The index of its head in the formula.</param>
internal sealed record Expression(ExpressionKind Kind, string Head, IReadOnlyList<Expression> Arguments, int At)
{
    /// <summary>The name that it has as an argument, such as <c>knots</c>; null for none.</summary>
    public string? Label { get; init; }

    /// <summary>Its text with R's spaces. Equal parts have equal texts.</summary>
    public string Text { get; } =
        (Kind, Head, Arguments) switch
        {
            (ExpressionKind.Call, _, _) =>
                $"{Head}({string.Join(", ", Arguments.Select(each => each.Label is null ? each.Text : $"{each.Label} = {each.Text}"))})",
            (_, "(", [var inner]) => $"({inner.Text})",
            (_, _, [var only]) => Head + only.Text,
            (_, "^" or ":" or "/", [var left, var right]) => left.Text + Head + right.Text,
            (_, _, [var left, var right]) => $"{left.Text} {Head} {right.Text}",
            _ => Head,
        };

    public double Number => double.Parse(Head, NumberStyles.Float, CultureInfo.InvariantCulture);

    /// <summary>Whether its value is true or false, which makes it a factor in R.</summary>
    public bool IsComparison => Bare is { Kind: ExpressionKind.Operator, Head: "<" or ">" or "<=" or ">=" or "==" or "!=" };

    /// <summary>Whether it makes levels of a column's numbers.</summary>
    public bool IsFactor => IsCallOf("factor") || IsCallOf("as.factor");

    /// <summary>The same without brackets and <c>I</c> around it.</summary>
    public Expression Bare => this is { Head: "I" or "(", Arguments: [var inner] } ? inner.Bare : this;

    /// <summary>The names of columns in it, from left to right. The settings of <c>cut</c> and <c>poly</c>, such as TRUE, are none.</summary>
    public List<Expression> Names()
    {
        List<Expression> names = [];
        Add(this);
        return names;

        void Add(Expression part)
        {
            if (part.Kind == ExpressionKind.Name)
                names.Add(part);
            foreach (Expression argument in part.IsCallOf("cut") || part.IsCallOf("poly") ? part.Arguments.Take(1) : part.Arguments)
                Add(argument);
        }
    }

    public bool IsCallOf(string function) => Kind == ExpressionKind.Call && Head == function;

    public override string ToString() => Text;
}
