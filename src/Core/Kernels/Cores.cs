using System.Runtime.ExceptionServices;

namespace Gossip.Core.Kernels;

/// <summary>Spreads independent work over the processors. No result may depend on how many there are.</summary>
internal static class Cores
{
    /// <summary>For fewer numbers, waking a thread costs more than it saves.</summary>
    private const long Worthwhile = 1 << 20;

    /// <summary>How many threads work on so many numbers.</summary>
    public static int Count(long numbers) => numbers < Worthwhile ? 1 : Environment.ProcessorCount;

    /// <summary>Does parts 0, 1, … of work on so many numbers. They begin in this order.</summary>
    public static void For(int parts, long numbers, Action<int> work)
    {
        int next = -1;
        int threads = Math.Min(parts, Count(numbers));
        try
        {
            if (threads > 1)
                Parallel.For(0, threads, _ => TakeParts());
            else
                TakeParts();
        }
        catch (AggregateException failures)
        {
            ExceptionDispatchInfo.Throw(failures.InnerExceptions[0]);
        }

        void TakeParts()
        {
            while (Interlocked.Increment(ref next) is var part && part < parts)
                work(part);
        }
    }

    /// <summary>Cuts 0 … <paramref name="length"/> into one range for each thread, and calls <paramref name="work"/> with its start and its end.</summary>
    public static void ForRanges(int length, long numbers, Action<int, int> work)
    {
        int parts = Math.Min(length, Count(numbers));
        For(parts, numbers, k => work((int)((long)length * k / parts), (int)(length * (k + 1L) / parts)));
    }
}
