using System.Globalization;
using System.Runtime.ExceptionServices;
using System.Runtime.InteropServices;
using Gossip.Core;
using Gossip.Runs.Inputs;

namespace Gossip.Cli;

/// <summary>
/// The memory limit of a container, which <c>GOSSIP_MEMORY_LIMIT</c> gives in bytes. The kernel kills without a word, so the process says
/// beforehand what it needs. The garbage collector knows nothing of native memory, so its heap is held to what that memory leaves.
/// </summary>
internal sealed class MemoryLimit : IDisposable
{
    private const string Variable = "GOSSIP_MEMORY_LIMIT";
    private const string HeapLimit = "GCHeapHardLimit";
    private const string Status = "/proc/self/status";

    /// <summary>The shares of the limit that a process aims at, that it warns at, and that it refuses to need.</summary>
    private const double UsualShare = 0.8,
        WarningShare = 0.85,
        MostShare = 0.95;

    /// <summary>The native memory of the runtime with its compiled code, and the heap of the actors and the page.</summary>
    private const long RuntimeNative = 56L << 20,
        RuntimeHeap = 40L << 20;

    /// <summary>Changing the heap's limit stops all threads, so room for native buffers is made in steps of so many bytes.</summary>
    private const long Step = 8L << 20;

    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(250);

    /// <summary>The largest limit that a count has called for.</summary>
    private static long s_advised;

    /// <summary>The whole limit, boxed while there is still room for the box.</summary>
    private static object? s_whole;

    private static readonly Lock s_telling = new();

    private readonly long _limit;
    private readonly Timer _timer;
    private readonly Lock _gate = new();
    private bool _hasWarned;

    /// <summary>What the heap and the native memory may take together.</summary>
    private long _budget;

    /// <summary>The part of the budget that is set aside for native buffers.</summary>
    private long _buffers;

    /// <summary>The native memory beside the buffers. Libraries such as libtorch hold more than the runtime does.</summary>
    private long _libraries = RuntimeNative;

    private MemoryLimit(long limit, Action<string> tell)
    {
        (_limit, _budget) = (limit, (long)(UsualShare * limit));
        AlignedBuffer.Resizing = SetAside;
        Capacity.Allow(limit);
        if (Interlocked.Exchange(ref s_whole, (ulong)limit) is null)
            ExceptionHandling.SetUnhandledExceptionHandler(EndIfExhausted);
        _timer = new(_ => Look(tell), null, s_look, s_look);
    }

    /// <summary>What to say when an allocation has failed; null without a limit.</summary>
    private static string? Exhausted => Given is { } limit ? $"the limit of {Text(limit)} is used up; {Cure(limit)}" : null;

