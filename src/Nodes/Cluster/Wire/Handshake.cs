using System.Net.Security;
using System.Security.Cryptography;

namespace Gossip.Nodes.Wire;

/// <summary>
/// How two processes come to know each other: the dialling end says hello, the answering end says hello, the dialling end
/// proves that it has the secret, the answering end judges and welcomes with its own proof, or refuses with the cause.
/// A proof is HMAC-SHA256 over the end's role and both hellos, each with a fresh nonce: it cannot be used twice, nor
/// turned back on its maker, and nothing in a hello can be changed on the way. Keys that follow from the same seal all that comes after, so that whoever
/// passes the greeting on can neither read nor write; TLS has done so already where there is a certificate.
/// </summary>
internal sealed class Handshake(HandshakePayload own, string? secret, ushort version = HandshakeFrame.ThisVersion)
{
    private readonly byte[]? _key = string.IsNullOrEmpty(secret) ? null : SecretKey.Of(secret, "lane"u8);

    /// <summary>The handshake of a second secret. The answering end goes on with the secret that the dialling end has proved.</summary>
    public Handshake? Second { get; init; }

    /// <returns>What the peer says of itself, and the connection as it goes on.</returns>
    /// <exception cref="WireException">Either end refuses.</exception>
    public async Task<(HandshakePayload Theirs, Stream Lane)> DialAsync(Stream stream, PeerAddress to, CancellationToken stop)
    {
        HandshakePayload mine = own.Fresh();
        byte[] myBytes = mine.ToBytes();
        await HandshakeFrame.WriteAsync(stream, GreetingType.Hello, myBytes, version, stop).ConfigureAwait(false);
        byte[] theirBytes = await Expect(stream, GreetingType.Hello, stop).ConfigureAwait(false);
        HandshakePayload theirs = HandshakePayload.Read(theirBytes);
        await HandshakeFrame.WriteAsync(stream, GreetingType.Proof, Proof(Role.Dialler, myBytes, theirBytes), version, stop).ConfigureAwait(false);
        byte[] proof = await Expect(stream, GreetingType.Welcome, stop).ConfigureAwait(false);
        if (!Proves(proof, Role.Answerer, myBytes, theirBytes)) throw new WireException(RefusalCause.Secret, "the cluster secret differs");
        if (theirs.Address != to) throw new WireException(RefusalCause.Identity, $"the process there identifies itself as {theirs.Address} ('{theirs.Identity}')");
        return (theirs, Seal(stream, Role.DiallerSends, Role.AnswererSends, myBytes, theirBytes));
    }

    /// <param name="stream">The connection.</param>
    /// <param name="judge">Throws a <see cref="WireException"/> when a peer that has proved the secret is not wanted.</param>
    /// <param name="stop">Ends the attempt.</param>
    /// <returns>What the peer says of itself, and the connection as it goes on.</returns>
    /// <exception cref="WireException">Either end refuses.</exception>
    public async Task<(HandshakePayload Theirs, Stream Lane)> AnswerAsync(Stream stream, Action<HandshakePayload> judge, CancellationToken stop)
    {
        try
        {
            byte[] theirBytes = await Expect(stream, GreetingType.Hello, stop).ConfigureAwait(false);
            HandshakePayload theirs = HandshakePayload.Read(theirBytes);
            if (theirs.HasSecret != own.HasSecret) throw new WireException(RefusalCause.Secret, "a cluster secret is set at one end only");
            byte[] myBytes = own.Fresh().ToBytes();
            await HandshakeFrame.WriteAsync(stream, GreetingType.Hello, myBytes, version, stop).ConfigureAwait(false);
            byte[] proof = await Expect(stream, GreetingType.Proof, stop).ConfigureAwait(false);
            Handshake proved = Second?.Proves(proof, Role.Dialler, theirBytes, myBytes) == true ? Second : this;
            if (!proved.Proves(proof, Role.Dialler, theirBytes, myBytes)) throw new WireException(RefusalCause.Secret, "the cluster secret differs");
            judge(theirs);
            await HandshakeFrame.WriteAsync(stream, GreetingType.Welcome, proved.Proof(Role.Answerer, theirBytes, myBytes), version, stop).ConfigureAwait(false);
            return (theirs, proved.Seal(stream, Role.AnswererSends, Role.DiallerSends, theirBytes, myBytes));
        }
        catch (WireException e) when (!e.ByPeer && e.Cause != RefusalCause.Lost)
        {
            await RefuseAsync(stream, e, version, stop).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Tells the peer why, and waits half a second for it to hang up.</summary>
    public static async Task RefuseAsync(Stream stream, WireException why, ushort version, CancellationToken stop)
    {
        try
        {
            await HandshakeFrame.WriteAsync(stream, GreetingType.Refusal, [(byte)why.Cause, .. PeerText.Bytes(why.Message)], version, stop).ConfigureAwait(false);
            // closing while the peer's last words lie unread would reset the connection, and with it the refusal on its way
            using CancellationTokenSource patience = CancellationTokenSource.CreateLinkedTokenSource(stop);
            patience.CancelAfter(500);
            byte[] rest = new byte[4096];
            for (int i = 0; i < 64 && await stream.ReadAsync(rest, patience.Token).ConfigureAwait(false) > 0; i++) { }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException) { }
    }

    private async Task<byte[]> Expect(Stream stream, GreetingType type, CancellationToken stop)
    {
        HandshakeFrame record = await HandshakeFrame.ReadAsync(stream, version, stop).ConfigureAwait(false);
        if (record.Type == GreetingType.Refusal)
            throw new WireException(record.Body.Length > 0 ? (RefusalCause)record.Body[0] : RefusalCause.NotGossip, PeerText.Text(record.Body.AsSpan(Math.Min(1, record.Body.Length))), byPeer: true);
        return record.Type == type ? record.Body : throw new WireException(RefusalCause.NotGossip, $"an unexpected greeting ({record.Type} for {type})");
    }

    private Stream Seal(Stream stream, Role sends, Role receives, byte[] dialler, byte[] answerer) =>
        _key is null || stream is SslStream ? stream : new SealedStream(stream, Proof(sends, dialler, answerer)[..SealedStream.KeySize], Proof(receives, dialler, answerer)[..SealedStream.KeySize]);

    private byte[] Proof(Role role, byte[] dialler, byte[] answerer) =>
        _key is null ? [] : HMACSHA256.HashData(_key, (byte[])[(byte)role, .. BitConverter.GetBytes(dialler.Length), .. dialler, .. answerer]);

    private bool Proves(byte[] proof, Role role, byte[] dialler, byte[] answerer) =>
        CryptographicOperations.FixedTimeEquals(proof, Proof(role, dialler, answerer));

    private enum Role : byte
    {
        Dialler = 1,
        Answerer = 2,
        DiallerSends = 3,
        AnswererSends = 4,
    }
}
