using System.Text.Json;
using System.Text.Json.Serialization;

namespace Gossip.Objectives.Programs;

/// <summary>What a program says of a node's objective. Only the protocol and the dimension are needed.</summary>
internal sealed record ProgramDescription
{
    /// <summary>The text by which a description and a local round ask for the optimizer's state.</summary>
    public const string WithState = "state";

    private const int MostState = 1000;

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web);

    /// <summary>The protocol that it speaks.</summary>
    public int Protocol { get; init; }

    /// <summary>d.</summary>
    public int Dimension { get; init; }

    /// <summary>The type of the numbers that it shares: <c>float64</c>, or <c>float32</c>.</summary>
    public string Dtype { get; init; } = "float64";

    /// <summary>Whether that is half as long.</summary>
    [JsonIgnore]
    public bool IsSingle => Dtype == "float32";

    /// <summary>μ; 0 where it is not known.</summary>
    public double Mu { get; init; }

    /// <summary>L; null where it is not known.</summary>
    public double? L { get; init; }

    /// <summary>A hash that any other data change; null where a gradient has to tell.</summary>
    public string? Hash { get; init; }

    /// <summary>The names and shapes of the arrays that x is made of, in their order; one array where there are none.</summary>
    public Dictionary<string, long[]>? Parameters { get; init; }

    /// <summary>The number of its rows, where it can clip their gradients; else 0.</summary>
    public int Rows { get; init; }

    /// <summary>How many of them a private gradient takes on average; null for all.</summary>
    public int? Batch { get; init; }

    /// <summary>The weight of a term (l2/2)|x|² that the gradients of rows leave out.</summary>
    public double L2 { get; init; }

    /// <summary>How many outputs its model has in a draw, where it tells the slopes of the loss in them; else 0.</summary>
    public int Outputs { get; init; }

    /// <summary>Whether it has an optimizer of its own.</summary>
    public bool Trains { get; init; }

    /// <summary>How many vectors of length d the state of its optimizer has, where it was asked for that; else 0.</summary>
    public int State { get; init; }

    /// <summary>How many nodes it trains at once.</summary>
    public int Together { get; init; } = 1;

    /// <summary>Whether it keeps the model at the end.</summary>
    public bool Saves { get; init; }

    /// <summary>Whether it is a module of PyTorch, which has automatic gradients and saves a model.pt.</summary>
    public bool Torch { get; init; }

    /// <summary>The arrays that x is made of.</summary>
    public IReadOnlyList<NamedArray> Arrays => Parameters is null ? [new("x", [Dimension])] : [.. Parameters.Select(array => new NamedArray(array.Key, array.Value))];

    /// <summary>Reads it; null where the text is no description.</summary>
    public static ProgramDescription? Parse(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<ProgramDescription>(json, s_json) is { Dimension: > 0, State: >= 0 and <= MostState, Batch: null or > 0, Dtype: "float64" or "float32" } said
                && said.Parameters?.Values.Any(shape => shape is null || shape.Any(size => size < 0)) != true && said.Arrays.Sum(array => array.Size) == said.Dimension ? said : null;
        }
        catch (Exception error) when (error is JsonException or OverflowException)
        {
            return null;
        }
    }
}
