using System.Diagnostics;
using System.IO.Pipes;
using Gossip.Core;
using Gossip.Experiments.Building;
using Gossip.Experiments.Cluster.Node;
using Gossip.Experiments.Processes;
using Gossip.Objectives.Programs;

namespace Gossip.Experiments.Cluster.Launch;

/// <summary>
/// The launcher's connections to the processes that own the GPUs. While the nodes run, their processes answer. Before and after that,
/// one helper process owns all GPUs; it starts at the first request, and ends before the nodes open their devices.
/// </summary>
internal sealed class DeviceProcesses(ClusterLaunch launch, Action<string>? told) : IDeviceProcesses
{
    /// <summary>A node's process that takes this much longer than any answer so far has stalled, and another one is asked.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    private readonly Lock _gate = new();
    private readonly List<Connection> _connections = [];
    private readonly CancellationTokenSource _closed = new();
    private readonly string _name = $"gossip-{Guid.NewGuid():N}"[..24];
    private readonly SemaphoreSlim _arrivals = new(0);
    private Task? _listening;
    private NodeProcess? _helper;
    private TimeSpan _longest;

    /// <summary>Whether the launcher of an experiment has work for GPUs.</summary>
    public static bool AreWanted(Experiment experiment) =>
        experiment.Problem is { Network.Device: not DeviceChoice.Cpu } or { Device: AutoChoice.Word }
        || experiment is { Problem.Program.Devices: not null, Profile.EndsByItself: false }
        || Support.PlaceRules.ScoresInProcesses(experiment);

    public T Ask<T>(DeviceRequest request, int node, Action<BinaryWriter> write, Func<BinaryReader, T> read)
    {
        lock (_gate)
        {
            while (true)
            {
                Connection connection = For(node);
                if (TryAsk(connection, request, write, read) is (true, var answer))
                    return answer!;
                if (connection.IsHelper)
                    throw HelperIsGone();
            }
        }
    }

    public T? AskOwner<T>(DeviceRequest request, int node, Action<BinaryWriter> write, Func<BinaryReader, T?> read)
        where T : class
    {
        lock (_gate)
        {
            // The first connection may be that of an earlier life of the process.
            while (Array.Find(Connections(), connection => connection.Nodes.Contains(node)) is { } owner)
                if (TryAsk(owner, request, write, read) is (true, var answer))
                    return answer;
            return null;
        }
    }

    public KeyValuePair<string, string> HandOver()
    {
        lock (_gate)
        {
            EndHelper();
            return Listen();
        }
    }

    public void Dispose()
    {
        _closed.Cancel();
        _listening?.GetAwaiter().GetResult();
        EndHelper();
        Array.ForEach(Connections(), Drop);
    }

    /// <summary>Drops a connection whose process has died or stalled.</summary>
    private (bool HasAnswered, T? Answer) TryAsk<T>(
        Connection connection,
        DeviceRequest request,
        Action<BinaryWriter> write,
        Func<BinaryReader, T> read
    )
    {
        long began = Stopwatch.GetTimestamp();
        TimeSpan limit = connection.IsHelper ? Timeout.InfiniteTimeSpan : s_patience + 4 * _longest;
        using Timer watch = new(_ => connection.Dispose(), null, limit, Timeout.InfiniteTimeSpan);
        try
        {
            T answer = connection.Ask(request, write, read, told);
            if (request != DeviceRequest.SearchStep && Stopwatch.GetElapsedTime(began) is var took && took > _longest)
                _longest = took;
            return (true, answer);
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException or InvalidOperationException)
        {
            Drop(connection);
            return default;
        }
    }

    private Connection[] Connections()
    {
        lock (_connections)
            return [.. _connections];
    }

