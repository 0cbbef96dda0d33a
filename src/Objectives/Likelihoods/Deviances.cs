namespace Gossip.Objectives.Likelihoods;

/// <summary>How well a likelihood fits, as R's <c>glm</c> defines it.</summary>
/// <param name="Residual">The deviance of the model.</param>
/// <param name="Null">The deviance without features; NaN where it has no closed form.</param>
/// <param name="Aic">Akaike's criterion, still without twice the number of coefficients.</param>
internal sealed record Deviances(double Residual, double Null, double Aic);
