using System.Globalization;
using System.Text.RegularExpressions;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>clients</c>: how many there are, how long they take, and what they count.</summary>
public sealed partial record ClientSettings(
    [Key("the number of clients that share one data file (problem.split)", Least = 1, For = typeof(ServerOptions))] int? Count = null,
    [Key("the duration of local rounds: F0 to F99 (evenly from 1 down to that many percent less; client 0 is the slowest), a list, or a "
        + "file of measured times, lines `client,time` | on a cluster also measured: the actual duration, which is the default there for "
        + "async-fedavg, fedbuff and fedfix with one server", None = "F0", For = typeof(ServerOptions))]
    IReadOnlyList<string>? RoundTimes = null,
    [Key("the distribution around those means; default fixed",
        Name = "distribution", IsFlat = true, Without = "round-times: measured", For = typeof(ServerOptions))]
    DurationDistribution? Law = null,
    [Key("the probability that an update is lost and its client starts again; default 0",
        Least = 0, Below = 1, Without = "round-times: measured", For = typeof(ServerOptions))]
    double? LostUpdates = null,
    [Key("the weight of a client's objective, or of a node's on a graph: uniform | samples (by rows) | a list that sums to 1",
        None = ClientSettings.Uniform)]
    IReadOnlyList<string>? Weights = null) : IChecked
{
    /// <summary>Every client counts the same.</summary>
    public const string Uniform = "uniform";

    /// <summary>Every client counts by its rows.</summary>
    public const string Samples = "samples";

    /// <summary>Local rounds take as long as they take, on a cluster in real time.</summary>
    public const string Measured = "measured";

    /// <summary>What is made of the weights; null for nothing.</summary>
    [Key("a rule that changes the weights, which are samples or a list (docs/methods/papers.md)", Word = "kind", For = typeof(ServerOptions))]
    public Reweighting? Reweighting { get; init; }

    /// <summary>P of the times F-P; null where <see cref="Times"/> or <see cref="File"/> say more.</summary>
    public double? Spread => RoundTimes is null ? 0 : RoundTimes is [var word] && SpreadName().Match(word) is { Success: true } spread ? double.Parse(spread.Groups[1].Value, CultureInfo.InvariantCulture) : null;

    /// <summary>The nominal time of each client, or null.</summary>
    public IReadOnlyList<double>? Times => NumbersOf(RoundTimes);

    /// <summary>A file of measured times, or null.</summary>
    public string? File => RoundTimes is [not Measured and var word] && Spread is null && Times is null ? word : null;

    /// <summary>Whether no times are given, and the clients' own are what they are.</summary>
    public bool IsMeasured => RoundTimes is [Measured];

    /// <summary>Whether clients count by their rows.</summary>
    public bool CountsRows => Weights is [Samples];

    /// <summary>pᵢ of each client, or null.</summary>
    public IReadOnlyList<double>? Given => NumbersOf(Weights) is { } numbers ? new GivenWeights(numbers).Expected : null;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Spread >= 100) yield return new("round-times", "F0 to F99: even the fastest client needs time");
        if (RoundTimes is { Count: not 1 } && Times?.All(time => time > 0) != true || Times?.All(time => time > 0) == false) yield return new("round-times", "a list of numbers > 0");
        if (File is not null && Law is not null) yield return new("distribution", "no distribution: the times in the file are sampled directly");
        if (Weights is null or [Samples]) yield break;
        if (NumbersOf(Weights) is not { } numbers || numbers.Any(number => number < 0)) yield return new("weights", $"{Uniform}, {Samples}, or a list of numbers ≥ 0");
        else foreach (Mistake mistake in new GivenWeights(numbers).Mistakes()) yield return mistake with { Key = "weights" };
    }

    private static double[]? NumbersOf(IReadOnlyList<string>? texts)
    {
        double[] numbers = [.. (texts ?? []).Select(text => double.TryParse(text.Split(Binder.SiteSeparator)[^1], NumberStyles.Float, CultureInfo.InvariantCulture, out double number) ? number : double.NaN)];
        return numbers.Length > 0 && numbers.All(double.IsFinite) ? numbers : null;
    }

    [GeneratedRegex(@"^[Ff](\d+(?:\.\d+)?)$")]
    private static partial Regex SpreadName();
}
