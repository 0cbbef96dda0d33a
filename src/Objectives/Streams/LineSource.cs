using System.Threading.Channels;
using Gossip.Core;

namespace Gossip.Objectives.Streams;

/// <summary>Lines that somebody else produces, with their numbers. Reading never waits long, so that a run can be stopped.</summary>
public abstract class LineSource : IDisposable
{
    private const int Ahead = 4096, CharactersAhead = 64_000_000;
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(100);
    private readonly Channel<string> _lines = Channel.CreateUnbounded<string>(new UnboundedChannelOptions { SingleReader = true });
    private long _number, _linesAhead, _charactersAhead;
    private bool _isClosed;

    /// <summary>Where the lines come from, for messages.</summary>
    public abstract string Name { get; }

    /// <summary>Where the line read last stands.</summary>
    public string Place => $"{Line}";

    internal LinePlace Line => new(Name, _number);

    /// <summary>Whether there will be no further line.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The next line; null where none has come, or none will.</summary>
    public string? Next()
    {
        while (true)
        {
            if (_lines.Reader.TryRead(out string? line))
            {
                _number++;
                Leave(line);
                return line;
            }
            using CancellationTokenSource soon = new(s_patience);
            try
            {
                if (_lines.Reader.WaitToReadAsync(soon.Token).AsTask().GetAwaiter().GetResult()) continue;
                IsOver = true;
                return null;
            }
            catch (OperationCanceledException)
            {
                return null;
            }
            catch (ChannelClosedException error) when (error.InnerException is InputException mistake)
            {
                throw new InputException(mistake.Message);
            }
            catch (ChannelClosedException error)
            {
                throw InputException.At(Name, error.InnerException?.Message ?? "a broken stream", "readable lines");
            }
        }
    }

    /// <summary>Answers the line read last, where somebody listens.</summary>
    public virtual void Answer(string line)
    {
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Dispose(true);
        GC.SuppressFinalize(this);
    }

    /// <summary>Frees what it holds.</summary>
    protected virtual void Dispose(bool disposing) => End();

    /// <summary>Reads to the end of a text, on a thread of its own.</summary>
    protected void Pump(Func<TextReader> open)
    {
        Thread thread = new(() =>
        {
            try
            {
                TextReader reader = open();
                while (reader.ReadLine() is { } line && TryAdd(line)) ;
                End();
            }
            catch (Exception error) when (error is IOException or ObjectDisposedException or System.Net.Sockets.SocketException or InputException)
            {
                End(error is IOException ? null : error);
            }
        })
        { IsBackground = true, Name = "lines" };
        thread.Start();
    }

    /// <summary>Puts a line behind the others, when there is room; false once nobody reads any more.</summary>
    private protected bool TryAdd(string line)
    {
        Enter(line);
        return _lines.Writer.TryWrite(line);
    }

    /// <summary>No line comes after those that are there; who reads on is told of an error.</summary>
    private protected void End(Exception? error = null)
    {
        _lines.Writer.TryComplete(error);
        lock (_lines)
        {
            _isClosed = true;
            Monitor.PulseAll(_lines);
        }
    }

    /// <summary>Drops the lines that nobody has read; returns how many there were.</summary>
    private protected int Clear()
    {
        int count = 0;
        while (_lines.Reader.TryRead(out _)) count++;
        return count;
    }

    /// <summary>A full queue waits until half of it is free. To wake the writer for each line would cost as much as reading it.</summary>
    private void Enter(string line)
    {
        lock (_lines)
        {
            bool isFull = _linesAhead >= Ahead || _charactersAhead > CharactersAhead;
            while (isFull && !IsHalfFree && !_isClosed) Monitor.Wait(_lines);
            _linesAhead++;
            _charactersAhead += line.Length;
        }
    }

    private void Leave(string line)
    {
        lock (_lines)
        {
            bool wasHalfFree = IsHalfFree;
            _linesAhead--;
            _charactersAhead -= line.Length;
            if (IsHalfFree && !wasHalfFree) Monitor.PulseAll(_lines);
        }
    }

    private bool IsHalfFree => _linesAhead <= Ahead / 2 && _charactersAhead <= CharactersAhead / 2;
}
