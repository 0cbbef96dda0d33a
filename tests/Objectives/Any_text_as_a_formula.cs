using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Data.Preparation;

namespace Gossip.Objectives.Tests;

public class Any_text_as_a_formula
{
    private static readonly string[] s_pieces =
    [
        .. "a b c site . ~ + - * / : ^ ( ) , = 0 1 2 .5 1e999 < == ` `a` log( I( ns( c( factor( offset( Surv( knots Boundary.knots".Split(
            ' '
        ),
        .. (string[])[" ", "\0", "\n", "é", "\ud83d", "😀", "٣", "%in%", "\"", "a+b", "a*b", "(a+b+c)^2", "log(a)", "factor(c)"],
        .. (string[])["cut(", "poly(", "strata(", "cbind(", "as.factor(", "TRUE", "Inf", "'", "poly(a, 2, raw = TRUE)", "'x'"],
    ];

    private static readonly Table s_rows = new("rows", ["a", "b", "c=x", "c=z"], [1, 2, 1, 0, 3, 5, 0, 1], [0, 1]);

    private static readonly Dictionary<string, IReadOnlyList<string>> s_levels = new() { ["c"] = ["x", "z"] };

    [Fact]
    public void Gives_finite_features_or_a_message()
    {
        Random random = new(48);
        int accepted = 0;
        for (int trial = 0; trial < 6000; trial++)
        {
            string text = (trial % 4 == 0 ? "" : "y ~ ") + string.Concat(random.GetItems(s_pieces, random.Next(1, 7)));
            try
            {
                ModelMatrix
                    .Of(new(text, "formula"), [s_rows], s_levels, false)
                    .Apply(s_rows)
                    .Features.All(double.IsFinite)
                    .ShouldBeTrue(text);
                accepted++;
            }
            catch (InputException mistake)
            {
                mistake.Message.ShouldMatch(@"^(formula, character \d+|rows, record \d): found [^\n]+, expected [^\n]+$");
            }
        }
        accepted.ShouldBeGreaterThan(100);
    }

    [Theory]
    [InlineData("(", 31, "at most 30 levels")]
    [InlineData("-", 1000, "at most 30 levels")]
    [InlineData("a^", 1000, "at most 30 levels")]
    [InlineData("a+", 2000, "at most 4000")]
    [InlineData("(a+b+c+d+e+f+g+h+i+j+k+l)^12+", 1, "at most 2000 terms")]
    public void Has_limits(string piece, int times, string expected) =>
        Should
            .Throw<InputException>(() => new ModelFormula($"y ~ {string.Concat(Enumerable.Repeat(piece, times))}a", "formula"))
            .Message.ShouldContain(expected);

    [Fact]
    public void May_be_a_sum_of_the_greatest_length() =>
        new ModelFormula($"y ~ I({string.Concat(Enumerable.Repeat("a+", 1990))}a)", "formula").Named.Terms.Count.ShouldBe(1);
}
