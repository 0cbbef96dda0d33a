using Gossip.Core;

namespace Gossip.Methods.Linear;

/// <summary>
/// DADAO, decoupled accelerated decentralized asynchronous optimization (Nabli and Oyallon, ICML 2023), as a value.
/// Rows x, x̃, y, ỹ, z, z̃. With g = ∇f(x) − νx − ỹ,
/// <code>
/// gradient:  x −= γg   x̃ −= γ̃g   ỹ += (δ + δ̃)g
/// exchange:  z −= βw   z̃ −= β̃w   with messages m = y + z
/// </code>
/// Proven for edge rates with χ₁χ₂ ≤ 1/2; with rarer exchanges it diverges.
/// </summary>
/// <param name="Chi1">χ₁ to be used instead of that of the rates; null takes theirs.</param>
[Choice("dadao", "accelerated and asynchronous, with a proven rate (Nabli and Oyallon, 2023)")]
public sealed record Dadao([Key("replaces 1/λ₂ of the rates", Above = 0)] double? Chi1 = null) : EventOptions
{
    /// <summary>
    /// c: gradients whose noise has a variance up to N·D, D the divergence from the optimum, leave it stable as long as N ≤ c√(μL). From its second
    /// moments on two nodes and χ₁χ₂ = 1/2: 8.1 for μ = L, 11 for L = 4μ, above 13 from L = 10μ on.
    /// </summary>
    public const double NoiseTolerance = 7.2;

    /// <summary>Whether the run begins as in <see cref="WithFallingMu"/>; null for not.</summary>
    [Key("true: begin with a large mu that falls in stages, so that early results are good too; default false")]
    public bool? FallingMu { get; init; }

    /// <summary>Which constants it runs with; null for the paper's.</summary>
    [Key("paper (default): with a proven rate | certified: about two fifths of the steps, also proven | tuned: about a third of the steps, "
        + "with a predicted rate | adaptive: measures mu and L as it runs, usually fastest, without a proof; default where one is unknown"
        + " | auto: adaptive where the other keys allow it, or else the fixed ones that train best")]
    public DadaoConstantSet? Constants { get; init; }

    /// <summary>Whether it runs with the tuned constants, which no proof covers.</summary>
    internal bool IsTuned => Constants is DadaoConstantSet.Tuned or DadaoConstantSet.Auto || IsAdaptive;

    /// <summary>Whether its μ and L follow <see cref="AdaptiveStage"/>.</summary>
    internal bool IsAdaptive => Constants == DadaoConstantSet.Adaptive;

    /// <summary>Whether <see cref="CertifiedTheory"/> covers its constants.</summary>
    internal bool IsCertified => Constants == DadaoConstantSet.Certified;

    /// <summary>Whether it runs with <see cref="LongStepConstants"/>, whose margins are thin.</summary>
    internal bool HasLongSteps => IsTuned || IsCertified;

    /// <summary>The delays of timed gradients in a simulation, where a typical one always lasts 0.8 units.</summary>
    internal DelayTolerance Delays => IsCertified ? DelaysOf(DadaoConstantSet.Certified) : DelayTolerance.Usual;

    /// <inheritdoc/>
    public override Traits Traits => Traits.UsesBothChi | Traits.StartsWarm | Traits.RunsLive | Traits.Proximal;

    /// <inheritdoc/>
    public override double? Tolerance => NoiseTolerance;

    /// <summary>The c of its constants, for a problem.</summary>
    internal double ToleranceAt(double mu, double l) => HasLongSteps ? new LongStepConstants(IsCertified, mu, l, 1).NoiseTolerance : NoiseTolerance;

    /// <inheritdoc/>
    public override double LargestChiProduct => DadaoTheory.LargestChiProduct;

    /// <inheritdoc/>
    public override LinearMethod Build(IGossipFacts facts)
    {
        if (IsAdaptive) return Adaptive((μ, l) => WithLongSteps(new(IsCertified: false, μ, l, facts.Chi1)));
        (double mu, double l) = (facts.Mu, facts.Accelerated(ToleranceAt(facts.Mu, facts.L)));
        Func<double, LinearMethod> of = HasLongSteps ? μ => WithLongSteps(new(IsCertified, μ, l, facts.Chi1)) : μ => Create(μ, l, facts.Chi1);
        return FallingMu == true ? DadaoStages.Before(of, mu, l, HasLongSteps ? DadaoStages.LongStepLength : DadaoStages.Length) : of(mu);
    }

    /// <summary>β = 1/(2(1 + ω)); β̃ follows from the rates, which are higher.</summary>
    public override LinearMethod Build(IGossipFacts facts, double omega)
    {
        LinearMethod whole = Build(facts);
        if (whole.Adaptation is { MethodOf: var exactOf }) return Adaptive((μ, l) => Shorter(exactOf(μ, l)));
        return Shorter(whole) with { Stages = [.. whole.Stages.Select(stage => stage with { Method = Shorter(stage.Method) })] };

        LinearMethod Shorter(LinearMethod exact) => exact with { ExchangeGain = exact.ExchangeGain.SetItem(exact.Rows.IndexOf("z"), -DadaoConstants.Beta / (1 + omega)) };
    }

