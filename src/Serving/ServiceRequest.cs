using System.Buffers;
using System.Text.Json;
using Gossip.Core;
using Gossip.Objectives.Streams;

namespace Gossip.Serving;

/// <summary>One request to a service. Each row of its body gets one line as its answer.</summary>
internal sealed class ServiceRequest
{
    private const string Source = "the request";

    /// <summary>Memory is reserved for so many rows at once.</summary>
    private const int RowsAtOnce = 100;

    /// <summary>A row and its answer take about as much memory as so many bytes of a body do, and so many more for each output.</summary>
    private const int BytesOfRow = 100;
    private const int BytesOfOutput = 16;

    private readonly LearnerService _service;
    private readonly bool _isLabelled;
    private readonly List<LiveLine> _rows = [];
    private readonly List<(LinePlace Place, string? Error)> _outcomes = [];
    private int _understood;

    /// <summary>Reads a body.</summary>
    /// <param name="service">The service.</param>
    /// <param name="body">The rows.</param>
    /// <param name="isLabelled">Whether they are to be learned, or else predicted.</param>
    /// <param name="reserve">Asked for the bytes that further rows need; it throws if there is no room.</param>
    /// <exception cref="ServiceRefusal">The body has too many rows, or a broken array.</exception>
    public ServiceRequest(LearnerService service, ReadOnlySpan<byte> body, bool isLabelled, Action<long>? reserve = null)
    {
        (_service, _isLabelled) = (service, isLabelled);
        JsonRows rows = new(body);
        for (; rows.MoveToRow(); rows.Skip(ReadRow(rows)))
        {
            if (_outcomes.Count == ServiceLimits.WaitingRows)
                throw new ServiceRefusal(RefusalKind.TooLarge, $"a request has at most {ServiceLimits.WaitingRows} lines; split this one");
            if (_outcomes.Count % RowsAtOnce == RowsAtOnce - 1)
                reserve?.Invoke(RowsAtOnce * (BytesOfRow + (isLabelled ? 0L : BytesOfOutput) * service.Weights.Outputs));
        }
        if (rows.IsInArray)
            throw new ServiceRefusal(RefusalKind.Malformed, "an array of rows does not end: the body is cut off, or a row lacks a bracket");
        _understood = _rows.Count;
    }

    /// <summary>After the answer: whether the body had rows, and all were wrong. An id that is not open is no fault of its row.</summary>
    public bool IsAllWrong => _outcomes.Count > 0 && _understood == 0;

    /// <summary>Predicts one row.</summary>
    /// <exception cref="InputException">The row is wrong.</exception>
    public static Prediction Predict(LearnerService service, ReadOnlySpan<byte> line)
    {
        ServiceRequest request = new(service, line, isLabelled: false);
        request.RequireNoError();
        return service.Predict(request._rows)[0];
    }

    /// <summary>Accepts one row.</summary>
    /// <exception cref="InputException">The row is wrong.</exception>
    public static void Learn(LearnerService service, ReadOnlySpan<byte> line)
    {
        ServiceRequest request = new(service, line, isLabelled: true);
        request.Accept().GetAwaiter().GetResult();
        request.RequireNoError();
    }

    /// <summary>Answers so many rows with the same error.</summary>
    public static void Refuse(string why, int rows, IBufferWriter<byte> answers)
    {
        using Utf8JsonWriter json = new(answers, LineFeed.Answers);
        for (int row = 0; row < rows; row++)
            WriteLine(json, answers, why, prediction: null);
    }

    /// <summary>Predicts or accepts the rows, and answers each with the outcome or with its mistake.</summary>
    /// <exception cref="ServiceRefusal">Nothing was accepted, or written.</exception>
    public async Task Answer(IBufferWriter<byte> answers)
    {
        if (_isLabelled)
            await Accept().ConfigureAwait(false);
        Write(_isLabelled ? [] : _service.Predict(_rows), answers);
    }

    private static void WriteLine(Utf8JsonWriter json, IBufferWriter<byte> answers, string? error, Prediction? prediction)
    {
        json.WriteStartObject();
        if (error is not null)
            json.WriteString("error"u8, error);
        prediction?.WriteTo(json);
        json.WriteEndObject();
        json.Flush();
        json.Reset();
        answers.Write("\n"u8);
    }

    private void Write(Prediction[] predictions, IBufferWriter<byte> answers)
    {
        using Utf8JsonWriter json = new(answers, LineFeed.Answers);
        int next = 0;
        foreach ((_, string? error) in _outcomes)
        {
            if (error is not null)
                _service.CountWrongLine(error);
            if (error is null && _isLabelled)
                answers.Write("{\"accepted\":true}\n"u8);
            else
                WriteLine(json, answers, error, error is null ? predictions[next++] : null);
        }
    }

    /// <summary>Reads the present row, and returns its length. Only a row that is no plain JSON is measured first.</summary>
    private int ReadRow(JsonRows rows)
    {
        LinePlace place = new(Source, rows.Line);
        try
        {
            LiveLine? row = _service.Reader.TryReadFirst(rows.Rest, place, _isLabelled, out int length);
            length = row is null ? rows.MeasureRow() : length;
            _rows.Add(RequireParts(row ?? _service.Reader.Read(rows.Rest[..length], place, _isLabelled), place));
            _outcomes.Add((place, null));
            return length;
        }
        catch (InputException mistake)
        {
            _outcomes.Add((place, mistake.Message));
            return rows.MeasureRow();
        }
    }

    private LiveLine RequireParts(LiveLine row, LinePlace place) =>
        row switch
        {
            { X: null } when !_isLabelled => throw InputException.At($"{place}", "no x", "the features of a row"),
            { Y: null } when _isLabelled => throw InputException.At($"{place}", "no y", "a label; a row without one goes to /api/predict"),
            { X: null, Id: null } => throw InputException.At($"{place}", "neither x nor id", "the features, or the id of a prediction"),
            _ => row,
        };

    private async Task Accept()
    {
        Acceptance[] acceptances = await _service.Accept(_rows).ConfigureAwait(false);
        _understood -= acceptances.AsSpan().Count(Acceptance.NoClass);
        for (int k = 0, next = 0; k < _outcomes.Count; k++)
            if (_outcomes[k] is (var place, null))
                _outcomes[k] = (place, MistakeOf(acceptances[next], _rows[next++], place)?.Message);
    }

    private InputException? MistakeOf(Acceptance acceptance, LiveLine row, LinePlace place) =>
        acceptance switch
        {
            Acceptance.Accepted => null,
            Acceptance.NoClass => _service.Reader.NoClass(row, place),
            Acceptance.ClosedId => InputException.At($"{place}", $"the id '{row.Id}', which has its label already", "each label once"),
            _ => InputException.At(
                $"{place}",
                $"the id '{row.Id}', which is not open at {(_service.Search is null ? $"node {_service.Node}" : "any node")}",
                "that of a recent prediction without a label so far; or send x with it"
            ),
        };

    private void RequireNoError()
    {
        if (_outcomes[0].Error is not { } error)
            return;
        _service.CountWrongLine(error);
        throw new InputException(error);
    }
}
