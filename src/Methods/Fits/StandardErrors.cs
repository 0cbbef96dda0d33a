namespace Gossip.Methods.Fits;

/// <summary>How the covariance of coefficients is estimated.</summary>
public enum StandardErrors
{
    /// <summary>The inverse of the Hessian, times the dispersion.</summary>
    Classical,

    /// <summary>H⁻¹MH⁻¹, with the outer products M of the rows' gradients (White, 1980).</summary>
    Sandwich,

    /// <summary>No estimate.</summary>
    None,
}
