using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Gossip.Methods.Predictions;
using Gossip.Nodes.Engines.Timing;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Drawing;
using Gossip.Runs.Families.Graphs;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary>What <c>gossip forecast</c> prints. Rates are of −d ln(error)/dt; null is what there is none of.</summary>
internal sealed record ForecastFacts
{
    public static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower) },
    };

    public required string Name { get; init; }
    public required string Method { get; init; }
    public required string Graph { get; init; }
    public required int Nodes { get; init; }
    public required int Dimension { get; init; }

    /// <summary>How much of the rates is exact.</summary>
    public required PredictionAccuracy Regime { get; init; }

    /// <summary>Whether the objectives are no quadratics, and the rates those near the optimum.</summary>
    public required bool NearOptimum { get; init; }

    /// <summary>Of E|x − x*|²; null where it is not known, or batches are too small for the method's rate.</summary>
    public required double? Rate { get; init; }

    /// <summary>Of |E x − x*|².</summary>
    public required double? MeanRate { get; init; }

    /// <summary>The proven bound.</summary>
    public required double? ProvenRate { get; init; }

    /// <summary>The largest method.step-size that the nodes' batches bear.</summary>
    [JsonPropertyName("stable_step_size")]
    public required double? StableBatchRate { get; init; }

    /// <summary>stop.error, which time, gradients and exchanges are to.</summary>
    public required double? Error { get; init; }

    public required double? Time { get; init; }
    public required double? Gradients { get; init; }
    [JsonPropertyName("exchanges")]
    public required double? Communications { get; init; }

    /// <summary>B; null for methods in rounds or without gradients.</summary>
    public required double? BusiestNode { get; init; }
    public required int? BusiestNodeId { get; init; }
    [JsonIgnore]
    public string BusiestName { get; init; } = "";

    /// <summary>The time to the error where nodes compute or exchange, in gradients: time × (1 + B).</summary>
    public required double? TimeWithoutOverlap { get; init; }

    /// <summary>The share of their rates below which edges may not fall, with the method's constants as they are; 0: any share will do.</summary>
    public required double? Threshold { get; init; }

    /// <summary>The same for rates that are planned so, with constants to match.</summary>
    public required double? PlannedThreshold { get; init; }

    /// <summary>Exchanges with uniform rates over those with optimal ones.</summary>
    public required double? UniformOverOptimal { get; init; }

    public required IReadOnlyList<string> Notes { get; init; }

    /// <summary>With links.timing, the seconds that a cluster needs to the error, and the seconds of its unit of time.</summary>
    public required double? Seconds { get; init; }
    public required double? UnitSeconds { get; init; }

    public static ForecastFacts Of(GossipSetup setup, Action<string> told, CancellationToken stop)
    {
        Forecast forecast = Forecasts.Of(setup);
        BusiestNode? busiest = setup.Busiest;
        (double Time, double Seconds)? cluster = Forecasts.OnCluster(setup, forecast, stop);
        double units = Math.Max(1, cluster?.Time ?? 1000);
        bool isTimed = setup.Experiment.Links.PredictsSeconds;
        return new()
        {
            Name = setup.Experiment.Name,
            Method = setup.Experiment.Method.Name,
            Graph = setup.Schedule.Graphs[0].Graph.Name,
            Nodes = setup.Schedule.Nodes,
            Dimension = setup.Problem.Dimension,
            Regime = forecast.Rates.Regime,
            NearOptimum = !forecast.IsQuadratic,
            Rate = forecast.Converges || !forecast.Rates.Converges ? Known(forecast.Rates.Rate) : null,
            MeanRate = Known(forecast.Rates.MeanRate),
            ProvenRate = Known(setup.Theory.Rate),
            StableBatchRate = forecast.Batches?.Rate,
            Error = forecast.Error,
            Time = Known(forecast.Time),
            Gradients = Known(forecast.Gradients),
            Communications = Known(forecast.Communications),
            BusiestNode = busiest?.Load,
            BusiestNodeId = busiest?.Node,
            BusiestName = setup.Schedule.Union.NameOf(busiest?.Node ?? 0),
            TimeWithoutOverlap = busiest is null ? null : Known(new EventTimingModel(setup.Definition, setup.Machines with { Overlap = false }).At(forecast.Time)),
            Threshold = Known(Forecasts.Threshold(setup)),
            PlannedThreshold = Known(Forecasts.PlannedThreshold(setup)),
            UniformOverOptimal = Known(Forecasts.PlanRatio(setup, told, stop)),
            Notes = [.. setup.Warnings, .. forecast.Notes],
            Seconds = cluster?.Seconds,
            UnitSeconds = !isTimed ? null : (cluster?.Seconds ?? setup.Wall().At(units) * setup.Experiment.Links.GradientSeconds) / units,
        };
    }

    public string ToJson() => JsonSerializer.Serialize(this, Options);

    public string ToText()
    {
        FactTable table = new FactTable()
            .Line("experiment", $"{Name}: {Method} on {Graph}, {Nodes} nodes, dimension {Dimension}")
            .Line("rate", $"{Text(Rate)} predicted, {Text(ProvenRate)} proven {Execution.RateUnit}")
            .Line("rate of mean", $"{Text(MeanRate)} for the model's expectation over all random events")
            .Line("forecast", Words(Regime) + (NearOptimum ? ", near the optimum" : ""));
        if (StableBatchRate is { } most) table.Line("stable step", $"{NumberFormat.Number(most)}, the largest step size that the batches allow");
        if (Time is { } time)
            table.Line($"to {Error!.Value.ToString("0.##e+0", CultureInfo.InvariantCulture)}", $"{NumberFormat.Number(time)} units of time, {Display.Count((long)Gradients!)} gradients, {Display.Count((long)Communications!)} exchanges");
        if (BusiestNode is { } load) table.Line("busiest node", new BusiestNode(BusiestNodeId!.Value, load).Words(BusiestName));
        if (UnitSeconds is { } each)
            table.Line("on a cluster", Seconds is { } seconds
                ? $"{Display.Number(seconds)} s to {Error!.Value.ToString("0.##e+0", CultureInfo.InvariantCulture)}: {Display.Number(Math.Round(seconds / each))} units of {TimeOptions.Text(each)}, with the events of this seed"
                : $"a unit of time takes {TimeOptions.Text(each)}; the seconds of the run need a stop.error that it reaches");
        else if (TimeWithoutOverlap is { } serial) table.Line("duration", $"as long as {NumberFormat.Number(serial)} gradients, if nodes either compute or exchange");
        if (Threshold is { } threshold)
            table.Line("diverges", threshold == 0 ? "not even at 1% of the edges' rates" : $"if edges fire at less than {threshold:P0} of their rates".Replace(" %", "%", StringComparison.Ordinal));
        if (PlannedThreshold is > 0 and var planned)
            table.Line("lower rates", $"diverge below {NumberFormat.Number(planned)} times these rates, if the method's constants are set for them");
        if (UniformOverOptimal is { } ratio) table.Line("uniform rates", $"need {NumberFormat.Number(ratio)} times the exchanges of optimal rates");
        return table.ToString();
    }

    private static string Words(PredictionAccuracy regime) => regime switch
    {
        PredictionAccuracy.Exact => "exact",
        PredictionAccuracy.MeanHessian => "exact for the mean error; approximate for its spread",
        PredictionAccuracy.Unknown => "unknown",
        _ => "for the mean alone: the graph is too large for more",
    };

    private static string Text(double? rate) => rate is { } value ? NumberFormat.Number(value) : "none";

    private static double? Known(double value) => double.IsFinite(value) ? value : null;
}
