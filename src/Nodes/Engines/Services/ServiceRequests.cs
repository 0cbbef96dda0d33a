using System.Buffers;
using System.Text;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Nodes.Engines.Services;

/// <summary>The two requests of a service. A body has lines of JSON, and each line that is not blank gets one line as its answer.</summary>
internal static class ServiceRequests
{
    private const string Request = "the request";

    /// <summary>Answers each line with its prediction, or with its mistake.</summary>
    /// <exception cref="ServiceRefusal">Nothing was accepted, or written.</exception>
    public static void Predict(LearnerService service, ReadOnlySpan<byte> body, IBufferWriter<byte> answers)
    {
        (List<LiveLine> rows, List<Outcome> outcomes) = Read(service, body, isLabelled: false);
        Prediction[] predictions = service.Predict(rows);
        using Utf8JsonWriter json = new(answers, LineFeed.Answers);
        int next = 0;
        foreach (Outcome outcome in outcomes)
        {
            json.WriteStartObject();
            if (outcome.Error is null)
                predictions[next++].WriteTo(json);
            else
                json.WriteString("error"u8, outcome.Error);
            EndLine(json, answers);
        }
    }

    /// <summary>Answers each line with its acceptance, or with its mistake.</summary>
    /// <exception cref="ServiceRefusal">Nothing was accepted, or written.</exception>
    public static void Learn(LearnerService service, ReadOnlySpan<byte> body, IBufferWriter<byte> answers)
    {
        (List<LiveLine> rows, List<Outcome> outcomes) = Read(service, body, isLabelled: true);
        bool[] isAccepted = service.Accept(rows);
        int next = 0;
        foreach (Outcome outcome in outcomes)
        {
            string? error = outcome.Error;
            if (error is null && !isAccepted[next++])
                error = UnknownId(service, rows[next - 1], outcome.Place).Message;
            if (error is null)
                answers.Write("{\"accepted\":true}\n"u8);
            else
                WriteError(error, answers);
        }
    }

    /// <summary>Answers each line of a body that was refused whole, or once where it has none or too many.</summary>
    public static void Refuse(string why, ReadOnlySpan<byte> body, IBufferWriter<byte> answers)
    {
        int lines = 0;
        foreach (Range line in body.Split((byte)'\n'))
            lines += IsBlank(body[line]) ? 0 : 1;
        ArrayBufferWriter<byte> answer = new();
        WriteError(why, answer);
        for (int left = lines is 0 or > ServiceLimits.WaitingRows ? 1 : lines; left > 0; left--)
            answers.Write(answer.WrittenSpan);
    }

    /// <summary>Predicts one line.</summary>
    /// <exception cref="InputException">The line is wrong.</exception>
    public static Prediction Predict(LearnerService service, ReadOnlySpan<byte> line) =>
        service.Predict([Row(service, line, new(Request, 1), isLabelled: false)])[0];

    /// <summary>Accepts one line.</summary>
    /// <exception cref="InputException">The line is wrong.</exception>
    public static void Learn(LearnerService service, ReadOnlySpan<byte> line)
    {
        LiveLine row = Row(service, line, new(Request, 1), isLabelled: true);
        if (!service.Accept([row])[0])
            throw UnknownId(service, row, new(Request, 1));
    }

    /// <summary>The rows of the good lines, and what became of every line.</summary>
    private static (List<LiveLine> Rows, List<Outcome> Outcomes) Read(LearnerService service, ReadOnlySpan<byte> body, bool isLabelled)
    {
        (List<LiveLine> rows, List<Outcome> outcomes) = ([], []);
        body = body.StartsWith(Encoding.UTF8.Preamble) ? body[Encoding.UTF8.Preamble.Length..] : body;
        long number = 0;
        foreach (Range line in body.Split((byte)'\n'))
        {
            LinePlace place = new(Request, ++number);
            if (IsBlank(body[line]))
                continue;
            if (outcomes.Count == ServiceLimits.WaitingRows)
                throw new ServiceRefusal(RefusalKind.TooLarge, $"a request has at most {ServiceLimits.WaitingRows} lines; split this one");
            try
            {
                rows.Add(Row(service, body[line], place, isLabelled));
                outcomes.Add(new(place, Error: null));
            }
            catch (InputException mistake)
            {
                outcomes.Add(new(place, mistake.Message));
            }
        }
        return (rows, outcomes);
    }

    private static LiveLine Row(LearnerService service, ReadOnlySpan<byte> line, LinePlace place, bool isLabelled) =>
        service.Reader.Read(line, place, isLabelled) switch
        {
            { X: null } when !isLabelled => throw InputException.At($"{place}", "no x", "the features of a row"),
            { Y: null } when isLabelled => throw InputException.At($"{place}", "no y", "a label; a row without one goes to /api/predict"),
            { X: null, Id: null } => throw InputException.At($"{place}", "neither x nor id", "the features, or the id of a prediction"),
            var row => row,
        };

    private static InputException UnknownId(LearnerService service, LiveLine row, LinePlace place) =>
        InputException.At(
            $"{place}",
            $"the id '{row.Id}', which is not open at node {service.Node}",
            "that of a prediction without a label so far; send the label to the node that predicted, or send x with it"
        );

    private static bool IsBlank(ReadOnlySpan<byte> line) => !line.ContainsAnyExcept(" \t\r"u8);

    private static void WriteError(string message, IBufferWriter<byte> answers)
    {
        using Utf8JsonWriter json = new(answers, LineFeed.Answers);
        json.WriteStartObject();
        json.WriteString("error"u8, message);
        EndLine(json, answers);
    }

    private static void EndLine(Utf8JsonWriter json, IBufferWriter<byte> answers)
    {
        json.WriteEndObject();
        json.Flush();
        json.Reset();
        answers.Write("\n"u8);
    }

    private readonly record struct Outcome(LinePlace Place, string? Error);
}
