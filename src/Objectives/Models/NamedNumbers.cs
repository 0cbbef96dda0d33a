using System.Text.Json;
using System.Text.Json.Serialization;

namespace Gossip.Objectives.Models;

/// <summary>Numbers by their names, as a JSON object that is written piece by piece. A tree of a million of them would take ten times their memory.</summary>
/// <param name="Names">The names.</param>
/// <param name="Values">A number for each.</param>
/// <param name="Except">The number that is left out; null for none.</param>
[JsonConverter(typeof(Writer))]
internal sealed record NamedNumbers(IReadOnlyList<string> Names, IReadOnlyList<double> Values, double? Except)
{
    private sealed class Writer : JsonConverter<NamedNumbers>
    {
        private const int MostPendingBytes = 1 << 16;

        public override NamedNumbers Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            throw new NotSupportedException();

        public override void Write(Utf8JsonWriter writer, NamedNumbers value, JsonSerializerOptions options)
        {
            writer.WriteStartObject();
            for (int k = 0; k < value.Names.Count; k++)
            {
                if (value.Values[k] != value.Except)
                    writer.WriteNumber(value.Names[k], value.Values[k]);
                if (writer.BytesPending > MostPendingBytes)
                    writer.Flush();
            }
            writer.WriteEndObject();
        }
    }
}
