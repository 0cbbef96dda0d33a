using Gossip.Core;
using Gossip.Objectives;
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

    /// <summary>d, for a method in rounds.</summary>
    int Dimension => Objectives[0].Dimension;

    /// <summary>n, for a method in rounds.</summary>
    int Nodes => Objectives.Count;

    /// <summary>
    /// The objectives, for a method in rounds. A process of a cluster has only those of its own nodes: look at their kind, and derive no constant from them.
    /// </summary>
    IReadOnlyList<IObjective> Objectives => throw new NotSupportedException("only methods in rounds know the objectives");

    /// <summary>What to throw where the method cannot take what stands at a key, such as <c>problem.batch</c>. It tells the place, what is there, and <paramref name="expected"/>.</summary>
    InputException Refusal(string key, string expected) => InputException.At(key, "something else", expected);

    /// <summary>A step size: <paramref name="share"/>/L with exact gradients, less where batches need that.</summary>
    double Step(double share);

    /// <summary>The L that an accelerated method is made for, which bears noise up to <paramref name="tolerance"/>; see <see cref="Linear.Dadao.NoiseTolerance"/>.</summary>
    double Accelerated(double tolerance);
}
