using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace Gossip.Cluster.Tests;

/// <summary>Stands for a port of a process at another address of this machine, and holds all bytes back for a while, in both directions.</summary>
internal sealed class SlowCable : IDisposable
{
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _ended = new();

    public SlowCable(string outside, string inside, TimeSpan delay)
    {
        _listener = new(IPAddress.Parse(outside), 0);
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        Delay = delay;
        _ = Accept(inside, _ended.Token);
    }

    /// <summary>How long bytes are held back from now on.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>The same at both addresses.</summary>
    public int Port { get; }

    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
        _listener.Dispose();
    }

    private async Task Accept(string inside, CancellationToken ended)
    {
        while (true) _ = Join(await _listener.AcceptTcpClientAsync(ended), inside, ended);
    }

    private async Task Join(TcpClient caller, string inside, CancellationToken ended)
    {
        using TcpClient near = caller, far = new() { NoDelay = true };
        near.NoDelay = true;
        await far.ConnectAsync(IPAddress.Parse(inside), Port, ended);
        await Task.WhenAny(Carry(near.GetStream(), far.GetStream(), ended), Carry(far.GetStream(), near.GetStream(), ended));
    }

    private async Task Carry(Stream from, Stream to, CancellationToken ended)
    {
        Channel<(long Came, byte[] Bytes)> held = Channel.CreateUnbounded<(long, byte[])>();
        _ = Read().ContinueWith(_ => held.Writer.Complete(), TaskScheduler.Default);
        await foreach ((long came, byte[] bytes) in held.Reader.ReadAllAsync(ended))
        {
            if (Delay - Stopwatch.GetElapsedTime(came) is { Ticks: > 0 } left) await Task.Delay(left, ended);
            await to.WriteAsync(bytes, ended);
        }

        async Task Read()
        {
            byte[] buffer = new byte[1 << 16];
            for (int count; (count = await from.ReadAsync(buffer, ended)) > 0;) held.Writer.TryWrite((Stopwatch.GetTimestamp(), buffer[..count]));
        }
    }
}
