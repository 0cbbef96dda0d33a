namespace Gossip.Methods.Linear;

/// <summary>
/// DADAO with a falling μ. With a small μ its momentum is large, and the error first rises. So stage k = 1, 2, … assumes μₖ = L/4ᵏ for
/// 6√(L/μₖ) units of time, as long as μₖ is above the true μ. Then plain DADAO follows, from a better start.
/// </summary>
internal static class DadaoStages
{
    private const double Factor = 4;

    /// <summary>How long a stage lasts, in √(L/μₖ), with the paper's constants and with long steps.</summary>
    public const double Length = 6,
        LongStepLength = 2;

    /// <summary>The method of the true μ, with the stages before it.</summary>
    /// <param name="of">Plain DADAO for a μ.</param>
    /// <param name="mu">The true μ.</param>
    /// <param name="l">L.</param>
    /// <param name="length">How long a stage lasts, in √(L/μₖ).</param>
    public static LinearMethod Before(Func<double, LinearMethod> of, double mu, double l, double length = Length)
    {
        LinearMethod last = of(mu);
        List<MethodStage> stages = [];
        double end = 0;
        for (double μ = l / Factor; μ > mu; μ /= Factor)
        {
            end += length * Math.Sqrt(l / μ);
            (LinearMethod stage, LinearMethod next) = (of(μ), of(Math.Max(μ / Factor, mu)));
            stages.Add(new(stage, end, Change(NuOf(stage) - NuOf(next))));
        }
        return stages is [var first, ..] ? last with { Stages = [.. stages], WarmStart = first.Method.WarmStart } : last;
    }

    /// <summary>ν, from the start y = ∇f(x) − νx.</summary>
    private static double NuOf(LinearMethod method) => -method.WarmStart[method.Rows.IndexOf("y")];

    /// <summary>
    /// y and ỹ gain Δν·x̃ as ν falls. That keeps y + z + νx̃, which drives the flow and is amplified by 1/ν. The momentum stays:
    /// dropping it at each change made least squares slower than without stages.
    /// </summary>
    private static double[,] Change(double Δν) =>
        new double[,]
        {
            { 1, 0, 0, 0, 0, 0 },
            { 0, 1, 0, 0, 0, 0 },
            { 0, Δν, 1, 0, 0, 0 },
            { 0, Δν, 0, 1, 0, 0 },
            { 0, 0, 0, 0, 1, 0 },
            { 0, 0, 0, 0, 0, 1 },
        };
}
