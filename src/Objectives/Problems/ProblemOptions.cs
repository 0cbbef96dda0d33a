using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Data.Preparation;
using Gossip.Data.Tables;
using Gossip.Objectives.Contracts;
using Gossip.Objectives.Losses;
using Gossip.Objectives.Models;
using Gossip.Objectives.Problems;

namespace Gossip.Objectives;

/// <summary>Everything that makes a <see cref="Problem"/> out of data files.</summary>
public sealed record ProblemOptions
{
    /// <summary>The losses by name.</summary>
    public static IReadOnlyList<string> Losses => [.. Catalogue.Of<RowsLoss>().Select(choice => choice.Name), "quadratic", Network];

    /// <summary>The loss that <see cref="Model"/> makes.</summary>
    public const string Network = "torch";

    /// <summary>A file that is split over the nodes, or a folder or a file name with wildcards: one file a node.</summary>
    public required string Data { get; init; }

    /// <summary>What a relative <see cref="Data"/> is relative to.</summary>
    public string Folder { get; init; } = "";

    /// <summary>One of <see cref="Losses"/>; null takes it from <c>problem.json</c>.</summary>
    public string? Loss { get; init; }

    /// <summary>The same with its keys, where it is one of rows; null takes the usual ones.</summary>
    public RowsLoss? OfRows { get; init; }

    /// <summary>How the columns of the files are understood.</summary>
    public ColumnOptions Table { get; init; } = new();

    /// <summary>The target column, or several; null: a column called y, label or target, or else the last.</summary>
    public ColumnNames? Target { get => Table.Target; init => Table = Table with { Target = value }; }

    /// <summary>The column of a single file that says which node a row belongs to; null where it has none.</summary>
    public string? ClientColumn { get => Table.ClientColumn; init => Table = Table with { ClientColumn = value }; }

    /// <summary>Classes of softmax and networks; null: as many as the labels say.</summary>
    public int? Classes { get; init; }

    /// <summary>What makes the objectives where the loss is <see cref="Network"/>, for so many features and classes.</summary>
    public Func<int, int, IModel>? Model { get; init; }

    /// <summary>What the targets of <see cref="Model"/> are; with <see cref="Labels.Vectors"/>, its second number is how many a row has.</summary>
    public Labels OfModel { get; init; } = Labels.Classes;

    /// <summary>A file with rows that no node learns from; null where there is none.</summary>
    public string? Test { get; init; }

    /// <summary>The share of each table's rows that no node learns from, drawn by the seed; null takes none.</summary>
    public double? TestShare { get; init; }

    /// <summary>The number of nodes; null where the data fix it.</summary>
    public int? Nodes { get; init; }

    /// <summary>What the nodes are called, in their order; rows of clients with these names belong to them. Null where they have no names.</summary>
    public IReadOnlyList<string>? NodeNames { get; init; }

    /// <summary>How a single file is split over the nodes.</summary>
    public Split Split { get; init; } = Split.Iid;

    /// <summary>The root seed, for split and minibatches.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>The weight of (l2/2)|x|²; null is 0, or μ of a <c>problem.json</c> whose task is logistic.</summary>
    public double? L2 { get; init; }

    /// <summary>What features are divided by, before anything else.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>Whether features get mean 0 and deviation 1 over all rows of all nodes.</summary>
    public bool Standardise { get; init; }

    /// <summary>Instead of that, and of a scale: moments that the user knows; null for none.</summary>
    public GivenMoments? Given { get; init; }

    /// <summary>Whether a feature that is always 1 is appended (after standardising; its parameter has the l2 term too).</summary>
    public bool Bias { get; init; }

    /// <summary>How many gates add features, drawn by the seed; null for none.</summary>
    public int? Gates { get; init; }

    /// <summary>A table with the direction of a gate in each row, to be taken instead of drawn ones; null for none.</summary>
    public string? GateDirections { get; init; }

    /// <summary>The weights of the nodes' objectives on a graph, summing to 1; null: all equal, or by <see cref="CountsRows"/>.</summary>
    public IReadOnlyList<double>? Weights { get; init; }

    /// <summary>Whether nodes of a graph are weighted by their number of rows, so that all rows count the same.</summary>
    public bool CountsRows { get; init; }

