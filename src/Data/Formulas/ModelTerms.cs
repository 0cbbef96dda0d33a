namespace Gossip.Data.Formulas;

/// <summary>The right side of a formula multiplied out, in R's order: single variables first, then products of two, and so on.</summary>
internal sealed class ModelTerms
{
    public const int MostTerms = 2000;

    /// <summary>The most products that one operator may form, before equal ones are merged.</summary>
    private const int MostProducts = 100_000;

    private readonly ModelFormula _formula;
    private readonly IReadOnlyList<string> _dot;
    private readonly OrderedDictionary<string, Expression> _variables = [];
    private readonly List<Expression> _offsets = [];
    private readonly List<Expression> _strata = [];

    /// <param name="formula">The formula.</param>
    /// <param name="dot">The columns that <c>.</c> stands for.</param>
    public ModelTerms(ModelFormula formula, IReadOnlyList<string> dot)
    {
        (_formula, _dot) = (formula, dot);
        Terms = [.. Sum(formula.Right, isAdded: true).OrderBy(term => term.Length)];
    }

    /// <summary>The columns and functions of columns, in the order in which they first appear.</summary>
    public IReadOnlyList<Expression> Variables => _variables.Values;

    /// <summary>Each term as the ascending places of its variables.</summary>
    public IReadOnlyList<int[]> Terms { get; }

    public IReadOnlyList<Expression> Offsets => _offsets;

    public bool HasIntercept { get; private set; } = true;

    /// <summary>The calls of <c>strata</c>.</summary>
    public IReadOnlyList<Expression> Strata => _strata;

    /// <summary>The variables and offsets that the model uses. One that <c>-</c> has removed is none of them.</summary>
    public IEnumerable<Expression> Used => Terms.SelectMany(term => term).Distinct().Select(v => Variables[v]).Concat(Offsets);

    /// <summary>
    /// Whether a factor leaves its first level out of a term. It does where an earlier term covers the rest of this one, since all
    /// levels together would repeat that term (Chambers and Hastie, 1992, section 2.4).
    /// </summary>
    public bool HasContrasts(int term, int variable)
    {
        int[] rest = [.. Terms[term].Where(other => other != variable)];
        return rest.Length == 0 || Terms.Take(term).Any(earlier => Array.TrueForAll(rest, earlier.Contains));
    }

    /// <summary>The terms of a sum, in which 0, 1, offsets and strata may stand too.</summary>
    private List<int[]> Sum(Expression part, bool isAdded)
    {
        switch (part)
        {
            case { Kind: ExpressionKind.Number, Head: "0" or "1" }:
                HasIntercept = part.Head == "1" == isAdded;
                return [];
            case { Kind: ExpressionKind.Call, Head: "offset" } when isAdded:
                if (!_offsets.Exists(offset => offset.Text == part.Text))
                    _offsets.Add(part);
                return [];
            case { Kind: ExpressionKind.Call, Head: "strata" } when isAdded:
                _strata.Add(part);
                return [];
            case { Kind: ExpressionKind.Operator, Head: "(" or "+", Arguments: [var inner] }:
                return Sum(inner, isAdded);
            case { Kind: ExpressionKind.Operator, Head: "-", Arguments: [var removed] }:
                Sum(removed, !isAdded);
                return [];
            case { Kind: ExpressionKind.Operator, Head: "+", Arguments: [var left, var right] }:
                return Merged([.. Sum(left, isAdded), .. Sum(right, isAdded)], part);
            case { Kind: ExpressionKind.Operator, Head: "-", Arguments: [var left, var right] }:
                List<int[]> terms = Sum(left, isAdded);
                return [.. terms.ExceptBy(Sum(right, !isAdded).Select(KeyOf), KeyOf)];
            default:
                return Product(part);
        }
    }

    private List<int[]> Product(Expression part) =>
        part switch
        {
            { Kind: ExpressionKind.Name, Head: "." } => Merged([.. _dot.Select(name => Variable(part with { Head = name }))], part),
            { Kind: ExpressionKind.Name } or { Kind: ExpressionKind.Call, Head: not ("offset" or "strata") } => [Variable(part)],
            { Kind: ExpressionKind.Call } => throw NotAdded(part),
            { Kind: ExpressionKind.Quoted } => throw _formula.Mistake(part, "a column; write a name with other signs as `body mass`"),
            { Kind: ExpressionKind.Number } => throw _formula.Mistake(
                part,
                "a column, or 0 or 1 for the intercept; arithmetic goes into I(…)"
            ),
            { Head: ":", Arguments: [var left, var right] } => Crossed(Factor(left), Factor(right), part),
            { Head: "*", Arguments: [var left, var right] } => WithMargins(Factor(left), Factor(right), part),
            { Head: "^", Arguments: [var terms, var power] } => Power(Factor(terms), power, part),
            { Head: "/" } => throw _formula.Mistake(part, "a + a:b for the nesting a/b; arithmetic goes into I(…)"),
            _ => throw _formula.Mistake(part, "+, -, *, : or ^ between terms; arithmetic goes into I(…)"),
        };

    /// <summary>The terms of an operand of a product.</summary>
    private List<int[]> Factor(Expression part)
    {
        (int offsets, int strata) = (_offsets.Count, _strata.Count);
        List<int[]> terms = part.Kind == ExpressionKind.Operator ? Sum(part, isAdded: true) : Product(part);
        return _offsets.Skip(offsets).Concat(_strata.Skip(strata)).FirstOrDefault() is { } crossed ? throw NotAdded(crossed) : terms;
    }

    private List<int[]> WithMargins(List<int[]> left, List<int[]> right, Expression part) =>
        Merged([.. left, .. right, .. Crossed(left, right, part)], part);

    private List<int[]> Crossed(List<int[]> left, List<int[]> right, Expression part) =>
        left.Count * right.Count > MostProducts
            ? throw TooMany(part)
            : Merged([.. left.SelectMany(a => right.Select(b => a.Union(b).Order().ToArray()))], part);

    private List<int[]> Power(List<int[]> terms, Expression power, Expression part)
    {
        if (power is not { Kind: ExpressionKind.Number, Number: >= 2 and var times } || !double.IsInteger(times))
            throw _formula.Mistake(power, "a whole number from 2 on");
        if (part.Arguments[0] is { Kind: ExpressionKind.Call } or { Kind: ExpressionKind.Name, Head: not "." })
            throw _formula.Mistake(part, $"I({part}) for a power: '^' crosses terms, as in (a + b)^2");
        List<int[]> crossed = terms;
        for (int k = 1, before = 0; k < times && crossed.Count > before; k++)
            (before, crossed) = (crossed.Count, Crossed(terms, crossed, part));
        return crossed;
    }

    private List<int[]> Merged(List<int[]> terms, Expression part) =>
        terms.DistinctBy(KeyOf).ToList() is { Count: <= MostTerms } merged ? merged : throw TooMany(part);

    private int[] Variable(Expression part)
    {
        string key = part.Kind == ExpressionKind.Name ? $"`{part.Head}" : part.Text;
        _variables.TryAdd(key, part.Kind == ExpressionKind.Name ? new(ExpressionKind.Name, part.Head, [], part.At) : part);
        return [_variables.IndexOf(key)];
    }

    private Core.InputException NotAdded(Expression call) =>
        _formula.Mistake(
            call,
            call.Head == "offset"
                ? "an offset that is added"
                : "strata that are added; a:factor(b) + strata(b) gives a its own effect in each"
        );

    private Core.InputException TooMany(Expression part) => _formula.Mistake(part, $"at most {MostTerms} terms");

    private static string KeyOf(int[] term) => string.Join(' ', term);
}
