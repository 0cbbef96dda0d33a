using Gossip.Data.Tables;
using Gossip.Objectives.Losses;

namespace Gossip.Objectives.Models;

/// <summary>A linear model of rows: coefficients by the names of columns, in the units of the file, whatever training did to the columns.</summary>
/// <param name="Loss">What it was trained for.</param>
/// <param name="Features">What training did to the columns.</param>
/// <param name="Terms">One for each class, if there are more than two; one for each target; else one.</param>
public sealed record TrainedModel(RowsLoss Loss, FeatureMap Features, IReadOnlyList<LinearOutput> Terms) : IPredictor
{
    /// <inheritdoc/>
    public IReadOnlyList<string> Outputs => [.. Terms.Select(term => term.Name)];

    /// <summary>What gated features add; units that add nothing are left out.</summary>
    public IReadOnlyList<GatedUnit> Units { get; init; } = [];

    /// <summary>The model of parameters x, which stand one output after another.</summary>
    public static TrainedModel Of(RowsLoss loss, FeatureMap features, ReadOnlySpan<double> x)
    {
        int width = features.Columns.Count, each = features.Width;
        int outputs = loss.Labels switch
        {
            Labels.Classes => features.Classes.Count,
            Labels.Vectors => Math.Max(1, x.Length / each),
            _ => 1,
        };
        double[][] rows = [.. x[..(outputs * each)].ToArray().Chunk(each)];
        IEnumerable<GatedUnit> units = features.Gates.Select((g, p) =>
            new GatedUnit(InUnits($"gate{p + 1}", g), [.. rows.Select((w, o) => InUnits(NameOf(o), w.AsSpan(width + p * g.Length, g.Length)))]));
        return new(loss, features, [.. rows.Select((w, o) => InUnits(NameOf(o), w, features.TargetShift(o)))])
        {
            Units = [.. units.Where(unit => unit.Terms.Any(term => term.Intercept != 0 || term.Coefficients.Any(c => c != 0)))],
        };

        LinearOutput InUnits(string name, ReadOnlySpan<double> w, double shift = 0)
        {
            double intercept = features.HasBias ? w[^1] : 0;
            double[] coefficients = new double[width];
            for (int k = 0; k < width; k++)
            {
                coefficients[k] = w[k] * features.Factors[k];
                intercept -= coefficients[k] * features.Shifts[k];
            }
            return new(name, shift == 0 ? intercept : intercept + shift, coefficients);
        }

        string NameOf(int output) => loss.Labels switch
        {
            Labels.Classes => features.Classes[output],
            Labels.Signs when loss is not CoxLoss => features.Classes[1],
            _ => features.Targets.Count == outputs && features.Columns is not NumberedNames ? features.Targets[output] : outputs == 1 ? "y" : $"y{output + 1}",
        };
    }

    /// <summary>Its numbers for each row.</summary>
    public double[][] Predict(Table rows) => [.. ((IPredictor)this).Predict(rows)];

    RowOutputs IPredictor.Predict(Table rows)
    {
        // the numbers of hashed features are cut before they are added up in their slots
        (int Place, double Low, double High)[] ranges = Features is { Ranges.Count: > 0, HashBits: null } ? [.. RangesByPlace()] : [];
        LinearOutput[] terms = [.. Terms.Select(term => term.InArray())];
        GatedUnit[] units = [.. Units];
        RowOutputs found = new(rows.Rows, terms.Length);
        if (units.Length > 0) rows.MakeDense();
        if (rows.Sparse is { } compressed && ranges is [])
        {
            for (int o = 0; o < terms.Length; o++) terms[o].Write(compressed, found, o);
            return found;
        }
        Func<int, ReadOnlySpan<double>> entriesOf = rows.EntryReader();
        for (int r = 0; r < found.Count; r++)
        {
            ReadOnlySpan<double> entries = entriesOf(r);
            ReadOnlySpan<int> columns = rows.Sparse is { } sparse ? sparse.ColumnsOf(r) : [];
            Span<double> numbers = found.Row(r);
            double[]? cut = Cut(rows, r, ranges);
            for (int o = 0; o < terms.Length; o++) numbers[o] = cut is null ? terms[o].Of(entries, columns) : terms[o].Of(cut);
            foreach (GatedUnit unit in units)
                if (unit.Gate.Of(entries) >= 0)
                    for (int o = 0; o < terms.Length; o++) numbers[o] += unit.Terms[o].Of(entries);
        }
        return found;
    }

