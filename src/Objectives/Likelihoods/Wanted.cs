namespace Gossip.Objectives.Likelihoods;

/// <summary>The sums over rows that a pass takes beside the loss.</summary>
[Flags]
internal enum Wanted
{
    None = 0,

    Gradient = 1,

    /// <summary>The Hessian's diagonal.</summary>
    Diagonal = 2,

    /// <summary>The factors G and S of G ⊗ S, which is near the Hessian of several outputs.</summary>
    Kronecker = 4,

    Hessian = 8,

    /// <summary>The outer products of the rows' gradients, for sandwich errors.</summary>
    Meat = 16,

    /// <summary>The sums behind deviances, confusion matrices and the AUC.</summary>
    Scores = 32,

    /// <summary>Each row's loss is expanded at a prediction that its target suggests, as iteratively reweighted least squares begin.</summary>
    FromTargets = 64,

    /// <summary>The factor S of <see cref="Kronecker"/> alone. It is the Hessian of the intercepts.</summary>
    OutputFactor = 128,

    /// <summary>The rows in each bin of the AUC's histogram. A site counts them for itself, and never sends them.</summary>
    RowsOfBins = 256,
}
