using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Gossip.Core;
using Gossip.Core.Kernels;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;
using Gossip.Experiments;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Methods.Fits;
using Gossip.Methods.Online;
using Gossip.Objectives;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Likelihoods;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Problems;
using Gossip.Runs.Building;
using Gossip.Runs.Inputs;
using Gossip.Topology;

namespace Gossip.Runs.Families.Fits;

/// <summary>The builder of all fits. One process builds all nodes; a process of a cluster builds its own.</summary>
internal sealed class FitParts : IFitNodes
{
    private readonly Likelihood[] _nodes;
    private readonly IReadOnlyList<NodeShare<FirstTable>> _described;
    private readonly Table[] _inFiles;
    private readonly Table[] _sampled;
    private readonly KeptParts _kept;
    private readonly Lazy<string> _dataHash;

    private FitParts(Experiment experiment, GraphFile graph, IReadOnlyList<int>? ofProcess, PreparedTables tables)
    {
        IReadOnlyList<int> own = ofProcess ?? [.. Enumerable.Range(0, graph.Graph.Nodes)];
        _kept = experiment.Kept;
        _inFiles = [.. tables.Nodes.Append(tables.Test).OfType<Table>().Where(table => table.InFile is not null)];
        (Graph, Own, Loss) = (graph.Graph, own, experiment.Problem.OfRows!);
        bool hasAll = tables.Merge.HasAllRows;
        RowsByNode = tables.Merge.Told?.RowsByNode ?? tables.Nodes.Index().ToDictionary(node => node.Index, node => (long)node.Item.Rows);
        Owners = [.. hasAll ? tables.Nodes.Select(table => table.Owner) : []];
        IsSplit = hasAll && tables.Nodes is [{ Owner: null } first, var second, ..] && first.Source == second.Source;
        HasSites = Graph.Nodes > 1 && !IsSplit && experiment.Problem.ClientColumn is null;
        Strata = Loss is CoxLoss ? StrataOf(experiment.Problem) : null;
        // A site does not know which columns the others use.
        long[]? entries = hasAll ? SparseDesign.EntriesByColumn(tables.Nodes) : null;
        Columns = new(experiment, tables.Features, entries);
        int outputs = Loss.Labels is Labels.Classes or Labels.Vectors ? tables.Classes : 1;
        ModelShape shape = new(Columns.Kept.Length, outputs, Loss is CoxLoss ? 0 : tables.Features.Classes.Count)
        {
            HasIntercept = tables.Features.HasBias,
            HasHistogram = Loss is LogisticLoss,
            HasClusters = experiment.Method is NewtonOptions { Cluster: not null },
        };
        if (CheckWidth(experiment, shape.Dimension) is { } tooWide)
            throw tooWide;
        Problem = new(GlmFamily.Of(Loss)!, shape, tables.Features.HasBias, FitPenalty.Of(experiment, Graph, Columns, outputs));
        bool isLbfgs = experiment.Method is LbfgsOptions;
        Problem = Problem with
        {
            // Other tables have the Hessian's diagonal for their scaling.
            Whitens = Whitenings.IsAsked(experiment) && tables.Nodes[0].Sparse is null && shape.Width <= FullWhitening.MostColumns,
            IsWide = Whitenings.IsAsked(experiment) && tables.Nodes[0].Sparse is null && shape is { Outputs: 1, Width: > 256 },
            FarColumns = isLbfgs
                ? FitCentres.FarColumns(Problem, Columns, tables, entries, experiment.Purpose != Config.Purposes.Paper)
                : [],
        };
        Centres = experiment.Problem.Standardise && tables.Features.HasBias ? null : FitCentres.Of(Problem, Columns, tables);
        Start = ModelStart.Of(experiment, Loss) is { } model ? Columns.ParametersOf(model, outputs, k => Centres?[k] ?? 0) : null;
        // The oldest checkpoints know the rows as they were before the centring.
        PreparedTables? uncentred = Centres is not null && own.Count == Graph.Nodes ? tables : null;
        _dataHash = new(() => HashOf(uncentred is null ? _nodes! : NodesOn(null, uncentred)));
        tables = Centres?.Centred(tables) ?? tables;
        ILinearDevices? devices = DeviceChoice.OfLinear(experiment, ofProcess);
        _nodes = NodesOn(devices, tables);
        bool isOnCpu = devices is null or { IsCpu: true };
        // The model of a site's own rows must not reach the others, and a device or a file has no rows to draw from.
        _sampled = hasAll && isOnCpu && _inFiles is [] ? [.. Own.Select(node => tables.Nodes[node])] : [];
        MostThreads = isOnCpu ? Environment.ProcessorCount : 1;
        Threads = isOnCpu ? ThreadsFor(experiment, tables) : 1;
        (_described, OwnFirstTable) = (tables.Described, tables.OwnFirstTable);
        Notes = [.. experiment.Choices, .. graph.Notes, .. tables.Notes, .. devices?.Notes ?? [], .. NotesOfSteps(experiment)];
    }

