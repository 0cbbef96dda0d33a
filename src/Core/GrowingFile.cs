using System.Text;

namespace Gossip.Core;

/// <summary>A text file that is written line by line while a run goes on. Disposing of it finishes the file.</summary>
internal sealed class GrowingFile : StreamWriter
{
    private const int BufferSize = 1 << 16;

    private readonly FileStream _file;

    /// <summary>Writes on from the position of an open file, and owns that.</summary>
    public GrowingFile(FileStream file)
        : base(file, new UTF8Encoding(false), BufferSize, leaveOpen: true) => (_file, NewLine) = (file, "\n");

    /// <summary>Puts a file with these lines in the place of the one that is there, and goes on after them.</summary>
    public static GrowingFile Begin(string path, params IEnumerable<string> lines)
    {
        AtomicFile.WriteLines(path, lines);
        return new(DiskFile.Open(path, FileMode.Append, FileAccess.Write));
    }

    /// <exception cref="IOException">The file has not arrived on its disk.</exception>
    protected override void Dispose(bool disposing)
    {
        if (_file.CanWrite)
            DiskWrite.To(_file, _ => base.Dispose(disposing));
    }
}