    private static long? Given =>
        Environment.GetEnvironmentVariable(Variable) is not { Length: > 0 } text ? null
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long bytes) && bytes > 0 ? bytes
        : throw InputException.At(Variable, $"'{text}'", "a number of bytes");

    /// <summary>Warns once when the process comes near the limit; null without a limit.</summary>
    public static MemoryLimit? Watch(Action<string> tell) => Given is { } limit && File.Exists(Status) ? new(limit, tell) : null;

    /// <summary>
    /// Names the cure for a failed allocation; false without a limit. That is the last line of the process, although other threads still
    /// tell their progress or fail too.
    /// </summary>
    public static bool TryTellCure()
    {
        // Even these words need room, so the heap gets the rest of the limit.
        if (s_whole is not null)
            _ = TryLimitHeap(s_whole);
        if (Exhausted is not { } line)
            return false;
        lock (s_telling)
        {
            TextWriter error = Console.Error;
            Console.SetError(TextWriter.Null);
            error.WriteLine($"error: {line}");
            return true;
        }
    }

    /// <summary>Refuses what cannot fit, before it is allocated.</summary>
    public void Require(MemoryNeed need)
    {
        lock (_gate)
        {
            long committed = Collect();
            _libraries = Math.Max(RuntimeNative, Used() - committed - AlignedBuffer.Held);
            long held = need.HasTables ? 0 : GC.GetTotalMemory(forceFullCollection: false) + AlignedBuffer.Held;
            long least = _libraries + RuntimeHeap + held + need.Bytes;
            s_advised = Math.Max(s_advised, (long)((least + need.Possible) / UsualShare));
            if (least > MostShare * _limit)
                throw new InputException(
                    $"memory: found a limit of {Text(_limit)}, but this process needs more than {Text(least)}; {Cure(_limit)}"
                )
                {
                    IsShortage = true,
                };
            Widen(least + need.Possible);
            LimitHeap(_buffers);
        }
    }

    public void Dispose()
    {
        AlignedBuffer.Resizing = null;
        _timer.Dispose();
    }

    /// <summary>On a full heap, any thread may be the first to fail.</summary>
    private static bool EndIfExhausted(Exception error)
    {
        if (error is OutOfMemoryException && TryTellCure())
            Environment.Exit(PoolRetries.FinalCode(ExitCode.BadInput));
        return false;
    }

    /// <summary>Gives the memory of dead objects back to the system, and returns what the heap still takes.</summary>
    private static long Collect()
    {
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        ReturnFreed();
        return GC.GetGCMemoryInfo().TotalCommittedBytes;
    }

    /// <summary>Lets the heap's limit follow the native buffers, so that an allocation fails before the kernel kills the process.</summary>
    private void SetAside(long buffers)
    {
        lock (_gate)
        {
            bool hasGrown = buffers > _buffers;
            if (hasGrown || buffers < _buffers - 4 * Step)
                LimitHeap(buffers + Step);
        }
    }

    /// <summary>Raises the budget to a need, as far as the limit allows.</summary>
    private void Widen(long need) => _budget = Math.Clamp(need, _budget, (long)(MostShare * _limit));

    /// <exception cref="InsufficientMemoryException">The living objects leave no room for the buffers.</exception>
    private void LimitHeap(long buffers)
    {
        if (!TryMakeRoom(buffers, living: 0) && !TryMakeRoom(buffers, living: Collect()) && buffers > _buffers)
            throw new InsufficientMemoryException(Exhausted);
        _buffers = buffers;
    }

    /// <summary>Gives the heap what the buffers leave. Messages pile up on a busy machine, so these may take more than was counted.</summary>
    private bool TryMakeRoom(long buffers, long living)
    {
        Widen(_libraries + buffers + living + RuntimeHeap);
        long room = _budget - _libraries - buffers;
        return room > Math.Max(living, Step) && TryLimitHeap((ulong)room);
    }

    /// <summary>Takes the bytes as a boxed <see cref="ulong"/>; false where the heap takes more now.</summary>
    private static bool TryLimitHeap(object bytes)
    {
        AppContext.SetData(HeapLimit, bytes);
        try
        {
            GC.RefreshMemoryLimit();
            return true;
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }

    /// <summary>Where no count explains why a limit is too low, the advice is to double it.</summary>
    private static string Cure(long limit) =>
        $"raise the memory limit to about {Text(s_advised > limit ? s_advised : 2 * limit)}, or use more processes";

    private static string Text(long bytes) => $"{(bytes + (1 << 20) - 1) >> 20}Mi";

    /// <summary>The memory that the kernel cannot reclaim; pages of libraries do not count.</summary>
    private static long Used()
    {
        string? line = File.ReadLines(Status).FirstOrDefault(line => line.StartsWith("RssAnon:", StringComparison.Ordinal));
        return line is null ? 0 : 1024 * long.Parse(line["RssAnon:".Length..^"kB".Length], CultureInfo.InvariantCulture);
    }

    /// <summary>Gives freed native memory back to the system. glibc keeps it for each thread, at times as much again as is in use.</summary>
    private static void ReturnFreed()
    {
        try
        {
            _ = Trim(0);
        }
        catch (EntryPointNotFoundException)
        {
            // Other C libraries have no such call.
        }
    }

    [DllImport("libc", EntryPoint = "malloc_trim"), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Trim(nuint kept);

    private void Look(Action<string> tell)
    {
        if (Used() <= WarningShare * _limit)
            return;
        ReturnFreed();
        if (Used() is var used && used > WarningShare * _limit && !Interlocked.Exchange(ref _hasWarned, true))
            tell($"warning: this process uses {Text(used)} of its limit of {Text(_limit)}, and may be killed; {Cure(_limit)}");
    }
}
