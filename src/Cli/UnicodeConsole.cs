using System.Text;

namespace Gossip.Cli;

/// <summary>
/// The standard streams, without the code pages that lose letters. Files and pipes get UTF-8 on every system. A console of Windows gets
/// UTF-16, which leaves its code page as it is for the programs that come later.
/// </summary>
internal static class UnicodeConsole
{
    static UnicodeConsole()
    {
        if (OperatingSystem.IsWindows())
            Console.OutputEncoding = Encoding.Unicode;
    }

    public static TextWriter Out => Console.IsOutputRedirected ? Utf8(Console.OpenStandardOutput()) : Console.Out;

    public static TextWriter Error => Console.IsErrorRedirected ? Utf8(Console.OpenStandardError()) : Console.Error;

    /// <summary>A line that somebody types at the terminal.</summary>
    public static string? ReadLine()
    {
        if (OperatingSystem.IsWindows())
            Console.InputEncoding = Encoding.Unicode;
        return Console.ReadLine();
    }

    private static StreamWriter Utf8(Stream to) => new(to, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)) { AutoFlush = true };
}
