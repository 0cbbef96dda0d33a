using System.IO.Compression;
using SharpCompress.Compressors.Xz;

namespace Gossip.Core;

/// <summary>A file or stream as it is read, unpacked where its name says that it is compressed: tells how far it is, can be stopped, and refuses what has no end.</summary>
/// <param name="file">The file.</param>
/// <param name="path">Its name.</param>
/// <param name="reading">Who looks on.</param>
/// <param name="longestLine">The most bytes without an end of line.</param>
/// <param name="most">The most bytes, unpacked.</param>
internal sealed class WatchedStream(Stream file, string path, ReadOptions reading, int longestLine = int.MaxValue, long most = long.MaxValue) : Stream
{
    /// <summary>From this size on a file may unpack to <see cref="MostTimes"/> its size: gzip reaches 1,000 times, data hardly 50.</summary>
    private const long Unsuspicious = 32_000_000;
    private const int MostTimes = 250;
    private Stream _from = Opened(file, path);
    private readonly long _size = file.CanSeek ? file.Length : 0;
    private long _read, _line;
    private int _told;

    public override bool CanRead => true;

    public override bool CanSeek => _from.CanSeek;

    public override bool CanWrite => false;

    public override long Length => _from.Length;

    public override long Position { get => _from.Position; set => _from.Position = value; }

    public override int Read(Span<byte> buffer)
    {
        reading.Stop.ThrowIfCancellationRequested();
        int count = Unpacked(buffer);
        _read += count;
        if (_from != file && _read > Unsuspicious && _read > MostTimes * file.Position)
            throw InputException.At(path, $"a file that unpacks to more than {MostTimes} times its size", "less; if the file is valid, unpack it first");
        if (_read > most) throw InputException.At(path, $"more than {most / 1_000_000} MB", "a smaller file");
        if (longestLine < int.MaxValue) Measure(buffer[..count]);
        Tell();
        return count;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override long Seek(long offset, SeekOrigin origin) => _from.Seek(offset, origin);

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _from.Dispose();
            file.Dispose();
        }
        base.Dispose(disposing);
    }

    private static Stream Opened(Stream file, string path)
    {
        try
        {
            return Unpacking.Of(file, path);
        }
        catch (Exception error) when (IsOfLibrary(error))
        {
            throw Broken(path);
        }
    }

    private int Unpacked(Span<byte> buffer)
    {
        if (_from == file) return file.Read(buffer);
        try
        {
            int count = _from.Read(buffer);
            if (count > 0 || buffer.IsEmpty) return count;
            // this reader takes a damaged beginning of a further frame for the end of the data
            if (_from is ZstandardStream && file.CanSeek && file.Position < _size) throw Broken(path);
            // files of this kind may stand one after another
            if (_from is not XZStream || file.Position == _size) return 0;
            _from = Opened(file, path);
            return _from.Read(buffer);
        }
        catch (Exception error) when (IsOfLibrary(error))
        {
            throw Broken(path);
        }
    }

    /// <summary>What a broken file makes the libraries throw is not told anywhere.</summary>
    private static bool IsOfLibrary(Exception error) => error is not (InputException or IOException or OperationCanceledException or OutOfMemoryException);

    private static InputException Broken(string path) => InputException.At(path, "a broken file", "readable data");

    private void Measure(ReadOnlySpan<byte> text)
    {
        int end = text.LastIndexOfAny((byte)'\n', (byte)'\r');
        _line = end < 0 ? _line + text.Length : text.Length - end - 1;
        if (_line > longestLine) throw InputException.At(path, $"a line of more than {longestLine / 1_000_000} MB", "text with shorter lines");
    }

    private void Tell()
    {
        if (reading.Told is not { } told || _size == 0) return;
        int percent = (int)(100 * file.Position / _size);
        if (percent == _told) return;
        _told = percent;
        told($"reading {Path.GetFileName(path)}, {percent} %");
    }
}
