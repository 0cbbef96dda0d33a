using System.Reflection;

namespace Gossip.Core;

/// <summary>
/// All rules that depend on the key <c>reading</c>. Code asks a rule whether it holds, and never compares editions itself. The table in
/// docs/reference/editions.md is made of these rows: <c>GOSSIP_APPROVE=1 ./test.sh -class '*The_editions'</c> rewrites it.
/// </summary>
internal static class Editions
{
    /// <summary>The edition of new runs.</summary>
    public const int Latest = 9;

    // Tables of data

    public static readonly EditionRule SiteOrder = new(
        2,
        "sites such as `site-2` and `site-10`",
        "sorts them letter by letter",
        "takes their natural order"
    );

    public static readonly EditionRule NamedTarget = new(
        2,
        "the target without `problem.target`, and without a column `y`",
        "takes the last column",
        "first looks for `label` and `target`"
    );

    public static readonly EditionRule SkippedLines = new(2, "titles, units, totals and remarks", "may read them as samples", "skips them")
    {
        IsCorrection = true,
    };

    public static readonly EditionRule HeaderInComment = new(
        SkippedLines.Since,
        "columns below a first line `# a,b,y`",
        "calls them x1, x2, …",
        "takes their names from that line"
    );

    public static readonly EditionRule ExportedTables = new(
        2,
        "R's row names, empty columns without a name, and tables inside a JSON object",
        "takes them for data",
        "finds the table in them"
    );

    public static readonly EditionRule UnifiedTexts = new(
        2,
        "texts, and names of columns, sites and nodes",
        "compares them as written",
        "unifies blanks, Unicode forms and spellings of true and false"
    );

    public static readonly EditionRule MatchedFiles = new(
        2,
        "codes, gaps and targets in the files of several sites",
        "reads each file alone",
        "matches them among the files"
    );

    public static readonly EditionRule UsersOfLeaf = new(
        2,
        "the users of a LEAF data set",
        "needs `client-column` for them",
        "makes each a client"
    );

    public static readonly EditionRule SparseRows = new(
        2,
        "sparse rows with `standardise`",
        "centres them",
        "only scales them, and keeps them sparse"
    );

