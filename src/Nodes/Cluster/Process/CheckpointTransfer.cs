using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// Lets checkpoints follow their nodes between replicas that each have their own disk.
/// A replica that leaves gives its checkpoints to the lowest others, which outlive any scaling. One that starts asks all others for later ones.
/// </summary>
internal sealed class CheckpointTransfer(HostOptions options, CheckpointStore shelf, IReadOnlyList<int> own, int dimension)
{
    /// <summary>How many others get a copy: one of them may be restarting when the copy is asked for.</summary>
    private const int Keepers = 3;

    private enum Request : byte
    {
        /// <summary>Send me the later checkpoints of these nodes.</summary>
        Send,

        /// <summary>Fetch the checkpoints of these nodes from me.</summary>
        Fetch,
    }

    /// <summary>How long another process may stay silent.</summary>
    public TimeSpan Patience { get; } = TimeSpan.FromSeconds(6) + ClusterClient.TimeFor((long)own.Count * dimension);

    /// <summary>The desk of a replica with a name and a fixed port; null for other processes, and for those that end with a result.</summary>
    public static CheckpointTransfer? Of(HostOptions options, ReadOnlyMemory<byte>? digest, IReadOnlyList<int> own, int dimension) =>
        options is { Layout: not null, PublicHost: not null, Port: > 0, CheckpointFolder: { } folder, Member: not { EndsWithResult: true } }
        && digest is { } experiment
            ? new(options, new(folder, experiment), own, dimension)
            : null;

    /// <summary>Before the nodes start: takes their latest checkpoints from the other replicas.</summary>
    public async Task FetchOwn()
    {
        IEnumerable<string> hosts = options.Seeds.Concat(options.Known).Select(other => other.Host).Except([options.PublicHost!]);
        List<int>?[] taken = await Task.WhenAll(hosts.Select(host => Fetch(new(host, options.Port), own)));
        int[] nodes = [.. taken.SelectMany(some => some ?? []).Distinct().Order()];
        if (nodes.Length > 0)
            options.Notice($"took later checkpoints from other processes, for nodes {string.Join(", ", nodes)}");
    }

    /// <summary>Answers the other replicas, and hands over when the host leaves.</summary>
    public void Open(ProcessHost host)
    {
        RequestChannel.Open(host, ControlChannel.Checkpoints, Answer);
        host.HandOver = others => HandOver(host, others);
    }

    private async Task HandOver(ProcessHost host, IReadOnlyList<PeerAddress> others)
    {
        // Scaling to one replica stops all at once. Each other one has then either handed over to replica 0, or is still there to be asked.
        int[] foreign = [.. Enumerable.Range(0, host.AllNodes).Except(own)];
        Task collecting = Task.WhenAll(options.Layout!.Replica == 0 ? others.Select(other => Fetch(other, foreign)) : []);
        byte[] request = Bytes(to =>
        {
            to.Write((byte)Request.Fetch);
            to.Write(host.Lane.Host);
            to.Write(host.Lane.Port);
            to.Write(own.Count);
            foreach (int node in own)
                to.Write(node);
        });
        byte[]?[] answers = await Task.WhenAll(others.Take(Keepers).Select(other => Ask(other, request)));
        await collecting;
        if (answers.Length > 0 && !answers.Any(answer => answer is [1]))
            options.Notice("no other process has confirmed a copy of the last checkpoints; they stay in this process's folder");
    }

    private async Task<byte[]> Answer(byte[] request)
    {
        using BinaryReader from = new(new MemoryStream(request));
        try
        {
            if ((Request)from.ReadByte() == Request.Send)
                return Bytes(to => shelf.Answer(from, to));
            PeerAddress leaver = new(from.ReadString(), from.ReadInt32());
            int[] nodes = [.. Enumerable.Range(0, from.ReadInt32()).Select(_ => from.ReadInt32()).Except(own)];
            return await Fetch(leaver, nodes) is null ? [] : [1];
        }
        catch (IOException)
        {
            return [];
        }
    }

    /// <summary>The nodes whose checkpoints came from a process; null where it did not answer, or the disk did not take them.</summary>
    private async Task<List<int>?> Fetch(PeerAddress other, IReadOnlyCollection<int> nodes)
    {
        try
        {
            byte[] question = Bytes(to =>
            {
                to.Write((byte)Request.Send);
                shelf.Ask(to, nodes);
            });
            if (await Ask(other, question) is not { } answer)
                return null;
            using BinaryReader files = new(new MemoryStream(answer));
            return shelf.Take(files);
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException)
        {
            options.Notice($"the checkpoints of {other} cannot be kept here ({cause.Message.TrimEnd('.')})");
            return null;
        }
    }

    private Task<byte[]?> Ask(PeerAddress other, byte[] request)
    {
        TransportOptions visitor = options.Visitor($"{options.Name}, for checkpoints");
        return RequestChannel.Ask(visitor, other, request, Patience, default, ControlChannel.Checkpoints);
    }

    private static byte[] Bytes(Action<BinaryWriter> write)
    {
        using MemoryStream bytes = new();
        using BinaryWriter to = new(bytes);
        write(to);
        return bytes.ToArray();
    }
}
