using Gossip.Core;

namespace Gossip.Experiments.Results;

/// <summary>
/// How far the run of a pool has come: its measurements, or the best point of a fit. All members that share a folder write this one
/// file, and the furthest wins. For several threads.
/// </summary>
/// <param name="path">The file.</param>
/// <param name="clock">The member's clock.</param>
internal sealed class ProgressFile(string path, TimeProvider clock)
{
    public const string Ending = ".gossip-progress";

    private const string Mark = "gossip progress 1";

    private static readonly TimeSpan s_period = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private (double Time, Func<byte[]> Content)? _unwritten;
    private long _writtenAt;
    private ITimer? _timer;

    /// <summary>The time of the run in the file; 0 without one.</summary>
    public double Time => ChecksummedFile.Peek(path, from => from.ReadString() == Mark ? from.ReadDouble() : 0, fallback: 0);

    /// <summary>The content; null without a whole file. A run goes on without it, from what its other members know.</summary>
    public byte[]? Read() =>
        ChecksummedFile.Peek(path, fallback: null, read: from =>
            ChecksummedFile.Newest(path) is not null && from.ReadString() == Mark && from.ReadDouble() >= 0
                ? from.ReadBytes(from.ReadInt32())
                : null
        );

    /// <summary>Takes the content at some time of the run, and writes it within two seconds.</summary>
    public void Keep(double time, Func<byte[]> content)
    {
        lock (_gate)
        {
            _unwritten = (time, content);
            TimeSpan wait = s_period - clock.GetElapsedTime(_writtenAt);
            if (wait <= TimeSpan.Zero)
                Flush();
            else
                _timer ??= clock.CreateTimer(_ => Flush(), null, wait, Timeout.InfiniteTimeSpan);
        }
    }

    /// <summary>Writes what it has taken last.</summary>
    public void Flush()
    {
        lock (_gate)
        {
            _timer?.Dispose();
            _timer = null;
            if (_unwritten is not var (time, content))
                return;
            (_unwritten, _writtenAt) = (null, clock.GetTimestamp());
            try
            {
                ChecksummedFile.Replace(path, () => Time <= time, to => Write(to, time, content()));
            }
            catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
            {
                // The checkpoints in the same folder tell of a full disk, and this file must not end a run.
            }
        }
    }

    private static void Write(BinaryWriter to, double time, byte[] content)
    {
        to.Write(Mark);
        to.Write(time);
        to.Write(content.Length);
        to.Write(content);
    }
}