    /// <summary>Nodes whose labels are turned: c into C − 1 − c, and signs and numbers into their negatives. Null for none.</summary>
    public IReadOnlyList<int>? Flipped { get; init; }

    /// <summary>Rows of a stochastic gradient; null: all rows.</summary>
    public int? Batch { get; init; }

    /// <summary>What moves the inputs of rows; null for nothing.</summary>
    public Perturbation? Perturbation { get; init; }

    /// <summary>Overrides μ.</summary>
    public double? Mu { get; init; }

    /// <summary>Overrides L.</summary>
    public double? L { get; init; }

    /// <summary>The other processes, from which a process gathers what its own files cannot tell; null where there are none to ask.</summary>
    internal ISites? Sites { get; init; }

    /// <summary>What the site lets leave; null where there is no site.</summary>
    internal SiteGuards? Guards { get; init; }

    /// <summary>The columns that a fit reads as features, but takes as its offset, weights or times.</summary>
    internal IReadOnlyList<string> Unfitted { get; init; } = [];

    /// <summary>The devices that take the gradients of a linear loss; null for the CPU.</summary>
    internal Likelihoods.ILinearDevices? Devices { get; init; }

    /// <summary>What the method needs to know of other nodes' rows.</summary>
    internal RowNeeds Needs { get; init; } = RowNeeds.Rows | RowNeeds.L;

    /// <summary>The nodes whose rows this process will use; null for all.</summary>
    internal IReadOnlyList<int>? Held { get; init; }

    /// <summary>What a member of a pool has kept from its earlier nodes.</summary>
    internal KeptParts Kept { get; init; } = KeptParts.None;

    /// <summary>Whether nothing that is counted in the rows may go to other processes.</summary>
    internal bool IsPrivate { get; init; }

    /// <summary>Whether the method has its step size, so that other processes need not be asked for μ and L.</summary>
    internal bool HasStepSize { get; init; }

    /// <summary>Chooses l2 for prepared tables, given the weight of their rows; null takes <see cref="L2"/>.</summary>
    internal Func<ProblemOptions, PreparedTables, double, double>? ChooseL2 { get; init; }

    /// <summary>Whether l2 leaves the intercepts out, and numeric targets are centred for the training.</summary>
    internal bool FreeIntercept { get; init; }

    /// <summary>Whether a regression starts from the best model that has only an intercept.</summary>
    internal bool StartsAtMean { get; init; }

    /// <summary>Whether the intercept needs the <see cref="TargetSums"/> of all nodes. A private run must do without them, and a fit finds its intercept at once.</summary>
    internal bool SumsTargets =>
        (ChooseL2 is not null && Targets == Labels.Counts)
        || (!IsPrivate && !Table.IsOfFit && (StartsAtMean || (FreeIntercept && (LossOfRow is { FollowsShifts: true } || ShrinksClasses))));

    private bool ShrinksClasses => HasLabels && (L2 > 0 || ChooseL2 is not null);

    /// <summary>The loss of a row; null for a network.</summary>
    internal RowsLoss? LossOfRow => LossOfRows(Loss!);

    /// <summary>What the targets are.</summary>
    internal Labels Targets => LossOfRow?.Labels ?? OfModel;

    /// <summary>Whether a loss is named whose targets are classes.</summary>
    internal bool HasLabels => Loss is not (null or "quadratic") && Targets is Labels.Classes or Labels.Signs;

    private bool IsWeighted => CountsRows || Weights is not null;

    /// <summary>The number of nodes that the data fix: files of a folder, rows of a quadratic's file; else null.</summary>
    public int? NodesInData() => NodesInData(null);

    /// <summary>The number of nodes that the data fix, with somebody who watches the reading.</summary>
    internal int? NodesInData(ReadOptions? reading)
    {
        DataSource source = Find();
        if (Loss == "quadratic") return source.Files.Sum(file => DataFile.ReadRaw(file, Table).Rows);
        if (ClientColumn is not null) return TableSet.Read(source, null, Table, reading).Tables.Count;
        return source.PerNode ? source.Files.Count : null;
    }

