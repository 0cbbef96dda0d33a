namespace Gossip.Wire;

/// <summary>
/// How two processes come to know each other on a connection that is secured already: the dialling end says hello, and the answering end
/// judges it, and welcomes with its own hello or refuses with the cause.
/// </summary>
internal sealed class Handshake(HandshakePayload own, TimeProvider clock, ushort version = HandshakeFrame.ThisVersion)
{
    /// <returns>What the peer says of itself.</returns>
    /// <exception cref="WireException">Either end refuses.</exception>
    public async Task<HandshakePayload> DialAsync(Stream stream, PeerAddress to, CancellationToken stop)
    {
        await HandshakeFrame.WriteAsync(stream, GreetingType.Hello, own.ToBytes(), version, stop).ConfigureAwait(false);
        HandshakePayload theirs = HandshakePayload.Read(await Expect(stream, GreetingType.Welcome, version, stop).ConfigureAwait(false));
        if (theirs.Address != to) throw new WireException(RefusalCause.Identity, $"the process there identifies itself as {theirs.Address} ('{theirs.Identity}')");
        return theirs;
    }

    /// <param name="stream">The connection.</param>
    /// <param name="judge">Throws a <see cref="WireException"/> when the peer is not wanted.</param>
    /// <param name="stop">Ends the attempt.</param>
    /// <returns>What the peer says of itself.</returns>
    /// <exception cref="WireException">Either end refuses.</exception>
    public async Task<HandshakePayload> AnswerAsync(Stream stream, Action<HandshakePayload> judge, CancellationToken stop)
    {
        try
        {
            HandshakePayload theirs = HandshakePayload.Read(await Expect(stream, GreetingType.Hello, version, stop).ConfigureAwait(false));
            judge(theirs);
            await HandshakeFrame.WriteAsync(stream, GreetingType.Welcome, own.ToBytes(), version, stop).ConfigureAwait(false);
            return theirs;
        }
        catch (WireException e) when (!e.ByPeer && e.Cause != RefusalCause.Lost)
        {
            await RefuseAsync(stream, e, version, clock, stop).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Tells the peer why, and waits half a second for it to hang up.</summary>
    public static async Task RefuseAsync(Stream stream, WireException why, ushort version, TimeProvider clock, CancellationToken stop)
    {
        try
        {
            await HandshakeFrame.WriteAsync(stream, GreetingType.Refusal, [(byte)why.Cause, .. PeerText.Bytes(why.Message)], version, stop).ConfigureAwait(false);
            // closing while the peer's last words lie unread would reset the connection, and with it the refusal on its way
            using Deadline patience = new(TimeSpan.FromSeconds(0.5), clock, stop);
            byte[] rest = new byte[4096];
            for (int i = 0; i < 64 && await stream.ReadAsync(rest, patience.Token).ConfigureAwait(false) > 0; i++) { }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException or System.Security.Authentication.AuthenticationException) { }
    }

    /// <summary>The body of the next frame.</summary>
    /// <exception cref="WireException">The peer refuses, or sends a frame of another type.</exception>
    public static async Task<byte[]> Expect(Stream stream, GreetingType type, ushort version, CancellationToken stop)
    {
        HandshakeFrame record = await HandshakeFrame.ReadAsync(stream, version, stop).ConfigureAwait(false);
        if (record.Type == GreetingType.Refusal)
            throw new WireException(record.Body.Length > 0 ? (RefusalCause)record.Body[0] : RefusalCause.NotGossip, PeerText.Text(record.Body.AsSpan(Math.Min(1, record.Body.Length))), byPeer: true);
        return record.Type == type ? record.Body : throw new WireException(RefusalCause.NotGossip, $"an unexpected greeting ({record.Type} for {type})");
    }
}
