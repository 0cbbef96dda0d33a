using System.Runtime.InteropServices;
using System.Text.Json.Serialization;
using Gossip.Data.Tables;
using Gossip.Experiments.Running;
using Gossip.Objectives.Likelihoods;
using Gossip.Runs.Running;

namespace Gossip.Runs.Families.Fits;

/// <summary>How a fit has ended: all that its files are made of, the same at all members.</summary>
/// <param name="Reason">Why it ended.</param>
/// <param name="Progress">Its counts and measurements.</param>
/// <param name="Facts">Its statistics.</param>
internal sealed record FitResult(StopReason Reason, FitProgress Progress, FitFacts Facts)
{
    /// <summary>The fitted parameters.</summary>
    [JsonIgnore]
    public double[] X { get; init; } = [];

    public long[][]? Confusion { get; init; }

    /// <summary>The covariance of the estimates; null without standard errors.</summary>
    public FitCovariance? Covariance { get; init; }

    public double? R2 { get; init; }

    public double? TestR2 { get; init; }

    /// <summary>The sums of the first table, where sites were lost after the set-up had added up those of all; else null.</summary>
    public IReadOnlyDictionary<string, ColumnSums>? Described { get; init; }

    /// <summary>What a fit of a user's objectives knows; null for a fit of rows.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ObjectiveEnd? OfObjective { get; init; }

    /// <summary>The seconds of all passes.</summary>
    public double Seconds { get; init; }

    public byte[] ToBytes() => AgreedResult.Pack(this, MemoryMarshal.AsBytes(X.AsSpan()));

    public static FitResult Parse(byte[] bytes) =>
        AgreedResult.Unpack<FitResult>(bytes, out ReadOnlySpan<byte> x) with
        {
            X = MemoryMarshal.Cast<byte, double>(x).ToArray(),
        };
}

/// <summary>The covariance of some estimates, in the units of the file.</summary>
/// <param name="Labels">The estimates.</param>
/// <param name="Triangle">The bytes of the lower triangle, row after row.</param>
internal sealed record FitCovariance(string[] Labels, byte[] Triangle)
{
    public double Between(int i, int j) =>
        MemoryMarshal.Cast<byte, double>(Triangle)[(int)RowTotals.Triangle(Math.Max(i, j)) + Math.Min(i, j)];
}