    /// <summary>Reads the data, which <paramref name="reading"/> watches, and makes the problem; mistakes in either are <see cref="InputException"/>s.</summary>
    public Problem Build(ReadOptions? reading = null)
    {
        CheckNumbers();
        DataSource source = Find();
        // Processes that read only their own files agree on L, so those with all files must know it too.
        if (source.PerNode && !Needs.HasFlag(RowNeeds.L)) return (this with { Needs = Needs | RowNeeds.L }).Build(reading);
        ProblemFacts? facts = source.PerNode ? ProblemFacts.TryRead(source.Folder) : null;
        string loss = Loss ?? ProblemLoss(facts);
        if (!Losses.Contains(loss))
            throw InputException.At("loss", $"'{loss}'", string.Join(", ", Losses) + Nearest.Hint(loss, Losses));

        var notes = new List<string>();
        PreparedTables? tables = loss == "quadratic" ? null : PreparedTables.Of(this, source, LossOfRows(loss), null, reading);
        double l2 = tables?.Features.ChosenL2 ?? L2Of(loss, facts);
        (IObjective[] objectives, TestSet? test, double[]? model) =
            tables is null ? (Quadratics(source, reading), null, null) : FromTables(tables, loss, l2, notes, null);
        ProblemFacts? fitting = Fitting(facts, loss, l2);
        if (facts != fitting)
            notes.Add($"mu and L of {ProblemFacts.FileName} are ignored: they belong to other settings");
        double mu = Mu ?? fitting?.Mu ?? AssumedMu(tables) ?? objectives.Min(f => f.Mu);
        Curvature? curvature = CurvatureOf(mu, tables, objectives);
        var problem = new Problem(objectives, mu, curvature?.L ?? fitting?.L, curvature: curvature)
        {
            Start = model is not null ? [.. objectives.Select(_ => model)] : StartOf(facts, loss, source, own: null, objectives),
            Notes = notes,
            Owners = ClientColumn is null ? null : tables?.Nodes.Select(table => table.Owner).ToArray(),
            TestSet = test,
            Features = FeaturesOf(tables, loss),
            OfRows = loss == "quadratic" ? null : LinearLoss(loss),
        };
        // equal but for rounding is right: all nodes may be the same parabola
        return problem.Mu <= problem.L * (1 + 1e-12)
            ? problem
            : double.IsNaN(problem.L) ? throw InputException.At(Path.Combine(Folder, Data), "features whose squares overflow", "smaller ones: set problem.scale")
            : throw InputException.At("problem", $"mu {problem.Mu} above L {problem.L}", "mu at most L");
    }

    /// <summary>The curvature of a whole problem; null where it is that of its objectives and their batches.</summary>
    private Curvature? CurvatureOf(double mu, PreparedTables? tables, IObjective[] objectives)
    {
        // a smoothness that is given stands for what batches show as well
        double? l = L ?? (SparesL(tables, objectives) ? double.PositiveInfinity : null);
        return tables?.PooledGram is { } gram
            ? new(mu, l ?? objectives.Max(f => f.L)) { InFile = (gram, [.. objectives.Cast<IRowHessians>()]) }
            : l is null ? null : new(mu, l.Value);
    }

    /// <summary>
    /// The problem as some of its nodes see it. Where each node has a file of its own and nothing else needs the files of all
    /// (μ and L are given, in <c>problem.json</c> or not asked for; classes are given where there are any; dense rows, not standardised),
    /// only those of <paramref name="own"/> are read, and no others need be there. A folder that lacks files must have each node's number in
    /// the name of its file.
    /// </summary>
    /// <param name="own">The nodes.</param>
    /// <param name="needsConstants">Whether μ and L of the whole problem are asked for; where they are not, they may be NaN.</param>
    /// <param name="reading">Who looks on while data are read.</param>
    internal Problem BuildFor(IReadOnlyList<int> own, bool needsConstants = true, ReadOptions? reading = null)
    {
        CheckNumbers();
        DataSource? ownFiles = SiteProblem.OwnFiles(this);
        if (Sites is { IsInvited: true }) return SiteProblem.Of(this, ownFiles!, needsConstants && !HasStepSize, reading);
        DataSource source = Find();
        // Replicas beside all files set up together, whatever their own files hold. Their checkpoints have μ and L even beside a step size.
        if (ownFiles is not null && source.Files.Count == Nodes) return SiteProblem.Of(this, ownFiles, needsConstants, reading);
        if (source.PerNode && Loss != "quadratic" && Nodes is { } n && source.Files.Count <= n)
        {
            DataSource mine = source.Files.Count == n ? source with { Files = [.. own.Select(node => source.Files[node])] } : ownFiles ?? source.Of(own);
            TableSums? told = source.Files.Count < n ? SumsFile.TryMerge(this, mine, own, reading) : null;
            if (Alone(mine, own, told, needsConstants, reading) is { } part) return part;
            if (ownFiles is not null && Loss is not null) return SiteProblem.Of(this, ownFiles, needsConstants && !HasStepSize, reading);
            if (source.Files.Count < n)
                throw InputException.At(Path.Combine(Folder, Data), $"{source.Files.Count} of {n} nodes' files", NeedsAll(mine));
        }
        return (this with { Held = own }).Build(reading).PartOf(own);
    }

