namespace Gossip.Wire.Connections;

/// <summary>
/// Either end of the connection on which a relay rings a member that only dials out. Both ends send beats, which show a silent way and keep
/// the entry of a NAT alive.
/// </summary>
internal sealed class RelayReservation(ServiceConnection connection, Action<string> notice)
{
    private const int BeatMilliseconds = 500;

    /// <summary>Short enough that the members find another way before Akka's failure detector expels them.</summary>
    private const int SilenceMilliseconds = 2500;

    private readonly Lock _speaking = new();
    private long _heardAt = Environment.TickCount64;

    public ServiceConnection ServiceConnection => connection;

    public void Say(string text)
    {
        lock (_speaking)
            connection.Say(GreetingType.Request, text);
    }

    /// <summary>Hands on all that is no beat, until the connection breaks or is silent.</summary>
    public void Listen(Action<string> heard)
    {
        Background.Start("keeping a connection open", Beat, notice);
        try
        {
            while (true)
            {
                string text = connection.Hear(GreetingType.Request, default);
                Volatile.Write(ref _heardAt, Environment.TickCount64);
                if (text.Length > 0)
                    heard(text);
            }
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause))
        {
            connection.Dispose();
        }
    }

    private void Beat()
    {
        try
        {
            while (Environment.TickCount64 - Volatile.Read(ref _heardAt) < SilenceMilliseconds)
            {
                Say("");
                Thread.Sleep(BeatMilliseconds);
            }
        }
        catch (Exception cause) when (ServiceConnection.IsFailure(cause)) { }
        connection.Cut();
    }
}
