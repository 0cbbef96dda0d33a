using Gossip.Core;
using Gossip.Methods.Federated;

namespace Gossip.Papers.AdAdaGrad;

/// <summary>
/// Batches that grow until the noise of the server's gradient is at most θ times its length (Lau, Liu and Kolar,
/// <i>AdAdaGrad: adaptive batch size schemes for adaptive gradient methods</i>, 2024). <see cref="BatchTester"/> has the tests.
/// </summary>
internal abstract record AdaptiveBatches : Protocol, IChecked
{
    /// <summary>Which noise counts.</summary>
    [Key("the noise that counts: norm (all) | inner (along the gradient) | orthogonal (across it) | augmented (the larger of these two)")]
    public BatchTest Test { get; init; }

    /// <summary>θ.</summary>
    [Key("the most noise, as a fraction of the gradient's length", Above = 0)]
    public double Bound { get; init; } = 0.9;

    /// <summary>B of the first round.</summary>
    [Key("the rows of each client's first batch", Least = 2)]
    public int First { get; init; } = 2;

    /// <summary>The most that B can be; null lets each client end with its exact gradient.</summary>
    [Key("the most rows of a batch, drawn with replacement; default: each client ends with its exact gradient", Least = 3)]
    public int? Largest { get; init; }

    /// <summary>Whether the variance of the clients' means is added.</summary>
    [Key("differences between clients count as noise too, as in the authors' distributed code", Beside = "test: norm")]
    public bool AsPublished { get; init; }

    /// <inheritdoc/>
    public override bool SendsGradients => true;

    /// <inheritdoc/>
    public override bool ChoosesBatches => true;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes() => First >= Largest ? [new("largest", $"more than the {First} rows of the first batch")] : [];

    /// <inheritdoc/>
    public override IEnumerable<Mistake> Mistakes(FedAvg method, ProtocolFacts facts) =>
        First >= Most(facts) ? [new("method.protocol.first", $"fewer than the {Most(facts)} rows of the largest client, so that batches can grow")] : [];

    /// <inheritdoc/>
    public override ProtocolRun Start(ProtocolFacts facts) => new BatchTester(this, facts, Most(facts));

    /// <summary>Adds the gradient g to the sums of squares, which begin at zero, and divides the displacement −ηg by their root. All are padded.</summary>
    protected internal abstract void Divide(ReadOnlySpan<double> g, Span<double> sums, Span<double> displacement);

    private int Most(ProtocolFacts facts) => Largest ?? Enumerable.Range(0, facts.Clients).Max(i => facts.Rows(i).Rows);
}
