using Gossip.Core;

namespace Gossip.Methods.Federated;

/// <summary>A round ends when all of its clients are back (McMahan et al., AISTATS 2017).</summary>
[Choice("fedavg", "rounds that wait for all their clients (McMahan et al., 2017)")]
public sealed record FedAvg : ServerOptions
{
    /// <summary>How the clients of a round are chosen.</summary>
    [Key("all (default) | multinomial (by client weight, with replacement) | uniform (without replacement) | poisson (each client by its own coin)")]
    public SamplingKind? Sampling { get; init; }

    /// <summary>m, how many a round has, or below 1 which share of all.</summary>
    [Key("the number of clients per round, with sampling; below 1 their fraction, such as 0.1", Above = 0)]
    public double? Sample { get; init; }

    /// <summary>What else the server and its clients do in a round; null for nothing.</summary>
    [Key("what else the server and its clients do in a round, in one process (docs/methods/papers.md)", Word = "kind")]
    public Protocol? Protocol { get; init; }

    /// <inheritdoc/>
    public override Trigger Trigger => new CohortTrigger(new(Sampling ?? SamplingKind.All, (int)(Sample ?? 0)));

    private bool IsSampled => Sampling is not (null or SamplingKind.All);

    /// <inheritdoc/>
    public override ServerOptions For(int clients) => Sample < 1 ? this with { Sample = Math.Max(1, Math.Round(Sample.Value * clients)) } : this;

    /// <summary>Rounds that last as long as the slowest client's, which is the same.</summary>
    public override TimerTrigger? OnGraph(ClientDurations times) => times.IsRandom ? null : new(times.Nominal.Max());

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes()
    {
        foreach (Mistake other in base.Mistakes()) yield return other;
        if (IsSampled && Sample is null) yield return new("sample", "the number of clients per round");
        if (Sample > 1 && !double.IsInteger(Sample.Value)) yield return new("sample", "a whole number of clients, or a share below 1");
        if (!IsSampled && Sample is not null) yield return new("sample", "sampling: multinomial or sampling: uniform as well");
    }

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(int clients, bool isOnGraph)
    {
        if (isOnGraph && IsSampled) yield return new("sampling", "all: sampling needs a central server");
        if (Sampling is SamplingKind.Uniform or SamplingKind.Poisson && Sample > clients) yield return new("sample", $"at most {clients}, the number of clients");
    }
}
