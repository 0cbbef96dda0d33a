namespace Gossip.Wire;

/// <summary>Is cancelled when some time has passed on a clock, or when another token is.</summary>
internal sealed class Deadline : CancellationTokenSource
{
    private readonly CancellationTokenRegistration _link;

    public Deadline(TimeSpan after, TimeProvider clock, CancellationToken stop)
        : base(after, clock) => _link = stop.Register(Cancel);

    protected override void Dispose(bool disposing)
    {
        _link.Dispose();
        base.Dispose(disposing);
    }
}