    private Connection For(int node)
    {
        _closed.Token.ThrowIfCancellationRequested();
        Connection[] ofNodes = Array.FindAll(Connections(), connection => !connection.IsHelper);
        if (ofNodes.Length == 0)
            return Connections().FirstOrDefault() ?? StartHelper();
        // All processes had died, and one is back.
        EndHelper();
        return Array.Find(ofNodes, connection => connection.Nodes.Contains(node)) ?? ofNodes[0];
    }

    private Connection StartHelper()
    {
        _helper = new("devices", [.. launch.Command, DeviceServer.Command], new Dictionary<string, string>([Listen()]), launch.Told);
        while (Connections().Length == 0)
        {
            if (!_helper.IsAlive)
                throw HelperIsGone();
            _arrivals.Wait(TimeSpan.FromMilliseconds(100), _closed.Token);
        }
        return Connections()[0];
    }

    private RunFailedException HelperIsGone() =>
        new($"the process that computes on the GPUs has ended{(_helper is { LastLine.Length: > 0 } ? $": {_helper.LastLine}" : "")}");

    private void EndHelper()
    {
        if (Interlocked.Exchange(ref _helper, null) is not { } helper)
            return;
        Array.ForEach(Array.FindAll(Connections(), connection => connection.IsHelper), Drop);
        // One that is in the middle of a search does not notice that at once.
        if (!helper.Ended.Wait(TimeSpan.FromSeconds(3)))
            helper.Kill();
        helper.Ended.GetAwaiter().GetResult();
        helper.Dispose();
    }

    private void Drop(Connection connection)
    {
        lock (_connections)
            _connections.Remove(connection);
        connection.Dispose();
    }

    private KeyValuePair<string, string> Listen()
    {
        _listening ??= Accept(NewPipe());
        return new(DeviceServer.Variable, _name);
    }

    private NamedPipeServerStream NewPipe() =>
        new(_name, PipeDirection.InOut, -1, PipeTransmissionMode.Byte, PipeOptions.Asynchronous | PipeOptions.CurrentUserOnly);

    /// <summary>Takes connections until the end. One pipe is always open, so the name stays.</summary>
    private async Task Accept(NamedPipeServerStream waiting)
    {
        try
        {
            while (true)
            {
                await waiting.WaitForConnectionAsync(_closed.Token).ConfigureAwait(false);
                (NamedPipeServerStream connected, waiting) = (waiting, NewPipe());
                Greet(connected);
            }
        }
        catch (OperationCanceledException)
        {
            await waiting.DisposeAsync().ConfigureAwait(false);
        }
    }

    private void Greet(NamedPipeServerStream pipe)
    {
        try
        {
            Connection connection = new(pipe);
            lock (_connections)
                _connections.Add(connection);
            _arrivals.Release();
        }
        catch (IOException)
        {
            pipe.Dispose();
        }
    }

    private sealed class Connection : IDisposable
    {
        private readonly Stream _pipe;
        private readonly BinaryReader _from;
        private readonly BinaryWriter _to;

        /// <summary>Hears the nodes of a process. The helper has none.</summary>
        public Connection(Stream pipe)
        {
            (_pipe, _from, _to) = (pipe, new(pipe), new(pipe));
            Nodes = [.. Enumerable.Range(0, _from.ReadInt32()).Select(_ => _from.ReadInt32())];
        }

        public int[] Nodes { get; }

        public bool IsHelper => Nodes.Length == 0;

        public T Ask<T>(DeviceRequest request, Action<BinaryWriter> write, Func<BinaryReader, T> read, Action<string>? told)
        {
            _to.Write((byte)request);
            write(_to);
            DeviceReply reply;
            while ((reply = (DeviceReply)_from.ReadByte()) == DeviceReply.Progress)
            {
                string phase = _from.ReadString();
                told?.Invoke(phase);
            }
            return reply == DeviceReply.Done ? read(_from)
                : reply == DeviceReply.Mistake ? throw new InputException(_from.ReadString())
                : throw new RunFailedException(_from.ReadString());
        }

        public void Dispose() => _pipe.Dispose();
    }
}
