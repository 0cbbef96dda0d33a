using Gossip.Topology;

namespace Gossip.Methods;

/// <summary>What is known of a problem and of its graph when a method is made for them. Asking for what cannot be had is told to the user.</summary>
public interface IGossipFacts
{
    /// <summary>μ, above zero and at most L.</summary>
    double Mu { get; }

    /// <summary>L, finite.</summary>
    double L { get; }

    /// <summary>χ₁ of the edges' rates.</summary>
    double Chi1 { get; }

    /// <summary>χ₂ of the edges' rates.</summary>
    double Chi2 { get; }

    /// <summary>How many times as many gradients as planned lie between two exchanges, at most: above 1 where neighbours are away at times.</summary>
    double Haste => 1;

    /// <summary>The eigenvalues of the weights that a method in rounds has chosen.</summary>
    LaplacianRange Range { get; }

    /// <summary>A step size: <paramref name="share"/>/L with exact gradients, less where batches need that.</summary>
    double Step(double share);

    /// <summary>The L that an accelerated method is made for, which bears noise up to <paramref name="tolerance"/>; see <see cref="Linear.Dadao.NoiseTolerance"/>.</summary>
    double Accelerated(double tolerance);
}
