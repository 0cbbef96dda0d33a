using System.Text;
using Gossip.Core.Texts;

namespace Gossip.Cli;

/// <summary>Standard output or standard error with control characters made visible, whichever file they come from.</summary>
/// <param name="to">The writer that gets the text.</param>
internal sealed class VisibleText(TextWriter to) : TextWriter
{
    public override Encoding Encoding => to.Encoding;

    public override void Write(char value) => Write($"{value}");

    public override void Write(char[] buffer, int index, int count) => Write(new string(buffer, index, count));

    public override void Write(string? value) => to.Write(ControlCharacters.Show(value ?? ""));

    public override void WriteLine(string? value) => to.WriteLine(ControlCharacters.Show(value ?? ""));

    public override void Flush() => to.Flush();
}
