namespace Gossip.Methods.Online.Steps;

/// <summary>
/// η_t/2 with η_t = D²/(ν + Σ_{s&lt;t} η_s‖g_s − M_s‖²): what the optimistic regularised leader of Sachs et al. (2022, theorem 5), whose
/// regulariser is ‖x‖²/η_t, goes along the sum of gradients.
/// </summary>
/// <param name="Diameter">D.</param>
/// <param name="Offset">ν = LD² + DG.</param>
internal sealed record SachsStep(double Diameter, double Offset) : StepRule
{
    /// <inheritdoc/>
    public override double At(long round, double deviation) => Offset + deviation > 0 ? Diameter * Diameter / (2 * (Offset + deviation)) : 0;

    /// <inheritdoc/>
    public override double Count(double step, double square) => 2 * step * square;
}
