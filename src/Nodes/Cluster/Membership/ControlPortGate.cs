using System.Collections;
using System.Reflection;
using Akka.Actor;
using Akka.Remote;
using DotNetty.Transport.Channels;

namespace Gossip.Nodes.Live;

/// <summary>
/// Limits the connections to the control port that have not said anything under the seal. Akka keeps all, until the process can open no
/// file and the runtime aborts it. The oldest makes room for the newest, so that members get through a crowd of strangers.
/// </summary>
internal sealed class ControlPortGate : ChannelHandlerAdapter
{
    /// <summary>How many may wait.</summary>
    public const int Most = 128;

    private readonly List<IChannel> _waiting = [];
    private int _closing;

    /// <summary>Puts a gate before the port of a system. Akka has no setting for it and does not show its listener.</summary>
    public static void Before(ActorSystem system)
    {
        RemoteTransport remoting = ((IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider).Transport;
        foreach (IEnumerable pairs in ((IDictionary)Hidden(remoting, "_transportMapping")).Values)
            foreach (object pair in pairs)
                ((IChannel)Hidden(Hidden(Hidden(pair, "ProtocolTransport"), "WrappedTransport"), "ServerChannel")).Pipeline.AddFirst(new ControlPortGate());
    }

    /// <summary>A connection has been accepted.</summary>
    public override void ChannelRead(IChannelHandlerContext context, object message)
    {
        IChannel newest = (IChannel)message;
        // they come faster than other threads close them
        if (Volatile.Read(ref _closing) >= Most / 4)
        {
            newest.Unsafe.CloseForcibly();
            return;
        }
        lock (_waiting)
        {
            _waiting.Add(newest);
            if (_waiting.Count > Most) _ = Close(_waiting[0]);
        }
        newest.Pipeline.AddLast(new Proof(this));
        context.FireChannelRead(newest);
    }

    private async Task Close(IChannel oldest)
    {
        Forget(oldest);
        Interlocked.Increment(ref _closing);
        await oldest.CloseAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Interlocked.Decrement(ref _closing);
    }

    private void Forget(IChannel channel)
    {
        lock (_waiting) _waiting.Remove(channel);
    }

    private static object Hidden(object owner, string name)
    {
        const BindingFlags Any = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;
        return owner.GetType().GetField(name, Any)?.GetValue(owner) ?? owner.GetType().GetProperty(name, Any)?.GetValue(owner) ?? throw new MissingMemberException(owner.GetType().Name, name);
    }

    /// <summary>Akka puts TLS before all other handlers: whatever is read here came under the seal.</summary>
    private sealed class Proof(ControlPortGate gate) : ChannelHandlerAdapter
    {
        public override void ChannelRead(IChannelHandlerContext context, object message)
        {
            gate.Forget(context.Channel);
            context.FireChannelRead(message);
        }

        public override void ChannelUnregistered(IChannelHandlerContext context)
        {
            gate.Forget(context.Channel);
            context.FireChannelUnregistered();
        }
    }
}
