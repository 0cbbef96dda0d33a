using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Nodes.Sums;

namespace Gossip.Experiments.Peers;

/// <summary>How peers in real time have ended, as all their processes have agreed.</summary>
/// <param name="Reason">Why they ended.</param>
/// <param name="Rows">The measurements; the last one is of the final mean.</param>
/// <param name="Lacking">The nodes or sites whose models are not in the final mean.</param>
/// <param name="Seconds">The duration of the training.</param>
internal sealed record PeerResult(StopReason Reason, IReadOnlyList<double[]> Rows, IReadOnlyList<string> Lacking, double Seconds)
{
    /// <summary>The weights, then the statistics; empty where the training has diverged.</summary>
    [JsonIgnore]
    public float[] Model { get; init; } = [];

    public long[][]? Confusion { get; init; }

    public static PeerResult Parse(byte[] bytes)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        PeerResult head = JsonSerializer.Deserialize<PeerResult>(bytes.AsSpan(0, end), Folds.Json)!;
        return head with { Model = MemoryMarshal.Cast<byte, float>(bytes.AsSpan(end + 1)).ToArray() };
    }

    public byte[] ToBytes() =>
        [.. JsonSerializer.SerializeToUtf8Bytes(this, Folds.Json), (byte)'\n', .. MemoryMarshal.AsBytes(Model.AsSpan())];

    /// <summary>Writes the measurements, the model, the summary and the report.</summary>
    public RunResult Conclude(PeerSetup setup, RunFolder folder, RunOptions options, ClusterFacts? cluster = null)
    {
        Row[] rows = [.. Rows.Select(values => new Row(setup.Columns, values))];
        folder.Write(RunFolder.Metrics, text => text.WriteLine(string.Join('\n', setup.Columns.Lines(rows))));
        Outcome outcome = new()
        {
            Witness = new Witness(setup, this),
            Runtime = Settings.RuntimeSettings.Cluster,
            Reason = Reason,
            Last = rows[^1],
            Points = rows,
            Seconds = Seconds,
            EventsPerSecond = rows[^1]["gradients"] / Seconds,
            Cluster = cluster,
            Missing = Lacking.Count == 0 ? "" : $"the final mean lacks {string.Join(", ", Lacking)}",
        };
        return new(RunOutput.Conclude(setup, outcome, folder, options), rows);
    }

    private sealed class Witness(PeerSetup setup, PeerResult result) : IWitness
    {
        public string Digest => PeerSetup.DigestOf(result.Model);

        public void Leave(RunFolder folder)
        {
            if (result.Model.Length > 0)
                setup.Write(folder.Lacking(result.Lacking), result.Model);
        }

        public Summary Add(Summary summary, Outcome run, CancellationToken stop) =>
            PeerDescription.Completed(summary, setup, result.Confusion) with
            {
                Measures = new Dictionary<string, JsonElement> { [RunFolder.Lacks] = JsonSerializer.SerializeToElement(result.Lacking) },
            };
    }
}
