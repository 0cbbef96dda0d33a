using System.Text.Json;
using System.Text.Json.Serialization;

namespace Gossip.Experiments;

/// <summary>A row for <c>GossipNode.Predict</c> or <c>GossipNode.Learn</c>, with the parts of a line of the service's requests.</summary>
/// <example>
/// <code>
/// Prediction prediction = node.Predict(new() { X = new { age = 42, job = "cook" }, Id = "order-7" });
/// node.Learn(new() { Id = "order-7", Y = true });
/// </code>
/// </example>
public sealed record LiveRow
{
    private static readonly JsonSerializerOptions s_json = new()
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        Converters = { new JsonStringEnumConverter() },
    };

    /// <summary>The features: an array of numbers, or a dictionary or an object whose values are numbers, truth values, texts or lists of texts.</summary>
    public object? X { get; init; }

    /// <summary>The label: a number, a truth value, a text, or an array where a row has several targets.</summary>
    public object? Y { get; init; }

    /// <summary>What joins a prediction to its later label.</summary>
    public string? Id { get; init; }

    /// <summary>The factor of the row's loss; null takes 1.</summary>
    public double? Weight { get; init; }

    /// <summary>The node that is asked; null takes the member's first.</summary>
    public int? Node { get; init; }

    internal byte[] ToJson() =>
        JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                x = X,
                y = Y,
                id = Id,
                weight = Weight,
            },
            s_json
        );
}
