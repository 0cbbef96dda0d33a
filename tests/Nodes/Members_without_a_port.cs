using System.Net;
using System.Net.Sockets;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>Switchboards on loopback. Those that only dial out are called through those that listen.</summary>
public sealed class Members_without_a_port : IDisposable
{
    private const string Echo = "echo";
    private const int EchoLength = 40_000;

    private readonly string _secret = SecretKey.Make();
    private readonly List<Switchboard> _boards = [];
    private readonly List<KnownMember> _members = [];
    private readonly Authority _authority = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _boards.ForEach(board => board.Dispose());
        _authority.Dispose();
    }

    [Fact]
    public async Task Reach_each_other_through_a_relay_and_through_the_next_when_it_is_gone()
    {
        Switchboard[] relays = [Start("one"), Start("two")];
        Switchboard bern = await Hidden("bern", relays);
        Switchboard oslo = await Hidden("Oslo Øst", relays);

        using ServiceConnection first = bern.Dial(oslo.Address, Echo, Stop);
        ShouldEcho(first);
        Switchboard used = relays.Single(relay => relay.Address == first.Via);
        used.Dispose();

        ShouldEnd(first);
        using ServiceConnection second = oslo.Dial(bern.Address, Echo, Stop);
        ShouldEcho(second);
        second.Via.ShouldBe(relays.Single(relay => relay != used).Address);
    }

    [Fact]
    public async Task Are_reached_directly_by_their_relay_and_through_it_by_a_visitor()
    {
        Switchboard relay = Start("relay");
        Switchboard bern = await Hidden("bern", [relay]);
        Switchboard visitor = Start(
            "status",
            new()
            {
                Identity = "",
                Reach = Reach.Visitor,
                Relays = [relay.Address],
            }
        );

        using ServiceConnection own = relay.Dial(bern.Address, Echo, Stop);
        ShouldEcho(own);
        own.Via.ShouldBeNull();
        visitor.Where(bern.Address, Stop).Instance.ShouldBe(bern.Instance);
        bern.Dispose();
        await Inbox.Until(() => Connector.IsRefusal(Record.Exception(() => visitor.Where(bern.Address, Stop))!), "the relay to forget");
    }

    [Fact]
    public async Task Exchange_vectors_directly_with_a_listening_member_as_soon_as_it_holds_them()
    {
        Switchboard one = Start("one");
        Switchboard bern = await Hidden("bern", [one]);
        bern.Acceptor.Serve(Service.Lane, (line, _) => line.Welcome());
        Switchboard late = Start("late");
        late.Meet([.. _members]);
        using ServiceConnection detour = late.Dial(bern.Address, Service.Lane, Stop);
        detour.Via.ShouldBe(one.Address);

        bern.Meet([.. _members]);

        await Inbox.Until(() => detour.IsClosed, "the end of the relayed line");
        using ServiceConnection direct = late.Dial(bern.Address, Service.Lane, Stop);
        direct.Via.ShouldBeNull();
    }

    [Fact]
    public async Task Are_forgotten_when_they_fall_silent_and_their_name_is_free_then()
    {
        Switchboard relay = Start("relay");
        using Switchboard frozen = new(
            new()
            {
                Identity = "bern",
                Secret = _secret,
                Reach = Reach.OutboundOnly,
            }
        );
        using ServiceConnection silent = frozen.Ask(relay.Address, Service.Hold, frozen.Instance, Stop);

        Should.Throw<WireException>(() => frozen.Ask(relay.Address, Service.Hold, "another", Stop)).Message.ShouldContain("the same name");
        Switchboard again = await Hidden("bern", [relay]);
        ShouldEnd(silent);
        relay.Where(again.Address, Stop).Instance.ShouldBe(again.Instance);
    }

    [Fact]
    public async Task Meet_a_relay_that_limits_what_it_holds_and_dials_only_members()
    {
        using TcpListener stranger = new(IPAddress.Loopback, 0);
        stranger.Start();
        Switchboard relay = Start(
            "relay",
            new()
            {
                Identity = "",
                MostHeld = 2,
                MostSplices = 1,
            }
        );
        Switchboard bern = await Hidden("bern", [relay]);
        Switchboard oslo = await Hidden("oslo", [relay]);
        Switchboard third = Start("lyon", new() { Identity = "", Reach = Reach.OutboundOnly });

        Should.Throw<WireException>(() => third.Ask(relay.Address, Service.Hold, "x", Stop)).Cause.ShouldBe(RefusalCause.Full);
        using ServiceConnection only = bern.Dial(oslo.Address, Echo, Stop);
        Should.Throw<WireException>(() => bern.Dial(oslo.Address, Echo, Stop)).Cause.ShouldBe(RefusalCause.Full);
        only.Dispose();
        await Inbox.Until(() => Call(stranger.LocalEndpoint).Cause != RefusalCause.Full, "the end of the connection");
        Call(stranger.LocalEndpoint).Message.ShouldEndWith("is not here");
        stranger.Pending().ShouldBeFalse();

        WireException Call(EndPoint to) => Should.Throw<WireException>(() => bern.Ask(relay.Address, Service.Call, $"{to}", Stop));
    }

    [Fact]
    public async Task Cannot_be_posed_as_by_another_member_or_by_their_relay()
    {
        Switchboard relay = Start("relay", Certified("relay"));
        Switchboard bern = await Hidden("bern", [relay], Certified("bern"));
        Switchboard oslo = await Hidden("oslo", [relay], Certified("oslo"));
        ShouldEcho(bern.Dial(oslo.Address, Echo, Stop));

        Switchboard impostor = Start("lyon", Certified("oslo") with { Reach = Reach.OutboundOnly });
        Should
            .Throw<WireException>(() => impostor.Ask(relay.Address, Service.Hold, "x", Stop))
            .Message.ShouldContain("of 'oslo' does not bear");

        // The relay takes the call itself, with its own valid certificate.
        relay.Acceptor.Serve(Service.Call, (line, member) =>
        {
            line.Welcome();
            relay.Acceptor.Greet(line.LeadOn(default));
        });
        WireException refusal = Should.Throw<WireException>(() => bern.Dial(oslo.Address, Echo, Stop));
        refusal.Message.ShouldBe("the certificate of 'relay' does not bear the name of the member 'oslo'");
    }

    [Fact]
    public void Share_that_with_listening_members_whose_lines_end_when_their_name_is_known()
    {
        Switchboard bern = Start("bern", Certified("bern"));
        Switchboard impostor = Start("lyon", Certified("oslo"));
        using ServiceConnection early = impostor.Dial(bern.Address, Echo, Stop);
        ShouldEcho(early);

        bern.Meet(_members);

        ShouldEnd(early);
        Should.Throw<WireException>(() => impostor.Dial(bern.Address, Echo, Stop)).Cause.ShouldBe(RefusalCause.Identity);
        Should.Throw<WireException>(() => bern.Dial(impostor.Address, Echo, Stop)).Cause.ShouldBe(RefusalCause.Identity);
    }

    [Fact]
    public void Find_out_that_they_are_such_when_another_process_has_their_address()
    {
        Switchboard seed = Start("seed");
        Switchboard shutOff = Start("bern", new() { Identity = "", PublicHost = "127.0.0.2" });

        Start("oslo").IsReachedBy(seed.Address, Stop).ShouldBeTrue();
        shutOff.IsReachedBy(seed.Address, Stop).ShouldBeFalse();
    }

    [Fact]
    public void Are_dialled_back_only_at_the_address_that_they_call_from()
    {
        Switchboard seed = Start("seed");
        Switchboard caller = Start("bern", new() { Identity = "", PublicHost = "127.0.0.2" });
        using TcpListener bystander = new(IPAddress.Parse(caller.Address.Host), caller.Address.Port);
        bystander.Start();

        caller.IsReachedBy(seed.Address, Stop).ShouldBeFalse();

        bystander.Pending().ShouldBeFalse();
    }

    private static void ShouldEcho(ServiceConnection line)
    {
        byte[] sent = [.. Enumerable.Range(0, EchoLength).Select(k => (byte)(k * 7))];
        byte[] back = new byte[sent.Length];
        line.Stream.Write(sent);
        line.Stream.Flush();
        line.Stream.ReadExactly(back);
        back.ShouldBe(sent);
    }

    private static void ShouldEnd(ServiceConnection line) => Should.Throw<IOException>(() => line.Stream.ReadExactly(new byte[1 << 20]));

    private TransportOptions Certified(string name) => new() { Identity = "", Certificate = _authority.Member(name) };

    private Switchboard Start(string name, TransportOptions? options = null)
    {
        options ??= new() { Identity = "" };
        Switchboard board = new(
            options with
            {
                Identity = name,
                Secret = options.Certificate is null ? _secret : null,
                HandshakeDeadline = Effort.Patience(10),
            }
        );
        board.Acceptor.Serve(Echo, (line, _) =>
        {
            line.Welcome();
            for (byte[] bytes = new byte[EchoLength]; ; line.Stream.Flush())
            {
                line.Stream.ReadExactly(bytes);
                line.Stream.Write(bytes);
            }
        });
        _boards.Add(board);
        _members.Add(new(board.Address, name));
        return board;
    }

    private async Task<Switchboard> Hidden(string name, Switchboard[] relays, TransportOptions? options = null)
    {
        options ??= new() { Identity = "" };
        Switchboard board = Start(name, options with { Reach = Reach.OutboundOnly, Relays = [.. relays.Select(relay => relay.Address)] });
        _boards.ForEach(each => each.Meet([.. _members]));
        await Inbox.Until(() => relays.All(relay => board.Reservations.At(relay.Address)), "the relays to hold it");
        return board;
    }
}
