using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;

namespace Gossip.Runs.Building;

/// <summary>The <c>model.json</c> that a run starts from. Its coefficients are in the units of the rows, and are found by their names.</summary>
internal sealed class ModelStart
{
    private readonly Experiment _experiment;
    private readonly TrainedModel _model;

    private ModelStart(Experiment experiment, TrainedModel model) => (_experiment, _model) = (experiment, model);

    /// <summary>The labels of its classes; null where it has none.</summary>
    public IReadOnlyList<string>? Classes => _model.Features.Classes is [_, ..] classes ? classes : null;

    public int? HashBits => _model.Features.HashBits;

    /// <inheritdoc cref="Objectives.Streams.LineReader.KeepsSpelling"/>
    public bool KeepsSpelling => _model.Features is { HashBits: not null, ComposesAccents: false };

    /// <summary>What the user should know, a sentence each.</summary>
    public IEnumerable<string> Notes =>
        _experiment.Problem.Stream is { IsLive: true } && _model.Features.Fills.Count > 0
            ?
            [
                $"a feature that a line leaves out counts as 0, where the model of start.from filled the gaps of {WordList.Of([.. _model.Features.Fills.Keys])}",
            ]
            : [];

    /// <summary>The model that an experiment names; null where its start is no model.</summary>
    /// <exception cref="InputException">The file holds no linear model of the stream's loss.</exception>
    public static ModelStart? Of(Experiment experiment) => Of(experiment, experiment.Problem.Stream!.OfRows);

    /// <summary>The same for a run with a given loss, which is null unless it is that of a linear model.</summary>
    public static ModelStart? Of(Experiment experiment, RowsLoss? loss)
    {
        if (!experiment.Start.IsModel)
            return null;
        string path = experiment.Locate(experiment.Start.From);
        if (loss is null)
            throw Refusal(experiment, "a model for a problem without a linear model of rows", "a CSV file of points");
        if (ModelFile.ReadNetwork(path) is not null)
            throw Refusal(experiment, "a network", "a linear model of rows");
        TrainedModel model = ModelFile.Read(path);
        if (model.Loss.Name != loss.Name)
            throw Refusal(experiment, $"a model of the loss {model.Loss.Name}", $"one of {loss.Name}");
        bool hasOtherTerms = model.Features.Matrix is { } matrix && matrix.Formula.Text != experiment.Problem.ParsedFormula?.Text;
        if (hasOtherTerms || model.Units.Count > 0)
            throw Refusal(
                experiment,
                "a model with a formula or gates",
                "one whose features are the columns, or the terms of problem.formula"
            );
        if (experiment.Problem is { Stream.IsLive: true, Standardise: true })
            throw Refusal(experiment, "a model beside problem.standardise", "one of the two: the units of live lines would keep changing");
        return new(experiment, model);
    }

    /// <summary>The same as <see cref="For(FeatureMap?)"/> for a problem whose parameters are counted already.</summary>
    public double[] For(FeatureMap? features, int dimension) =>
        For(features) is var x && x.Length == dimension
            ? x
            : throw Refusal(_experiment, $"a model with {_model.Terms.Count} outputs", $"one with {dimension / features!.Width}");

    /// <summary>The weights with which a model of these features predicts as the earlier model does, output after output.</summary>
    /// <exception cref="InputException">The features lack a column, a class or the intercept of the model.</exception>
    public double[] For(FeatureMap? features)
    {
        if (features is null)
            throw Refusal(_experiment, "a model beside rotated features", "one of the two");
        int[] slots = SlotsIn(features);
        int width = features.HashBits is { } bits ? (1 << bits) + (features.HasBias ? 1 : 0) : features.Width;
        // The baseline of Cox's model absorbs an intercept, and one that only stems from centring the features is none.
        bool needsIntercept = _model.Loss is not CoxLoss && (_model.Features.HasBias || !_experiment.Problem.Standardise);
        IReadOnlyList<LinearOutput> terms = TermsFor(features.Classes);
        double[] x = new double[terms.Count * width];
        foreach ((int output, LinearOutput term) in terms.Index())
        {
            double intercept = term.Intercept - features.TargetShift(output);
            foreach ((int slot, double coefficient) in slots.Zip(term.Coefficients).Where(each => each.First >= 0))
            {
                (double shift, double factor) = features.HashBits is null ? (features.Shifts[slot], features.Factors[slot]) : (0, 1);
                x[output * width + slot] += factor == 0 ? 0 : coefficient / factor;
                intercept += coefficient * shift;
            }
            if (features.HasBias)
                x[(output + 1) * width - 1] = intercept;
            else if (intercept != 0 && needsIntercept)
                throw Refusal(_experiment, "a model with an intercept", "problem.bias: true as well");
        }
        return x;
    }