    /// <summary>Writes what other nodes need to know of the rows that are here, a file for each node, beside the data; returns the files' names.</summary>
    public IReadOnlyList<string> WriteSums(ReadOptions? reading = null)
    {
        CheckNumbers();
        DataSource source = Find();
        if (!source.PerNode || Loss == "quadratic") throw InputException.At(Path.Combine(Folder, Data), "one file", "a file per node: only these have sums");
        return [.. source.Files.Select((file, k) => Nodes == source.Files.Count ? (file, k) : (file, k: DataSource.NodeOf(file)))
            .Select(node => SumsFile.Write(this, node.file, node.k, source.Folder, reading))];
    }

    /// <summary>The part of some nodes, from their files and those of sums. It is null where other processes must be asked.</summary>
    private Problem? Alone(DataSource mine, IReadOnlyList<int> own, TableSums? told, bool needsConstants, ReadOptions? reading)
    {
        ProblemFacts? facts = ProblemFacts.TryRead(mine.Folder);
        string loss = Loss ?? ProblemLoss(facts);
        double l2 = L2Of(loss, facts);
        ProblemFacts? fitting = Fitting(facts, loss, l2);
        double? mu = Mu ?? fitting?.Mu ?? (LossOfRows(loss) is { IsCurved: false } ? l2 : null), l = L ?? fitting?.L;
        bool knows = loss == Network || !needsConstants || (mu is not null && l is not null);
        if (!knows || (told is null && NeedsSums(loss)) || mine.Files.Any(DataFile.IsSparse)) return null;
        ProblemOptions withSums = this with { Table = Table with { All = told } };
        if (PreparedTables.Of(withSums, mine, LossOfRows(loss), own, reading) is not { } tables) return null;
        mu = Mu is null && mu is not null ? tables.Features.ChosenL2 ?? mu : mu;
        return Part(tables, loss, l2, own, objectives => StartOf(facts, loss, mine, own, objectives), Known);

        Curvature Known(IObjective[] objectives)
        {
            (double ownMu, double ownL) = loss == Network ? (objectives[0].Mu, objectives[0].L) : (double.NaN, double.NaN);
            return new(Mu ?? AssumedMu(tables) ?? mu ?? ownMu, l ?? ownL, Batch is null || L is not null ? null : AllObjectives);
        }

        static IReadOnlyList<IObjective> AllObjectives() => throw InputException.At(
            "problem.l", "nothing", "a number, or method.step-size: the default for minibatches requires the rows of all nodes");
    }

    /// <summary>The problem of some nodes' tables. Two functions of their objectives give its start and its constants.</summary>
    internal Problem Part(
        PreparedTables tables,
        string loss,
        double l2,
        IReadOnlyList<int> own,
        Func<IObjective[], double[][]?>? start,
        Func<IObjective[], Curvature> curvatureOf)
    {
        List<string> notes = [];
        (IObjective[] objectives, TestSet? test, double[]? model) = FromTables(tables, loss, tables.Features.ChosenL2 ?? l2, notes, own);
        Curvature curvature = curvatureOf(objectives);
        return new(objectives, curvature.Mu, curvature.L, curvature: curvature)
        {
            Start = model is null ? start?.Invoke(objectives) : [.. own.Select(_ => model)],
            Notes = notes,
            TestSet = test,
            Features = FeaturesOf(tables, loss),
            OfRows = LinearLoss(loss),
            RowsByNode = tables.Merge.Told?.RowsByNode,
        };
    }

