using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;
using Gossip.Runs.Building;
using Gossip.Runs.Families.Online;

namespace Gossip.Serving;

/// <summary>The model that the nodes of a service learn: its features, its classes and its start. It makes their learners.</summary>
internal sealed class ServiceModel
{
    private const int UsualOpenIds = 100_000;
    private const double UsualIdLifetime = 86_400;

    /// <summary>The most weights. An export brings them as one vector.</summary>
    private const long MostWeights = 1 << 23;

    private readonly Experiment _experiment;
    private readonly StreamSettings _stream;
    private readonly LiveModel _start;
    private readonly bool _startKeepsSpelling;

    /// <summary>The labels of the classes before any row, which may name them.</summary>
    private readonly IReadOnlyList<string> _classes;

    /// <summary>The model of an experiment.</summary>
    /// <exception cref="InputException">The model is too large, or the start does not suit it.</exception>
    public ServiceModel(Experiment experiment)
    {
        (_experiment, _stream) = (experiment, experiment.Problem.Stream!);
        ModelStart? model = ModelStart.Of(experiment);
        Lines = LiveLines.OptionsOf(experiment, model);
        Loss = LiveLines.LossOf(experiment, Lines);
        _classes = Lines.Classes?.Names ?? [];
        long weights = (long)Lines.Slots * Loss.DimensionFor(1);
        if (weights > MostWeights)
            throw InputException.At(
                experiment.Place("problem", "stream"),
                $"{weights} weights",
                $"at most {MostWeights}: fewer hash-bits, features or classes"
            );
        StartWeights start = new(new(Lines.Slots - (Lines.Bias ? 1 : 0), Loss.DimensionFor(1)), Lines.Bias, _stream.IsHashed);
        if (model is not null)
            Give(model, start);
        else if (experiment.Start.From is not (StartSettings.Auto or StartSettings.Origin))
            start.AddVector(StartingPoints.Of(experiment, (int)weights));
        (_start, _startKeepsSpelling) = (start.Model, model?.KeepsSpelling == true);
        Notes = [.. experiment.Choices, .. Lines.Bias ? [] : model?.Notes ?? []];
    }

    public LineOptions Lines { get; }

    public RowLoss Loss { get; }

    /// <summary>
    /// What the processes of one service have in common. All other keys may differ, and so change in a rolling update. That includes the
    /// classes after the second, which nodes compare in their messages.
    /// </summary>
    public byte[] Digest =>
        SHA256.HashData(Encoding.UTF8.GetBytes(FormattableString.Invariant($"service {_experiment.Seed}: {KindWith(classes: 2)}")));

    /// <summary>What the user should know, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>Full tables may take a quarter of the memory. Checkpoints, neighbours' models and exports need the rest.</summary>
    /// <returns>The refusal of so many learners, in this process or in so many bytes; null if they fit.</returns>
    public InputException? LackOfRoom(int learners, long? memory = null)
    {
        long room = (memory ?? GC.GetGCMemoryInfo().TotalAvailableMemoryBytes) / 4;
        FeatureKind kind = Lines.HashBits is null ? FeatureKind.Number : FeatureKind.Text;
        long bytes = learners * LiveModel.BytesWhenFull(Lines.Slots, Loss.DimensionFor(1), kind);
        if (bytes <= room)
            return null;
        int excess = (int)Math.Ceiling(Math.Log2((double)bytes / room));
        string cure = Lines.HashBits - excess is >= 4 and var bits ? $"hash-bits: {bits} for a new model" : "fewer features or classes";
        return InputException.At(
            _experiment.Place("problem", "stream"),
            $"a table of weights that can grow to {bytes >> 20} MiB",
            $"at most {room >> 20} MiB, a quarter of the memory: more memory, or {cure}"
        );
    }

    private IReadOnlyList<string> Listed => Lines.Names ?? new NumberedNames(Lines.Features);

    private bool TakesNewClasses => Lines.Classes?.Kind == Labels.Classes;

    /// <summary>The learner of a node before its first row. <paramref name="stop"/> closes it.</summary>
    public LearnerService Service(int node, TimeProvider wall, CancellationToken stop)
    {
        SparseLearner learner = new(Loss, _stream.OfRows!.Labels, _start, Lines.Bias, (LearnerOptions)_experiment.Method) { Node = node };
        TimeSpan lifetime = TimeSpan.FromSeconds(Math.Min(_stream.IdLifetime ?? UsualIdLifetime, int.MaxValue));
        LearnerService service = new(learner, Loss, Lines, new(_stream.OpenIds ?? UsualOpenIds, lifetime, wall), stop)
        {
            Kind = KindWith(_classes.Count),
            KindWith = TakesNewClasses ? KindWith : null,
            ClassHashes = TakesNewClasses ? [.. _classes.Select(label => FeatureHash.Of(Encoding.UTF8.GetBytes(label)))] : [],
            Generation = _stream.Generation ?? 0,
            Export = Export,
        };
        service.Reader.KeepsSpelling = _startKeepsSpelling;
        return service;
    }

