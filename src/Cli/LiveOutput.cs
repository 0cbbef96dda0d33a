using System.Text;
using Spectre.Console;

namespace Gossip.Cli;

/// <summary>Standard error for the live line of progress, the only writer whose escape sequences reach the terminal.</summary>
internal sealed class LiveOutput : IAnsiConsoleOutput
{
    private readonly AnsiConsoleOutput _console = new(Console.Error);

    /// <summary>Standard error before control characters are made visible; null where nothing filters it.</summary>
    public static TextWriter? Unfiltered { get; set; }

    /// <inheritdoc/>
    public TextWriter Writer => Unfiltered ?? _console.Writer;

    /// <inheritdoc/>
    public bool IsTerminal => _console.IsTerminal;

    /// <inheritdoc/>
    public int Width => _console.Width;

    /// <inheritdoc/>
    public int Height => _console.Height;

    /// <inheritdoc/>
    public void SetEncoding(Encoding encoding) => _console.SetEncoding(encoding);
}
