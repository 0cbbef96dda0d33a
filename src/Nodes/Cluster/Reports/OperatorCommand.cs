namespace Gossip.Nodes.Cluster.Reports;

/// <summary>
/// What somebody outside asks of a running cluster, through any of its processes: see <see cref="ClusterClient.Tell"/>.
/// </summary>
/// <param name="Word">pause, resume, stop, rates or exclude.</param>
/// <param name="Rates">Of rates: which, as <see cref="RateOrder"/> writes them; empty for the experiment's own.</param>
internal sealed record OperatorCommand(string Word, string Rates = "")
{
    /// <summary>Clocks stand still at all processes, at those that come later too; the state stays.</summary>
    public static readonly OperatorCommand Pause = new("pause");

    /// <summary>Clocks go on.</summary>
    public static readonly OperatorCommand Resume = new("resume");

    /// <summary>All processes save, leave and end. There is no way back.</summary>
    public static readonly OperatorCommand Stop = new("stop");

    /// <summary>A new epoch with other rates.</summary>
    public static OperatorCommand Rate(RateOrder rates) => new("rates", rates.ToString());

    /// <summary>Some nodes take no further part, as if they had died. There is no way back.</summary>
    public static OperatorCommand Exclude(IEnumerable<int> nodes) => new("exclude") { Nodes = [.. nodes] };

    /// <summary>Of exclude: which.</summary>
    public IReadOnlyList<int>? Nodes { get; init; }

    /// <summary>The orders there are.</summary>
    public static IReadOnlyList<string> Words { get; } = ["pause", "resume", "stop", "rates", "exclude"];
}
