using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Core.Texts;

namespace Gossip.Data.Formulas;

/// <summary>Reads the text of a formula by R's rules of precedence.</summary>
/// <param name="text">The formula.</param>
/// <param name="place">Where it stands, for messages.</param>
internal sealed partial class FormulaParser(string text, string place)
{
    public const int MostCharacters = 4000,
        MostDepth = 30;

    /// <summary>The operators between two operands, from the weakest on. Signs and powers bind more strongly still.</summary>
    private static readonly string[][] s_operators =
    [
        ["<", ">", "<=", ">=", "==", "!="],
        ["+", "-"],
        ["*", "/"],
        [":"],
    ];

    private string _token = "";
    private int _at;
    private int _depth;

    /// <summary>The two sides of the formula.</summary>
    /// <exception cref="InputException">The text is no formula.</exception>
    public (Expression Left, Expression Right) Parse()
    {
        if (text.Length > MostCharacters)
            throw InputException.At(place, $"{text.Length} characters", $"at most {MostCharacters}; '.' stands for all other columns");
        Advance();
        Expression left = Binary(0);
        Expect("~", "'~' after the outcome, as in died ~ age + sex");
        Expression right = Binary(0);
        if (_token == "%in%")
            throw Unexpected("a:b for b %in% a");
        return _token == "" ? (left, right) : throw Unexpected("an operator such as +; write a name with other signs as `body mass`");
    }

    private Expression Binary(int level)
    {
        if (level == s_operators.Length)
            return Signed();
        Expression left = Binary(level + 1);
        while (s_operators[level].Contains(_token))
        {
            (string sign, int at) = Advance();
            left = new(ExpressionKind.Operator, sign, [left, Binary(level + 1)], at);
        }
        return left;
    }

    /// <summary>All nesting passes through here.</summary>
    private Expression Signed()
    {
        if (++_depth > MostDepth)
            throw Unexpected($"at most {MostDepth} levels of brackets, signs and powers");
        Expression? operand = _token is "+" or "-" ? null : Operand();
        if (operand is null || _token == "^")
        {
            (string sign, int at) = Advance();
            operand = new(ExpressionKind.Operator, sign, operand is null ? [Signed()] : [operand, Signed()], at);
        }
        _depth--;
        return operand;
    }

    private Expression Operand()
    {
        if (_token == "(")
        {
            int open = Advance().At;
            Expression inner = Binary(0);
            Expect(")", $"')' for the bracket at character {open + 1}");
            return new(ExpressionKind.Operator, "(", [inner], open);
        }
        if (NumberPattern().IsMatch(_token))
            return new(ExpressionKind.Number, _token, [], Advance().At);
        if (_token is ['"' or '\'', _, ..])
            return new(ExpressionKind.Quoted, _token, [], Advance().At);
        if (!NamePattern().IsMatch(_token))
            throw Unexpected("a column, a number or '('");
        (string name, int at) = Advance();
        return _token == "("
            ? new(ExpressionKind.Call, name, Arguments(name), at)
            : new(ExpressionKind.Name, SameText.Normalise(name.Trim('`')), [], at);
    }

    private List<Expression> Arguments(string function)
    {
        List<Expression> arguments = [];
        do
        {
            Advance();
            Expression argument = Binary(0);
            if (_token == "=" && argument.Kind == ExpressionKind.Name)
            {
                Advance();
                argument = Binary(0) with { Label = argument.Head };
            }
            arguments.Add(argument);
        } while (_token == ",");
        Expect(")", $"',' or the ')' of {function}");
        return arguments;
    }

    private void Expect(string token, string expected)
    {
        if (_token != token)
            throw Unexpected(expected);
        Advance();
    }

    /// <summary>Moves to the next token, and returns the one that it leaves. The end is the empty token.</summary>
    private (string Token, int At) Advance()
    {
        (string Token, int At) left = (_token, _at);
        Match next = TokenPattern().Match(text, _at + _token.Length);
        (_token, _at) = next.Success ? (next.Value, next.Index) : ("", text.Length);
        return left;
    }

    private InputException Unexpected(string expected) =>
        InputException.At($"{place}, character {_at + 1}", _token == "" ? "the end" : $"'{_token}'", expected);

    [GeneratedRegex(
        @"([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?|[\p{L}._][\w.]*|`[^`]+`|""[^""\n]*""|'[^'\n]*'|%in%|[<>=!]=|[\uD800-\uDFFF]{2}|\S"
    )]
    private static partial Regex TokenPattern();

    [GeneratedRegex(@"^\.?[0-9]")]
    private static partial Regex NumberPattern();

    [GeneratedRegex(@"^([\p{L}._]|`[^`])")]
    private static partial Regex NamePattern();
}
