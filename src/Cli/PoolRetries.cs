using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Gossip.Core;
using Gossip.Hosting.Node;
using Gossip.Wire;

namespace Gossip.Cli;

/// <summary>
/// Tells a scheduler when to stop starting the failed members of a pool again. A member cannot know whether its machine or the experiment
/// is at fault. So once it has used up its retries, it gives the pool up only if no other member listens at the seeds.
/// </summary>
internal static class PoolRetries
{
    /// <summary>
    /// The time between two looks for other members. It outlasts a cached answer of the DNS and the replacement of an evicted pod,
    /// and ends before the chart's liveness probe loses patience.
    /// </summary>
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(35);

    private static readonly TimeSpan s_connectTimeout = TimeSpan.FromSeconds(3);

    /// <summary>The exit code of a member that has ended with <paramref name="code"/>.</summary>
    public static int FinalCode(int code)
    {
        bool hasFailed = code is ExitCode.Failed or ExitCode.BadInput;
        if (!hasFailed || CountOf("failures") is not { } earlier || CountOf("retries") is not { } retries || earlier < retries)
            return code;
        // The DNS may not know a pool whose pods have only just begun. A later failure of the DNS may be this machine's alone.
        if (FindsOtherMember() is true)
            return code;
        Thread.Sleep(s_pause);
        if (FindsOtherMember() is true or null)
            return code;
        Console.Error.WriteLine("error: this member has used up its retries, and no other member answers, so the pool cannot train");
        return ExitCode.PoolFailed;
    }

    private static int? CountOf(string setting) =>
        int.TryParse(ProcessSettings.ValueOf(setting), NumberStyles.None, CultureInfo.InvariantCulture, out int count) ? count : null;

    /// <summary>Whether another process listens at the seeds; null if their names cannot be looked up.</summary>
    private static bool? FindsOtherMember()
    {
        try
        {
            IEnumerable<IPEndPoint> others =
                from seed in PeerAddress.ParseAll(ProcessSettings.ValueOf("seeds") ?? "", ProcessSettings.VariableOf("seeds"))
                from address in Dns.GetHostAddresses(seed.Host)
                where address.ToString() != ProcessSettings.ValueOf("host")
                select new IPEndPoint(address, seed.Port);
            return Task.WhenAll(others.Select(Listens)).GetAwaiter().GetResult().Contains(true);
        }
        catch (Exception error) when (error is SocketException or InputException)
        {
            return null;
        }
    }

    /// <summary>Needs no handshake, since this member's secret or inputs may be what is wrong.</summary>
    private static async Task<bool> Listens(IPEndPoint member)
    {
        using CancellationTokenSource timeout = new(s_connectTimeout);
        using Socket socket = new(member.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(member, timeout.Token).ConfigureAwait(false);
            return true;
        }
        catch (Exception error) when (error is SocketException or OperationCanceledException)
        {
            return false;
        }
    }
}
