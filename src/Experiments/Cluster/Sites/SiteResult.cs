using System.Text.Json;
using Gossip.Experiments.Running;
using Gossip.Nodes.Sums;

namespace Gossip.Experiments.Studies;

/// <summary>How a study has ended, as all its members have agreed.</summary>
/// <param name="Reason">Why it ended.</param>
/// <param name="Last">The last measurement, by the names of columns.</param>
/// <param name="Sites">The names of the members at the end.</param>
/// <param name="Lacking">The names of the sites or nodes that were absent at the end, or excluded.</param>
internal sealed record SiteResult(
    StopReason Reason,
    IReadOnlyDictionary<string, double> Last,
    IReadOnlyList<string> Sites,
    IReadOnlyList<string> Lacking
)
{
    /// <summary>The model.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public double[] Model { get; init; } = [];

    public long[][]? Confusion { get; init; }

    /// <summary>The bytes that the members' sums took during the training, which are part of the column <c>bytes</c>.</summary>
    public long MeasuringBytes { get; init; }

    /// <summary>The seconds of training, without the time in which a site was awaited.</summary>
    public double Seconds { get; init; }

    public byte[] ToBytes()
    {
        byte[] head = JsonSerializer.SerializeToUtf8Bytes(this, Folds.Json);
        return [.. head, (byte)'\n', .. new Tally { Vector = Model }.ToBytes()];
    }

    public static SiteResult Parse(byte[] bytes)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        return JsonSerializer.Deserialize<SiteResult>(bytes.AsSpan(0, end), Folds.Json)! with
        {
            Model = Tally.Parse(bytes[(end + 1)..]).Vector,
        };
    }
}
