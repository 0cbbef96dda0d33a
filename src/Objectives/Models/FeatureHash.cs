using System.Runtime.CompilerServices;
using System.Text;

namespace Gossip.Objectives.Models;

/// <summary>
/// Gives each feature one of 2^bits slots, without a list of features. The hash is 32-bit FNV-1a of the UTF-8 bytes of <c>name</c> for a
/// number, and of <c>name=text</c> for a text. Stored models depend on it.
/// </summary>
internal static class FeatureHash
{
    public const int MostBits = 24;

    private const uint Basis = 2166136261;
    private const uint Prime = 16777619;

    /// <summary>The hash of a name.</summary>
    public static uint Of(ReadOnlySpan<byte> name) => Add(Basis, name);

    /// <summary>The hash of <c>name=text</c>, from the hash of the name.</summary>
    public static uint WithText(uint name, ReadOnlySpan<byte> text) => Add((name ^ '=') * Prime, text);

    /// <summary>The slot of a hash. The high bits are folded in, since FNV mixes them best.</summary>
    public static int Slot(uint hash, int bits) => (int)((hash ^ (hash >> bits)) & ((1u << bits) - 1));

    /// <summary>The slot of <c>name</c> or of <c>name=text</c>.</summary>
    public static int Slot(string feature, int bits) => Slot(Of(Encoding.UTF8.GetBytes(feature)), bits);

    /// <summary>Continues a hash with the digits of a number.</summary>
    public static uint Add(uint hash, int number) => Add(number < 10 ? hash : Add(hash, number / 10), [(byte)('0' + number % 10)]);

    /// <summary>Continues a hash with more bytes.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static uint Add(uint hash, ReadOnlySpan<byte> bytes)
    {
        foreach (byte each in bytes)
            hash = (hash ^ each) * Prime;
        return hash;
    }
}
