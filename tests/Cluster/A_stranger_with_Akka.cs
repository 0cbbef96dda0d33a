using System.Text.Json.Nodes;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote;
using Akka.Remote.Transport.DotNetty;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;
using Gossip.Wire.Connections;

namespace Gossip.Cluster.Tests;

/// <summary>A process, and systems of actors in another one that try what Akka lets them do to it.</summary>
public sealed class A_stranger_with_Akka : IDisposable
{
    private const string Secret = "known to members";
    private readonly Lab _lab = new();

    public void Dispose() => _lab.Dispose();

    [Fact]
    public async Task Makes_nothing_in_a_process_and_ends_nobody()
    {
        Dictionary<string, string> environment = new() { ["GOSSIP_SECRET"] = Secret, ["DOTNET_STARTUP_HOOKS"] = typeof(Trap).Assembly.Location, [Trap.Variable] = _lab["sprung"] };
        Running victim = _lab.Start(environment, "node", "lab.yaml", "--nodes", "0-7");
        PeerAddress address = PeerAddress.Parse(JsonNode.Parse(victim.Prints("^{"))!["address"]!.GetValue<string>(), "address");
        victim.Tells("8 of 8 nodes");

        foreach (string? secret in (string?[])[null, "another", Secret])
        {
            using ActorSystem stranger = Start(secret);
            using Akka.Actor.Inbox inbox = Akka.Actor.Inbox.Create(stranger);
            stranger.EventStream.Subscribe(inbox.Receiver, typeof(AssociationErrorEvent));
            At(stranger, "user/member").Tell(Question(stranger));
            (await inbox.ReceiveAsync(Effort.Patience(30))).ShouldBeOfType<AssociationErrorEvent>();
        }

        using Switchboard first = new(new() { Identity = "first", Secret = Secret });
        using (ActorSystem member = StartAt(first))
        {
            await ShouldAnswer(member);
            IActorRef named = ((ExtendedActorSystem)member).Provider.ResolveActorRef($"{Victim(member)}/user/member");
            object[] messages = [new Trap(), PoisonPill.Instance, Kill.Instance, Order("Leave", member), Order("Down", member)];
            foreach (object message in messages)
            {
                named.Tell(message);
                foreach (string path in (string[])["user/member", "user/*", "system/cluster/core/daemon"]) At(member, path).Tell(message);
            }
            member.ActorOf(Props.Create<TrapActor>().WithDeploy(Deploy.None.WithScope(new RemoteScope(Victim(member)))), "trap");
            // an answer comes after all that was sent before the question
            await ShouldAnswer(member);
            member.ActorOf(Props.Create(() => new Watcher(named)));
        }
        using Switchboard second = new(new() { Identity = "second", Secret = Secret });
        using (ActorSystem member = StartAt(second)) await ShouldAnswer(member);
        victim.HasEnded.ShouldBeFalse(victim.Said);
        victim.Error.ShouldNotContain(line => line.Contains("coming back", StringComparison.Ordinal), victim.Said);
        File.Exists(_lab["sprung"]).ShouldBeFalse(File.Exists(_lab["sprung"]) ? File.ReadAllText(_lab["sprung"]) : "");

        Address Victim(ActorSystem system) => address.Of(((ExtendedActorSystem)system).Provider.DefaultAddress.Protocol, "gossip");

        ActorSelection At(ActorSystem system, string path) => system.ActorSelection($"{Victim(system)}/{path}");

        async Task ShouldAnswer(ActorSystem system)
        {
            // what is refused may cost the connection, and a question that was under way with it
            using CancellationTokenSource patience = new(Effort.Patience(30));
            Task<string>? answer = null;
            while (answer is not { IsCompletedSuccessfully: true })
            {
                patience.IsCancellationRequested.ShouldBeFalse("no answer");
                answer = At(system, "user/member").Ask<string>(Question(system), TimeSpan.FromSeconds(2));
                await Task.WhenAny(answer);
            }
            (await answer).ShouldStartWith("gossip-2 me ");
        }

        object Order(string name, ActorSystem system) => Activator.CreateInstance(Type.GetType($"Akka.Cluster.ClusterUserAction+{name}, Akka.Cluster", throwOnError: true)!, Victim(system))!;
    }

    /// <summary>Every process answers this line, also that of another experiment.</summary>
    private static string Question(ActorSystem system) =>
        $"{new JoinProbe(IsQuestion: true, "another", $"{((ExtendedActorSystem)system).Provider.DefaultAddress}", "", 0, MayBegin: false)}";

    /// <summary>Akka with its usual serializers, on the connections of a process that has the secret.</summary>
    private static ActorSystem StartAt(Switchboard board)
    {
        BootstrapSetup settings = BootstrapSetup.Create().WithConfig(ConfigurationFactory.ParseString("""
            akka { stdout-loglevel = OFF, loglevel = OFF, actor.provider = cluster, coordinated-shutdown.exit-clr = off
              remote.enabled-transports = ["akka.remote.switchboard"]
              remote.switchboard.transport-class = "Gossip.Nodes.Cluster.Membership.SwitchboardTransport, Gossip.Nodes" }
            """));
        return ActorSystem.Create("stranger", settings.And(new SwitchboardTransport.Wiring(board)));
    }

    /// <summary>Akka as it comes, with the seal of a cluster's secret.</summary>
    private static ActorSystem Start(string? secret)
    {
        BootstrapSetup settings = BootstrapSetup.Create().WithConfig(ConfigurationFactory.ParseString($$"""
            akka { stdout-loglevel = OFF, loglevel = OFF, actor.provider = cluster, coordinated-shutdown.exit-clr = off
              remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0, enable-ssl = {{(secret is null ? "off" : "on")}} } }
            """));
        ActorSystemSetup setup = ActorSystemSetup.Create(settings);
        return ActorSystem.Create("stranger", secret is null ? setup : setup.And(new DotNettySslSetup(SecretCertificate.Of(secret), false, true, (_, _, _, _, _) => true)));
    }

    private sealed class Watcher : UntypedActor
    {
        public Watcher(IActorRef other)
        {
            for (int k = 0; k < 1000; k++)
            {
                Context.Watch(other);
                Context.Unwatch(other);
            }
        }

        protected override void OnReceive(object message)
        {
        }
    }
}
