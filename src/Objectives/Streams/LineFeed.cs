using System.Buffers;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;

namespace Gossip.Objectives.Streams;

/// <summary>The rows that come on standard input or a socket, one after another, and the answers to them.</summary>
/// <param name="source">The lines.</param>
/// <param name="reader">Reads them.</param>
/// <param name="skips">Whether a line that is no row is skipped; else it ends the run.</param>
internal sealed class LineFeed(LineSource source, LineReader reader, bool skips)
{
    /// <summary>Answers keep the characters of labels and messages as they are.</summary>
    public static JsonWriterOptions Answers { get; } =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, SkipValidation = true };

    /// <summary>Lines skipped.</summary>
    public long Skips { get; private set; }

    /// <summary>Whether a row may lack its label.</summary>
    public bool TakesUnlabelled { get; set; }

    /// <summary>The next row, which has features; null where none has come, or none will.</summary>
    /// <exception cref="InputException">A line is no row, and is not to be skipped.</exception>
    public LiveLine? Next()
    {
        while (source.Next() is { } text)
        {
            if (string.IsNullOrWhiteSpace(text))
                continue;
            try
            {
                byte[] bytes = Encoding.UTF8.GetBytes(text);
                LiveLine line = reader.Read(bytes, source.Line);
                return line.X is not null && (line.Y is not null || TakesUnlabelled) ? line : throw reader.Malformed(bytes, source.Line);
            }
            catch (InputException mistake)
            {
                // A sender that waits for each answer waits for this one too.
                Answer(json => json.WriteString("error"u8, mistake.Message));
                if (!skips)
                    throw;
                Skips++;
                reader.Notice($"skipped: {mistake.Message}");
            }
        }
        return null;
    }

    /// <summary>Answers the last row. One that had a label also gets its round and its loss.</summary>
    public void Answer(Prediction prediction, (long Round, double Loss)? learned) =>
        Answer(json =>
        {
            if (learned is { Round: var round })
                json.WriteNumber("round"u8, round);
            prediction.WriteTo(json);
            if (learned is not { Loss: var loss })
                return;
            json.WritePropertyName("loss"u8);
            Prediction.Write(json, loss);
        });

    private void Answer(Action<Utf8JsonWriter> write)
    {
        if (source is TextLines)
            return;
        ArrayBufferWriter<byte> bytes = new();
        using (Utf8JsonWriter json = new(bytes, Answers))
        {
            json.WriteStartObject();
            write(json);
            json.WriteEndObject();
        }
        source.Answer(Encoding.UTF8.GetString(bytes.WrittenSpan));
    }
}
