using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Gossip.Core;

/// <summary>Tells who has dialled a port on loopback. Linux names the user of each socket; see <c>man 7 sock_diag</c>.</summary>
internal static class LocalCaller
{
    /// <summary>The rule, as a refusal states it.</summary>
    public const string Rule = "admits only its own user and root";

    private const uint Root = 0;

    /// <summary>AF_NETLINK, SOCK_DGRAM with SOCK_CLOEXEC, and NETLINK_SOCK_DIAG.</summary>
    private const int Netlink = 16,
        Datagrams = 2 | 0x80000,
        Diagnostics = 4;

    /// <summary>SOCK_DIAG_BY_FAMILY, the type of the question and of its answer.</summary>
    private const ushort ByFamily = 20;

    /// <summary>The bytes of <c>nlmsghdr</c>, and the places of the fields in the <c>inet_diag_msg</c> behind it.</summary>
    private const int Header = 16,
        RemotePortAt = Header + 6,
        UserAt = Header + 64,
        InodeAt = Header + 68;

    /// <summary>
    /// Whether the caller is of this process's user, or root. A caller that has closed its socket has no user any more, and is a stranger.
    /// Where the system does not even name the user of this end, it cannot tell users apart, and all are admitted.
    /// </summary>
    public static bool IsAdmitted(IPEndPoint own, IPEndPoint caller)
    {
        if (!OperatingSystem.IsLinux() || Describe(own, caller) is not { } listener)
            return true;
        // For a connection that is gone, the kernel describes whoever listens at its port, and a listener has no remote port.
        return Describe(caller, own) is { RemotePort: not 0, Inode: not 0 } socket && (socket.User == listener.User || socket.User == Root);
    }

    /// <summary>The same for a socket that a listener has accepted.</summary>
    public static bool IsAdmitted(Socket accepted) => IsAdmitted((IPEndPoint)accepted.LocalEndPoint!, (IPEndPoint)accepted.RemoteEndPoint!);

    /// <summary>What the kernel knows of the TCP socket with these ends; null for nothing.</summary>
    /// <exception cref="IOException">The process has no descriptor left for the question.</exception>
    private static (ushort RemotePort, uint User, uint Inode)? Describe(IPEndPoint local, IPEndPoint remote)
    {
        int descriptor = Open(Netlink, Datagrams, Diagnostics);
        // A crowd of connections must not open the port to all. These are ENOMEM, ENFILE, EMFILE and ENOBUFS.
        if (descriptor < 0)
            return Marshal.GetLastPInvokeError() is 12 or 23 or 24 or 105
                ? throw new IOException(Marshal.GetLastPInvokeErrorMessage())
                : null;
        using FileStream kernel = new(new SafeFileHandle(descriptor, ownsHandle: true), FileAccess.ReadWrite, bufferSize: 0);
        kernel.Write(Question(local, remote));
        Span<byte> answer = stackalloc byte[1024];
        if (kernel.Read(answer) < InodeAt + sizeof(uint) || BitConverter.ToUInt16(answer[4..]) != ByFamily)
            return null;
        return (
            BitConverter.ToUInt16(answer[RemotePortAt..]),
            BitConverter.ToUInt32(answer[UserAt..]),
            BitConverter.ToUInt32(answer[InodeAt..])
        );
    }

    /// <summary>A <c>nlmsghdr</c> and an <c>inet_diag_req_v2</c> for one socket.</summary>
    private static byte[] Question(IPEndPoint local, IPEndPoint remote)
    {
        const ushort Request = 1;
        const byte Inet = 2,
            Inet6 = 10;
        byte[] question = new byte[Header + 56];
        BitConverter.TryWriteBytes(question, question.Length);
        BitConverter.TryWriteBytes(question.AsSpan(4), ByFamily);
        BitConverter.TryWriteBytes(question.AsSpan(6), Request);
        Span<byte> body = question.AsSpan(Header);
        (IPAddress from, IPAddress to) = (Plain(local.Address), Plain(remote.Address));
        body[0] = from.AddressFamily == AddressFamily.InterNetwork ? Inet : Inet6;
        body[1] = (byte)ProtocolType.Tcp;
        BinaryPrimitives.WriteUInt16BigEndian(body[8..], (ushort)local.Port);
        BinaryPrimitives.WriteUInt16BigEndian(body[10..], (ushort)remote.Port);
        from.GetAddressBytes().CopyTo(body[12..]);
        to.GetAddressBytes().CopyTo(body[28..]);
        // INET_DIAG_NOCOOKIE
        body[48..].Fill(byte.MaxValue);
        return question;

        static IPAddress Plain(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
    }

    [DllImport("libc", EntryPoint = "socket", SetLastError = true), DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(int family, int type, int protocol);
}
