using Gossip.Core;

namespace Gossip.Data.Formulas;

/// <summary>A number that follows from the numbers of one row.</summary>
internal delegate double RowFunction(double[] row);

/// <summary>The arithmetic that a formula may ask for. No other code runs on its behalf.</summary>
internal static class RowFunctions
{
    /// <summary>The error for a row in which a term is infinite or undefined.</summary>
    public static InputException NotFinite(string place, string term, double value) =>
        InputException.At(
            place,
            FormattableString.Invariant($"that {term} is {value}"),
            "a finite number; change the row, or the term of problem.formula"
        );

    /// <summary>The function of a row that an expression describes.</summary>
    /// <param name="part">The expression.</param>
    /// <param name="placeOf">The place in a row of the column with a name.</param>
    /// <param name="mistake">The error for a part that is no arithmetic, given what was expected.</param>
    public static RowFunction Of(Expression part, Func<Expression, int> placeOf, Func<Expression, string, Exception> mistake)
    {
        if (part is { Kind: ExpressionKind.Number, Number: var number })
            return _ => number;
        if (part.Kind == ExpressionKind.Name)
        {
            int place = part.Head == "." ? throw mistake(part, "the name of one column") : placeOf(part);
            return row => row[place];
        }
        if (part is { Kind: ExpressionKind.Call, Head: not ("log" or "sqrt" or "exp" or "I") })
            throw mistake(part, Substitutes.For(part.Head));
        if (part.Kind == ExpressionKind.Quoted)
            throw mistake(part, "a number; a column of texts stands alone, and problem.reference or problem.positive chooses its level");
        if (part is { Kind: ExpressionKind.Call, Arguments: not [{ Label: null }] })
            throw mistake(part, $"one argument of {part.Head}");
        RowFunction x = Of(part.Arguments[0], placeOf, mistake);
        if (part.Arguments.Count == 1)
            return part.Head switch
            {
                "log" => row => Math.Log(x(row)),
                "sqrt" => row => Math.Sqrt(x(row)),
                "exp" => row => Math.Exp(x(row)),
                "-" => row => -x(row),
                _ => x,
            };
        RowFunction y = Of(part.Arguments[1], placeOf, mistake);
        return part.Head switch
        {
            "+" => row => x(row) + y(row),
            "-" => row => x(row) - y(row),
            "*" => row => x(row) * y(row),
            "/" => row => x(row) / y(row),
            "^" => row => Math.Pow(x(row), y(row)),
            "<" => Comparison(order => order < 0),
            ">" => Comparison(order => order > 0),
            "<=" => Comparison(order => order <= 0),
            ">=" => Comparison(order => order >= 0),
            "==" => Comparison(order => order == 0),
            "!=" => Comparison(order => order != 0),
            _ => throw mistake(part, "arithmetic: ':' joins terms, outside of functions"),
        };

        RowFunction Comparison(Func<int, bool> holds) =>
            row =>
            {
                (double a, double b) = (x(row), y(row));
                return double.IsNaN(a) || double.IsNaN(b) ? double.NaN
                    : holds(a.CompareTo(b)) ? 1
                    : 0;
            };
    }
}