    /// <summary>Refuses a table that has only numbers in a column whose texts have weights in the model.</summary>
    public void RequireTexts(FeatureMap features)
    {
        if (_model.Features.Categories.Keys.FirstOrDefault(column => !features.Categories.ContainsKey(column)) is { } changed)
            throw Refusal(_experiment, $"a model of texts in column {changed}, where the rows have numbers", $"problem.codes: {changed}");
    }

    /// <summary>
    /// Adds to a model of a table the earlier coefficients that the table has no use for: those of the texts and gaps that it lacks, and
    /// those of the constant columns that <c>standardise</c> has made 0.
    /// </summary>
    /// <param name="features">The features of the table.</param>
    /// <param name="x">Their weights, output after output.</param>
    public (FeatureMap Features, double[] Weights) WithUnusedWeights(FeatureMap features, double[] x)
    {
        double[][] outputs = [.. x.Chunk(features.Width)];
        List<KeptColumn> columns =
        [
            .. features.Origins.Select(
                (origin, k) => new KeptColumn(features.Columns[k], origin, features.Shifts[k], features.Factors[k], WeightsAt(k))
            ),
        ];
        List<KeptColumn> lacking = [];
        IReadOnlyList<(string Column, string? Text)> origins = _model.Features.Origins;
        foreach ((int k, int slot) in SlotsIn(features).Index())
        {
            double[] earlier = [.. _model.Terms.Select(term => term.Coefficients[k])];
            if (slot < 0)
                lacking.Add(new(_model.Features.Columns[k], origins[k], Shift: 0, Factor: 1, earlier));
            else if (features.Factors[slot] == 0)
                columns[slot] = columns[slot] with { Factor = 1, Weights = earlier };
        }
        // The indicators of a column stand together.
        foreach (KeptColumn kept in lacking)
        {
            int last = columns.FindLastIndex(column => column.Origin.Column == kept.Origin.Column && column.Origin.Text is not null);
            columns.Insert(last < 0 ? columns.Count : last + 1, kept);
        }
        ILookup<string, string> texts = columns.ToLookup(column => column.Origin.Column, column => column.Origin.Text!);
        FeatureMap all = features with
        {
            Columns = lacking.Count == 0 ? features.Columns : [.. columns.Select(column => column.Name)],
            Shifts = [.. columns.Select(column => column.Shift)],
            Factors = [.. columns.Select(column => column.Factor)],
            Categories = features.Categories.Keys.ToDictionary(name => name, IReadOnlyList<string> (name) => [.. texts[name]]),
            Fills = features.Fills.UnionBy(_model.Features.Fills, fill => fill.Key).ToDictionary(),
        };
        return (
            all,
            [.. outputs.SelectMany((own, o) => columns.Select(column => column.Weights[o]).Concat(own[features.Columns.Count..]))]
        );

        double[] WeightsAt(int k) => [.. outputs.Select(weights => weights[k])];
    }

