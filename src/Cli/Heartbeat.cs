using System.Diagnostics;

namespace Gossip.Cli;

/// <summary>Says on plain lines what a command is busy with: first when it has computed for a second, or taken five, and then every five. A line that stays the same comes ever more seldom, but once a minute.</summary>
internal sealed class Heartbeat : IDisposable
{
    private static readonly TimeSpan s_look = TimeSpan.FromSeconds(0.25), s_busy = TimeSpan.FromSeconds(1), s_every = TimeSpan.FromSeconds(5), s_longest = TimeSpan.FromMinutes(1);
    private readonly string _name;
    private readonly TimeSpan _computed = Environment.CpuUsage.TotalTime;
    private readonly ITimer _timer;
    private long _toldAt = Stopwatch.GetTimestamp();
    private TimeSpan _pause = s_every;
    private string? _said;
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
        bool isLong = _said is null && Environment.CpuUsage.TotalTime - _computed >= s_busy;
        string line = _last;
        if (!isLong && Stopwatch.GetElapsedTime(_toldAt) < (line == _said ? _pause : s_every)) return;
        _pause = line != _said ? s_every : 2 * _pause < s_longest ? 2 * _pause : s_longest;
        (_said, _toldAt) = (line, Stopwatch.GetTimestamp());
        Console.Error.WriteLine($"{_name}: {line}");
    }
}
