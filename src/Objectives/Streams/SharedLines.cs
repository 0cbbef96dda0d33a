using Gossip.Core;

namespace Gossip.Objectives.Streams;

/// <summary>
/// The lines of one source for several readers, each of which gets them all. What the first reader answers goes back to the sender; after its end, the
/// sender is told that.
/// </summary>
internal sealed class SharedLines : IDisposable
{
    private readonly LineSource _source;
    private readonly Reader[] _readers;
    private readonly CancellationToken _stop;
    private volatile bool _isOver;

    /// <summary>Reads from now on, until the source ends or somebody stops it: then the readers have had the same lines.</summary>
    public SharedLines(LineSource source, int readers, CancellationToken stop)
    {
        (_source, _stop) = (source, stop);
        _readers = [.. Enumerable.Range(0, readers).Select(k => new Reader(source, answers: k == 0))];
        new Thread(Share) { IsBackground = true, Name = "shared lines" }.Start();
    }

    /// <summary>The readers' lines.</summary>
    public IReadOnlyList<LineSource> Readers => _readers;

    /// <inheritdoc/>
    public void Dispose() => _isOver = true;

    private void Share()
    {
        InputException? error = null;
        try
        {
            while (!_isOver && !_source.IsOver && !_stop.IsCancellationRequested)
                if (_source.Next() is { } line)
                    foreach (Reader reader in _readers) reader.Take(line);
        }
        catch (InputException mistake)
        {
            error = mistake;
        }
        foreach (Reader reader in _readers) reader.Finish(error);
    }

    private sealed class Reader(LineSource source, bool answers) : LineSource
    {
        private const string Ended = """{"error":"the learner that answers has ended"}""";

        public override string Name => source.Name;

        public void Take(string line)
        {
            if (!TryAdd(line)) Answer(Ended);
        }

        public void Finish(Exception? error) => End(error);

        public override void Answer(string line)
        {
            if (answers) source.Answer(line);
        }

        protected override void Dispose(bool disposing)
        {
            base.Dispose(disposing);
            for (int left = Clear(); left > 0; left--) Answer(Ended);
        }
    }
}
