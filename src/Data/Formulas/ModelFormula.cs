using Gossip.Core;

namespace Gossip.Data.Formulas;

/// <summary>A model in R's notation, such as <c>died ~ sex * treated + log(crp)</c>, checked as far as that needs no table.</summary>
internal sealed record ModelFormula
{
    /// <summary>The variable for the name of a row's site, and the column that holds it where the table has none.</summary>
    public const string Site = "site",
        SiteColumn = "(site)";

    /// <summary>The column that holds the sum of both counts of <c>cbind</c>.</summary>
    public const string TrialsColumn = "(trials)";

    /// <param name="text">The formula.</param>
    /// <param name="place">Where it stands, for messages.</param>
    /// <exception cref="InputException">The text is no formula.</exception>
    public ModelFormula(string text, string place)
    {
        (Text, Place) = (text, place);
        (Expression left, Right) = new FormulaParser(text, place).Parse();
        if (left.IsCallOf("Surv"))
            (Time, left) = OfSurvival(left);
        if (left.IsCallOf("cbind") && (Time is not null || left.Arguments is not [{ Label: null }, { Label: null }]))
            throw Mistake(left, "cbind(successes, failures) as the whole outcome");
        if (left.Names() is not [var target, ..])
            throw Mistake(left, "the outcome: one column, or a function of it");
        (Response, Target) = (left, target.Head);
        foreach (Expression part in HasTrials ? left.Arguments : [left])
            FunctionOf(part, _ => 0);
        Named = new(this, dot: []);
        if (Right.Names().Find(name => name.Head == Target) is { } twice)
            throw Mistake(twice, "another column than the outcome");
        foreach (Expression variable in Named.Variables)
            Check(variable);
        foreach (Expression offset in Named.Offsets)
            FunctionOf(offset.Arguments is [{ Label: null } only] ? only : throw Mistake(offset, "one argument of offset"), _ => 0);
        foreach (Expression column in Named.Strata.SelectMany(call => call.Arguments))
            if (column is not { Kind: ExpressionKind.Name, Head: not ".", Label: null })
                throw Mistake(column, "a column in strata; compute other strata in the table");
        Expression[] numbers = [.. Named.Variables.Concat(Named.Offsets).Where(IsArithmetic).SelectMany(each => each.Names())];
        if (Array.Find(numbers, name => Factors.Contains(name.Head)) is { } both)
            throw Mistake(both, $"factor({both.Head}) here too, or a copy of the column: it is either a number or a factor");

        static bool IsArithmetic(Expression variable) => !variable.IsFactor;
    }

    public string Text { get; }

    /// <summary>Where it stands, for messages.</summary>
    public string Place { get; }

    /// <summary>What is predicted: the column <see cref="Target"/>, a function of it and of the row weights, or <c>cbind</c>.</summary>
    public Expression Response { get; }

    public string Target { get; }

    /// <summary>The column of the times in <c>Surv(time, event)</c>; else null.</summary>
    public string? Time { get; }

    public Expression Right { get; }

    /// <summary>The terms without those of <c>.</c>, which only a table can tell.</summary>
    public ModelTerms Named { get; }

    /// <summary>The name of the feature that adds all offsets; null for none.</summary>
    public string? Offset => Named.Offsets.Count == 0 ? null : string.Join(" + ", Named.Offsets);

    /// <summary>The columns whose numbers are levels.</summary>
    public HashSet<string> Factors => field ??= [.. Named.Variables.Where(each => each.IsFactor).Select(each => each.Arguments[0].Head)];

    /// <summary>Whether the outcome is <c>cbind(successes, failures)</c>.</summary>
    public bool HasTrials => Response.IsCallOf("cbind");

    /// <summary>The calls of <c>cut</c>. Each becomes a column of its own, which is named by its text.</summary>
    public IEnumerable<Expression> Cuts => Named.Variables.Where(variable => variable.IsCallOf("cut"));

    /// <summary>The columns whose values together tell the strata of Cox's model apart.</summary>
    public IEnumerable<string> Strata => Named.Strata.SelectMany(call => call.Arguments).Select(column => column.Head).Distinct();