    /// <summary>Gives a sparse learner of these features the weights, the fills and the ranges with which it predicts as the model does.</summary>
    /// <exception cref="InputException">The learner lacks a feature, a class or the intercept of the model.</exception>
    public void Give(StartWeights learner, FeatureMap features)
    {
        FeatureMap own = _model.Features;
        if (own.Ranges is null && (own.Fills.Count == 0 || !features.HasBias))
        {
            learner.AddVector(For(features));
            return;
        }
        IReadOnlyList<(string Column, string? Text)> origins = own.Origins;
        foreach ((int output, LinearOutput term) in TermsFor(features.Classes).Index())
        {
            if (!features.HasBias && (term.Intercept != 0 || own.Fills.Values.Any(fill => fill != 0)))
                throw Refusal(_experiment, "a model with an intercept", "problem.bias: true as well");
            learner.AddLevel(LiveModel.Intercept, output, term.Intercept);
            foreach ((int k, (string column, string? text)) in origins.Index())
            {
                double coefficient = term.Coefficients[k];
                bool hasFill = own.Fills.TryGetValue(column, out double fill);
                int slot = SlotOf(hasFill ? column : own.Columns[k], k, features);
                if (hasFill && text == FeatureMap.Gap)
                    AddForGap(slot, output, coefficient);
                else if (features.HashBits is not null && !hasFill && (HashBits is not null || text is not null))
                    learner.AddLevel(learner.Model.TextKey(slot), output, coefficient);
                else
                    AddNumber(slot, output, coefficient, own.RangeOf(column), hasFill ? fill : null);
            }
        }

        // The learner adds nothing for a gap. So the intercept takes over what the model adds, and a number that is there takes it back.
        void AddForGap(int slot, int output, double score)
        {
            learner.AddLevel(LiveModel.Intercept, output, score);
            learner.AddLevel(learner.Model.NumberKey(slot), output, -score);
        }

        void AddNumber(int slot, int output, double slope, (double Low, double High) range, double? fill)
        {
            double mean = fill ?? (features.HasBias ? (range.Low + range.High) / 2 : 0);
            bool isOpen = range.High == double.MaxValue;
            learner.AddSlope(slot, output, slope, isOpen ? RunningMoments.Open(mean) : RunningMoments.Within(mean, range.Low, range.High));
            learner.AddLevel(learner.Model.NumberKey(slot), output, slope * mean);
            AddForGap(slot, output, slope * (fill ?? 0));
        }
    }

    private IReadOnlyList<LinearOutput> TermsFor(IReadOnlyList<string> classes)
    {
        IReadOnlyList<string> own = _model.Features.Classes;
        if (_model.Loss.Labels == Labels.Vectors && _experiment.Problem.Stream is { IsLive: true, OfRows: { } loss })
            return loss.OfRow(0).Outputs == _model.Terms.Count
                ? _model.Terms
                : throw Refusal(
                    _experiment,
                    $"a model of {_model.Terms.Count} targets",
                    $"problem.stream.outputs: {_model.Terms.Count} as well"
                );
        return own.SequenceEqual(classes) || (own is ["-1", "1"] && classes is ["0", "1"])
            ? _model.Terms
            : throw Refusal(_experiment, $"a model of the classes {WordList.Of(own)}", $"one of {WordList.Of(classes)}, in this order");
    }

    /// <summary>The place of each of the model's features; −1 for the indicator of a text or a gap that its column no longer has.</summary>
    private int[] SlotsIn(FeatureMap features)
    {
        if (
            (HashBits ?? features.HashBits) is not null
            || features.Columns is NumberedNames && features.Columns.Count == _model.Features.Columns.Count
        )
            return [.. _model.Features.Columns.Select((name, k) => SlotOf(name, k, features))];
        Dictionary<string, int> places = features
            .Columns.Index()
            .DistinctBy(each => each.Item)
            .ToDictionary(each => each.Item, each => each.Index);
        HashSet<string> columns = _experiment.Problem.Stream is { IsLive: true } ? [] : [.. features.Sources];
        return [.. _model.Features.Columns.Zip(_model.Features.Origins, (name, origin) => places.TryGetValue(name, out int place) ? place
                : origin.Text is not null && columns.Contains(origin.Column) ? -1
                : throw Lacking(name, features))];
    }

    private int SlotOf(string name, int place, FeatureMap features)
    {
        if (HashBits is { } own)
            return own == features.HashBits
                ? HashedColumns.SlotOf(name)!.Value
                : throw Refusal(
                    _experiment,
                    $"a model of features that are hashed with {own} bits",
                    "a live stream with the same hash-bits, and no list of features"
                );
        if (features.HashBits is { } bits)
            return FeatureHash.Slot(SameText.Compose(name), bits);
        if (features.Columns is NumberedNames && features.Columns.Count == _model.Features.Columns.Count)
            return place;
        int slot = Array.IndexOf([.. features.Columns], name);
        return slot >= 0 ? slot : throw Lacking(name, features);
    }

    private InputException Lacking(string feature, FeatureMap features) =>
        Refusal(
            _experiment,
            $"a model with the feature '{feature}'",
            $"only features of the {(_experiment.Problem.Stream is null ? "data" : "stream")}: {WordList.Of(features.Columns)}"
        );

    private static InputException Refusal(Experiment experiment, string found, string expected) =>
        InputException.At($"{experiment.Source.Root.Place("start")}: {experiment.Start.From}", found, expected);

    /// <summary>A column of a <see cref="FeatureMap"/>, with its weight for each output.</summary>
    private sealed record KeptColumn(string Name, (string Column, string? Text) Origin, double Shift, double Factor, double[] Weights);
}
