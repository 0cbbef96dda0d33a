using System.Buffers;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.IO.Pipelines;
using Gossip.Core;
using Gossip.Dashboard.Serving;
using Gossip.Nodes.Engines.Services;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Gossip.Dashboard.Operation;

/// <summary>The routes of a service, <c>/api/predict</c> and <c>/api/learn</c>, and its metrics. <c>?node=N</c> names one of the process's nodes.</summary>
internal sealed class ServiceRoom(ServedNodes services) : IEndpointModule, IDisposable
{
    private readonly Meter _meter = ServiceFigureViews.Metrics(services);

    private delegate void Request(LearnerService service, ReadOnlySpan<byte> body, IBufferWriter<byte> answers);

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapPost("/api/predict", context => Answer(context, ServiceRequests.Predict)).WithMetadata(new AllowPrograms());
        routes.MapPost("/api/learn", context => Answer(context, ServiceRequests.Learn)).WithMetadata(new AllowPrograms());
    }

    public void Dispose() => _meter.Dispose();

    private async Task Answer(HttpContext context, Request request)
    {
        using PooledBuffer body = new();
        using PooledBuffer answers = new();
        HttpResponse response = context.Response;
        try
        {
            await Read(context.Request.BodyReader, body).ConfigureAwait(false);
            request(services.Find(NodeOf(context.Request)), body.Bytes.Span, answers);
        }
        catch (Exception refusal) when (StatusOf(refusal) is { } status)
        {
            response.StatusCode = status;
            if (status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
                response.Headers.RetryAfter = "1";
            bool isCut = refusal is BadHttpRequestException;
            string why = isCut ? $"a request has at most {PageHost.LargestRequest} bytes; split this one" : refusal.Message;
            ServiceRequests.Refuse(why, isCut ? [] : body.Bytes.Span, answers);
        }
        (response.ContentType, response.ContentLength) = ("application/x-ndjson", answers.Bytes.Length);
        await response.BodyWriter.WriteAsync(answers.Bytes).ConfigureAwait(false);
    }

    private static async ValueTask Read(PipeReader from, PooledBuffer to)
    {
        ReadResult read;
        do
        {
            read = await from.ReadAsync().ConfigureAwait(false);
            foreach (ReadOnlyMemory<byte> part in read.Buffer)
                to.Write(part.Span);
            from.AdvanceTo(read.Buffer.End);
        } while (!read.IsCompleted);
    }

    private static int? NodeOf(HttpRequest request) =>
        !request.QueryString.HasValue || request.Query["node"] is not { Count: > 0 } given ? null
        : int.TryParse(given, NumberStyles.None, CultureInfo.InvariantCulture, out int node) ? node
        : throw InputException.At("node", $"'{given}'", "the number of a node of this process");

    private static int? StatusOf(Exception refusal) =>
        refusal switch
        {
            ServiceRefusal { Kind: RefusalKind.Full } => StatusCodes.Status429TooManyRequests,
            ServiceRefusal { Kind: RefusalKind.Unavailable } => StatusCodes.Status503ServiceUnavailable,
            ServiceRefusal or BadHttpRequestException { StatusCode: StatusCodes.Status413PayloadTooLarge } =>
                StatusCodes.Status413PayloadTooLarge,
            InputException => StatusCodes.Status404NotFound,
            _ => null,
        };

    /// <summary>Bytes in an array of the shared pool. Large bodies would otherwise fill the heap of large objects.</summary>
    private sealed class PooledBuffer : IBufferWriter<byte>, IDisposable
    {
        private byte[] _array = ArrayPool<byte>.Shared.Rent(4096);
        private int _length;

        public ReadOnlyMemory<byte> Bytes => _array.AsMemory(0, _length);

        public void Advance(int count) => _length += count;

        public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

        public Memory<byte> GetMemory(int sizeHint = 0)
        {
            if (_array.Length - _length < Math.Max(1, sizeHint))
            {
                byte[] larger = ArrayPool<byte>.Shared.Rent(Math.Max(2 * _array.Length, _length + sizeHint));
                Bytes.CopyTo(larger);
                ArrayPool<byte>.Shared.Return(_array);
                _array = larger;
            }
            return _array.AsMemory(_length);
        }

        public void Dispose() => ArrayPool<byte>.Shared.Return(_array);
    }
}
