namespace Gossip.Data.Formulas;

/// <summary>Reads the arguments that follow the variable in <c>ns</c>, <c>cut</c> and <c>poly</c>. None may depend on the rows.</summary>
internal static class CallSettings
{
    private const int MostKnots = 50,
        MostBreaks = 100,
        MostDegree = 10;

    /// <summary>The basis of <c>ns(x, knots = c(…), Boundary.knots = c(a, b))</c>.</summary>
    public static NaturalSpline SplineOf(this ModelFormula formula, Expression call)
    {
        const string Form = "ns(x, knots = c(50, 60), Boundary.knots = c(30, 80)): R's defaults would need the rows of all sites";
        if (Match(call, "knots", "Boundary.knots") is not [{ Label: not null } knots, { } ends])
            throw formula.Mistake(call, Form);
        if (Numbers(formula, ends) is not [var low, var high] || !(low < high) || !double.IsFinite(high - low))
            throw formula.Mistake(ends, "two numbers, the lower first");
        double[] inner = [.. Numbers(formula, knots).Order()];
        return inner.Distinct().Count(knot => low < knot && knot < high) == inner.Length && inner.Length <= MostKnots
            ? new(inner, low, high)
            : throw formula.Mistake(knots, $"up to {MostKnots} different knots between the boundary knots");
    }

    /// <summary>The levels of <c>cut(x, c(…), right = TRUE, include.lowest = FALSE)</c>.</summary>
    public static Intervals IntervalsOf(this ModelFormula formula, Expression call)
    {
        if (Match(call, "breaks", "right", "include.lowest") is not [{ } given, var right, var lowest])
            throw formula.Mistake(call, "cut(x, c(0, 30, 50, Inf)), with no other arguments than right and include.lowest");
        double[] breaks = [.. Numbers(formula, given).Order()];
        if (breaks.Length is < 3 or > MostBreaks || breaks.Distinct().Count(each => !double.IsNaN(each)) < breaks.Length)
            throw formula.Mistake(given, $"3 to {MostBreaks} different breaks, such as c(0, 30, 50, Inf)");
        return new(breaks, right is null || Truth(formula, right), lowest is not null && Truth(formula, lowest));
    }

    /// <summary>The degree of <c>poly(x, n, raw = TRUE)</c>.</summary>
    public static int DegreeOf(this ModelFormula formula, Expression call)
    {
        if (Match(call, "degree", "raw") is not [{ } degree, { } raw] || !Truth(formula, raw))
            throw formula.Mistake(call, "poly(x, 2, raw = TRUE), which predicts the same: orthogonal ones need the rows of all sites");
        return Numbers(formula, degree) is [>= 1 and <= MostDegree and var whole] && double.IsInteger(whole)
            ? (int)whole
            : throw formula.Mistake(degree, $"a whole number from 1 to {MostDegree}");
    }

    /// <summary>The argument of each name, of which only the first may go without it; null for a call with other arguments.</summary>
    private static Expression?[]? Match(Expression call, params string[] names)
    {
        Expression[] given = [.. call.Arguments.Skip(1)];
        Expression?[] found = [.. names.Select(name => Array.Find(given, each => (each.Label ?? names[0]) == name))];
        return call.Arguments[0].Label is null && found.OfType<Expression>().Count() == given.Length ? found : null;
    }

    private static double[] Numbers(ModelFormula formula, Expression list)
    {
        return
        [
            .. (list.IsCallOf("c") ? list.Arguments : [list]).Select(each => formula.FunctionOf(each, Infinity)([double.PositiveInfinity])),
        ];

        int Infinity(Expression name) => name.Head == "Inf" ? 0 : throw formula.Mistake(name, "a number");
    }

    private static bool Truth(ModelFormula formula, Expression value) =>
        value.Text is "TRUE" or "T" || (value.Text is "FALSE" or "F" ? false : throw formula.Mistake(value, "TRUE or FALSE"));
}
