using Gossip.Sdp.Mixing;

namespace Gossip.Sdp.Files;

/// <summary>A <see cref="MixingPlan"/> as it stands in JSON, keys in snake case. What is null is left out.</summary>
internal sealed record MixingDocument
{
    public sealed record EdgeRow
    {
        public required int I { get; init; }
        public required int J { get; init; }
        public required double Weight { get; init; }
    }

    public sealed record DualRow
    {
        public required double[][] Slow { get; init; }
        public required double[][] Alternating { get; init; }
        public required double[] Prices { get; init; }
    }

    public const int Newest = 1;

    public int? Format { get; init; }
    public required string Objective { get; init; }
    public required string Graph { get; init; }
    public required int Nodes { get; init; }
    public string[]? Names { get; init; }
    public required EdgeRow[] Edges { get; init; }
    public required double Value { get; init; }
    public required double Bound { get; init; }
    public required double Gap { get; init; }
    public required double Metropolis { get; init; }
    public required double Usual { get; init; }
    public required int Iterations { get; init; }
    public required string Termination { get; init; }
    public DualRow? Dual { get; init; }
}
