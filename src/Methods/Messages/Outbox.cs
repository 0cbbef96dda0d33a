using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>What the messages of a run go through, with the root seed of its random numbers.</summary>
internal sealed record Outbox(MessageTransform Transform, ulong Seed)
{
    /// <summary>Replaces a message by what arrives: a function of its numbers, its sender and its number there, on every runtime.</summary>
    public void Apply(Span<double> message, long sender, long number)
    {
        Draws draws = new CounterStream(new CounterStream(Seed, RandomStreamId.Message, sender).Bits(number)).From();
        Transform.Apply(message, ref draws);
    }

    /// <summary>How many bytes a message of <paramref name="d"/> numbers takes; 8 a number where <paramref name="outbox"/> is null.</summary>
    public static long Bytes(Outbox? outbox, int d) => outbox?.Transform.Bytes(d) ?? sizeof(double) * (long)d;
}
