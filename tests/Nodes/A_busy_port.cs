using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

public class A_busy_port
{
    [FullFact]
    public void Is_not_taken_for_a_firewall()
    {
        using ManualResetEventSlim free = new();
        using Switchboard seed = new(new() { Identity = "seed", HandshakeDeadline = Effort.Patience(2) });
        using Switchboard busy = new(new() { Identity = "busy", HandshakeDeadline = Effort.Patience(60) });
        busy.Acceptor.Serve(Service.Where, (_, _) => free.Wait());

        bool isReached = busy.IsReachedBy(seed.Address, TestContext.Current.CancellationToken);

        free.Set();
        isReached.ShouldBeTrue();
    }
}