    public static readonly EditionRule NoneAmongTexts = new(
        3,
        "`None` among texts, where missing values are expected",
        "takes it for one",
        "makes it a category"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule SpeltCodes = new(3, "codes such as `038` and `38`", "merges them", "keeps them apart")
    {
        IsCorrection = true,
    };

    public static readonly EditionRule ConstantColumns = new(
        3,
        "a constant column of thousands of rows, with `standardise`",
        "may make it a second intercept",
        "makes it 0"
    );

    public static readonly EditionRule LabelsOfEmbeddings = new(
        7,
        "`embeddings.npy` beside `labels.npy`",
        "takes the last feature for the target",
        "takes the labels"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule LoneLabels = new(
        8,
        "a file beside labels that are not read with it, without `problem.target`",
        "takes the last feature for the target",
        "refuses it"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule UnseenTestRows = new(
        8,
        "a test file among the files of the data, or an archive with test arrays as `problem.test`",
        "measures rows that it has trained on",
        "leaves the file out of the training, and takes the test arrays"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule OneCodingOfClasses = new(
        8,
        "sites that code the classes of `softmax` or a network differently, with other methods than `newton` and `lbfgs`",
        "makes a class of each code",
        "refuses them, unless `problem.classes` is set"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule DeclaredCategories = new(
        9,
        "a category of Parquet, Arrow or a DataFrame, with levels such as `10` or `NA`",
        "takes such levels for amounts or gaps",
        "makes a feature of each level"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule StoredKinds = new(
        DeclaredCategories.Since,
        "dates among the new rows of a model that was trained without dates",
        "counts them as days since 1970, with a note",
        "gives their rows no prediction"
    );

    // Formulas and studies

    public static readonly EditionRule FactorsOfR = new(
        4,
        "`1` and `1.0` in `factor(x)`, and `0 +` in Cox's model",
        "makes two levels, and no reference level",
        "follows R"
    );

    public static readonly EditionRule TruthsAsFactor = new(
        FactorsOfR.Since,
        "true and false in a formula",
        "takes them for 1 and 0",
        "makes a factor, with features such as `smoker=TRUE`"
    );

    public static readonly EditionRule RemovedColumns = new(
        FactorsOfR.Since,
        "rows that lack `x` in `y ~ . - x`",
        "keeps them",
        "drops them"
    );

    public static readonly EditionRule NearTimes = new(4, "times that differ only by rounding", "keeps them apart", "ties them");

    public static readonly EditionRule WholeClusters = new(
        4,
        "clusters of related rows that `client-column` cuts",
        "fits them",
        "refuses them"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule OneCoding = new(4, "sites that code the outcome differently", "fits them", "refuses them")
    {
        IsCorrection = true,
    };

    public static readonly EditionRule SmallGroups = new(
        4,
        "`--min-count` in a study that is under way",
        "keeps its first checks",
        "checks more kinds of small groups"
    );

    // Graphs

    public static readonly EditionRule LinkTables = new(
        2,
        "links in tables with titles, other encodings, or units in their header",
        "takes plain lines only",
        "reads them like tables of data"
    );

    public static readonly EditionRule BothDirections = new(
        4,
        "the two directions of a measured link",
        "takes the better one",
        "takes the mean of their times, and the smaller bandwidth"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule FailedLinks = new(
        BothDirections.Since,
        "a latency of −1 or `inf`, or a bandwidth of 0",
        "takes it for a number or a gap",
        "leaves the link out"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule NamedMatrices = new(
        4,
        "a matrix whose rows and columns have the same names",
        "may take the names for weights",
        "goes by the names"
    );

    public static readonly EditionRule DotDefaults = new(4, "an `edge` default, or a name with a unit, in DOT", "ignores it", "reads it");

    public static readonly EditionRule NumberedLabels = new(
        5,
        "nodes whose labels are numbers, in GML, Pajek or a matrix",
        "keeps the file's order",
        "sorts them, as in the other formats"
    );

    public static readonly EditionRule AdjacencyLines = new(
        5,
        "the order of named nodes in an adjacency list",
        "goes by their first mention",
        "goes by their lines"
    );

    public static readonly EditionRule CellsWithUnits = new(
        5,
        "cells of links with a unit, such as `10 ms`",
        "does not read them",
        "reads them with their unit"
    );

    public static readonly EditionRule BlankCells = new(5, "a blank among the measurements of links", "leaves the blank", "fills it");

    public static readonly EditionRule ZeroTimes = new(5, "a link's time of 0", "does not use the column", "counts it as at most 0.1 ms");

    public static readonly EditionRule SpacedNames = new(
        5,
        "names of nodes with blanks or commas, and named attributes in Pajek",
        "splits or ignores them",
        "reads them"
    );

    public static readonly EditionRule NamedColumns = new(
        6,
        "the ends and the measurements in a table of links",
        "guesses them by their position",
        "finds them by their names, or refuses the table"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule UnreadableCells = new(
        6,
        "a text among the measurements of links, such as `#DIV/0!`",
        "drops the whole column",
        "refuses that cell"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule LostPings = new(
        6,
        "a link without a time above 0 whose pings were all lost",
        "keeps it",
        "leaves it out"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule UnreadNumbers = new(
        7,
        "numbers of unknown meaning at links, where times matter",
        "assumes times without them",
        "refuses the file until a key settles them"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule SameEnds = new(
        7,
        "ends of links that cannot be the same nodes, such as hosts and addresses",
        "makes two nodes of each",
        "refuses the table"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule RepeatedPings = new(7, "repeated pings in a table", "takes the fastest", "takes their median")
    {
        IsCorrection = true,
    };

    public static readonly EditionRule WholeMatrices = new(
        8,
        "half a matrix of links, or one with other names in front than above",
        "reads it by its shape",
        "keeps all its nodes, or refuses it"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule ClearSeparators = new(
        7,
        "measurements of links such as `1,234`",
        "guesses the decimal mark",
        "needs other numbers or `decimal` to tell it"
    );

    public static readonly EditionRule LinkTimes = new(
        5,
        "round trips, bandwidths and a message's further vectors, in simulated times and plans",
        "ignores them",
        "counts them"
    )
    {
        IsCorrection = true,
    };

    // Defaults of methods, and what a run reports

    public static readonly EditionRule GrowingDomain = new(
        2,
        "`sea-omd` on a file, without a `domain`",
        "keeps it in a ball of radius 1",
        "takes a box that grows"
    );

    public static readonly EditionRule LiveLearnerOnFiles = new(
        7,
        "`sea-omd` on a file, without a `domain`, or with `map: diagonal`",
        "takes a box that grows, or on a graph a ball of radius 1",
        "learns the rows as it does live lines, and keeps all weights of `start.from`"
    );

    public static readonly EditionRule TrustedScores = new(
        8,
        "the predictions of plain `sea-omd`, alone on a wide file",
        "trusts the scores of new weights fully",
        "learns how far to trust them"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule RegretOnFiles = new(
        8,
        "the regret of plain `sea-omd` on a file",
        "may leave it out until `record.comparators` asks",
        "measures it wherever that is cheap"
    );

    public static readonly EditionRule TrackedLearners = new(
        7,
        "`sea-omd` and `optimistic-ftrl` in a domain on a graph, without `mixing`",
        "averages only the models",
        "also tracks the gradients"
    );

    public static readonly EditionRule CheapMeasurements = new(
        2,
        "costly measurements, optima and comparators",
        "computes all of them",
        "keeps them cheap beside the training"
    );

    public static readonly EditionRule FreshHessians = new(
        2,
        "the search for the optimum of a small problem",
        "keeps a Hessian for longer",
        "renews it while the optimum is far"
    );

    public static readonly EditionRule OwnDSgd = new(
        7,
        "the name `d-sgd`",
        "takes it for dgd",
        "runs D-SGD, which steps before it averages"
    );

    public static readonly EditionRule PeersByDefault = new(
        7,
        "a module with BatchNorm or dropout, without a `method`",
        "runs ad-psgd in evaluation mode",
        "runs peers in training mode"
    );

    public static readonly EditionRule BoundsByWork = new(
        7,
        "χ₁ and χ₂ of large graphs",
        "is exact up to 20,000 nodes",
        "takes closer bounds, at any size where that saves time"
    );

    public static readonly EditionRule LazyWeights = new(
        4,
        "given weights W with an eigenvalue near −1",
        "uses them with short default steps",
        "takes (I + W)/2"
    );

    public static readonly EditionRule MomentumStep = new(
        5,
        "the default step of `fedavg` with a server's momentum, all clients and exact gradients",
        "shrinks it with the momentum",
        "takes that of plain `fedavg`"
    );

    public static readonly EditionRule StartAtMean = new(
        6,
        "a regression with `standardise` and `bias`",
        "starts from 0",
        "starts from the mean target, so that errors do not depend on its zero"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule LatestShares = new(
        6,
        "`latest-models` with silent clients, or with few of many at work",
        "keeps an entry and the whole weight of every client",
        "takes a silent client's weight away, and keeps only the latest updates of a small sample"
    );

    public static readonly EditionRule SlowClients = new(
        7,
        "`latest-models` with slow or heavy clients",
        "lets slow and heavy clients hold the model back",
        "counts a slow one fully from its second update on, and draws small samples by weight"
    );

    public static readonly EditionRule CoordinatesOfGoal = new(
        8,
        "`stop.excess-loss` beside coordinates of unlike scales, and in a perfect fit",
        "judges the gradient by its length alone",
        "tests each of its coordinates"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule DiagonalWhitening = new(
        8,
        "`whiten` on a sparse table, or on more than 4,096 columns",
        "takes the whole Gram matrix up to 4,096 columns, and nothing beyond",
        "scales and centres each column, and leaves empty ones alone; only `reading: 8` does so up to 4,096 columns"
    );

    public static readonly EditionRule RowsInFile = new(
        8,
        "exact gradients on a dense table of at least 524,288 numbers",
        "holds all rows in every process, and computes L",
        "holds only the embeddings of its own nodes, and with adaptive constants on one file leaves L out"
    );

    public static readonly EditionRule WhitenedFits = new(
        8,
        "`lbfgs` with `whiten`, or beside a sparse column far from 0",
        "ignores the key, and may end far from the optimum",
        "whitens the columns, and centres such a column"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule CheapLaunchers = new(
        8,
        "a costly optimum in `gossip cluster` with `stop.excess-loss`",
        "computes it",
        "leaves it out, with a note"
    );

    public static readonly EditionRule AwaitedNodes = new(
        9,
        "`nodes.downtime` with adaptive constants",
        "takes gradients of absent nodes at the end of each stage",
        "waits for these nodes, and counts the wait in the simulated time"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule SavedCuts = new(
        9,
        "the saved model of plain `sea-omd`, alone on a file",
        "saves a model that does not cut extreme numbers",
        "saves the learner's cuts with it"
    )
    {
        IsCorrection = true,
    };

    public static readonly EditionRule RoomOfServices = new(6, "a new service whose full table would not fit", "only warns", "refuses it");

    public static readonly EditionRule StaleAdvice = new(
        5,
        "why a stored run with stale updates has not arrived",
        "lists it in `slowdown_causes`",
        "gives it as `advice`"
    );

    /// <summary>All rules, the earliest first.</summary>
    public static IEnumerable<EditionRule> All =>
        typeof(Editions)
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .OrderBy(row => row.MetadataToken)
            .Select(row => row.GetValue(null))
            .OfType<EditionRule>()
            .OrderBy(rule => rule.Since);
}

/// <summary>A rule that an edition has changed. Its methods take the edition that an experiment names, or null where it names none.</summary>
/// <param name="Since">The first edition with the rule.</param>
/// <param name="Subject">What the rule is about.</param>
/// <param name="Before">What earlier editions do, as the end of a sentence that begins with "reading: 1".</param>
/// <param name="After">What later editions do, in the same form.</param>
internal sealed record EditionRule(int Since, string Subject, string Before, string After)
{
    /// <summary>Whether the changelog calls the earlier result wrong. A run that it concerns must then give the <see cref="Warning"/>.</summary>
    public bool IsCorrection { get; init; }

    public bool HoldsIn(int? edition) => edition is null || edition >= Since;

    /// <summary>Whether an edition is the first with the rule. A part of a rule that has been undone holds only there.</summary>
    public bool CameWith(int? edition) => edition == Since;

    /// <summary>The end of a note that the rule has acted, since a file without an edition may be older than the rule; else empty.</summary>
    public string Contrast(int? edition) => edition is null ? $"; reading: {Since - 1} {Before}, as earlier releases did" : "";

    /// <summary>The end of a note that an earlier edition gives a wrong result; empty where the rule holds.</summary>
    public string Warning(int? edition) =>
        IsCorrection && !HoldsIn(edition) ? $"; reading: {edition} {Before}, which gives wrong results, and reading: {Since} {After}" : "";
}
