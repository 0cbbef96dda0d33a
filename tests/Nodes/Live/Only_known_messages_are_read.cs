using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch.SysMsg;
using Akka.Serialization;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire.Connections;

namespace Gossip.Nodes.Tests;

/// <summary>What any system of actors can write, read by that of a process.</summary>
public class Only_known_messages_are_read
{
    [Fact]
    public async Task Of_all_that_Akka_can_write()
    {
        using Switchboard board = new(new() { Identity = "own" });
        using ActorSystem own = new AkkaCluster(new() { Name = "own", Nodes = [0] }, new([0], 1), board).System;
        using ActorSystem other = ActorSystem.Create("other", ConfigurationFactory.ParseString("akka { stdout-loglevel = OFF, loglevel = OFF, actor.provider = cluster, remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 } }"));
        IInternalActorRef somebody = (IInternalActorRef)other.DeadLetters;
        Address address = Address.Parse("akka.tcp://gossip@127.0.0.1:4053");
        ActorSelectionMessage selection = new("a line of text", [new SelectChildName("user"), new SelectChildName("member")]);
        object[] known = ["a line of text", selection, Of("InternalClusterAction+InitJoinAck", address)];
        object[] unknown =
        [
            new Anything(), new byte[3], PoisonPill.Instance, Kill.Instance, new Identify(1), new Status.Failure(new InvalidOperationException()), new RemoteScope(address),
            new Watch(somebody, somebody), new Unwatch(somebody, somebody), new Terminate(), new Suspend(), new Supervise(somebody, false),
            Of("ClusterUserAction+Leave", address), Of("ClusterUserAction+Down", address),
            new ActorSelectionMessage(PoisonPill.Instance, selection.Elements), new ActorSelectionMessage(selection, selection.Elements),
        ];
        foreach (object message in known) Read(message).GetType().ShouldBe(message.GetType());
        foreach (object message in unknown) Should.Throw<Exception>(() => Read(message), $"{message}");

        // a version of Akka that brings a serialiser more is to be looked at
        foreach ((string name, Akka.Configuration.Hocon.HoconValue type) in own.Settings.Config.GetConfig("akka.actor.serializers").AsEnumerable())
            if (name != "primitive") type.GetString().ShouldStartWith("Gossip.", customMessage: name);

        object Read(object message)
        {
            Serializer serializer = other.Serialization.FindSerializerFor(message);
            byte[] bytes = Serialization.WithTransport((ExtendedActorSystem)other, () => serializer.ToBinary(message));
            return own.Serialization.Deserialize(bytes, serializer.Identifier, Serialization.ManifestFor(serializer, message));
        }

        static object Of(string name, Address about) => Activator.CreateInstance(Type.GetType($"Akka.Cluster.{name}, Akka.Cluster", throwOnError: true)!, about)!;
    }

    public sealed record Anything;
}
