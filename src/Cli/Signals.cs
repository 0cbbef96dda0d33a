using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Gossip.Cli;

/// <summary>The first Ctrl-C or kill asks a command to come to its end; a second one ends the process at once.</summary>
internal sealed class Signals : IDisposable
{
    private static readonly TimeSpan s_look = TimeSpan.FromMilliseconds(50), s_most = TimeSpan.FromSeconds(1), s_least = TimeSpan.FromSeconds(0.5);

    // never disposed of: a signal may still be on its way when the command has ended
    private readonly CancellationTokenSource _source = new(), _late = new();
    private readonly TaskCompletionSource<PosixSignal> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly PosixSignalRegistration[] _registrations;
    private Timer? _watch;

    public Signals(bool ignoreInterrupt = false) =>
        _registrations = [.. Heard.Select(signal => PosixSignalRegistration.Create(signal, context =>
        {
            PosixSignal meant = signal == PosixSignal.SIGQUIT ? PosixSignal.SIGINT : signal;
            bool isIgnored = ignoreInterrupt && meant == PosixSignal.SIGINT;
            context.Cancel = isIgnored || _first.TrySetResult(meant);
            if (isIgnored || _source.IsCancellationRequested) return;
            _watch = Watch();
            _source.Cancel();
        }))];

    /// <summary>Done with the first signal.</summary>
    public Task<PosixSignal> First => _first.Task;

    /// <summary>Cancelled by it.</summary>
    public CancellationToken Token => _source.Token;

    /// <summary>
    /// Cancelled when the process has computed for another second after it, and for half a second where many threads do: what is left has to wait for another day.
    /// </summary>
    public CancellationToken Late => _late.Token;

    /// <summary>On Windows, SIGQUIT is Ctrl-Break. It counts as Ctrl-C, which a program cannot send to one child there.</summary>
    private static PosixSignal[] Heard =>
        [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, .. OperatingSystem.IsWindows() ? [PosixSignal.SIGQUIT] : Array.Empty<PosixSignal>()];

    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in _registrations) registration.Dispose();
        _watch?.Dispose();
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
