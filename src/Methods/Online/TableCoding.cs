using Gossip.Objectives.Streams;

namespace Gossip.Methods.Online;

/// <summary>
/// Translates between a prepared table and a <see cref="LiveModel"/>. A row's indicators become texts and gaps again, and the model's
/// weights become the coefficients x of the columns, output after output. The slot of a feature is the place of its column.
/// </summary>
/// <param name="columns">The columns without the bias, which follows them.</param>
/// <param name="hasBias">Whether the table has a bias.</param>
/// <param name="hasFixedUnits">See <see cref="SparseLearner.HasFixedUnits"/>.</param>
internal sealed class TableCoding(CodedColumn[] columns, bool hasBias, bool hasFixedUnits)
{
    private readonly int[] _all = [.. Enumerable.Range(0, columns.Length)];

    public bool HasBias => hasBias;

    /// <summary>The places of all columns.</summary>
    public ReadOnlySpan<int> All => _all;

    /// <summary>Whether nothing is centred. The intercept then depends on no other weight, so columns can be translated alone.</summary>
    public bool IsSeparable { get; } = hasFixedUnits && Array.TrueForAll(columns, column => column.Zero == 0);

    public bool HasFixedUnits => hasFixedUnits;

    /// <summary>The numbers of a prepared row.</summary>
    public int Width => columns.Length + (hasBias ? 1 : 0);

    /// <inheritdoc cref="SparseLearner.MeanSquares"/>
    public double[]? MeanSquares { get; init; }

    /// <summary>The model learns counts in this unit, while the coefficients x predict those of the table. It needs a bias.</summary>
    public double CountUnit { get; private init; } = 1;

    /// <summary>What the scores of the coefficients x exceed those of the model by.</summary>
    public double ScoreShift { get; private init; }

    /// <summary>The same with another <see cref="CountUnit"/>.</summary>
    public TableCoding InCountsOf(double unit) =>
        new(columns, hasBias, hasFixedUnits)
        {
            MeanSquares = MeanSquares,
            CountUnit = unit,
            ScoreShift = Math.Log(unit),
        };

    /// <summary>Whether a cell of 0 is a feature only in the given columns.</summary>
    public bool NeedsZerosOnlyIn(IReadOnlyList<int> places)
    {
        Feature[] ofZeros = [.. FeaturesOf(new double[Width], All, new Feature[Width])];
        return !ofZeros.Select(feature => feature.Slot).Except(places).Any();
    }

    /// <summary>The features at some places of a prepared row, in room for <see cref="Width"/> of them. The bias is no feature.</summary>
    public ReadOnlySpan<Feature> FeaturesOf(ReadOnlySpan<double> row, ReadOnlySpan<int> places, Span<Feature> room)
    {
        int count = 0;
        foreach (int k in places)
        {
            if (k == columns.Length)
                continue;
            ref readonly CodedColumn column = ref columns[k];
            if (column.Kind == ColumnKind.Text && column.IsSet(row[k]))
                room[count++] = Feature.Text(k);
            else if (column.Kind == ColumnKind.Number && HasNumber(column, row, k))
                room[count++] = new(k, (row[k] - column.Zero) / column.Unit);
        }
        return room[..count];
    }

    /// <summary>A model that has all its states already, and trusts the coefficients x. These are empty for no start.</summary>
    public LiveModel ModelOf(ReadOnlySpan<double> x, int outputs)
    {
        LiveModel model = new(columns.Length, outputs);
        for (int key = 0; key < model.NumberKey(0); key++)
            model.Change(key);
        for (int k = 0; k < columns.Length; k++)
        {
            if (columns[k].Kind == ColumnKind.Text)
                model.Change(model.TextKey(k));
            else if (columns[k].Kind == ColumnKind.Number)
                model.Change(model.NumberKey(k)).Moments = hasFixedUnits ? RunningMoments.Open(0) : default;
        }
        if (x.IsEmpty)
            return model;
        Write(model, Iterate.Hidden, x, All);
        Write(model, Iterate.Played, x, All);
        StartWeights.TrustAll(model);
        return model;
    }

    /// <summary>Reads the bias and some coefficients x from a model. Played ones are those that predict.</summary>
    public void Read(LiveModel model, Iterate iterate, Span<double> x, ReadOnlySpan<int> places)
    {
        Predictor predictor = model.Predictor;
        for (int output = 0; output < model.Outputs; output++)
        {
            Span<double> coefficients = x.Slice(output * Width, Width);
            double intercept = ValueOf(LiveModel.Intercept, output) + (iterate == Iterate.Played ? model.OffsetOf(output) : 0);
            foreach (int k in places)
            {
                ref readonly CodedColumn column = ref columns[k];
                if (column.Kind == ColumnKind.Text)
                    Set(coefficients, k, ValueOf(model.TextKey(k), output), ref intercept);
                if (column.Kind != ColumnKind.Number)
                    continue;
                int key = model.NumberKey(k);
                double slope = ValueOf(key, model.Outputs + output);
                double atZero = ValueOf(key, output) - slope * model[key].Moments.Mean;
                Set(coefficients, k, slope, ref intercept);
                intercept += atZero;
                // The model adds nothing for a gap, so its indicator takes back what the filled number adds.
                if (column.Gap is var (gap, fill))
                    Set(coefficients, gap, -atZero - slope * fill, ref intercept);
            }
            if (hasBias)
                coefficients[^1] = intercept + ScoreShift;
        }

        double ValueOf(int key, int place) =>
            iterate == Iterate.Hidden ? model[key].Weights[place].Hidden : model[key].Weights[place].In(predictor);
    }