    /// <summary>Whether a term has the site. As a stratum it needs no column, since risk sets stay within a site anyway.</summary>
    public bool NamesSite => Named.Variables.Concat(Named.Offsets).SelectMany(each => each.Names()).Any(name => name.Head == Site);

    /// <summary>Whether a baseline hazard takes the place of the intercept.</summary>
    public bool HasBaseline { get; init; }

    /// <summary>The columns of true and false. They are 0 and 1 in arithmetic, and factors where they stand alone.</summary>
    public IReadOnlyList<string> Truths { get; init; } = [];

    /// <summary>The factors whose levels keep their spelling: those of <c>problem.codes</c>, and those with words.</summary>
    public IReadOnlyList<string> Codes { get; init; } = [];

    /// <summary>The factors whose numbers are compared by value, so that 1.0 is the level 1.</summary>
    public IEnumerable<string> FactorsByValue => Factors.Except(Codes).Except(Truths);

    /// <summary>The levels, as <c>column=level</c>, that others are compared with instead of the first.</summary>
    public IReadOnlyList<string> References { get; init; } = [];

    /// <summary>The columns that other keys name, such as row weights. They stand unchanged behind the terms.</summary>
    public IReadOnlyList<string> Carried { get; init; } = [];

    /// <summary>The name of the site of each file, by its path.</summary>
    public IReadOnlyDictionary<string, string>? Sites { get; init; }

    /// <summary>Whether the right side names a column.</summary>
    public bool Names(string column) => Right.Names().Exists(name => name.Head == column);

    /// <summary>The terms for a table with these columns.</summary>
    public ModelTerms TermsOf(IEnumerable<string> columns)
    {
        string[] others = [SiteColumn, .. Carried, .. Cuts.Select(cut => cut.Text), .. Response.Names().Select(name => name.Head)];
        return new(this, [.. columns.Except(others)]);
    }

    /// <inheritdoc cref="RowFunctions.Of"/>
    public RowFunction FunctionOf(Expression part, Func<Expression, int> placeOf) => RowFunctions.Of(part, placeOf, Mistake);

    /// <summary>The error for a part of the formula.</summary>
    public InputException Mistake(Expression part, string expected) =>
        InputException.At(
            $"{Place}, character {part.At + 1}",
            $"'{(part.Text.Length > 60 ? $"{part.Text[..60]}…" : part.Text)}'",
            expected
        );

    public override string ToString() => Text;

    /// <summary>The column of the times, and the event.</summary>
    private (string Time, Expression Event) OfSurvival(Expression call) =>
        call.Arguments switch
        {
            [{ Kind: ExpressionKind.Name, Label: null or "time" } time, { Label: null or "event" } status] => (time.Head, status),
            [_] => throw Mistake(call, "Surv(time, event), with a column of events that is 1 in all rows"),
            [{ Label: null }, { Label: null }] => throw Mistake(
                call,
                "Surv(time, event), with the column of the times alone: their unit does not change the fit"
            ),
            _ => throw Mistake(
                call,
                "Surv(time, event); for start and stop times, fit loss: poisson with offset(log(stop - start)) and a factor of the periods"
            ),
        };

    private void Check(Expression variable)
    {
        if (variable.IsFactor)
        {
            if (variable.Arguments is not [{ Kind: ExpressionKind.Name, Head: not ".", Label: null }])
                throw Mistake(variable, "factor(column), or a comparison alone; problem.reference chooses the first level");
            return;
        }
        if (variable.Names().Count == 0)
            throw Mistake(variable, "a term with a column");
        object? settings = variable switch
        {
            { Kind: ExpressionKind.Call, Head: "ns" } => this.SplineOf(variable),
            { Kind: ExpressionKind.Call, Head: "cut" } => this.IntervalsOf(variable),
            { Kind: ExpressionKind.Call, Head: "poly" } => this.DegreeOf(variable),
            _ => null,
        };
        FunctionOf(settings is null ? variable : variable.Arguments[0], _ => 0);
    }
}
