using System.Text.Json;
using System.Text.Json.Nodes;
using Gossip.Experiments.Running;
using Gossip.Experiments.Trust;

namespace Gossip.Experiments.Features.Privacy;

/// <summary>
/// The key <c>privacy</c> of model.json. A model is shared without its folder, so its file says what it promises,
/// what counts as public, and what has passed the noise by.
/// </summary>
/// <param name="Experiment">An experiment with privacy.</param>
/// <param name="Epsilon">What the worst node has spent.</param>
internal sealed record ModelStamp(Experiment Experiment, double Epsilon)
{
    private const string Public = "who takes part, the numbers of their rows, and the names of columns";

    private bool IsSimulated { get; init; }

    /// <summary>Keys through which the rows have steered a simulated run.</summary>
    private IReadOnlyList<string> Steering { get; init; } = [];

    /// <summary>Whether an audit has shown that the promise does not hold. Such a model is not written.</summary>
    private bool IsRefuted { get; init; }

    /// <summary>The stamp of a finished run.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="privacy">What the run has spent.</param>
    /// <param name="fromRows">The key whose default a learner took from the rows.</param>
    /// <param name="end">Why the run ended.</param>
    public static ModelStamp Of(Experiment experiment, PrivacyFacts privacy, string? fromRows, StopReason end)
    {
        string?[] steering =
        [
            fromRows ?? KeysFromRows.OfSteps(experiment),
            KeysFromRows.OfEnd(experiment),
            end == StopReason.Diverged ? "stop" : null,
        ];
        return new(experiment, privacy.Epsilon)
        {
            IsSimulated = privacy.IsSimulated,
            Steering = privacy.IsSimulated ? [.. steering.OfType<string>()] : [],
            IsRefuted = privacy.Audit is { Holds: false },
        };
    }

    /// <summary>The same folder, whose model.json is written with this stamp.</summary>
    public RunFolder On(RunFolder folder) => folder.Completing(model => IsRefuted ? null : AddTo(model));

    private JsonNode AddTo(JsonNode model)
    {
        NamesFromRows names = NamesFromRows.Of(Experiment, model);
        string[] notCovered = [.. ExactStatistics.Keys(Experiment), .. names.Keys, .. Steering];
        var promise = new
        {
            Experiment.Privacy!.Protects,
            Epsilon,
            Experiment.Privacy.Delta,
            IsSimulated,
            Public,
            notCovered,
        };
        model["privacy"] = JsonSerializer.SerializeToNode(promise, Summary.Options);
        if (names.Text is { } text)
            model["privacy"]!["names_from_rows"] = text;
        return model;
    }
}