    private bool NeedsSums(string loss) =>
        Standardise || IsWeighted || SumsTargets || ChooseL2 is not null || (HasClasses(loss) && Classes is null);

    private double L2Of(string loss, ProblemFacts? facts) => L2 ?? (loss == "logistic" && facts?.Task == "logistic" ? facts.Mu : null) ?? 0;

    /// <summary>
    /// The μ that methods take where free intercepts leave the loss without strong convexity; else null. Near the optimum, a class with the
    /// share p gives its intercept a curvature of up to p(1 − p), and DADAO is fastest with at most a quarter of that.
    /// </summary>
    internal double? AssumedMu(PreparedTables? tables)
    {
        if (tables is null || !FreeIntercept || LossOfRow is not { IsCurved: false }) return null;
        if ((tables.Features.ChosenL2 ?? L2) is not (> 0 and var l2)) return null;
        double p = TargetSums.RarestShare(tables.Targets);
        return IsPrivate ? l2 : Math.Min(l2, p * (1 - p) / 4);
    }

    /// <summary>Whether L is unused and costly. It is still computed for rows that are all 0 or overflow, since it refuses them.</summary>
    private bool SparesL(PreparedTables? tables, IObjective[] objectives)
    {
        if (Needs.HasFlag(RowNeeds.L) || tables is not { Nodes: [{ Sparse: null }, ..] })
            return false;
        if (tables.PooledGram is not null) return true;
        long numbers = tables.Nodes.Sum(table => (long)table.Rows * table.Width);
        return numbers >= EmbeddingFiles.LeastNumbers && objectives.All(f => f is IRowHessians rows && HasUsualSize(rows));

        static bool HasUsualSize(IRowHessians rows) => Enumerable.Range(0, rows.Rows).Sum(rows.SquareOf) is > 0 and < 1e150;
    }

    private RowsLoss? LinearLoss(string loss) => LossOfRows(loss) is var rows and not NonlinearLoss ? rows : null;

    private bool HasClasses(string? loss) => loss == "softmax" || loss == Network && OfModel == Labels.Classes;

    private const string OrSums = ", or their sums ('gossip data --sums')";

    private string NeedsAll(DataSource mine) =>
        IsWeighted ? $"all of them: clients.weights needs the rows of all nodes{OrSums}"
        : Standardise ? $"all of them: standardise needs the rows of all nodes{OrSums}"
        : ChooseL2 is not null ? $"all of them: the default of problem.l2 needs the rows of all nodes{OrSums}"
        : SumsTargets ? $"all of them: free-intercept needs the rows of all nodes{OrSums}"
        : HasClasses(Loss) && Classes is null ? $"problem.classes as well: nodes do not know each other's labels"
        : mine.Files.Any(DataFile.IsSparse) ? "all of them: sparse files do not define the number of features"
        : TableSet.Read(mine, null, Table, null).NeedsAll ? $"all of them: text columns and gaps need the rows of all nodes{OrSums}"
        : $"problem.mu and problem.l as well, or a {ProblemFacts.FileName}: nodes do not know each other's";

    internal DataSource Find() => Table.Given is { } rows ? DataSource.Given(rows, UserPath.Combine(Folder, Data), Nodes, FindFiles) : FindFiles();

    private DataSource FindFiles()
    {
        string? test = Test is null ? null : UserPath.Combine(Folder, Test);
        DataSource found = DataSource.Find(UserPath.Combine(Folder, Data), Table).Without(test);
        return NodeNames is { } names ? found.For(names) : found;
    }

    /// <summary>
    /// The nodes' rows, and those of a test set, as objectives are made of them. Quadratics have none. A site gets only its own rows.
    /// </summary>
    internal PreparedTables ReadTables(ReadOptions? reading = null)
    {
        CheckNumbers();
        if (SiteProblem.OwnFiles(this) is { } mine) return SiteProblem.Tables(this, mine, reading);
        DataSource source = Find();
        return PreparedTables.Of(this, source, LossOfRows(Loss ?? ProblemLoss(ProblemFacts.TryRead(source.Folder))), null, reading)!;
    }

