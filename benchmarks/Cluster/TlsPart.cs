using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using System.Security.Cryptography.X509Certificates;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Benchmarks.Cluster;

/// <summary>The bytes for a CPU second of a bare <see cref="SslStream"/>, of the lane, and of the lane through a relay. All ends share this process.</summary>
internal static class TlsPart
{
    private const int Length = 1_000_000;
    private const int Vectors = 16;

    private static readonly string s_secret = SecretKey.Make();
    private static readonly double[] s_vector = [.. Enumerable.Range(1, Length).Select(k => 1.0 / k)];

    public static void Print(int rounds)
    {
        PeerAddress relay = Start("relay", Reach.Listens, []).Address;
        Action[] ways = [Bare(), Lane(Reach.Listens, []), Lane(Reach.OutboundOnly, [relay])];
        double[][] seconds = [.. Enumerable.Range(0, 3 + rounds).Select(_ => ways.Select(CpuSeconds).ToArray()).Skip(3)];
        const double Gigabytes = 8e-9 * Length * Vectors;
        Console.WriteLine("\nCPU seconds a GB at all ends, for vectors of 8 MB");
        Console.WriteLine($"bare SslStream {Median(round => round[0]) / Gigabytes:F2}");
        Console.WriteLine(
            $"direct         {Median(round => round[1]) / Gigabytes:F2}; {Median(round => round[0] / round[1]):F2} of the bare bytes"
        );
        Console.WriteLine(
            $"relayed        {Median(round => round[2]) / Gigabytes:F2}; {Median(round => round[1] / round[2]):F2} of the direct bytes"
        );

        double Median(Func<double[], double> figure) => seconds.Select(figure).Order().ElementAt(rounds / 2);
    }

    private static double CpuSeconds(Action work)
    {
        TimeSpan before = Environment.CpuUsage.TotalTime;
        work();
        return (Environment.CpuUsage.TotalTime - before).TotalSeconds;
    }

    private static Transport Start(string name, Reach reach, PeerAddress[] relays)
    {
        TransportOptions options = new()
        {
            Identity = name,
            Secret = s_secret,
            Reach = reach,
            Relays = relays,
        };
        Switchboard board = new(options);
        SpinWait.SpinUntil(() => relays.Length == 0 || board.Reservations.Any);
        return TcpTransport.Over(board, options);
    }

    private static Action Lane(Reach reach, PeerAddress[] relays)
    {
        (Transport from, Transport to) = (Start("from", reach, relays), Start("to", reach, relays));
        SemaphoreSlim arrived = new(0);
        to.Received = (PeerAddress _, in EdgeHeader _, ReadOnlySpan<double> _) => arrived.Release();
        return () => Repeat(() => from.TrySend(to.Address, new(EdgeMessageKind.Message, 0, 1, 0, 0, 0, 0, 1), s_vector), arrived);
    }

    /// <summary>The vector is written as it lies, and read into one buffer.</summary>
    private static Action Bare()
    {
        X509Certificate2 certificate = SecretCertificate.Of(s_secret);
        using TcpListener listener = new(IPAddress.Loopback, 0);
        listener.Start();
        TcpClient client = new("127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port) { NoDelay = true };
        SslStream from = new(client.GetStream(), false, (_, shown, _, _) => certificate.Equals(shown));
        SslStream to = new(listener.AcceptTcpClient().GetStream());
        SemaphoreSlim arrived = new(0);
        OwnThread.Run(() =>
        {
            to.AuthenticateAsServer(certificate);
            for (byte[] buffer = new byte[sizeof(double) * Length]; ; arrived.Release())
                to.ReadExactly(buffer);
        });
        from.AuthenticateAsClient("gossip");
        return () => Repeat(() => from.Write(MemoryMarshal.AsBytes(s_vector.AsSpan())), arrived);
    }

    private static void Repeat(Action send, SemaphoreSlim arrived)
    {
        for (int k = 0; k < Vectors; k++)
        {
            send();
            arrived.Wait();
        }
    }
}
