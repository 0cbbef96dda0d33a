using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>Switchboards on loopback, with a list of two sites and a relay.</summary>
public sealed class Listed_keys : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossip-keys").FullName;
    private readonly List<Switchboard> _boards = [];
    private readonly ListedMember[] _listed;

    public Listed_keys() => _listed = [Make("bern"), Make("graz"), Make("hub") with { IsRelay = true }];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _boards.ForEach(board => board.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void Admit_no_other_key_as_caller_or_as_seed()
    {
        ListedMember added = Make("laptop");
        Switchboard bern = Start("bern");
        Switchboard laptop = Start("laptop", listed: [.. _listed, added]);
        string refusal = $"the key {added.Fingerprint} is not listed in the invitation";

        Start("graz").Where(bern.Address, Stop).Instance.ShouldBe(bern.Instance);
        Should.Throw<WireException>(() => laptop.Where(bern.Address, Stop)).Message.ShouldStartWith(refusal);
        Should.Throw<WireException>(() => bern.Where(laptop.Address, Stop)).Message.ShouldStartWith(refusal);
    }

    [Fact]
    public void Serve_under_no_other_name()
    {
        Switchboard hub = Start("hub");
        Switchboard hidden = Start("graz", key: "bern", reach: Reach.OutboundOnly);
        Switchboard listening = Start("graz", key: "bern");
        hub.Meet([new(listening.Address, "graz")]);

        Should.Throw<WireException>(() => hidden.Ask(hub.Address, Service.Hold, "x", Stop)).Cause.ShouldBe(RefusalCause.Identity);
        Should.Throw<WireException>(() => listening.Where(hub.Address, Stop)).Cause.ShouldBe(RefusalCause.Identity);
    }

    [Fact]
    public void Give_a_relay_no_connection_for_vectors_sums_and_reports()
    {
        Switchboard bern = Start("bern");
        Switchboard hub = Start("hub");

        using ServiceConnection ofSite = Start("graz").Dial(bern.Address, Service.Lane, Stop);
        hub.Where(bern.Address, Stop).Instance.ShouldBe(bern.Instance);

        WireException refusal = Should.Throw<WireException>(() => hub.Dial(bern.Address, Service.Lane, Stop));
        (refusal.Cause, refusal.ByPeer).ShouldBe((RefusalCause.Role, true));
        refusal = Should.Throw<WireException>(() => bern.Dial(hub.Address, Service.Lane, Stop));
        (refusal.Cause, refusal.ByPeer).ShouldBe((RefusalCause.Role, false));
    }

    private ListedMember Make(string name)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllBytes(path, SiteKey.Make());
        return new(name, IsRelay: false, SiteKey.FingerprintOf(SiteKey.Read(path)));
    }

    private Switchboard Start(string name, string? key = null, ListedMember[]? listed = null, Reach reach = Reach.Listens)
    {
        Switchboard board = new(
            new()
            {
                Identity = name,
                Reach = reach,
                Certificate = ClusterCertificate.OfListedKey(Path.Combine(_folder, key ?? name), listed ?? _listed),
                HandshakeDeadline = Effort.Patience(10),
            }
        );
        board.Acceptor.Serve(Service.Lane, (line, _) => line.Welcome());
        _boards.Add(board);
        return board;
    }
}