    public Graph Graph { get; }

    public int? MostThreads { get; }

    public IReadOnlyList<int> Own { get; }

    public RowsLoss Loss { get; }

    public FitColumns Columns { get; }

    public FitProblem Problem { get; }

    public ModelShape Shape => Problem.Shape;

    /// <summary>The parameters of the model in <c>start.from</c>; null for none.</summary>
    public double[]? Start { get; }

    /// <summary>What was subtracted from the prepared features; null for nothing.</summary>
    public FitCentres? Centres { get; }

    /// <summary>A hash of the own rows.</summary>
    public string DataHash => _dataHash.Value;

    public IReadOnlyDictionary<int, long> RowsByNode { get; }

    public IReadOnlyList<string?> Owners { get; }

    /// <summary>Whether the nodes are parts of one file that no column names.</summary>
    public bool IsSplit { get; }

    /// <summary>Whether the rows come from several files, one for each node.</summary>
    public bool HasSites { get; }

    /// <inheritdoc cref="FitFacts.Strata"/>
    public IReadOnlyList<string>? Strata { get; }

    /// <inheritdoc cref="PreparedTables.OwnFirstTable"/>
    public FirstTable? OwnFirstTable { get; }

    public int Threads { get; }

    public IReadOnlyList<string> Notes { get; }

