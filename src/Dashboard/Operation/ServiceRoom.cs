using System.Buffers;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.IO.Compression;
using Gossip.Core;
using Gossip.Dashboard.Serving;
using Gossip.Serving;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Gossip.Dashboard.Operation;

/// <summary>The routes of a service, <c>/api/predict</c> and <c>/api/learn</c>, and its metrics. <c>?node=N</c> names one of the process's nodes.</summary>
internal sealed class ServiceRoom(ServedNodes services) : IEndpointModule, IDisposable
{
    /// <summary>A request of more rows that is refused whole gets one line as its answer, so that refusals take little memory.</summary>
    private const int MostRefusals = 10_000;

    private readonly Meter _meter = ServiceFigureViews.Metrics(services);
    private readonly RequestBudget _budget = new();

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapPost("/api/predict", context => Answer(context, isLabelled: false)).WithMetadata(new AllowPrograms());
        routes.MapPost("/api/learn", context => Answer(context, isLabelled: true)).WithMetadata(new AllowPrograms());
    }

    public void Dispose() => _meter.Dispose();

    private async Task Answer(HttpContext context, bool isLabelled)
    {
        using RequestBudget.Share share = new(_budget);
        using PooledBuffer body = new();
        using PooledBuffer answers = new();
        HttpResponse response = context.Response;
        bool isRead = false;
        try
        {
            await Read(context.Request, body, share).ConfigureAwait(false);
            isRead = true;
            ServiceRequest request = new(services.Find(NodeOf(context.Request)), body.Bytes.Span, isLabelled, share.Reserve);
            await request.Answer(answers).ConfigureAwait(false);
            response.StatusCode = request.IsAllWrong ? StatusCodes.Status400BadRequest : StatusCodes.Status200OK;
        }
        catch (Exception refusal) when (StatusOf(refusal) is { } status)
        {
            int rows = isRead ? Math.Max(1, JsonRows.Count(body.Bytes.Span)) : 1;
            body.Dispose();
            Refuse(response, status, refusal.Message, rows);
            bool isCut = refusal is BadHttpRequestException && status == StatusCodes.Status413PayloadTooLarge;
            ServiceRequest.Refuse(isCut ? TooLarge().Message : refusal.Message, rows > MostRefusals ? 1 : rows, answers);
            // Most clients read no answer before they have sent all.
            if (!isRead && !isCut)
                await context.Request.Body.CopyToAsync(Stream.Null).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        (response.ContentType, response.ContentLength) = ("application/x-ndjson", answers.Bytes.Length);
        await response.BodyWriter.WriteAsync(answers.Bytes).ConfigureAwait(false);
    }

    /// <summary>Sets the status, and counts the refusal at the process's first node.</summary>
    private void Refuse(HttpResponse response, int status, string why, int rows)
    {
        response.StatusCode = status;
        LearnerService? first = services.All is [var service, ..] ? service : null;
        if (status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
            response.Headers.RetryAfter = "1";
        else
            first?.CountWrongLine(why);
        if (status is StatusCodes.Status429TooManyRequests)
            first?.CountRefusedLines(rows);
    }

    /// <summary>Reads and unpacks a body. Its bytes are reserved before they are kept.</summary>
    private static async Task Read(HttpRequest request, PooledBuffer to, RequestBudget.Share share)
    {
        using GZipStream? unpacked = request.Headers.ContentEncoding.ToString().ToUpperInvariant() switch
        {
            "" or "IDENTITY" => null,
            "GZIP" or "X-GZIP" => new(request.Body, CompressionMode.Decompress, leaveOpen: true),
            _ => throw new BadHttpRequestException("Content-Encoding: expected gzip, or none", StatusCodes.Status415UnsupportedMediaType),
        };
        long reserved = request.ContentLength is > PageHost.LargestRequest ? throw TooLarge() : request.ContentLength ?? 0;
        share.Reserve(reserved);
        try
        {
            while (await (unpacked ?? request.Body).ReadAsync(to.GetMemory()).ConfigureAwait(false) is > 0 and var read)
            {
                to.Advance(read);
                if (to.Bytes.Length > PageHost.LargestRequest)
                    throw TooLarge();
                share.Reserve(Math.Max(0, to.Bytes.Length - reserved));
                reserved = Math.Max(reserved, to.Bytes.Length);
            }
        }
        catch (InvalidDataException)
        {
            throw new BadHttpRequestException("the body is cut off, or not packed with gzip as its Content-Encoding says");
        }
        if (to.Bytes.Span is [0x1f, 0x8b, ..])
            throw new BadHttpRequestException("the body is packed with gzip; send it with 'Content-Encoding: gzip'");
    }

    private static BadHttpRequestException TooLarge() =>
        new($"a request has at most {PageHost.LargestRequest} bytes; split this one", StatusCodes.Status413PayloadTooLarge);

    /// <summary>The node that a request names; null for none.</summary>
    public static int? NodeOf(HttpRequest request) =>
        !request.QueryString.HasValue || request.Query["node"] is not { Count: > 0 } given ? null
        : int.TryParse(given, NumberStyles.None, CultureInfo.InvariantCulture, out int node) ? node
        : throw InputException.At("node", $"'{given}'", "the number of a node of this process");

    private static int? StatusOf(Exception refusal) =>
        refusal switch
        {
            ServiceRefusal { Kind: RefusalKind.Full } => StatusCodes.Status429TooManyRequests,
            ServiceRefusal { Kind: RefusalKind.Unavailable } => StatusCodes.Status503ServiceUnavailable,
            ServiceRefusal { Kind: RefusalKind.Malformed } => StatusCodes.Status400BadRequest,
            ServiceRefusal => StatusCodes.Status413PayloadTooLarge,
            BadHttpRequestException bad => bad.StatusCode,
            InputException => StatusCodes.Status404NotFound,
            _ => null,
        };

    /// <summary>Bytes in an array of a pool. The shared pool would keep hundreds of megabytes after a burst of large bodies.</summary>
    private sealed class PooledBuffer : IBufferWriter<byte>, IDisposable
    {
        private static readonly ArrayPool<byte> s_pool = ArrayPool<byte>.Create(maxArrayLength: 1 << 20, maxArraysPerBucket: 16);

        private byte[] _array = s_pool.Rent(4096);
        private int _length;

        public ReadOnlyMemory<byte> Bytes => _array.AsMemory(0, _length);

        public void Advance(int count) => _length += count;

        public Span<byte> GetSpan(int sizeHint = 0) => GetMemory(sizeHint).Span;

        public Memory<byte> GetMemory(int sizeHint = 0)
        {
            if (_array.Length - _length < Math.Max(1, sizeHint))
            {
                byte[] larger = s_pool.Rent(Math.Max(2 * _array.Length, _length + sizeHint));
                Bytes.CopyTo(larger);
                s_pool.Return(_array);
                _array = larger;
            }
            return _array.AsMemory(_length);
        }

        public void Dispose() => s_pool.Return(Interlocked.Exchange(ref _array, []));
    }
}