    private FeatureMap? FeaturesOf(PreparedTables? tables, string loss) => tables is null || LossOfRows(loss) is NonlinearLoss ? null : tables.Features;

    private RowsLoss? LossOfRows(string loss) => loss == Network ? null : OfRows ?? RowsLoss.Named(loss);

    /// <summary>The nodes' objectives, that of the test set, and the point that a model starts from; of some nodes alone where <paramref name="own"/> says which.</summary>
    private (IObjective[] Objectives, TestSet? Test, double[]? Start) FromTables(
        PreparedTables data, string loss, double l2, List<string> notes, IReadOnlyList<int>? own)
    {
        RowsLoss? rows = LossOfRows(loss);
        IModel? model = loss != Network ? null
            : (Model ?? throw new ArgumentException("the loss of a network needs a model")).Invoke(data.Nodes[0].Width, data.Classes);
        model?.Meet(data.Nodes, areAlike: data.AreOfOneFile && ClientColumn is null && Split.Kind == SplitKind.Iid);
        notes.AddRange(data.Notes);
        IObjective[] objectives = [.. data.Nodes.Select((table, k) => Sampled(Weighted(KeptOf(table, Node(k)), Node(k), data), Node(k)))];
        notes.AddRange(model?.Notes ?? Devices?.Notes ?? []);
        // Test rows that every process has count at node 0. Those that were held out at the own nodes change with these.
        TestSet? test =
            data.Test is null ? null
            : own is null ? Kept.Of("test rows", node: 0, TestRows, held => held.Copies)
            : TestRows();
        return (objectives, test, model?.Start ?? (rows as NonlinearLoss)?.Start(data.Nodes[0].Width, Seed) ?? MeanModel(data, l2));

        int Node(int k) => own?[k] ?? k;

        TestSet TestRows() => TestOf(data.Test, rows, model, data.Classes, Node(0));

        IFiniteSum KeptOf(Table table, int node) => Kept.Of("objective", node, () => OfNode(table, node), DeviceObjective.CopiesOf);

        IFiniteSum OfNode(Table table, int node)
        {
            table = Flipped?.Contains(node) == true ? Flip(table, rows?.Labels ?? OfModel, data.Classes) : table;
            // A process with all tables has the losses of all nodes on its host. Only a network's own nodes move theirs to a device.
            bool staysOnHost = own is null && (rows is not null || Held?.Contains(node) == false);
            IFiniteSum host = staysOnHost ? Kept.Of($"loss of node {node}", node: null, OnHost) : OnHost();
            if (table.Shared is not null && Held?.Contains(node) == false) Kept.Lend((IFreesRows)host);
            return OnDevice(host, table, rows, data.Classes, node);

            IFiniteSum OnHost() => Objective(table, rows, model, data.Classes, l2, node);
        }
    }

    /// <summary>Apart from <see cref="FromTables"/>, so that the test set does not keep the nodes' tables in memory.</summary>
    private TestSet TestOf(Table held, RowsLoss? rows, IModel? model, int classes, int node) =>
        new(held, table => OnDevice(Objective(table, rows, model, classes, l2: 0, node: 0), table, rows, classes, node));

    private IFiniteSum OnDevice(IFiniteSum host, Table table, RowsLoss? rows, int classes, int node) =>
        DeviceObjective.Of(host, rows is null ? null : Devices?.Hold(new(table, rows, classes), node));

    private IFiniteSum Objective(Table table, RowsLoss? rows, IModel? model, int classes, double l2, int node)
    {
        IFiniteSum plain = rows?.Of(table, l2, classes) ?? model!.Objective(table, l2, node);
        return Perturbation?.Of(plain, table, table.Width - (Bias ? 1 : 0)) ?? plain;
    }

    /// <summary>The least-squares model of standardised rows that has only intercepts; null where the run starts at the origin.</summary>
    private double[]? MeanModel(PreparedTables data, double l2)
    {
        if (!StartsAtMean || TargetSums.Means(data.Targets) is not [_, ..] means) return null;
        int width = data.Features.Width;
        double[] x = new double[means.Length * width];
        foreach ((int output, double mean) in means.Index()) x[(output + 1) * width - 1] = mean * 2 / (2 + l2);
        return x;
    }

