using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Objectives.Measures;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Sweeps;

/// <summary>What a cell came to.</summary>
internal sealed record CellResult
{
    private static readonly JsonSerializerOptions s_options = new(Running.Summary.Options) { WriteIndented = false };

    /// <summary>How it ended.</summary>
    public required Summary Summary { get; init; }

    /// <summary>What it was measured by.</summary>
    [JsonPropertyName("measure")]
    public required string MeasureName { get; init; }

    /// <summary>What that was to reach; NaN where nothing was said.</summary>
    public required double Target { get; init; }

    /// <summary>The first measurement that reached it; null where none did.</summary>
    public required CurvePoint? Reached { get; init; }

    /// <summary>The last measurement.</summary>
    public required CurvePoint Last { get; init; }

    /// <summary>What is kept of all of them.</summary>
    public required IReadOnlyList<CurvePoint> Curve { get; init; }

    /// <summary>What its setup has noted, a sentence each.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What its report would warn of beside these.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The load of its busiest node; null where it has no graph.</summary>
    public double? BusiestNode { get; init; }

    /// <summary>The curves of the <see cref="NodeScore"/> measures that it has recorded, by column.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<CurvePoint>>? NodeCurves { get; init; }

    /// <summary>On a <see cref="PenaltyPath"/>: its model.</summary>
    public Coefficient[]? Coefficients { get; init; }

    /// <summary>With warm starts: the rows of all nodes at the end.</summary>
    public double[][]? Rows { get; init; }

    /// <summary>What it was measured by.</summary>
    [JsonIgnore]
    public Column Measure => Sweep.Measures.First(m => m.Key == MeasureName);

    /// <summary>Sums up a run.</summary>
    public static CellResult Of(Summary summary, Column measure, double? target, IReadOnlyList<CurvePoint> points)
    {
        CurvePoint? reached = null;
        if (target is { } wanted)
            foreach (CurvePoint point in points)
                if (measure.Reaches(point.Value, wanted))
                {
                    reached = point;
                    break;
                }
        return new()
        {
            Summary = summary,
            MeasureName = measure.Key,
            Target = target ?? double.NaN,
            Reached = reached,
            Last = points[^1],
            Curve = CellCurve.Thin(points),
        };
    }

    /// <summary>As one line of JSON.</summary>
    public string ToJson() => JsonSerializer.Serialize(this, s_options);

    /// <summary>Reads what <see cref="ToJson"/> wrote; null where it did not.</summary>
    public static CellResult? TryRead(string path)
    {
        try
        {
            return StoredColumns.Migrate(JsonNode.Parse(DiskFile.ReadText(path))).Deserialize<CellResult>(s_options);
        }
        catch (Exception error) when (error is JsonException or IOException)
        {
            return null;
        }
    }
}
