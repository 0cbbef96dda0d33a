using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Gossip.Runs.Drawing;
using Gossip.Runs.Results;
using Gossip.Runs.Stored;

namespace Gossip.Experiments.Running;

/// <summary>summary.json: how a run ended. Numbers that are not finite are null.</summary>
public sealed record Summary
{
    internal static readonly JsonSerializerOptions Options = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AllowMissingKeys } },
        Converters = { new FiniteOrNull(), new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower) },
    };

    /// <summary>The experiment's name.</summary>
    public required string Name { get; init; }

    /// <summary>The method's name.</summary>
    public required string Method { get; init; }

    /// <summary>The constants that DADAO ran with: paper, certified, tuned or adaptive. Null for other methods.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Constants { get; init; }

    /// <summary>The runtime's name.</summary>
    public required string Runtime { get; init; }

    /// <summary>n.</summary>
    public required int Nodes { get; init; }

    /// <summary>Edges of the graph, of all graphs together where it changes.</summary>
    public required int Edges { get; init; }

    /// <summary>d.</summary>
    public required int Dimension { get; init; }

    /// <summary>The root seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Why it ended.</summary>
    public required StopReason StopReason { get; init; }

    /// <summary>The same in a sentence.</summary>
    public required string Outcome { get; init; }

    /// <summary>Virtual time reached.</summary>
    public required double Time { get; init; }

    /// <summary>The time that the run would have taken on the machines it is imagined on; null where it ran on real ones.</summary>
    public double? SimulatedTime { get; init; }

    /// <summary>Gradients taken, over all nodes.</summary>
    public required long Gradients { get; init; }

    /// <summary>Exchanges over edges.</summary>
    [JsonPropertyName("exchanges")]
    public required long Communications { get; init; }

    /// <summary>Bytes of parameters sent: one vector each way per exchange. In a cluster: all bytes that went from process to process.</summary>
    public required long BytesSent { get; init; }

    /// <summary>Mean squared distance over its value at the start.</summary>
    [JsonPropertyName("relative_squared_distance")]
    public required double Error { get; init; }

    /// <summary>(1/n) Σ|xᵢ − x*|², each xᵢ as of node i's last event.</summary>
    public required double MeanSquaredDistance { get; init; }

    /// <summary>F(x̄) − F(x*).</summary>
    public required double Suboptimality { get; init; }

    /// <summary>(1/n) Σ|xᵢ − x̄|².</summary>
    public required double ConsensusDistance { get; init; }

    /// <summary>The proven rate of −d ln(error)/dt; null where nothing is proven. The rate that the method's matrices predict is <see cref="ForecastRate"/>.</summary>
    public required double? ProvenRate { get; init; }

    /// <summary>The rate that was measured; null where the run is too short to say.</summary>
    public required double? ConvergenceRate { get; init; }

    /// <summary>Gradients and exchanges per second of computing.</summary>
    public required double EventsPerSecond { get; init; }

    /// <summary>SHA-256 over all rows of all nodes: equal for equal runs.</summary>
    public required string Digest { get; init; }

    /// <summary>Gradients and exchanges.</summary>
    public required long Events { get; init; }

    /// <summary>Seconds of computing.</summary>
    public required double Seconds { get; init; }

    /// <summary>Threads that computed.</summary>
    public required int Threads { get; init; }

    /// <summary>μ.</summary>
    public required double Mu { get; init; }

    /// <summary>L.</summary>
    public required double L { get; init; }

    /// <summary>χ₁ of the rates, the largest over a schedule's graphs.</summary>
    public required double Chi1 { get; init; }

    /// <summary>χ₂ of the rates, the largest over a schedule's graphs.</summary>
    public required double Chi2 { get; init; }

    /// <summary>Σ λ, the largest over a schedule's graphs.</summary>
    public required double TotalRate { get; init; }

    /// <summary>|∇F(x*)| of the optimum that errors are measured against.</summary>
    public required double OptimumResidual { get; init; }

    /// <summary>The program's version.</summary>
    public required string Version { get; init; }

    /// <summary>The output folder.</summary>
    public required string Folder { get; init; }

    /// <summary>SHA-256 of the plug-ins by the names of their files; absent where there were none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, string>? Plugins { get; init; }

    /// <summary>The rate of the expected squared distance, computed from the method's matrices; absent where it was not predicted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ForecastRate { get; init; }

    /// <summary>The exchanges of uniform rates over those of the run's optimal rates, by its plan; absent without one plan for fewest exchanges.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RateGain { get; init; }

    /// <summary>B of <see cref="Runs.Results.BusiestNode"/>, as measured on a cluster in real time; absent for methods in rounds or without gradients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? BusiestNode { get; init; }

    /// <summary>The number of that node.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BusiestNodeId { get; init; }

    /// <summary>Why the run was slower than predicted, a sentence each; absent where it was not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? SlowdownCauses { get; init; }

    /// <summary>The loss of the held-out rows; absent where there are none, as are all keys from here on where they have no value.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? TestLoss { get; init; }

    /// <summary>The share of the held-out rows that are classified rightly.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? TestAccuracy { get; init; }

    /// <summary>What one process with all rows reaches with the same network in as many gradients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Training.OneProcess? OneProcess { get; init; }

    /// <summary>Rounds of the server or of an online learner.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Rounds { get; init; }

    /// <summary>Updates of clients that have arrived.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Updates { get; init; }

    /// <summary>How stale the applied updates were, at one server that does not wait for all its clients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Results.StalenessFacts? Staleness { get; init; }

    /// <summary>F(x) = Σ pᵢ fᵢ(x) of the server's model, or of the nodes' mean x̄.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Loss { get; init; }

    /// <summary>The share of rows that it classifies rightly, the mean over clients with their importances.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Accuracy { get; init; }

    /// <summary>R² of a regression on the same rows: 1 is perfect, 0 as good as the targets' mean.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? R2 { get; init; }

    /// <summary>Rows of each class (down) by the class that they are taken for (across): rows that no node learns from, or else those of the nodes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<long[]>? ConfusionMatrix { get; init; }

    /// <summary>q̃ᵢ, what each client's updates counted in the rounds that ended; they sum to 1.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<double>? EffectiveClientWeights { get; init; }

    /// <summary>The distance between the optimum of Σ q̃ᵢ fᵢ and that of Σ pᵢ fᵢ.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? SurrogateOptimumDistance { get; init; }

    /// <summary>The mean of the models after the later rounds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<double>? AveragedModel { get; init; }

    /// <summary>How many models that is the mean of.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? MeanRounds { get; init; }

    /// <summary>Σ f_t(x_t) − f_t(u) of an online learner, u the minimiser of the expected losses where these are known, in hindsight else.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Regret { get; init; }

    /// <summary>The standard error of <see cref="Regret"/>, where that is an estimate from a sample of the rounds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RegretStandardError { get; init; }

    /// <summary>The same against the minimiser of the losses that came.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RegretHindsight { get; init; }

    /// <summary>Against a sequence of points.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? DynamicRegret { get; init; }

    /// <summary>Of a network: the regret of the node that has least. <see cref="Regret"/> is the mean over nodes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RegretMin { get; init; }

    /// <summary>Of a network: the regret of the node that has most.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RegretMax { get; init; }

    /// <summary>Of a network: the mean regret without gossip, each node by itself on the same losses.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RegretWithoutGossip { get; init; }

    /// <summary>Of a network: the same against a sequence of points.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? DynamicRegretWithoutGossip { get; init; }

    /// <summary>What is proven of the expected regret.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Bound { get; init; }

    /// <summary>σ²_{1:T}, exact for synthetic streams and estimated for others.</summary>
    [JsonPropertyName("gradient_variance"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Variance { get; init; }

    /// <summary>Σ²_{1:T}, likewise.</summary>
    [JsonPropertyName("gradient_variation"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? Variation { get; init; }

    /// <summary>Whether the path-wise inequality held; absent for methods that have none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? PathInequality { get; init; }

    /// <summary>Rounds per second of computing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? RoundsPerSecond { get; init; }

    /// <summary>Lines of a live stream that were skipped.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? SkippedLines { get; init; }

    /// <summary>|xᵢ − x*|² of every node at the end, or its distance to x̄ where x* is not known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<double>? NodeErrors { get; init; }

    /// <summary>Of a problem with a regulariser or a domain; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Constraints.Sparsity? Sparsity { get; init; }

    /// <summary>Of <c>loss: dispatch</c>; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Constraints.Dispatch? Dispatch { get; init; }

    /// <summary>Of <c>newton</c> and <c>lbfgs</c>; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FitFacts? Fit { get; init; }

    /// <summary>The same for each of several models, by its name; null for one model.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<string, FitFacts>? Models { get; init; }

    /// <summary>That the run has ended far from its optimum, and what would get there; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Advice { get; init; }

    /// <summary>Whether the run had no <c>stop.time</c>, and has ended before its method's own goal; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MissedGoal { get; init; }

    /// <summary>What a private run has spent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Trust.PrivacyFacts? Privacy { get; init; }

    /// <summary>Of a cluster in real time; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ClusterFacts? Cluster { get; init; }

    /// <summary>With <c>links.timing: cluster</c>, the seconds that a real cluster would have taken; else absent.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? SimulatedSeconds { get; init; }

    /// <summary>R² of a regression on the held-out rows, against the mean of their own targets.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? TestR2 { get; init; }

    /// <summary>What else was measured, as of the end, by the names of columns.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Measures { get; init; }

    /// <summary>When the nodes of a cluster were away or moved; absent if they never were.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<Interruption>? Interruptions { get; init; }

    /// <summary>Keys that are written as null where they have no value, with blanks between them.</summary>
    internal string? KeptKeys { get; init; }

    /// <summary>One of <see cref="Measures"/>; null where it was not measured, or is no number.</summary>
    public double? MeasureOf(string column) => Measures?.GetValueOrDefault(column) is { ValueKind: JsonValueKind.Number } value ? value.GetDouble() : null;

    /// <summary>A number, or null where there is none.</summary>
    internal static double? Known(double value) => double.IsNaN(value) ? null : value;

    /// <summary>As one JSON object.</summary>
    public string ToJson()
    {
        JsonObject keys = JsonSerializer.SerializeToNode(this, SummaryJson.Writing)!.AsObject();
        foreach (string key in KeptKeys?.Split(' ') ?? []) keys.TryAdd(key, null);
        return keys.ToJsonString(SummaryJson.Writing);
    }

    /// <summary>Reads what <see cref="ToJson"/> wrote, in this version or an earlier one.</summary>
    public static Summary FromJson(string json) =>
        StoredColumns.Migrate(JsonNode.Parse(json)).Deserialize<Summary>(Options) ?? throw new JsonException("no object");

    /// <summary>A section of a summary may lack keys that came with later releases. The summary's own required keys tell it from other files.</summary>
    private static void AllowMissingKeys(JsonTypeInfo type)
    {
        if (type.Type == typeof(Summary)) return;
        foreach (JsonPropertyInfo key in type.Properties) key.IsRequired = false;
    }
}