    private static Table Flip(Table table, Labels labels, int classes)
    {
        double top = labels switch { Labels.Classes => classes - 1, Labels.Counts => table.Targets.Max(), _ => 0 };
        return table.WithTargets(Array.ConvertAll(table.Targets, target => top - target));
    }

    /// <summary>The objective times n pᵢ, as the nodes of a graph all count 1/n, and without the penalty of free intercepts.</summary>
    private IFiniteSum Weighted(IFiniteSum rows, int node, PreparedTables data)
    {
        FreeIntercepts free = FreeIntercept && rows.L2 > 0 ? new(data.Features.Width, rows.Dimension / data.Features.Width, rows.L2) : default;
        if (!free.AreNone && rows is not IRowHessians) throw InputException.At("problem.free-intercept", "true", "false: this loss does not tell its intercept");
        if (!IsWeighted) return free.AreNone ? rows : new WeightedRows((IRowHessians)rows, 1, free);
        if (Weights is { } given && given.Count != Nodes && Nodes is not null) throw InputException.At("clients.weights", $"{given.Count} numbers", $"{Nodes}, one for each node");
        double weight = WeightOf(node, rows.Rows, data.MeanRows);
        return rows switch
        {
            IRowHessians known => new WeightedRows(known, weight, free),
            IWeighable network => network.Times(weight),
            _ => throw InputException.At("clients.weights", "weights", "uniform: this loss does not support weights on a graph"),
        };
    }

    /// <summary>n pᵢ of a node with so many rows. It is 0 for a node that the list of weights lacks, which is refused later.</summary>
    internal double WeightOf(int node, int rows, double meanRows) =>
        Weights is { } weights ? weights.Count * weights.ElementAtOrDefault(node) : CountsRows ? rows / meanRows : 1;

    private IObjective Sampled(IFiniteSum full, int node) =>
        Batch is { } rows ? new Minibatch(full, rows, new CounterStream(Seed, RandomStreamId.Minibatch, node)) : full;

    /// <summary>One node a row <c>a,c1..cd</c>.</summary>
    private IObjective[] Quadratics(DataSource source, ReadOptions? reading)
    {
        if (Batch is not null) throw InputException.At("batch", $"{Batch}", "no batch: a quadratic has no rows to draw from");
        if (Test is not null || TestShare is not null)
            throw InputException.At("test", Test ?? $"{TestShare}", "no test: a quadratic has no rows to hold out");
        FileGroup.RefuseUnusedKeys(source.Files, Table);
        var objectives = new List<IObjective>();
        foreach (string file in source.Files)
        {
            RawData data = DataFile.ReadRaw(file, Table, reading);
            for (int k = 0; k < data.Width; k++)
                if (ClientColumn is null || k != data.Column(ClientColumn, "client column")) data.RequireNumbers(k);
            if (ClientColumn is { } column) data = Ordered(data, column);
            if (data.Width < 2) throw InputException.At(file, $"{data.Width} columns", "a curvature and a centre: a,c1..cd");
            double[] values = data.Values;
            for (int r = 0; r < data.Rows; r++)
            {
                ReadOnlySpan<double> row = values.AsSpan(r * data.Width, data.Width);
                if (row[0] <= 0) throw InputException.At(data.Place(r), $"curvature {row[0]}", "a positive number");
                objectives.Add(new Quadratic(row[0], row[1..]));
            }
        }
        CheckNodes(objectives.Count, "rows");
        return [.. objectives];
    }

    /// <summary>Parabolas in the order of their clients, without the column of these.</summary>
    private static RawData Ordered(RawData data, string column)
    {
        int at = data.Column(column, "client column");
        data.RequireValues(at);
        double[] values = data.Values;
        int[] rows = [.. Enumerable.Range(0, data.Rows).OrderBy(row => values[row * data.Width + at])];
        for (int k = 1; k < rows.Length; k++)
            if (values[rows[k] * data.Width + at] == values[rows[k - 1] * data.Width + at]) throw InputException.At(data.Place(rows[k]), "a second row for a client", "one row per client");
        return data with
        {
            Width = data.Width - 1,
            Names = null,
            Content = new Numbers<double>([.. rows.SelectMany(row => values[(row * data.Width)..((row + 1) * data.Width)].Where((_, k) => k != at))]),
            Lines = data.Lines is null ? null : [.. rows.Select(row => data.Lines[row])],
        };
    }

