using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Experiments;
using Gossip.Objectives.Programs;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>
/// A training loop in another process, which has started this one. They share the mirror as a mapped file, and speak in lines
/// (README.md in this folder). The node leaves when the loop closes its end.
/// </summary>
internal sealed class PipedLoop : IStoredLoop, IDisposable
{
    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private readonly TextWriter _output;
    private readonly SharedFile _mirror;
    private readonly TaskCompletionSource<string?> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The files that the loop has been asked to write or to read, and has not answered for.</summary>
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _files = [];
    private int _fileCount;
    private Task _restored = Task.CompletedTask;

    /// <summary>The folder for the file by which the state of the optimizer passes; made at its first use.</summary>
    private readonly Lazy<DirectoryInfo> _scratch = new(() => Directory.CreateTempSubdirectory("gossip-peer-"));

    private PipedLoop(TextWriter output, long numbers)
    {
        _output = TextWriter.Synchronized(output);
        _mirror = new(sizeof(float) * Math.Max(1, numbers), $"{numbers} weights");
    }

    /// <summary>Serves a loop until the final mean is in its model, or until it goes away.</summary>
    /// <exception cref="InputException">An option is wrong, or the other peers have another model.</exception>
    /// <exception cref="RunFailedException">There is no final mean.</exception>
    public static void Serve(TextReader input, TextWriter output)
    {
        Request request = ReadRequest(input.ReadLine());
        Fragments fragments = new(request.Weights, request.Statistics);
        using PipedLoop loop = new(output, fragments.Length);
        loop.Say($"mirror {loop._mirror.Path}");
        loop.Serve(input, request, fragments).GetAwaiter().GetResult();
    }

    public unsafe Span<float> Mirror(long offset, int count) => new((float*)_mirror.Bytes + offset, count);

    public void Order(DriverOrder order, int fragment, long offset, int count) => Say($"{Key.Text(order)} {fragment} {offset} {count}");

    public void Start() => _started.TrySetResult();

    public void Allow(double steps) => Say($"allow {steps:R}");

    public void End(string? failure) => _ended.TrySetResult(failure);

    public void Notice(string line) => Say($"notice {ControlCharacters.Show(line)}");

    public Task<Blob> SaveOptimizer() => Save("save");

    public void RestoreOptimizer(Blob state)
    {
        string path = NewFile();
        using (FileStream to = File.Create(path))
            state.Open().CopyTo(to);
        _restored = Ask("restore", path);
    }

    public void Dispose()
    {
        _mirror.Dispose();
        if (_scratch.IsValueCreated && Directory.Exists(_scratch.Value.FullName))
            _scratch.Value.Delete(recursive: true);
    }

    private static Request ReadRequest(string? line)
    {
        try
        {
            if (JsonSerializer.Deserialize<Request>(line ?? "", s_json) is { Weights: >= 0, Statistics: >= 0 } request)
                return request;
        }
        catch (JsonException) { }
        throw InputException.At("standard input", "no description of a model", "the first line of gossip.join, which starts this command");
    }

    private string NewFile() => Path.Combine(_scratch.Value.FullName, $"{Interlocked.Increment(ref _fileCount)}");

    /// <summary>Done when the loop has carried out an order for a file.</summary>
    private Task Ask(string order, string path)
    {
        TaskCompletionSource answered = _files[Path.GetFileName(path)] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Say($"{order} {path}");
        return answered.Task;
    }

    private async Task<Blob> Save(string order)
    {
        string path = NewFile();
        await Ask(order, path);
        if (!File.Exists(path))
            return Blob.Of(_ => { });
        using FileStream from = new(path, FileMode.Open, FileAccess.Read, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
        return Blob.Read(from, from.Length);
    }

    private async Task Serve(TextReader input, Request request, Fragments fragments)
    {
        // The reader may outlast this method, so these two are not disposed of.
        CancellationTokenSource gone = new();
        BlockingCollection<string> lines = [];
        Background.Start("reading the loop's lines", OwnThread.Run(() => Read(input, lines, gone)), Notice);
        Task<LoopHost> starting = PeerStart.Host(request.Options, fragments, request.Model, this, gone.Token);
        await Task.WhenAny(starting);
        if (starting.IsCanceled)
            return;
        await using LoopHost host = await starting;
        Task closed = OwnThread.Run(() => Listen(lines, host));
        Task over = Task.WhenAny(closed, _ended.Task, host.Failure);
        if (await Task.WhenAny(_started.Task, over) == _started.Task)
        {
            Tell(host);
            if (host.IsOver)
                Say("over");
            Say("start");
        }
        await over;
        if (host.Failure.IsCompleted)
            throw await host.Failure;
        if (!_ended.Task.IsCompleted)
            return;
        if (await _ended.Task is { } failure)
            throw new RunFailedException(failure);
        await host.Conclude(closed, buffers: () => Save("save-buffers"));
        // The file of a stored result must outlive its reading.
        await Task.WhenAny(_restored, closed);
        Tell(host);
        Say("end");
        await host.Stop(withAll: true);
    }

    /// <summary>Reads from the very start, so that a loop that goes away also ends the waiting for a folder.</summary>
    private static void Read(TextReader input, BlockingCollection<string> lines, CancellationTokenSource gone)
    {
        while (input.ReadLine() is { } line)
            lines.Add(line);
        lines.CompleteAdding();
        gone.Cancel();
    }

    private void Listen(BlockingCollection<string> lines, LoopHost host)
    {
        foreach (string line in lines.GetConsumingEnumerable())
        {
            switch (line.Split(' '))
            {
                case ["mapped"]:
                    _mirror.Hide();
                    break;
                case ["step"]:
                    host.Do(node => node.Step());
                    Tell(host);
                    break;
                case ["done", var text] when int.TryParse(text, CultureInfo.InvariantCulture, out int fragment):
                    host.Do(node => node.Done(fragment));
                    break;
                case ["rate", var text] when double.TryParse(text, CultureInfo.InvariantCulture, out double rate):
                    host.Do(node => node.UseRate(rate));
                    break;
                case ["inputs", var fingerprint]:
                    host.Do(node => node.FirstInputs(fingerprint));
                    break;
                case ["replaced"]:
                    host.Do(node => node.Replace());
                    break;
                case ["file", var name] when _files.TryRemove(name, out TaskCompletionSource? answered):
                    answered.SetResult();
                    break;
                case ["finish", var unshared]:
                    host.Finish(unshared);
                    break;
            }
        }
    }

    private void Tell(LoopHost host)
    {
        PeerProgress now = host.Progress();
        Say($"state {now.OwnSteps} {now.Steps:R} {now.BytesSent} {now.Every:R} {now.Index} {string.Join('\t', now.Members)}");
    }

    private void Say(string line)
    {
        try
        {
            _output.Write(line + "\n");
            _output.Flush();
        }
        catch (IOException)
        {
            // The loop has gone, which the end of its lines tells too.
        }
    }

    /// <summary>The loop's first line.</summary>
    private sealed record Request(PeerOptions Options, long Weights, long Statistics, string Model);
}
