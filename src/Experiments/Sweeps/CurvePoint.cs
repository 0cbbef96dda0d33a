using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Experiments.Measures;
using Gossip.Runs.Config.Metrics;

namespace Gossip.Experiments.Sweeps;

/// <summary>Where a cell stood at one moment. Numbers that nobody knows are NaN.</summary>
/// <param name="Time">Virtual time, or the round of methods in rounds and of learners.</param>
/// <param name="Gradients">Gradients so far.</param>
/// <param name="Communications">Exchanges, or updates of clients.</param>
/// <param name="SimulatedTime">Simulated wall time.</param>
/// <param name="Bytes">Bytes sent.</param>
/// <param name="Value">What is measured.</param>
/// <param name="Accuracy">The share of rows classified rightly: of those held out, or else of the nodes' own.</param>
[JsonConverter(typeof(AsArray))]
internal readonly record struct CurvePoint(double Time, double Gradients, double Communications, double SimulatedTime, double Bytes, double Value, double Accuracy = double.NaN)
{
    /// <summary>The predicted seconds of a cluster.</summary>
    public double Seconds { get; init; } = double.NaN;

    /// <summary>A measurement of a run, by one of its columns.</summary>
    public static CurvePoint Of(Row p, Column measure)
    {
        long exchanges = p.Count("exchanges", "updates");
        double bytes = p["bytes", "bytes_sent"];
        return new(p.Time, p.Count("gradients", "rounds", "round"), exchanges, p["simulated_time"], double.IsNaN(bytes) && exchanges == 0 ? 0 : bytes, p[measure.Name], double.IsNaN(p["test_accuracy"]) ? p["accuracy"] : p["test_accuracy"]) { Seconds = p["simulated_seconds"] };
    }

    /// <summary>Seven numbers, null where one is not known, and the seconds of a run that has some: files of cells hold many.</summary>
    private sealed class AsArray : JsonConverter<CurvePoint>
    {
        public override CurvePoint Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options)
        {
            double[] n = JsonSerializer.Deserialize<double[]>(ref reader, options)!;
            return n.Length is >= 6 and <= 8 ? new(n[0], n[1], n[2], n[3], n[4], n[5], n.Length > 6 ? n[6] : double.NaN) { Seconds = n.Length > 7 ? n[7] : double.NaN } : throw new JsonException("seven numbers");
        }

        public override void Write(Utf8JsonWriter writer, CurvePoint p, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, (double[])[p.Time, p.Gradients, p.Communications, p.SimulatedTime, p.Bytes, p.Value, p.Accuracy, .. double.IsNaN(p.Seconds) ? [] : (double[])[p.Seconds]], options);
    }
}
