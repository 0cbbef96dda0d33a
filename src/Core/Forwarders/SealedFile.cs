using System.ComponentModel;

namespace Gossip.Core;

/// <summary>The earlier name of <see cref="ChecksummedFile"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class SealedFile
{
    public static string? Newest(params ReadOnlySpan<string> paths) => Gossip.Core.ChecksummedFile.Newest(paths);

    public static BinaryReader Open(string path) => Gossip.Core.ChecksummedFile.Open(path);

    public static void Write(string path, string previous, Action<BinaryWriter> write) =>
        Gossip.Core.ChecksummedFile.Write(path, previous, write);
}
