using System.Globalization;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formats;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Objectives;
using Gossip.Objectives.Models;

namespace Gossip.Data.Preparation;

/// <summary>Makes a formula's features of a table of numbers and indicators, as R's <c>model.matrix</c> does with treatment contrasts.</summary>
/// <param name="Formula">The formula.</param>
/// <param name="Columns">The columns of the file that it uses.</param>
/// <param name="Levels">The levels of each factor among them, the reference first.</param>
internal sealed record ModelMatrix(
    ModelFormula Formula,
    IReadOnlyList<string> Columns,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Levels
)
{
    public const int MostFeatures = 10_000;

    private static readonly string[] s_truths = ["FALSE", "TRUE"];

    /// <summary>What replaces a missing number, by column. In a column of true and false, it is neither 0 nor 1.</summary>
    public IReadOnlyDictionary<string, double> Fills { get; init; } = new Dictionary<string, double>();

    /// <summary>The columns of true and false whose reference is true.</summary>
    public IReadOnlyList<string> TrueFirst { get; init; } = [];

    /// <summary>Whether every level gets a feature, also the reference.</summary>
    public bool HasAllLevels { get; init; }

    /// <summary>The names of the numbers and indicators that it takes.</summary>
    public string[] Inputs =>
        [.. Columns.SelectMany(column => Levels.GetValueOrDefault(column)?.Select(level => $"{column}={level}") ?? [column])];

    /// <summary>The matrix for the training rows of some tables.</summary>
    /// <param name="formula">The formula.</param>
    /// <param name="tables">The tables, with an indicator for each text.</param>
    /// <param name="categories">These texts.</param>
    /// <param name="areAgreed">Whether other sites have rows too. Otherwise, a text without a row in the tables is no level.</param>
    public static ModelMatrix Of(
        ModelFormula formula,
        IReadOnlyList<Table> tables,
        IReadOnlyDictionary<string, IReadOnlyList<string>> categories,
        bool areAgreed
    )
    {
        Dictionary<string, string> columnOf = [];
        foreach ((string column, IReadOnlyList<string> texts) in categories)
        foreach (string text in texts)
            columnOf[$"{column}={text}"] = column;
        IReadOnlyList<string> features = tables[0].Columns;
        HashSet<string> occurring = areAgreed ? [.. columnOf.Keys] : Occurring(tables, columnOf);
        string[] truths = [.. formula.Truths.Intersect(features)];
        foreach (string column in truths)
        foreach (string truth in s_truths)
        {
            columnOf[$"{column}={truth}"] = column;
            occurring.Add($"{column}={truth}");
        }
        string[] references = [.. formula.References.Select(InFrame)];
        if (Array.Find(references, each => !occurring.Contains(each)) is { } unknown)
            throw InputException.At(
                "problem.reference",
                $"'{unknown}'",
                $"a level of a factor in {formula} ({formula.Place}){Nearest.Hint(unknown, occurring)}"
            );
        if (references.GroupBy(each => columnOf[each]).FirstOrDefault(same => same.Count() > 1) is { } several)
            throw InputException.At("problem.reference", string.Join(" and ", several), "one level of each column");
        return new(
            formula with
            {
                Truths = truths,
            },
            [.. features.Select(name => columnOf.GetValueOrDefault(name, name)).Distinct()],
            categories.ToDictionary(each => each.Key, each => LevelsOf(each.Key, each.Value))
        )
        {
            TrueFirst = [.. truths.Where(column => references.Contains($"{column}=TRUE"))],
        };

        IReadOnlyList<string> LevelsOf(string column, IReadOnlyList<string> texts) =>
            [
                .. InOrder(texts, column, formula)
                    .Where(text => occurring.Contains($"{column}={text}"))
                    .OrderBy(text => !references.Contains($"{column}={text}")),
            ];

        string InFrame(string level) =>
            level.Split('=', 2) switch
            {
                [ModelFormula.Site, var site] when categories.ContainsKey(ModelFormula.SiteColumn) => $"{ModelFormula.SiteColumn}={site}",
                [var column, var text] when formula.FactorsByValue.Contains(column) => $"{column}={Codes.ByValue(text)}",
                [var column, var text] when formula.Truths.Contains(column) && SameText.Truth(text) is { } truth =>
                    $"{column}={s_truths[truth ? 1 : 0]}",
                _ => level,
            };
    }

    /// <summary>Levels that are numbers or intervals go by their size, as in R. Others follow, in the order that they have.</summary>
    public static IEnumerable<string> InOrder(IEnumerable<string> levels, string column, ModelFormula? formula)
    {
        if (formula?.Cuts.FirstOrDefault(cut => cut.Text == column) is { } call)
            return formula.IntervalsOf(call).Labels.Intersect(levels).Union(levels);
        return levels.OrderBy(text =>
            double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number) ? number : double.MaxValue
        );
    }

    /// <summary>The same without the carried columns that a model with these features does not need.</summary>
    public ModelMatrix For(IReadOnlyList<string> features)
    {
        string[] unused = [.. Formula.Carried.Except(features)];
        return this with
        {
            Formula = Formula with { Carried = [.. Formula.Carried.Except(unused)] },
            Columns = [.. Columns.Except(unused.Where(column => !Formula.Names(column)))],
        };
    }

    /// <summary>The features of some rows. A gap in a row stays one.</summary>
    /// <exception cref="InputException">A term is not finite, as the logarithm of 0.</exception>
    public Table Apply(Table rows)
    {
        (List<Part> parts, List<Feature> features) = Plan(rows.Columns);
        string[] names = [.. features.Select(feature => feature.Name)];
        Capacity.Require(rows.Rows, names.Length, rows.Source);
        double[] numbers = new double[rows.Rows * names.Length];
        double[] row = new double[rows.Width];
        double[][] values = new double[parts.Count][];
        int[] truths = [.. Enumerable.Range(0, rows.Width).Where(k => Formula.Truths.Contains(rows.Columns[k]))];
        for (int r = 0, at = 0; r < rows.Rows; r++)
        {
            rows.CopyRow(r, row);
            foreach (int k in truths)
                if (row[k] is < 0 or > 1)
                    throw InputException
                        .At(rows.Place(r), $"{Key.Text(row[k])} in column {rows.Columns[k]}", "true or false")
                        .In(rows.Columns[k]);
            for (int p = 0; p < parts.Count; p++)
                values[p] = parts[p].Of(row);
            foreach ((string name, (int Part, int Place)[] factors) in features)
            {
                double product = 1;
                foreach ((int part, int place) in factors)
                    product *= values[part][place];
                numbers[at++] =
                    double.IsFinite(product) || row.Any(double.IsNaN)
                        ? product
                        : throw RowFunctions.NotFinite(rows.Place(r), name, product);
            }
        }
        return rows.With(names, new Numbers<double>(numbers));
    }

    private static HashSet<string> Occurring(IReadOnlyList<Table> tables, Dictionary<string, string> indicators) =>
        [
            .. tables[0]
                .Columns.Where(
                    (name, k) =>
                        indicators.ContainsKey(name) && tables.Any(table => Enumerable.Range(0, table.Rows).Any(r => table.At(r, k) == 1))
                ),
        ];

    /// <summary>What is computed of a row with these inputs, and how the features follow from that.</summary>
    private (List<Part> Parts, List<Feature> Features) Plan(IReadOnlyList<string> inputs)
    {
        Dictionary<string, int> places = inputs
            .Index()
            .DistinctBy(input => input.Item)
            .ToDictionary(input => input.Item, input => input.Index);
        ModelTerms terms = Formula.TermsOf(Columns);
        HashSet<int> used = [.. terms.Terms.SelectMany(term => term)];
        List<Part> parts = [.. terms.Variables.Select((variable, v) => used.Contains(v) ? PartOf(variable, places) : new([], _ => []))];
        List<Feature> features = [];
        // Without an intercept, the first factor takes its place.
        bool lacksIntercept = !terms.HasIntercept && !Formula.HasBaseline;
        foreach ((int t, int[] term) in terms.Terms.Index())
        {
            List<Feature> products = [new("", [])];
            foreach (int v in term)
            {
                int first = parts[v].IsFactor && !HasAllLevels && terms.HasContrasts(t, v) && !lacksIntercept ? 1 : 0;
                lacksIntercept &= !parts[v].IsFactor;
                if (features.Count + (long)products.Count * parts[v].Names.Length > MostFeatures)
                    throw Formula.Mistake(terms.Variables[v], $"at most {MostFeatures} features in all");
                products =
                [
                    .. parts[v]
                        .Names.Index()
                        .Skip(first)
                        .SelectMany(each => products.Select(before => before.Times(each.Item, v, each.Index))),
                ];
            }
            features.AddRange(products);
        }
        RowFunction[] offsets = [.. terms.Offsets.Select(offset => FunctionOf(offset.Arguments[0], places))];
        if (Formula.Offset is { } offsetName)
            Append(offsetName, row => offsets.Sum(offset => offset(row)));
        foreach (string column in Formula.Carried)
            Append(column, FunctionOf(new(ExpressionKind.Name, column, [], 0), places));
        if (features.CountBy(feature => feature.Name).FirstOrDefault(same => same.Value > 1).Key is { } twice)
            throw Formula.Mistake(Formula.Right, $"terms that differ: two features would be called {twice}");
        return (parts, features);

        void Append(string name, RowFunction function)
        {
            features.Add(new(name, [(parts.Count, 0)]));
            parts.Add(new([name], row => [function(row)]));
        }
    }

    private Part PartOf(Expression variable, Dictionary<string, int> places)
    {
        Expression inner =
            variable.IsCallOf("cut") ? new(ExpressionKind.Name, variable.Text, [], variable.At)
            : variable.IsFactor || variable.IsCallOf("ns") || variable.IsCallOf("poly") ? variable.Arguments[0]
            : variable;
        if (variable.IsCallOf("poly"))
        {
            (int[] powers, RowFunction x) = ([.. Enumerable.Range(1, Formula.DegreeOf(variable))], FunctionOf(inner, places));
            return new([.. powers.Select(k => $"poly({inner}){k}")], row => Array.ConvertAll(powers, k => Math.Pow(x(row), k)));
        }
        if (variable.IsCallOf("ns"))
        {
            (NaturalSpline spline, RowFunction x) = (Formula.SplineOf(variable), FunctionOf(inner, places));
            return new([.. Enumerable.Range(1, spline.Width).Select(k => $"ns({inner}){k}")], row => spline.At(x(row)));
        }
        if (inner.IsComparison || (inner.Bare.Kind == ExpressionKind.Name && Formula.Truths.Contains(inner.Bare.Head)))
        {
            RowFunction holds = FunctionOf(inner, places);
            string[] texts = TrueFirst.Contains(inner.Text) ? ["TRUE", "FALSE"] : s_truths;
            if (!inner.IsComparison && Fills.ContainsKey(inner.Bare.Head))
                texts = [.. texts, FeatureMap.Gap];
            return new([.. texts.Select(text => $"{inner}={text}")], row => IndicatorsOf(holds(row), texts)) { IsFactor = true };
        }
        if (inner.Kind != ExpressionKind.Name || !Levels.TryGetValue(ColumnOf(inner), out IReadOnlyList<string>? levels))
        {
            RowFunction function = FunctionOf(inner, places);
            return new([inner.Text], row => [function(row)]);
        }
        if (levels.Count < 2 && !HasAllLevels)
            throw Formula.Mistake(inner, $"a factor with two levels or more: all rows have {inner}={string.Concat(levels)}");
        int[] indicators = [.. levels.Select(level => places[$"{ColumnOf(inner)}={level}"])];
        return new([.. levels.Select(level => $"{inner}={level}")], row => Array.ConvertAll(indicators, k => row[k])) { IsFactor = true };
    }

    /// <summary>The indicators of a truth value among some levels. A fraction is a gap that was filled.</summary>
    private static double[] IndicatorsOf(double truth, string[] levels)
    {
        string own = truth is 0 or 1 ? s_truths[(int)truth] : FeatureMap.Gap;
        double[] indicators = new double[levels.Length];
        for (int k = 0; k < levels.Length; k++)
            indicators[k] = double.IsNaN(truth) ? truth : Convert.ToDouble(levels[k] == own);
        return indicators;
    }

    private RowFunction FunctionOf(Expression part, Dictionary<string, int> places) =>
        Formula.FunctionOf(part, name =>
            places.TryGetValue(name.Head, out int place) ? place : throw Formula.Mistake(name, "a column of numbers")
        );

    private string ColumnOf(Expression name) =>
        name.Head == ModelFormula.Site && Levels.ContainsKey(ModelFormula.SiteColumn) ? ModelFormula.SiteColumn : name.Head;

    /// <summary>The numbers that one variable gives a row: one, or one for each level or spline.</summary>
    private sealed record Part(string[] Names, Func<double[], double[]> Of)
    {
        public bool IsFactor { get; init; }
    }

    /// <summary>A product of one number from each of some parts.</summary>
    private sealed record Feature(string Name, (int Part, int Place)[] Factors)
    {
        public Feature Times(string name, int part, int place) =>
            new(Factors.Length == 0 ? name : $"{Name}:{name}", [.. Factors, (part, place)]);
    }
}