    private string ProblemLoss(ProblemFacts? facts) => facts?.Task switch
    {
        "linear" => "least-squares",
        "logistic" => "logistic",
        null => throw InputException.At("loss", "nothing", string.Join(", ", Losses)),
        { } other => throw InputException.At($"{Data}/{ProblemFacts.FileName}, task", $"'{other}'", "linear or logistic"),
    };

    /// <summary>The facts, if they belong to these settings.</summary>
    private ProblemFacts? Fitting(ProblemFacts? facts, string loss, double l2) =>
        facts is not null && Describes(facts, loss, l2) ? facts : null;

    /// <summary>Whether the facts' μ and L are those of this problem.</summary>
    private bool Describes(ProblemFacts facts, string loss, double l2) =>
        Perturbation is null && !Standardise && Given is null && !Bias && Gates is null && Scale == 1 && TestShare is null && !IsWeighted && loss switch
        {
            "least-squares" => facts.Task is null or "linear" && l2 == 0,
            "logistic" => facts.Task is null or "logistic" && (facts.Mu is null || l2 == facts.Mu),
            _ => facts.Task is null,
        };

    internal void CheckNodes(int count, string what, string cure = "")
    {
        if (Nodes is { } nodes && nodes != count)
            throw InputException.At(Path.Combine(Folder, Data), $"{count} {what}", $"{nodes}, one for each node of the graph{cure}");
    }

    /// <summary>The points of <c>problem.json</c> from which all nodes start, or those of <paramref name="own"/>; null for none.</summary>
    private double[][]? StartOf(ProblemFacts? facts, string loss, DataSource source, IReadOnlyList<int>? own, IObjective[] objectives)
    {
        if (Bias || Gates is not null || HasClasses(loss) || facts?.Start is not { } all) return null;
        string place = Path.Combine(source.Folder, ProblemFacts.FileName) + ", x0";
        int nodes = Nodes ?? objectives.Length;
        if (all.Length != nodes) throw InputException.At(place, $"{all.Length} points", $"{nodes}, one per node");
        double[][] start = own is null ? all : [.. own.Select(node => all[node])];
        int d = objectives[0].Dimension;
        int wrong = Array.FindIndex(start, point => point.Length != d);
        return wrong < 0 ? start : throw InputException.At(place, $"{start[wrong].Length} numbers for node {wrong}", $"{d}");
    }

    private void CheckNumbers()
    {
        if (L2 is { } l2 && !(l2 >= 0 && double.IsFinite(l2))) throw InputException.At("l2", $"{l2}", "0 or more");
        if (Mu is { } mu && !(mu > 0 && double.IsFinite(mu))) throw InputException.At("mu", $"{mu}", "a positive number");
        if (L is { } l && !(l > 0 && double.IsFinite(l))) throw InputException.At("l", $"{l}", "a positive number");
        if (L2 > L) throw InputException.At("l", $"{L}", $"at least l2, which is {L2}");
        if (Mu > L) throw InputException.At("mu", $"{Mu}", $"at most l, which is {L}");
        if (!(Scale > 0 && double.IsFinite(Scale))) throw InputException.At("scale", $"{Scale}", "a positive number");
        if (TestShare is { } share && !(share > 0 && share < 1)) throw InputException.At("test", $"{TestShare}", "a file, or a share above 0 and below 1");
        if (Batch is < 1) throw InputException.At("batch", $"{Batch}", "1 or more");
        if (Loss == "quadratic" && IsWeighted) throw InputException.At("clients.weights", "weights", "uniform: quadratics on a graph do not support weights");
        if (Perturbation is not null && IsWeighted) throw InputException.At("clients.weights", "weights", "uniform: perturbed rows on a graph do not support weights");
        if (Nodes is < 1) throw InputException.At("nodes", $"{Nodes}", "1 or more");
    }
}
