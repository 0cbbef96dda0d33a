using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Gossip.Cli.Library;

/// <summary>The functions that Python finds when it has loaded this program as a library. No exception leaves them.</summary>
internal static unsafe class Exports
{
    private static readonly ConcurrentDictionary<long, CancellationTokenSource> s_stops = [];

    /// <summary>
    /// Answers a request. The result holds the lengths of the answer's head and of its file, in eight bytes each, and then these.
    /// It is null if the memory does not suffice.
    /// </summary>
    /// <param name="head">The request's head, as JSON.</param>
    /// <param name="length">Its bytes.</param>
    /// <param name="buffers">The request's buffers.</param>
    /// <param name="count">Their number.</param>
    /// <param name="number">What <see cref="Cancel"/> knows the call by; 0 where it is not needed.</param>
    [UnmanagedCallersOnly]
    public static long* Call(byte* head, int length, LentBuffer* buffers, int count, long number)
    {
        try
        {
            Request request = new(JsonNode.Parse(new ReadOnlySpan<byte>(head, length))!, [.. new ReadOnlySpan<LentBuffer>(buffers, count)]);
            Answer answer = Calls.AnswerTo(request, number == 0 ? default : StopOf(number).Token);
            byte[] text = answer.HeadBytes();
            long* result = (long*)NativeMemory.Alloc(2 * sizeof(long) + (nuint)text.Length + (nuint)answer.File.Length);
            (result[0], result[1]) = (text.Length, answer.File.Length);
            text.CopyTo(new Span<byte>(result + 2, text.Length));
            answer.File.Span.CopyTo(new((byte*)(result + 2) + text.Length, answer.File.Length));
            return result;
        }
        catch (Exception)
        {
            return null;
        }
        finally
        {
            s_stops.TryRemove(number, out _);
        }
    }

    /// <summary>Asks a call to end, which need not have begun yet.</summary>
    [UnmanagedCallersOnly]
    public static void Cancel(long number) => _ = StopOf(number).CancelAsync();

    /// <summary>Frees the result of a call.</summary>
    [UnmanagedCallersOnly]
    public static void Free(void* result) => NativeMemory.Free(result);

    private static CancellationTokenSource StopOf(long number) => s_stops.GetOrAdd(number, _ => new());
}