    /// <inheritdoc/>
    public string AddTo(OnnxGraph graph)
    {
        if (Features.HashBits is not null) throw Core.InputException.At("ONNX", "a model of hashed features", "one whose problem.stream.features lists them: ONNX cannot hash their names");
        string rows = graph.Add("Cast", [OnnxGraph.Features], ("to", OnnxGraph.Double));
        int width = Features.Columns.Count;
        if (Features.Ranges is { Count: > 0 })
        {
            rows = graph.Add("Max", [rows, graph.Constant([.. Features.Columns.Select(column => Features.RangeOf(column).Low)], width)]);
            rows = graph.Add("Min", [rows, graph.Constant([.. Features.Columns.Select(column => Features.RangeOf(column).High)], width)]);
        }
        return Units.Aggregate(Scores(Terms), (sum, unit) =>
            graph.Add("Where", [graph.Add("Less", [Linear([unit.Gate]), graph.Constant([0.0], 1)]), sum, graph.Add("Add", [sum, Scores(unit.Terms)])]));

        // of two classes the first has the number 0, so that the larger number wins here too
        string Scores(IReadOnlyList<LinearOutput> terms) => Linear(Loss is { Labels: Labels.Signs } and not CoxLoss ? [new("", 0, new double[width]), .. terms] : terms);

        string Linear(IReadOnlyList<LinearOutput> terms)
        {
            double[] weights = [.. Enumerable.Range(0, width).SelectMany(k => terms.Select(term => term.Coefficients[k]))];
            return graph.Add("Add", [graph.Add("MatMul", [rows, graph.Constant(weights, width, terms.Count)]), graph.Constant([.. terms.Select(term => term.Intercept)], terms.Count)]);
        }
    }

    /// <summary>The parameters x that <see cref="Of"/> has made it of, with so many gates.</summary>
    public double[] Parameters(int gates) => [.. Terms.SelectMany((term, o) =>
    {
        double[] plain = AsTrained(term with { Intercept = term.Intercept - Features.TargetShift(o) });
        IEnumerable<double> gated = Enumerable.Range(1, gates).SelectMany(p => AsTrained(TermAt(p, o)));
        return plain[..Features.Columns.Count].Concat(gated).Concat(plain[Features.Columns.Count..]);
    })];

    /// <summary>What a gate, counted from 1, adds to an output; zeros if it was left out.</summary>
    public LinearOutput TermAt(int gate, int output) => Units.FirstOrDefault(unit => unit.Gate.Name == $"gate{gate}")?.Terms[output] ?? new(Terms[output].Name, 0, new double[Features.Columns.Count]);

    private IEnumerable<(int Place, double Low, double High)> RangesByPlace() =>
        from column in Features.Columns.Index()
        where Features.Ranges!.ContainsKey(column.Item)
        let range = Features.RangeOf(column.Item)
        select (column.Index, range.Low, range.High);

    /// <summary>A row with its numbers cut to their ranges; null where it has none beyond, so that sparse rows stay sparse.</summary>
    private double[]? Cut(Table rows, int r, (int Place, double Low, double High)[] ranges)
    {
        double[]? cut = null;
        foreach ((int k, double low, double high) in ranges)
        {
            double number = k < rows.Width ? rows.At(r, k) : 0;
            if (!(number < low || number > high)) continue;
            if (cut is null) rows.CopyRow(r, (cut = new double[Math.Max(rows.Width, Features.Columns.Count)]).AsSpan(0, rows.Width));
            cut[k] = Math.Clamp(number, low, high);
        }
        return cut;
    }

    private double[] AsTrained(LinearOutput term) =>
        [.. term.Coefficients.Zip(Features.Factors, (c, factor) => factor == 0 ? 0 : c / factor).Append(term.Of([.. Features.Shifts])).Take(Features.PlainWidth)];
}
