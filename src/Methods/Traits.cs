namespace Gossip.Methods;

/// <summary>What sets methods on a graph apart, as far as it decides what goes with them.</summary>
[Flags]
public enum Traits
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>Nodes solve the dual of their own objective, and begin at its optimum.</summary>
    Dual = 1,

    /// <summary>It averages a vector of each node, and minimises nothing.</summary>
    Averages = 2,

    /// <summary>Its constants are those of one graph.</summary>
    OneGraph = 4,

    /// <summary>With a constant step it ends beside the optimum where the nodes' objectives differ.</summary>
    Biased = 8,

    /// <summary>Its time is a multiple of √(χ₁χ₂), which optimal rates are about.</summary>
    UsesBothChi = 16,

    /// <summary>It may begin from a gradient as well as from a point.</summary>
    StartsWarm = 32,

    /// <summary>It runs on clusters in real time.</summary>
    RunsLive = 64,

    /// <summary>Each of several graphs that take turns has to be connected.</summary>
    NeedsConnected = 128,

    /// <summary>In rounds, it sends only what its neighbours do not know yet, which bears compression.</summary>
    SendsDifferences = 256,

    /// <summary>It takes regularisers and domains. Its first row is its estimate, and gets a proximal step after each gradient event, or at the end of each round.</summary>
    Proximal = 512,

    /// <summary>Nodes exchange their models and keep no sum, so clipped differences bound what a liar can do.</summary>
    Clips = 1024,

    /// <summary>It changes the problem as it runs, so no error is measured against the optimum of the given one.</summary>
    ChangesProblem = 16384,
}