    /// <summary><see cref="Create"/>, after stages in which μ falls from L/4 to the given one.</summary>
    public static LinearMethod WithFallingMu(double mu, double l, double chi1) => DadaoStages.Before(μ => Create(μ, l, chi1), mu, l);

    /// <summary>The method for μ-strongly convex, L-smooth objectives and edge rates of the given χ₁ (or a bound).</summary>
    public static LinearMethod Create(double mu, double l, double chi1)
    {
        Require(mu, l, chi1);
        DadaoConstants k = new(mu, l, chi1);
        return Of(new DadaoFlow(k), k.Nu, k.Gamma, k.GammaTilde, k.Delta + DadaoConstants.DeltaTilde, k.BetaTilde, k.Alpha / k.AlphaTilde) with { Delays = DelaysOf(DadaoConstantSet.Paper) };
    }

    /// <summary><see cref="Create"/> with <see cref="LongStepConstants"/>.</summary>
    internal static LinearMethod WithLongSteps(LongStepConstants k)
    {
        Require(k.Mu, k.L, k.Chi1);
        DelayTolerance delays = DelaysOf(k.IsCertified ? DadaoConstantSet.Certified : DadaoConstantSet.Tuned);
        return Of(new LongStepFlow(k), k.Nu, k.Gamma, k.GammaTilde, k.Delta, k.BetaTilde, k.AlphaZ / k.AlphaTilde) with { Delays = delays };
    }

    /// <summary>The first stage replaces the constants before any event.</summary>
    private static LinearMethod Adaptive(Func<double, double, LinearMethod> of) => of(1, 1) with { Adaptation = new(of) };

    /// <summary>The limits come from simulations, and have a margin (benchmarks/figures.md).</summary>
    private static DelayTolerance DelaysOf(DadaoConstantSet constants) => constants switch
    {
        DadaoConstantSet.Certified => new(TypicalGradient: 0.8, LongestGradient: 2),
        DadaoConstantSet.Tuned => new(TypicalGradient: 2, LongestGradient: 4) { LongestOfMany = 3.5 },
        _ => new(TypicalGradient: 3, LongestGradient: 3.5),
    };

    private static void Require(double mu, double l, double chi1)
    {
        if (!(mu > 0 && l >= mu && double.IsFinite(l))) throw new ArgumentException($"DADAO needs 0 < μ ≤ L, not μ = {mu}, L = {l}");
        if (!(chi1 > 0 && double.IsFinite(chi1))) throw new ArgumentException($"DADAO needs a finite χ₁ > 0, not {chi1}");
    }

    /// <summary>The method of some constants; δ stands for δ + δ̃, and ρ for the α/α̃ of z.</summary>
    private static LinearMethod Of(Flow flow, double ν, double γ, double γTilde, double δ, double βTilde, double ρ)
    {
        return new()
        {
            Name = "dadao",
            Rows = ["x", "x_tilde", "y", "y_tilde", "z", "z_tilde"],
            Flow = flow,
            GradientMatrix = new[,]
            {
                { 1 + γ * ν, 0, 0, γ, 0, 0 },
                { γTilde * ν, 1, 0, γTilde, 0, 0 },
                { 0, 0, 1, 0, 0, 0 },
                { -δ * ν, 0, 0, 1 - δ, 0, 0 },
                { 0, 0, 0, 0, 1, 0 },
                { 0, 0, 0, 0, 0, 1 },
            },
            GradientGain = [-γ, -γTilde, 0, δ, 0, 0],
            ExchangeGain = [0, 0, 0, 0, -DadaoConstants.Beta, -βTilde],
            Message = [0, 0, 1, 0, 1, 0],
            Estimate = [1, 0, 0, 0, 0, 0],
            ColdStart = [1, 0, 0, 0, 0, 0],
            WarmStart = [1, 1, -ν, -ν, 0, 0],
            WarmStartGradient = [0, 0, 1, 1, 0, 0],
            Rest = new([1, 1, -ν, -ν, 0, 0], [0, 0, 1, 1, -1, -1], [0, 0, 0, 0, -1 / (1 + ρ), -ρ / (1 + ρ)])
            {
                Momentum = 8 * γTilde / γ,
                Lead = [-1, 1, 0, 0, 0, 0],
                Push = [0, 1, -ν, -ν, 0, 0],
                Imbalance = [0, 0, 0, 0, 1, -1],
                Balance = [0, 0, ρ / (1 + ρ), ρ / (1 + ρ), -ρ / (1 + ρ), 1 / (1 + ρ)],
            },
        };
    }
}
