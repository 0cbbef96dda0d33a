namespace Gossip.Core;

/// <summary>Writes a user's text into a command that a message recommends.</summary>
internal static class ShellWord
{
    /// <summary>The text as one word of this system's shell.</summary>
    public static string Of(string text)
    {
        if (text.Length > 0 && text.All(IsPlain))
            return text;
        return OperatingSystem.IsWindows()
            ? $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\""
            : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    private static bool IsPlain(char letter) => char.IsLetterOrDigit(letter) || "_-./:=,+".Contains(letter);
}
