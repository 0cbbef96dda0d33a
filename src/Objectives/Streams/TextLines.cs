namespace Gossip.Objectives.Streams;

/// <summary>The lines of a text, such as standard input.</summary>
internal sealed class TextLines : LineSource
{
    /// <summary>Reads from now on.</summary>
    public TextLines(string name, TextReader reader)
    {
        Name = name;
        Pump(() => reader);
    }

    /// <inheritdoc/>
    public override string Name { get; }
}
