namespace Gossip.Data.Formulas;

/// <summary>What to write instead of those functions of R that a formula cannot have.</summary>
internal static class Substitutes
{
    /// <summary>What is expected in the place of a call within arithmetic, or of a term.</summary>
    public static string For(string function) =>
        function switch
        {
            "log10" => "I(log(x)/log(10))",
            "log2" => "I(log(x)/log(2))",
            "log1p" => "log(1 + x)",
            "abs" => "sqrt(x^2)",
            "pmin" => "I(x - (x > a) * (x - a)) for pmin(x, a)",
            "pmax" => "I(x + (x < a) * (a - x)) for pmax(x, a)",
            "ifelse" => "I((x > 0) * a + (x <= 0) * b) for ifelse(x > 0, a, b)",
            "scale" => "I((x - 60)/15) with the mean and the standard deviation as numbers; descriptives.csv of a fit has them",
            "as.numeric" or "as.integer" or "as.double" => "the column alone, or I(1 * x) for true and false",
            "relevel" or "C" => "factor(x); problem.reference: [x=LEVEL] chooses its first level",
            "ordered" or "as.ordered" or "as.character" => "factor(x), whose levels are compared with the first",
            "interaction" => "factor(a):factor(b)",
            "bs" or "rcs" or "pspline" or "s" or "nsk" => "ns(x, knots = c(50, 60), Boundary.knots = c(30, 80)), a natural cubic spline",
            "cluster" => "method.cluster: COLUMN instead of this term",
            "frailty" => "strata(x), or method.cluster: x; there are no random effects",
            "tt" => "strata(x) for a column whose effect changes with time",
            "is.na" => "problem.missing: mean, which makes a level of a factor's missing values",
            "factor" or "as.factor" or "cut" or "poly" or "ns" or "offset" or "strata" => $"{function} as a term of its own",
            _ => "log, sqrt, exp or I; or, as a term of its own, factor, cut, poly, ns, strata or offset; compute others in the table",
        };
}