    /// <summary>The range to which a model cuts the cells of each column that has one, and the mean of the cut cells.</summary>
    public IEnumerable<(int Place, double Low, double Mean, double High)> RangesOf(LiveModel model) =>
        from k in _all
        let column = columns[k]
        where column.Kind == ColumnKind.Number
        let moments = model[model.NumberKey(k)].Moments
        where !moments.IsOpen
        select (
            k,
            column.Zero + column.Unit * moments.Low,
            column.Zero + column.Unit * moments.Mean,
            column.Zero + column.Unit * moments.High
        );

    /// <summary>Adapts coefficients x to rows whose filled gaps are cut like other numbers, so that a gap still adds nothing.</summary>
    public void AllowForCutFills(LiveModel model, Span<double> x)
    {
        foreach ((int k, CodedColumn column) in columns.Index())
        {
            if (column.Gap is not var (gap, fill))
                continue;
            double lost = column.Unit * (fill - model[model.NumberKey(k)].Moments.Cut(fill));
            for (int output = 0; output < model.Outputs; output++)
            {
                Span<double> coefficients = x.Slice(output * Width, Width);
                double change = coefficients[k] * lost / columns[gap].Unit;
                coefficients[gap] += change;
                coefficients[^1] -= change * columns[gap].Zero;
            }
        }
    }

    /// <summary>Writes the bias and some coefficients x into a model whose numbers all have the mean 0.</summary>
    public void Write(LiveModel model, Iterate iterate, ReadOnlySpan<double> x, ReadOnlySpan<int> places)
    {
        for (int output = 0; output < model.Outputs; output++)
        {
            ReadOnlySpan<double> coefficients = x.Slice(output * Width, Width);
            double intercept = hasBias ? coefficients[^1] - ScoreShift : 0;
            foreach (int k in places)
            {
                ref readonly CodedColumn column = ref columns[k];
                double weight = coefficients[k] * column.Unit;
                intercept += coefficients[k] * column.Zero;
                if (column.Kind == ColumnKind.Text)
                    WeightOf(model, model.TextKey(k), output, iterate) = weight;
                else if (column.Kind == ColumnKind.Number)
                    WeightOf(model, model.NumberKey(k), model.Outputs + output, iterate) = weight;
                if (column.Gap is not var (gap, fill))
                    continue;
                double ofGap = weight * fill + coefficients[gap] * columns[gap].Unit;
                WeightOf(model, model.NumberKey(k), output, iterate) = -ofGap;
                intercept += ofGap;
            }
            WeightOf(model, LiveModel.Intercept, output, iterate) = intercept;
        }
    }

    private static ref double WeightOf(LiveModel model, int key, int place, Iterate iterate)
    {
        ref Weight weight = ref model[key].Weights[place];
        return ref iterate == Iterate.Hidden ? ref weight.Hidden : ref weight.Played;
    }

    /// <summary>In fixed units, a number at its zero adds nothing and learns nothing.</summary>
    private bool HasNumber(in CodedColumn column, ReadOnlySpan<double> row, int k) =>
        hasFixedUnits ? row[k] != column.Zero : column.Gap is not var (gap, _) || !columns[gap].IsSet(row[gap]);

    /// <summary>Sets the coefficient of a column whose feature has a weight.</summary>
    private void Set(Span<double> coefficients, int k, double weight, ref double intercept)
    {
        coefficients[k] = weight / columns[k].Unit;
        intercept -= coefficients[k] * columns[k].Zero;
    }
}

/// <summary>A prepared column. Its cell a stands for the feature (a − Zero)/Unit, which is 0 or 1 for an indicator.</summary>
internal readonly record struct CodedColumn(ColumnKind Kind, double Zero, double Unit)
{
    /// <summary>The place of the indicator of a number's gaps, and the feature that fills them; null for no gaps.</summary>
    public (int Place, double Fill)? Gap { get; init; }

    public bool IsSet(double cell) => cell - Zero > Unit / 2;
}

/// <summary>What a prepared column is to a <see cref="SparseLearner"/>.</summary>
internal enum ColumnKind
{
    Number,

    /// <summary>The indicator of a text.</summary>
    Text,

    /// <summary>The indicator of a missing value. It is no feature, since a live line would leave that value out.</summary>
    Gap,
}

/// <summary>One of the two points of optimistic mirror descent.</summary>
internal enum Iterate
{
    Hidden,
    Played,
}
