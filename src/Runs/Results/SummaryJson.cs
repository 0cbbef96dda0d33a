using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Gossip.Experiments.Running;

namespace Gossip.Runs.Results;

/// <summary>How a <see cref="Summary"/> is written, made with the program: reflection would compile a getter for each key in every run.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
[JsonSerializable(typeof(Summary))]
internal sealed partial class SummaryJson : JsonSerializerContext
{
    /// <summary><see cref="Summary.Options"/> for writing alone. Generated readers would reset the defaults of keys that a file lacks.</summary>
    public static JsonSerializerOptions Writing =>
        field ??= new(Experiments.Running.Summary.Options) { TypeInfoResolver = new SummaryJson().WithAddedModifier(ForbidReading) };

    private static void ForbidReading(JsonTypeInfo type)
    {
        if (type.Kind == JsonTypeInfoKind.Object)
            type.CreateObject = () => throw new NotSupportedException("these options only write");
    }
}
