using System.Globalization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Online;
using Gossip.Nodes.Engines.Services;
using Gossip.Objectives;
using Gossip.Objectives.Models;
using Gossip.Objectives.Streams;

namespace Gossip.Experiments.Families.Online;

/// <summary>The model that the nodes of a service learn: its features, its classes and its start. It makes their learners.</summary>
internal sealed class ServiceModel
{
    private const int UsualOpenIds = 100_000;
    private const double UsualIdLifetime = 86_400;

    /// <summary>The most weights. With all that a node keeps of each, they take about two gigabytes.</summary>
    private const long MostWeights = 1 << 23;

    private readonly Experiment _experiment;
    private readonly StreamSettings _stream;

    /// <exception cref="InputException">The model is too large, or the start does not suit it.</exception>
    public ServiceModel(Experiment experiment)
    {
        (_experiment, _stream) = (experiment, experiment.Problem.Stream!);
        ModelStart? model = ModelStart.Of(experiment);
        Lines = LiveLines.OptionsOf(experiment, model);
        Loss = LiveLines.LossOf(experiment, Lines);
        long weights = (long)Lines.Slots * Loss.DimensionFor(1);
        if (weights > MostWeights)
            throw InputException.At(
                experiment.Place("problem", "stream"),
                $"{weights} weights",
                $"at most {MostWeights}: fewer hash-bits, features or classes"
            );
        bool isZero = experiment.Start.From is StartSettings.Auto or StartSettings.Origin;
        Start = isZero ? [] : model?.For(Features(Lines.HashBits is null ? Listed : [])) ?? StartingPoints.Of(experiment, (int)weights);
        Notes = [.. experiment.Choices, .. model?.Notes ?? []];
    }

    public LineOptions Lines { get; }

    public RowLoss Loss { get; }

    /// <summary>The first weights; empty for zeros.</summary>
    public double[] Start { get; }

    /// <summary>What the user should know, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; }

    private IReadOnlyList<string> Listed => Lines.Names ?? new NumberedNames(Lines.Features);

    /// <summary>What gives the weights their meaning, in words.</summary>
    private string Kind
    {
        get
        {
            string features = Lines.HashBits is { } bits
                ? $"features hashed with {bits} bits"
                : $"the features {string.Join(", ", _stream.OfLines!)}";
            string targets = Lines.Classes is { } classes ? $"the classes {string.Join(", ", classes.Names)}" : $"{Loss.Outputs} y";
            return $"{_stream.Loss} with {features}, {targets} and {(Lines.Bias ? "a" : "no")} bias";
        }
    }

    /// <summary>The learner of a node before its first row. <paramref name="stop"/> closes it.</summary>
    public LearnerService Service(int node, CancellationToken stop)
    {
        SparseLearner learner = new(Loss, _stream.OfRows!.Labels, Lines.Slots, Lines.Bias, (LearnerOptions)_experiment.Method, Start);
        TimeSpan lifetime = TimeSpan.FromSeconds(Math.Min(_stream.IdLifetime ?? UsualIdLifetime, int.MaxValue));
        return new(node, learner, Loss, Lines, new(_stream.OpenIds ?? UsualOpenIds, lifetime, TimeProvider.System))
        {
            Kind = Kind,
            ModelOf = Of,
            Stop = stop,
        };
    }

    /// <summary>The model of some weights. Of hashed features, it lists the slots that have a weight.</summary>
    public TrainedModel Of(double[] x)
    {
        if (Lines.HashBits is not { } bits)
            return TrainedModel.Of(_stream.OfRows!, Features(Listed), x);
        double[][] outputs = [.. x.Chunk(Lines.Slots)];
        // A model needs a column, even before its first row.
        int[] used =
        [
            .. Enumerable.Range(0, 1 << bits).Where(slot => Array.Exists(outputs, weights => weights[slot] != 0)).DefaultIfEmpty(),
        ];
        int[] kept = Lines.Bias ? [.. used, Lines.Slots - 1] : used;
        FeatureMap features = Features([.. used.Select(slot => slot.ToString(CultureInfo.InvariantCulture))]);
        return TrainedModel.Of(_stream.OfRows!, features, [.. outputs.SelectMany(weights => kept.Select(slot => weights[slot]))]);
    }

    private FeatureMap Features(IReadOnlyList<string> columns) =>
        new(columns, [], new double[columns.Count], [.. columns.Select(_ => 1.0)], Lines.Bias, Lines.Classes?.Names ?? [])
        {
            HashBits = Lines.HashBits,
        };
}
