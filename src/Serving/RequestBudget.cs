namespace Gossip.Serving;

/// <summary>Bounds the bytes of the requests that a process has under way. Reading and answering one takes a few times its bytes of memory.</summary>
internal sealed class RequestBudget
{
    /// <summary>The bytes of all requests together.</summary>
    public const long Bytes = 40 << 20;

    /// <summary>Requests up to this size have a further quarter of the budget to themselves, so that bulk loads stop no single prediction.</summary>
    private const long SmallRequest = 64 << 10;

    private long _reserved;

    /// <summary>What one request has reserved, until it is disposed of.</summary>
    internal sealed class Share(RequestBudget budget) : IDisposable
    {
        private long _own;

        /// <summary>Reserves more bytes. A request that is refused frees its share at once, so that one of several large ones gets through.</summary>
        /// <exception cref="ServiceRefusal">There is no room.</exception>
        public void Reserve(long bytes)
        {
            long own = _own += bytes;
            if (bytes == 0 || Interlocked.Add(ref budget._reserved, bytes) <= (own <= SmallRequest ? Bytes + Bytes / 4 : Bytes))
                return;
            Dispose();
            throw own > Bytes
                ? new ServiceRefusal(RefusalKind.TooLarge, "the answers to this request would take too much memory; split it")
                : new ServiceRefusal(RefusalKind.Full, "too many bytes of requests are under way; send this request again in a moment");
        }

        public void Dispose() => Interlocked.Add(ref budget._reserved, -Interlocked.Exchange(ref _own, 0));
    }
}
