using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Corrections;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Features.Constraints;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Families.InCluster;

/// <summary>Counts what a process will hold at its peak: its tables, and the vectors of the model, each with all its copies.</summary>
/// <param name="experiment">The experiment.</param>
/// <param name="layout">The process's place among replicas; null for other processes.</param>
/// <param name="isInvited">Whether the process is a site, which keeps its parsed table while it sets up.</param>
internal sealed class MemoryNeeds(Experiment experiment, NodeAssignment? layout, bool isInvited)
{
    /// <summary>What a row has beside its cells: its line, its target, and its place among the rows of a node.</summary>
    private const int RowBytes = 48;

    /// <summary>Up to this width, most linear losses hold their rows a second time, by features.</summary>
    private const int NarrowWidth = 64;

    /// <summary>The rows of DADAO, which has the most.</summary>
    private const int MostRows = 6;

    /// <summary>A node's point, gradient and spare vector, and the copies of its estimate for a checkpoint and for a measurement.</summary>
    private const int WorkVectors = 5;

    /// <summary>Of these, the host keeps only the two copies for a node whose rows are on a device.</summary>
    private const int CopiedVectors = 2;

    /// <summary>The vectors of a measurement, and the buffers in which messages of other processes arrive.</summary>
    private const int CommonVectors = 16;

    /// <summary>The rows of a client's local round with Adam, and its update at both ends.</summary>
    private const int ClientVectors = 10;

    /// <summary>A server's state has three vectors. Its leader holds the state, two versions on their way, a replica and a checkpoint.</summary>
    private const int ServerVectors = 5 * 3;

    /// <summary>An optimizer and SCAFFOLD add up to four vectors to that state, and messages to replicas and reports double its copies.</summary>
    private const int MostStateVectors = 7,
        MostStateCopies = 10;

    /// <summary>A client's model on its way from the server, its update on the way back, and a copy of each that is sent again or held back.</summary>
    private const int MessageVectors = 4;

    /// <summary>The references and the work space of a client's compressed models and updates, at one end.</summary>
    private const int CodedVectors = 6;

    /// <summary>While a <c>model.json</c> is read, its text in two encodings and its tree take so many times the file's size.</summary>
    private const int ParsedModelCopies = 8;

    private readonly Dictionary<string, TableSize> _tables = [];

    /// <summary>The nodes that a pool has dealt to the process; null outside one.</summary>
    public IReadOnlyList<int>? Assignment { get; init; }

    /// <summary>The need of some nodes on a graph, whose method has so many rows of so many numbers, on the host or on devices.</summary>
    public static MemoryNeed OfNodes(Graph graph, IReadOnlyList<int> own, int rows, long dimension, bool isOnDevice = false)
    {
        long links = own.Sum(node => (long)graph.NeighboursOf(node).Length);
        // The checkpoints of several nodes hold their shares, which are read through one more buffer.
        long ofShares = own.Count > 1 && rows == MostRows ? own.Count + 1 : 0;
        if (isOnDevice)
        {
            // Half of the common vectors are needed only for the means with which a change of members restarts the method.
            long sure = own.Count * CopiedVectors + ofShares + links + CommonVectors / 2;
            return new(sure * dimension * sizeof(double), CommonVectors / 2 * dimension * sizeof(double));
        }
        // A link holds the own message and the peer's. A coded one holds its reference, and its node holds w.
        long ofLinks = 2 * links;
        // All rows are copied for an export.
        long ofExport = own.Count * rows;
        return OfVectors(own.Count * (rows + WorkVectors) + ofShares + ofLinks + ofExport, dimension);
    }

    /// <summary>The need of so many clients. Any process may become the server of <paramref name="all"/>.</summary>
    public static MemoryNeed OfClients(Experiment experiment, int clients, long dimension, long all)
    {
        int coded = experiment.Exchange.Coder is null ? 0 : CodedVectors;
        long ofClients = (long)clients * (ClientVectors + WorkVectors);
        long ofMessages =
            all * (MessageVectors * (experiment.Profile.Local?.Correction is Scaffold ? 2 : 1) + coded) + (long)clients * coded;
        long ofState = MostStateCopies * (MostStateVectors + (experiment.Profile.Aggregator is null ? 0 : all));
        bool hasTerm = Terms.KeyOf(experiment) is not null;
        int? atWork = experiment.Profile.Concurrency;
        long places = SampledClients.AreFew(atWork, all) ? atWork!.Value : all;
        long ofTable = experiment.Profile.KeepsLatestModels ? (places + 1) * LatestModels.VectorsEach(hasTerm) : 0;
        long sure = OfVectors(ofClients + ServerVectors + ofTable, dimension).Bytes;
        return new(sure, (ofMessages + ofState - ServerVectors) * dimension * sizeof(double));
    }

    /// <summary>The need of these files and all earlier ones. The columns stand in for the model, whose size is not known yet.</summary>
    public MemoryNeed BeforeReading(IReadOnlyList<string> files)
    {
        foreach (string file in files.Except(_tables.Keys).ToList())
            _tables[file] = TableSize.Of(file);
        IEnumerable<TableSize> tables = _tables.Values;
        // While a file is read, its cells move from blocks into one array.
        long copies = Math.Max(tables.Sum(OfObjective), tables.Max(table => table.Bytes));
        long bytes = tables.Sum(OfTable) * (isInvited ? 2 : 1) + copies;
        // Indicators of categories may double a table. A formula makes a matrix beside it.
        long ofIndicators = tables.Where(table => table.MayBeCopied).Sum(table => OfTable(table) + OfObjective(table));
        long ofFormula = experiment.Problem.Formula is null ? 0 : tables.Sum(OfTable);
        MemoryNeed ofModel = OfColumns(tables.Max(table => table.Width));
        return new(bytes, ofIndicators + ofFormula + OfStart() + ofModel.Bytes + ofModel.Possible) { HasTables = true };
    }

    private static MemoryNeed OfVectors(long vectors, long dimension) => new((vectors + CommonVectors) * dimension * sizeof(double));

    private static long OfTable(TableSize table) => table.Bytes + table.Rows * RowBytes;

    /// <summary>An objective copies dense rows into native memory, padded to whole registers.</summary>
    private long OfObjective(TableSize table)
    {
        if (table.IsSparse || !experiment.Profile.CopiesRows)
            return 0;
        bool isHeldTwice = table.Width <= NarrowWidth && experiment.Problem.Loss != "least-squares";
        long numbers = Padding.Of((int)table.Width) + 1 + (isHeldTwice ? table.Width : 0);
        return table.Rows == 0 ? 2 * table.Bytes : table.Rows * numbers * sizeof(double);
    }

    /// <summary>The need for reading the model that the run starts from.</summary>
    private long OfStart() =>
        experiment.Start.IsModel ? ParsedModelCopies * TableSize.LengthOf(experiment.Locate(experiment.Start.From)) : 0;

    private MemoryNeed OfColumns(long columns)
    {
        int all = NodeCount.Of(experiment) ?? 1;
        IReadOnlyList<int> own = isInvited ? [0] : Assignment ?? layout?.Share(all) ?? [.. Enumerable.Range(0, all)];
        long dimension = columns * (experiment.Problem.Classes ?? 1);
        return NodeCount.GraphOf(experiment) is { } graph
            ? OfNodes(graph, own, MostRows, dimension)
            : OfClients(experiment, own.Count, dimension, all);
    }
}