    /// <summary>Reads the data, and builds the nodes.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="options">Who is told what takes long, and who the other processes are.</param>
    /// <param name="ownOf">The nodes of a process, given how many there are; null builds all.</param>
    public static FitParts Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? ownOf)
    {
        (GraphFile graph, int nodes, IReadOnlyList<int>? own) = FitGraph.Of(experiment, options, ownOf);
        options.Begin("reading the data");
        ProblemOptions problem = Problems.Options(experiment, nodes, options.Sites) with
        {
            Guards = options.Guards,
            Kept = experiment.Kept,
            Unfitted = Unfitted(experiment.Problem),
        };
        // Without an intercept, centred columns would make another model. Only a penalty needs their scale.
        if (!experiment.Problem.Bias && IsUnpenalised(experiment))
            problem = problem with { Standardise = false };
        if (SiteProblem.OwnFiles(problem) is not { } mine)
        {
            // The centres of other columns would need all rows.
            bool needsRows = experiment.Problem is { Bias: true, Standardise: false };
            problem = problem with { Needs = needsRows ? RowNeeds.Rows : RowNeeds.None, Held = own };
            // Where no node can be lost, only the total counts, and rows in their order are the fastest to read.
            if (own is null && experiment is { Problem.Split: null, Purpose: not Config.Purposes.Paper })
                problem = problem with { Split = Split.Ranges };
            return new(experiment, graph, own?.Order().ToArray(), problem.ReadTables(options.Reading));
        }
        problem = problem with { Standardise = problem.Standardise || StandardisesTerms(experiment) };
        return new(experiment, graph, own, SiteProblem.Tables(problem, mine, options.Reading));
    }

    /// <summary>Whether sites standardise the terms of a formula to centre them, since the sums of the columns do not give their means.</summary>
    public static bool StandardisesTerms(Experiment experiment) =>
        experiment is { Method: FitOptions, Problem: { Formula: not null } and ({ Bias: true } or { OfRows: CoxLoss }) }
        && IsUnpenalised(experiment);

    /// <summary>Whether sums of products of two features leave a site: a Hessian, or the preconditioner of several outputs.</summary>
    public static bool SendsProducts(Experiment experiment) =>
        experiment is { Method: NewtonOptions } or { Method: FitOptions, Problem.OfRows.Labels: Labels.Classes or Labels.Vectors };

    /// <summary>The refusal of a site's table that alone gives the fit too many coefficients; else null.</summary>
    public static InputException? CheckWidth(Experiment experiment, SiteColumns columns, SiteRows rows)
    {
        ProblemSettings problem = experiment.Problem;
        int ofColumns = columns.Shape is { } sparse && !problem.Standardise ? sparse.Width : rows.Columns.Values.Sum(FeaturesOf);
        int width = ofColumns + (problem.Bias ? 1 : 0) - Unfitted(problem).Length;
        int outputs = problem.OfRows?.Labels switch
        {
            Labels.Classes => problem.Classes ?? rows.Labels.Count,
            Labels.Vectors => Math.Max(1, columns.Targets.Count),
            _ => 1,
        };
        return CheckWidth(experiment, (long)width * outputs);

        int FeaturesOf(ColumnSums sums) =>
            sums.Texts is { } texts ? Math.Max(0, texts.Count - (problem.Reference is null ? 0 : 1))
            : sums.Squares > 0 || !problem.Standardise ? 1
            : 0;
    }

    /// <summary>The first table of the rows of all sites but some.</summary>
    public FirstTable FirstTableWithout(IReadOnlyList<string> sites) =>
        FirstTable.Together(_described.Where(site => !sites.Contains(site.Site)).Select(site => site.Value));

    /// <summary>The parameters of the prepared features, given those that the method fits.</summary>
    public double[] Uncentred(double[] x) => Centres?.Uncentred(x) ?? x;

    /// <summary>The fit of a sample of the own rows; null where none pays.</summary>
    public Pilot? Pilot() => FitSample.PilotOf(Problem with { Guess = Start }, Columns, _sampled, RowsByNode.Values.Sum());

    public IEnumerable<double[]> Answers(SumRequest request, int threads)
    {
        RowTotals?[] rooms = new RowTotals?[Math.Min(threads, _nodes.Length)];
        foreach (Likelihood[] some in _nodes.Chunk(rooms.Length))
        {
            if (some is [var only])
                rooms[0] = only.Answer(request, rooms[0]);
            else
                Parallel.For(0, some.Length, k => rooms[k] = some[k].Answer(request, rooms[k]));
            for (int k = 0; k < some.Length; k++)
                yield return rooms[k]!.Numbers;
        }
    }

    /// <summary>Frees the rows that the nodes hold on devices, or have from a file, unless a pool keeps them.</summary>
    public void FreeRows() => _kept.FreeOthers([.. _nodes.SelectMany(node => node.Copies), .. _inFiles]);

    /// <summary>The total of some answers. They are added in their order, so the number of threads changes no bit.</summary>
    public static double[] Total(IEnumerable<double[]> answers)
    {
        double[]? total = null;
        foreach (double[] answer in answers)
            FitVectors.Add(1, answer, total ??= new double[answer.Length]);
        return total!;
    }

    private static string[] Unfitted(ProblemSettings problem) =>
        [.. ((string?[])[problem.Offset, problem.RowWeights, problem.Time]).OfType<string>()];

    private static bool IsUnpenalised(Experiment experiment) =>
        experiment.Problem is { HasL2: false, Regulariser: null, Domain: null or AllSpace };

    private int ThreadsFor(Experiment experiment, PreparedTables tables)
    {
        long numbers = tables.Nodes.Sum(node => node.Sparse?.Count ?? (long)node.Rows * node.Width);
        return Math.Min(Own.Count, experiment.Runtime.Threads ?? Cores.Count(numbers));
    }

    private string[] StrataOf(ProblemSettings problem)
    {
        IEnumerable<string?> strata = [HasSites ? ModelFormula.Site : problem.ClientColumn, .. problem.ParsedFormula?.Strata ?? []];
        return [.. strata.OfType<string>().Distinct()];
    }

    private IEnumerable<string> NotesOfSteps(Experiment experiment)
    {
        if (experiment.Method is not LbfgsOptions)
            yield break;
        if (Whitenings.NoteOfNoEffect(experiment) is { } note)
            yield return note;
        else if (Whitenings.IsAsked(experiment) && !Problem.Whitens && !experiment.Source.IsDefault("problem.whiten"))
            yield return "problem.whiten has no effect on this sparse or wide table, whose columns lbfgs scales in any case";
    }

    private Likelihood[] NodesOn(ILinearDevices? holders, PreparedTables tables)
    {
        bool hasAll = tables.Merge.HasAllRows;
        FitRows[] rows = [.. Own.Select((node, k) => RowsOf(tables.Nodes[hasAll ? node : k], node))];
        // Test rows that every process has count at node 0.
        FitRows? test = tables.Test is { } table && (!hasAll || Own[0] == 0) ? RowsOf(table, Own[0], isTest: true) : null;
        return [.. rows.Select((training, k) => new Likelihood(Problem.Family, Shape, training, k == 0 ? test : null))];

        FitRows RowsOf(Table all, int node, bool isTest = false)
        {
            FitRows kept = Columns.RowsOf(all);
            LinearData data = new(all, Loss, Shape.Outputs)
            {
                Columns = Columns.Kept,
                Offsets = kept.Offsets,
                Weights = kept.Weights,
            };
            IRowsOnDevice? copy = holders?.Hold(data, node);
            // Rows that were held out at the own nodes change with these.
            if (copy is IFreesRows && (hasAll || !isTest))
                copy = _kept.Of(isTest ? "test rows" : "rows on the device", node, () => copy, held => [(IFreesRows)held]);
            return kept with { Device = copy };
        }
    }

    /// <summary>Every row moves the gradient at a point other than 0.</summary>
    private string HashOf(Likelihood[] nodes)
    {
        int d = Problem.Shape.Dimension;
        SumRequest request = new([.. Enumerable.Repeat(1.0 / d, d)], Wanted.Gradient);
        double[] total = Total(nodes.Select(node => node.Answer(request).Numbers));
        return Convert.ToHexStringLower(SHA256.HashData(MemoryMarshal.AsBytes(total.AsSpan())));
    }

    private static InputException? CheckWidth(Experiment experiment, long coefficients) =>
        experiment.Method is NewtonOptions && coefficients > FitOptions.MostForNewton
            ? experiment.Refusal(
                "method.name",
                $"lbfgs: newton sends Hessians, and takes at most {FitOptions.MostForNewton} coefficients, not {coefficients}"
            )
            : null;
}

/// <summary>The graph of a fit, the number of its nodes, and those that a process builds; null for all.</summary>
internal sealed record FitGraph(GraphFile File, int Nodes, IReadOnlyList<int>? Own)
{
    public static FitGraph Of(Experiment experiment, SetupOptions options, Func<int, IReadOnlyList<int>>? ownOf)
    {
        Support.SupportTable.RequireAnywhere(experiment);
        options.Begin("building the graph");
        GraphFile graph = Networks.Graphs(experiment)[0];
        return new(graph, graph.Graph.Nodes, ownOf?.Invoke(graph.Graph.Nodes));
    }
}
