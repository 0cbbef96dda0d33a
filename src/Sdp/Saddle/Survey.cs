using Gossip.Sdp.FirstOrder;

namespace Gossip.Sdp.Saddle;

/// <summary>Numbers of some rates that are exact, or else on the safe side.</summary>
/// <param name="Figures">At most λ₂, at least χ₂ and at least n Tr G.</param>
/// <param name="Energy">At most Σ ω_f R_f, and without ω at most Tr G.</param>
/// <param name="Slopes">By edge at least Σ_f ω_f (eᵀGf)², and without ω at least |Ge|² where the objective needs it.</param>
internal sealed record Survey(SpectralSummary Figures, double Energy, double[] Slopes);
