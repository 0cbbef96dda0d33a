using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// The mailbox of a shard's actor, which Akka finds by its name. A shard gets one slice at a time, and several wake-ups say no more
/// than one, so two fields hold all its messages. Akka's own queue takes a kilobyte, and several cache misses for each message.
/// </summary>
internal sealed class ShardMailbox(Settings settings, Config config)
    : MailboxType(settings, config),
        IProducesMessageQueue<ShardMailbox.Slots>
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Slots();

    internal sealed class Slots : IMessageQueue, IUnboundedMessageQueueSemantics
    {
        private Slice? _slice;
        private MessageAvailable? _wakeUp;

        public bool HasMessages => Count > 0;

        public int Count => (Volatile.Read(ref _slice) is null ? 0 : 1) + (Volatile.Read(ref _wakeUp) is null ? 0 : 1);

        public void Enqueue(IActorRef receiver, Envelope envelope)
        {
            if (envelope.Message is Slice slice)
                Interlocked.Exchange(ref _slice, slice);
            else
                Interlocked.Exchange(ref _wakeUp, (MessageAvailable)envelope.Message);
        }

        public bool TryDequeue(out Envelope envelope)
        {
            object? message = Take(ref _slice) ?? (object?)Take(ref _wakeUp);
            envelope = message is null ? default : new(message, ActorRefs.Nobody);
            return message is not null;
        }

        public void CleanUp(IActorRef owner, IMessageQueue deadletters) => (_slice, _wakeUp) = (null, null);

        private static T? Take<T>(ref T? slot)
            where T : class => Volatile.Read(ref slot) is null ? null : Interlocked.Exchange(ref slot, null);
    }
}
