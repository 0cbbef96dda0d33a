using System.Globalization;
using Gossip.Core;
using Gossip.Objectives;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Streams;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>problem.stream</c>: the losses that an online learner meets, one a round (docs/how-to/online.md).</summary>
public sealed record StreamSettings(
    [Key("a data file, read in order; target, scale, standardise and bias above apply", Scope = KeyScope.Member)] string? File = null,
    [Key("live: stdin | tcp:PORT of this machine | http (a service at --http): lines of JSON, {\"x\": [1, 2], \"y\": 0.5}", Without = "file")] string? Input = null,
    [Key("the loss of synthetic streams", Name = "loss", Without = "file | input | command")] SyntheticLoss Synthetic = SyntheticLoss.Quadratic,
    [Key("(required) the loss of rows", Name = "loss", IsFlat = true, Beside = "file | input"), Except(typeof(CoxLoss))] RowsLoss? OfRows = null,
    [Key("the dimension of synthetic losses", Least = 2, Without = "file | input | command")] int Dimension = 5,
    [Key("the norm of their noise", Least = 0, Without = "file | input | command")] double Sigma = 0.5,
    [Key("on a graph, for quadratic and linear: the distance between the nodes' means", Least = 0, Without = "file | input | command")] double Heterogeneity = 0,
    [Key("draws or rows per round, whose mean is the loss; default 1. A list is repeated", Least = 1, Without = "input | command | kind: random-order")] IReadOnlyList<int>? Batch = null,
    [Key("file | random (shuffled in every pass)", Words = "file | random", Beside = "file")] string Order = "file",
    [Key("passes over the file, unless stop.rounds is set; for random-order, passes over the pool within stop.rounds", Least = 1, Beside = "file | kind: random-order")] int Passes = 1,
    [Key("periods of rising and falling class fractions, by which rows are drawn", Least = 0, Beside = "file")]
    double LabelShiftPeriods = 0,
    [Key("full rotations of feature pairs, as a drift", Least = 0, Beside = "file")] double FeatureRotation = 0,
    [Key("the number of features in x, or their names, [age, income], if lines name them: {\"x\": {\"age\": 42}, \"y\": 1}. Without it, sea-omd hashes any names and texts", Name = "features", Beside = "input")] IReadOnlyList<string>? OfLines = null,
    [Key("the number of classes of a live line's y; labels gives their names instead", Least = 2, Beside = "loss: softmax", Without = "file")] int? Classes = null,
    [Key("an invalid line ends the run (fatal), or is reported and skipped (skip); a service always answers it with an error, and goes on",
        Words = "fatal | skip", Beside = "input")]
    string OnInvalidLine = "fatal",
    [Key("of a program that serves the losses", IsFlat = true, Beside = "command", Without = "file | input")] ProgramSettings? Program = null) : IChecked
{
    /// <summary>Lines of JSON from standard input.</summary>
    public const string StandardInput = "stdin";

    /// <summary>Lines of JSON in the requests to a service.</summary>
    public const string Http = "http";

    /// <summary>The labels of the classes of live lines; null where they are numbers, or are named as they come.</summary>
    [Key("the labels of the classes of a live line's y, such as [ham, spam]; default: numbers from 0, or for a single learner the texts in the order in which they come", Name = "labels", Beside = "input")]
    public IReadOnlyList<string>? ClassLabels { get; init; }

    /// <summary>Hashed features share 2^bits weights; null takes 16.</summary>
    [Key("without features: names and texts share 2^bits weights; default 16", Least = 4, Most = 22, Beside = "input", Without = "features")]
    public int? HashBits { get; init; }

    /// <summary>The most predictions of a node that wait for their label; null takes 100,000.</summary>
    [Key("the most predictions of a node that wait for their label, beyond which the oldest are forgotten; default 100000", Least = 1, Most = 10_000_000, Beside = "input: http", Scope = KeyScope.Process)]
    public int? OpenIds { get; init; }

    /// <summary>The seconds for which a prediction waits for its label; null takes a day.</summary>
    [Key("the seconds for which a prediction waits for its label; default 86400", Above = 0, Beside = "input: http", Scope = KeyScope.Process)]
    public double? IdLifetime { get; init; }

    /// <summary>The number of a service's start; null takes 0. A model of a higher generation replaces those of all nodes.</summary>
    [Key("raise it to return all nodes of a service to start.from; default 0", Least = 0, Beside = "input: http", Scope = KeyScope.Process)]
    public int? Generation { get; init; }

    /// <summary>The amount of a file's target that is learned as one count; null takes 1. The model keeps the file's unit.</summary>
    [Key(
        "the amount of a file's target that sea-omd learns as one count; its model keeps the file's unit; default 1",
        Above = 0,
        Beside = "loss: poisson",
        Without = "input"
    )]
    public double? CountUnit { get; init; }

    /// <summary>How the mean of synthetic losses moves.</summary>
    [Key("synthetic: the movement of the mean", Name = "kind", IsFlat = true, Without = "file | input | command")]
    public DriftModel Drift { get; init; } = DriftModel.Iid;

    /// <summary>Whether the losses are drawn, and no rows.</summary>
    public bool IsSynthetic => File is null && Input is null && Program is null;

    /// <summary>Whether rows are yet to come.</summary>
    public bool IsLive => Input is not null;

    /// <summary>Whether a service takes the rows, and predicts.</summary>
    internal bool IsServed => Input == Http;

    /// <summary>Whether the features of live lines are not listed.</summary>
    internal bool IsHashed => IsLive && OfLines is null;

    /// <summary>The loss's name.</summary>
    public string Loss => Program is not null ? "process" : OfRows?.Name ?? Key.Text(Synthetic);

    /// <summary>The names of a live line's features; null where lines list numbers.</summary>
    public IReadOnlyList<string>? Names => OfLines is [var only] && int.TryParse(only, out _) ? null : OfLines;

    /// <summary>How many there are.</summary>
    public int Features => Names?.Count ?? (OfLines is null ? 0 : int.Parse(OfLines[0], CultureInfo.InvariantCulture));

    /// <summary>m_t, in turns.</summary>
    public IReadOnlyList<int> Batches => Batch ?? [1];

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Input is not null and not (StandardInput or Http) && PortOf(Input) is null) yield return new("input", "stdin, http, or tcp:PORT with a port from 1 to 65535");
        if (Batch is []) yield return new("batch", "whole numbers ≥ 1");
        if (OfLines is not null && Features < 1) yield return new("features", "the number of features in x, or their names");
        if (Names?.GroupBy(name => name).FirstOrDefault(same => same.Count() > 1) is { Key: var twice }) yield return new("features", $"each name once: '{twice}' is there twice");
        if (IsLive && Classes is null && ClassLabels is null && OfRows is { Labels: Labels.Classes }) yield return new("classes", "the number of classes of a live line's y, or their names in problem.stream.labels");
        if (ClassLabels is { } labels && LabelsExpected(labels) is { } expected) yield return new("labels", expected);
        if (!IsSynthetic && Program is null && OfRows is null) yield return new("loss", $"one of {string.Join(", ", Catalogue.Section(typeof(StreamSettings)).Keys.First(key => key.Type == typeof(RowsLoss)).Options!)}");
        if (Synthetic == SyntheticLoss.Regression && Drift != DriftModel.Iid) yield return new("kind", "iid: regression has no drift");
        bool isShifted = Synthetic is SyntheticLoss.Quadratic or SyntheticLoss.Linear;
        if (!isShifted && (Drift.IsPool || Drift.HasClasses)) yield return new("loss", $"quadratic or linear: others have no {Catalogue.NameOf(Drift)}");
        if (Heterogeneity > 0 && !(isShifted && Dimension > 2)) yield return new("heterogeneity", "no heterogeneity: it requires quadratic or linear losses in three or more dimensions");
    }

    /// <summary>What the labels should be; null where they suit the loss.</summary>
    private string? LabelsExpected(IReadOnlyList<string> labels) => OfRows?.Labels switch
    {
        not (Labels.Signs or Labels.Classes) => $"no labels: {Loss} predicts numbers",
        _ when labels.Distinct().Count() < labels.Count => "each label once",
        Labels.Signs when labels.Count != 2 => "two labels, the negative one first; loss: softmax takes more",
        _ when labels.Count < 2 || labels.Count != (Classes ?? labels.Count) => $"{Classes?.ToString(CultureInfo.InvariantCulture) ?? "at least 2"} labels, one for each class",
        _ => null,
    };

    /// <summary>The port of <c>tcp:7000</c>.</summary>
    internal static int? PortOf(string input) =>
        input.StartsWith("tcp:", StringComparison.Ordinal) && int.TryParse(input.AsSpan(4), NumberStyles.None, CultureInfo.InvariantCulture, out int port) && port is > 0 and < 65536
            ? port : null;
}
