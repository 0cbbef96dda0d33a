using Gossip.Data.Tables;
using Gossip.Objectives.Losses;
using Gossip.Runs.Resolving;

namespace Gossip.Experiments.Inspection;

/// <summary>
/// The number of nodes into which a first experiment cuts its table for a pool. Many small nodes can be dealt out evenly among any
/// machines. But each node has vectors and messages of its own, and on few rows its loss is steeper, which shortens all steps.
/// </summary>
/// <param name="Nodes">The number of nodes.</param>
/// <param name="Reason">Why there are no more, as words that follow "since".</param>
internal sealed record FirstPool(int Nodes, string Reason)
{
    /// <summary>The word for a pool, in the place of a network.</summary>
    public const string Network = "pool";

    /// <summary>The fewest nodes, and the step between the numbers that are tried.</summary>
    public const int FewestNodes = 8;

    private const int MostNodes = 64;

    /// <summary>The most work, over that of the fewest nodes. An even deal among a few machines gains about as much.</summary>
    private const double MostWork = 1.2;

    /// <summary>What a node's vectors and messages cost in a pass, in dense rows: where nodes only add up, and where they train.</summary>
    private const double RowsOfSums = 40,
        RowsOfTraining = 60;

    /// <summary>The passes grow by this power of the square root of a node's steepest curvature, as measured with DADAO.</summary>
    private const double PowerOfPasses = 1.5;

    /// <summary>A node that trains holds up to so many models, with its messages and snapshots.</summary>
    private const double ModelsOfNode = 60;

    /// <summary>All nodes together may hold so many numbers, or as many as the table has.</summary>
    private const double SpareNumbers = 1 << 27;

    /// <summary>The pool of a table.</summary>
    /// <param name="facts">The rows.</param>
    /// <param name="experiment">The experiment without the nodes.</param>
    /// <param name="isFit">Whether the nodes only add up their gradients, as for <c>newton</c> and <c>lbfgs</c>.</param>
    public static FirstPool Of(TableFacts facts, Experiment experiment, bool isFit)
    {
        double rows = facts.Rows * (1 - (experiment.Problem.TestShare ?? 0));
        double width = facts.Width;
        bool isSparse = SparseRows.Suit(facts.Rows, (int)Math.Min(int.MaxValue, facts.Width), facts.Entries);
        double numbers = rows * (isSparse ? (double)facts.Entries / facts.Rows : width);
        double model = facts.CoefficientsOf(experiment.Problem.Loss);
        bool whitensFully = !isSparse && width <= FullWhitening.MostColumns;
        double rowsOfNode = isFit ? RowsOfSums : RowsOfTraining + (whitensFully ? width : 0);
        for (int nodes = FewestNodes; nodes < MostNodes; nodes += FewestNodes)
        {
            int more = nodes + FewestNodes;
            if (WorkOf(more) > MostWork * WorkOf(FewestNodes))
                return new(nodes, "more would cost more work and messages than an even deal gains");
            if (!isFit && more * ModelsOfNode * model > Math.Max(SpareNumbers, numbers))
                return new(nodes, "more would need more memory than the table");
        }
        return new(MostNodes, "so many can be dealt out evenly among most machines");

        double WorkOf(int nodes) => PassesOf(nodes) * (numbers + nodes * rowsOfNode * width);

        // The largest eigenvalue of n whitened rows with d columns is (1 + √(d/n))² (Marchenko and Pastur, 1967).
        double PassesOf(int nodes) => isFit ? 1 : Math.Pow(1 + Math.Sqrt(width * nodes / rows), PowerOfPasses);
    }

    /// <summary>The pool of a folder with a file for each node.</summary>
    public static FirstPool OfFiles(int files) => new(files, "each file is one; a single table would be cut into equal nodes");

    /// <summary>The command of each machine.</summary>
    public static string Command(string path) => $"gossip node {path} --nodes any --secret-file /shared/secret.txt --out /shared/result";

    /// <summary>What the user should know of it.</summary>
    public string Note => $"the pool has {Nodes} nodes, for up to {Nodes} machines or GPUs, since {Reason}";
}
