using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Gossip.Cli;

/// <summary>The first Ctrl-C or kill asks a command to come to its end; a second one ends the process at once.</summary>
internal sealed class Signals : IDisposable
{
    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(50), s_most = TimeSpan.FromSeconds(1), s_least = TimeSpan.FromSeconds(0.5);

    /// <summary>Windows cannot send Ctrl-C to one process, so a parent such as Python names an event that stands for it.</summary>
    private static readonly EventWaitHandle? s_interruption =
        OperatingSystem.IsWindows() && Environment.GetEnvironmentVariable("GOSSIP_INTERRUPT_EVENT") is { Length: > 0 } name
        && EventWaitHandle.TryOpenExisting(name, out EventWaitHandle? named) ? named : null;

    // never disposed of: a signal may still be on its way when the command has ended
    private readonly CancellationTokenSource _source = new(), _late = new();
    private readonly TaskCompletionSource<PosixSignal> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PosixSignalRegistration[] _registrations;
    private readonly RegisteredWaitHandle? _interrupted;
    private Timer? _watch;

    public Signals(bool ignoreInterrupt = false)
    {
        _registrations = [.. new[] { PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP }.Select(signal => PosixSignalRegistration.Create(signal, context =>
            context.Cancel = (ignoreInterrupt && signal == PosixSignal.SIGINT) || Hear(signal)))];
        if (s_interruption is not null && !ignoreInterrupt)
            _interrupted = ThreadPool.RegisterWaitForSingleObject(s_interruption, (_, _) => Hear(PosixSignal.SIGINT), null, Timeout.Infinite, executeOnlyOnce: true);
    }

    /// <summary>Done with the first signal.</summary>
    public Task<PosixSignal> First => _first.Task;

    /// <summary>Cancelled by it.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>
    /// Cancelled when the process has computed for another second after it, and for half a second where many threads do: what is left has to wait for another day.
    /// </summary>
    public CancellationToken Late => _late.Token;

    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in _registrations) registration.Dispose();
        _interrupted?.Unregister(null);
        _watch?.Dispose();
    }

    /// <summary>Asks the command to end; false where that has been done before.</summary>
    private bool Hear(PosixSignal signal)
    {
        if (!_first.TrySetResult(signal)) return false;
        _watch = Watch();
        _source.Cancel();
        return true;
    }

    private Timer Watch()
    {
        TimeSpan most = Environment.CpuUsage.TotalTime + s_most;
        long began = Stopwatch.GetTimestamp();
        return new(_ =>
        {
            if (Environment.CpuUsage.TotalTime > most && Stopwatch.GetElapsedTime(began) > s_least) _late.Cancel();
        }, null, s_look, s_look);
    }
}
