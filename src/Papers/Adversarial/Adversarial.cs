using Gossip.Core;
using Gossip.Objectives;

namespace Gossip.Papers.Adversarial;

/// <summary>
/// Federated adversarial learning (Li, Song and Yang, ICML 2023) as an objective: each row counts with its worst input,
/// <code>
/// f(x) = mean_r max_{|δ| ≤ ε} φ(x; a_r + δ, b_r)        δ ← clip(δ + α sign ∇_a φ, −ε, ε), J times from 0.
/// </code>
/// In the 2-norm a step has length α along the gradient, and δ returns to the ball. For linear models see <see cref="WorstLogistic"/>.
/// </summary>
/// <param name="Radius">ε, in the units of the features after scaling.</param>
/// <param name="Norm">inf or 2.</param>
/// <param name="Steps">J.</param>
/// <param name="Rate">α; null is 2.5ε/J.</param>
/// <param name="Train">Whether the model learns from the moved rows; else they are only measured.</param>
[Choice("adversarial", "each row counts with its worst input within a radius (Li, Song and Yang, 2023)")]
internal sealed record Adversarial(
    [Key("ε: how far an input may move, after scaling", Least = 0, Most = 1e9)] double Radius = 0.1,
    [Key("the norm of the radius: inf | 2")] string Norm = "inf",
    [Key("J: the steps of the attack", Least = 1)] int Steps = 10,
    [Key("α: the length of such a step; default 2.5ε/J", Name = "step-size", Above = 0)] double? Rate = null,
    [Key("false trains on the rows as they are; only attacked-accuracy sees the attack")] bool Train = true) : Perturbation, IChecked
{
    private double Alpha => Rate ?? 2.5 * Radius / Steps;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes() => Norm is "inf" or "2" ? [] : [new("norm", "inf or 2")];

    /// <inheritdoc/>
    public override IFiniteSum Of(IFiniteSum plain, Table rows, int inputs) => plain switch
    {
        Logistic linear => new WorstLogistic(linear, rows, inputs, Math.Min(Radius, Steps * Alpha), Norm == "2", Train),
        IMovableRows network => network.Moved(Attack, FormattableString.Invariant($"{Radius} {Norm} {Steps} {Alpha} {Train}"), Train),
        _ => throw InputException.At("problem.perturbation", "a loss that it cannot attack", "no perturbation, or the loss logistic, or torch with classes"),
    };

    private void Attack(Span<double> delta, int width, InputGradient gradient)
    {
        double[] g = new double[delta.Length];
        for (int j = 0; j < Steps; j++)
        {
            gradient(delta, g);
            for (int first = 0; first < g.Length; first += width) Step(delta.Slice(first, width), g.AsSpan(first, width));
        }
    }

    private void Step(Span<double> delta, ReadOnlySpan<double> g)
    {
        if (Norm == "inf")
            for (int k = 0; k < g.Length; k++) delta[k] = Math.Clamp(delta[k] + Alpha * Dense.Sign(g[k]), -Radius, Radius);
        else if (Dense.Length(g) is > 0 and var length)
        {
            Dense.Add(Alpha / length, g, delta);
            if (Dense.Length(delta) is var far && far > Radius) Dense.Add(Radius / far - 1, delta, delta);
        }
    }
}
