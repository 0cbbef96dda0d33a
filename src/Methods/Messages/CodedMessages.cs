using System.Buffers;
using Gossip.Core;

namespace Gossip.Methods.Messages;

/// <summary>Messages that go through a <see cref="Messages.Coder"/> as they are: for methods that form their own differences.</summary>
internal sealed record CodedMessages(Coder Coder) : MessageTransform
{
    /// <inheritdoc/>
    public override void Apply(Span<double> message, ref Draws draws)
    {
        CounterStream signs = new(BitConverter.DoubleToUInt64Bits(draws.Uniform()));
        byte[] code = ArrayPool<byte>.Shared.Rent(Coder.Bytes(message.Length));
        Coder.Compress(message, code, signs);
        ArrayPool<byte>.Shared.Return(code);
    }

    /// <inheritdoc/>
    public override long Bytes(int d) => Coder.Bytes(d);
}
