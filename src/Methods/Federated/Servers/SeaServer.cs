using Gossip.Core;
using Gossip.Methods.Online;

namespace Gossip.Methods.Federated.Servers;

/// <summary>Optimistic mirror descent that plays the models: to it −D is the gradient of a round.</summary>
[Choice("sea-omd", "optimistic mirror descent along the aggregated updates")]
internal sealed record SeaServer : ServerRule, IChecked
{
    private const double UsualAveraging = 0.9;

    /// <summary>What the next gradient is expected to be.</summary>
    [Key("the predicted next update: last-gradient (default) | none (the plain step) | average")]
    public Expectation Optimism { get; init; } = Expectation.LastGradient;

    /// <summary>β of the average; null takes 0.9.</summary>
    [Key("the decay of the average per round; default 0.9", Least = 0, Below = 1)]
    public double? Averaging { get; init; }

    /// <summary>D of steps D/√(4G² + V), V what the expectations have missed; null steps by the server's rate.</summary>
    [Key("the largest distance between models; replaces server-step-size", Above = 0)]
    public double? Diameter { get; init; }

    /// <summary>G of these.</summary>
    [Key("(required with diameter) the largest norm of an update", Above = 0)]
    public double? GradientBound { get; init; }

    /// <inheritdoc/>
    /// <remarks>Where it expects the last again it takes it twice, and once back.</remarks>
    public override double Lasting => Optimism == Expectation.None ? 1 : 3;

    /// <inheritdoc/>
    public override IServerStep Start(double rate, ReadOnlySpan<double> model, int dimension) => new AtWork(new LearnerMethod
    {
        Name = "sea-omd",
        Domain = new AllSpace(),
        Optimism = Optimism switch
        {
            Expectation.None => Online.Optimism.None,
            Expectation.Average => Online.Optimism.Average(Averaging ?? UsualAveraging),
            _ => Online.Optimism.LastGradient,
        },
        Steps = Diameter is { } D ? new RootStep(D, 4 * GradientBound!.Value * GradientBound.Value) : new ConstantStep(rate),
    }.Start(dimension, model));

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (Optimism is Expectation.Hint or Expectation.MiddleGradient) yield return new("optimism", "last-gradient, none or average: servers get no hints");
        if (Averaging is not null && Optimism != Expectation.Average) yield return new("averaging", "optimism: average as well");
        if (Diameter is not null && GradientBound is null) yield return new("gradient-bound", "the largest norm of an update, as diameter is set");
        if (Diameter is null && GradientBound is not null) yield return new("diameter", "a diameter, as gradient-bound is set");
    }

    internal sealed class AtWork(Learner learner) : IServerStep
    {
        public void Take(Span<double> displacement, Span<double> model)
        {
            Vectors.Scale(-1, displacement);
            learner.Learn(displacement);
            learner.Point.CopyTo(model);
        }

        public void Save(BinaryWriter to) => learner.Save(to);

        public void Load(BinaryReader from) => learner.Load(from);

        public void Dispose() => learner.Dispose();
    }
}
