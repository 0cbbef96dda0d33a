using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Trust;
using Gossip.Runs.Results;

namespace Gossip.Runs.Features.Privacy;

/// <summary>
/// The key <c>privacy</c> of model.json. A model is shared without its folder, so its file says what it promises and what counts as public.
/// A model that some row has reached without secret noise promises nothing, and names the keys that let this happen.
/// </summary>
/// <param name="Experiment">An experiment with privacy.</param>
/// <param name="Epsilon">What the worst node has spent.</param>
internal sealed record ModelStamp(Experiment Experiment, double Epsilon)
{
    private const string Public = "who takes part, the numbers of their rows, and the names of columns";

    /// <summary>Whether an audit has shown that the promise does not hold. Such a model is not written.</summary>
    private bool IsRefuted { get; init; }

    /// <summary>The stamp of a finished run.</summary>
    public static ModelStamp Of(Experiment experiment, PrivacyFacts privacy) =>
        new(experiment, privacy.Epsilon) { IsRefuted = privacy.Audit is { Holds: false } };

    /// <summary>The keys for which the model of an experiment with privacy claims no ε.</summary>
    public static string[] NotCovered(Experiment experiment) =>
        !experiment.HasSecretNoise ? [PrivacySettings.GeneratorKey]
        : experiment.Privacy!.LevelsFromRows ? [PrivacySettings.LevelsFromRowsKey, .. ExactStatistics.Keys(experiment)]
        : [.. ExactStatistics.Keys(experiment)];

    /// <summary>The same folder, whose model.json is written with this stamp.</summary>
    public RunFolder On(RunFolder folder) => folder.Completing(model => IsRefuted ? null : AddTo(model));

    private JsonNode AddTo(JsonNode model)
    {
        string[] notCovered = NotCovered(Experiment);
        var promise = new
        {
            Experiment.Privacy!.Protects,
            Epsilon,
            Experiment.Privacy.Delta,
            Public,
            notCovered,
        };
        model["privacy"] = JsonSerializer.SerializeToNode<object>(notCovered is [] ? promise : new { notCovered }, Summary.Options);
        return model;
    }
}
