using System.Text;

namespace Gossip.Core;

/// <summary>UTF-8, in which bytes that are none are letters of Windows-1252, as Excel and older programs save them: ü, ß, €.</summary>
internal sealed class AnsiText : DecoderFallback
{
    private static readonly Encoding s_letters = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>The encoding of texts that people bring.</summary>
    public static Encoding OrUtf8 { get; } = Encoding.GetEncoding("utf-8", EncoderFallback.ReplacementFallback, new AnsiText());

    /// <summary>Whether a byte was no UTF-8.</summary>
    public bool WasUsed { get; private set; }

    /// <inheritdoc/>
    public override int MaxCharCount => 4;

    /// <inheritdoc/>
    public override DecoderFallbackBuffer CreateFallbackBuffer() => new Letters(this);

    private sealed class Letters(AnsiText owner) : DecoderFallbackBuffer
    {
        private string _text = "";
        private int _at;

        public override int Remaining => _text.Length - _at;

        public override bool Fallback(byte[] bytesUnknown, int index)
        {
            owner.WasUsed = true;
            (_text, _at) = (s_letters.GetString(bytesUnknown), 0);
            return true;
        }

        public override char GetNextChar() => _at < _text.Length ? _text[_at++] : '\0';

        public override bool MovePrevious() => _at > 0 && _at-- > 0;

        public override void Reset() => (_text, _at) = ("", 0);
    }
}