    /// <summary>What gives the weights of the first so many classes their meaning. Checkpoints hold these very words.</summary>
    private string KindWith(int classes)
    {
        string features = Lines.HashBits is { } bits
            ? $"features hashed with {bits} bits"
            : $"the features {string.Join(", ", _stream.OfLines!)}";
        string targets = Lines.Classes is null ? $"{Loss.Outputs} y" : $"the classes {string.Join(", ", _classes.Take(classes))}";
        return $"{_stream.Loss} with {features}, {targets} and {(Lines.Bias ? "a" : "no")} bias";
    }

    /// <summary>The model to start from may lack the last classes.</summary>
    private void Give(ModelStart model, StartWeights start)
    {
        FeatureMap features = Features(Lines.HashBits is null ? Listed : []);
        if (TakesNewClasses && model.Classes is { } known && known.SequenceEqual(_classes.Take(known.Count)))
        {
            model.Give(start, features with { Classes = known });
            start.AppendClasses(known.Count);
        }
        else
            model.Give(start, features);
    }

    /// <summary>
    /// The same model as coefficients of columns. A gap in a number becomes its mean, and the column <c>name=?</c> takes the number's level
    /// away. Of hashed features, it lists the slots that have occurred.
    /// </summary>
    private TrainedModel Export(LiveModel model, bool keepsSpelling)
    {
        bool isHashed = Lines.HashBits is not null;
        Predictor predictor = model.Predictor;
        double[] intercepts = [.. PlayedOf(model.Find(LiveModel.Intercept), first: 0).Select((level, k) => level + model.OffsetOf(k))];
        List<(string Name, double[] Coefficients)> columns = [];
        List<(string Name, double[] Coefficients)> gaps = [];
        Dictionary<string, double> fills = [];
        Dictionary<string, (double, double)> ranges = [];
        IReadOnlyList<string> listed = Listed;
        for (int slot = 0; slot < model.Slots; slot++)
        {
            (FeatureState? number, FeatureState? text) = (model.Find(model.NumberKey(slot)), model.Find(model.TextKey(slot)));
            if (isHashed && (number ?? text) is null)
                continue;
            string name = isHashed ? slot.ToString(CultureInfo.InvariantCulture) : listed[slot];
            if (number is not null || !isHashed)
                AddNumber(name, number);
            if (text is not null)
                columns.Add((number is null ? name : $"{name}={FeatureMap.TextOfSlot}", PlayedOf(text, first: 0)));
        }
        // A model needs a column, even before its first row.
        columns = [.. columns.Concat(gaps).DefaultIfEmpty(("0", new double[model.Outputs]))];
        IReadOnlyList<string> names = isHashed || gaps.Count > 0 ? [.. columns.Select(column => column.Name)] : listed;
        if (Lines.Bias)
            columns.Add(("", intercepts));
        double[] x = [.. Enumerable.Range(0, model.Outputs).SelectMany(output => columns.Select(column => column.Coefficients[output]))];
        FeatureMap features = Features(names) with { Fills = fills, Ranges = ranges, ComposesAccents = isHashed && !keepsSpelling };
        return TrainedModel.Of(_stream.OfRows!, features, x);

        double[] PlayedOf(FeatureState? state, int first) =>
            [.. Enumerable.Range(first, model.Outputs).Select(k => state?.Weights[k].In(predictor) ?? 0)];

        void AddNumber(string name, FeatureState? number)
        {
            RunningMoments moments = number?.Moments ?? RunningMoments.Open(0);
            (double[] levels, double[] slopes) = (PlayedOf(number, first: 0), PlayedOf(number, first: model.Outputs));
            columns.Add((name, slopes));
            for (int output = 0; output < model.Outputs; output++)
                intercepts[output] += levels[output] - slopes[output] * moments.Mean;
            if (!moments.IsOpen)
                ranges[name] = (moments.Low, moments.High);
            bool hasLevel = Array.Exists(levels, level => level != 0);
            // A listed number that no row has lacked gets no second column, so the model refuses its gaps.
            if (hasLevel && !isHashed && number?.Rows >= model.Rows)
                return;
            fills[name] = moments.Mean;
            if (hasLevel)
                gaps.Add(($"{name}={FeatureMap.Gap}", [.. levels.Select(level => -level)]));
        }
    }

    private FeatureMap Features(IReadOnlyList<string> columns) =>
        new(columns, [], new double[columns.Count], [.. columns.Select(_ => 1.0)], Lines.Bias, Lines.Classes?.Names ?? [])
        {
            HashBits = Lines.HashBits,
        };
}
