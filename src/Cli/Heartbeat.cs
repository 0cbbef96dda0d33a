using System.Diagnostics;

namespace Gossip.Cli;

/// <summary>Says on plain lines what a command is busy with: first when it has computed for a second, or taken five, and then every five.</summary>
internal sealed class Heartbeat : IDisposable
{
    private static readonly TimeSpan s_look = TimeSpan.FromSeconds(0.25), s_busy = TimeSpan.FromSeconds(1), s_every = TimeSpan.FromSeconds(5);
    private readonly string _name;
    private readonly TimeSpan _computed = Environment.CpuUsage.TotalTime;
    private readonly ITimer _timer;
    private long _toldAt = Stopwatch.GetTimestamp();
    private bool _hasTold;
    private volatile string _last;

    /// <summary>Begins with what the command named <paramref name="name"/> does first.</summary>
    public Heartbeat(string name, string first)
    {
        (_name, _last) = (name, first);
        _timer = Clock.CreateTimer(_ => Look(), null, s_look, s_look);
    }

    /// <summary>What wakes it. Tests that compare all of standard error stop this clock.</summary>
    public static TimeProvider Clock { get; set; } = TimeProvider.System;

    /// <summary>Says what it does now.</summary>
    public void Say(string text) => _last = text;

    public void Dispose() => _timer.Dispose();

    private void Look()
    {
        // a machine that is busy otherwise makes no command long
        bool isLong = !_hasTold && Environment.CpuUsage.TotalTime - _computed >= s_busy;
        if (!isLong && Stopwatch.GetElapsedTime(_toldAt) < s_every) return;
        (_hasTold, _toldAt) = (true, Stopwatch.GetTimestamp());
        Console.Error.WriteLine($"{_name}: {_last}");
    }
}
