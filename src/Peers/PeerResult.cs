using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Running;
using Gossip.Runs.Results;
using Gossip.Runs.Running;

namespace Gossip.Peers;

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

    public static PeerResult Parse(byte[] bytes) =>
        AgreedResult.Unpack<PeerResult>(bytes, out ReadOnlySpan<byte> x) with
        {
            Model = MemoryMarshal.Cast<byte, float>(x).ToArray(),
        };

    public byte[] ToBytes() => AgreedResult.Pack(this, MemoryMarshal.AsBytes(Model.AsSpan()));

    public Outcome OutcomeOf(PeerSetup setup) =>
        Outcome.Agreed(new Witness(setup, this), Reason, [.. Rows.Select(values => new Row(setup.Columns, values))], Seconds) with
        {
            Model = () => [.. Model.Take(setup.Dimension).Select(number => (double)number)],
            Missing = Lacking.Count == 0 ? "" : $"the final mean lacks {string.Join(", ", Lacking)}",
        };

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
