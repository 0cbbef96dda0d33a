using System.Text.Json;
using Gossip.Nodes.Sums;
using Gossip.Objectives.Likelihoods;

namespace Gossip.Experiments.Fits;

/// <summary>The root's next request, or a member's best parameters at the start of a round; each with the progress so far.</summary>
internal sealed record FitMessage(FitProgress Progress, SumRequest Request)
{
    /// <summary>Whether the parameters of the request before are the best so far.</summary>
    public bool IsBest { get; init; }

    public byte[] ToBytes() =>
        [IsBest ? (byte)1 : (byte)0, .. JsonSerializer.SerializeToUtf8Bytes(Progress, Folds.Json), (byte)'\n', .. Request.ToBytes()];

    public static FitMessage Parse(byte[] bytes)
    {
        int end = Array.IndexOf(bytes, (byte)'\n');
        FitProgress progress = JsonSerializer.Deserialize<FitProgress>(bytes.AsSpan(1..end), Folds.Json)!;
        return new(progress, SumRequest.Parse(bytes.AsSpan(end + 1))) { IsBest = bytes[0] == 1 };
    }
}
