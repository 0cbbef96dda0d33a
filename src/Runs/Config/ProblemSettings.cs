using System.Globalization;
using Gossip.Core;
using Gossip.Data.Formulas;
using Gossip.Methods.Online;
using Gossip.Methods.Proximal;
using Gossip.Objectives;
using Gossip.Runs.Config;

namespace Gossip.Experiments.Settings;

/// <summary>The section <c>problem</c>: what the nodes minimise, and how the data reach them.</summary>
public sealed record ProblemSettings(
    [Key("a data file to split over the nodes, or a folder or glob with one file per node: CSV, Excel, Parquet, Arrow, JSON lines, ARFF, LIBSVM, NumPy or IDX, also compressed (.gz, .zst, .bz2, .xz, .zip). For `quadratic`: rows a,c1..cd, one per node. mu, L and x0 come from a problem.json in the folder, unless set below", Without = "loss: process", Not = typeof(LearnerOptions), Scope = KeyScope.Member)] string Data,
    [Key("optional with a problem.json; torch is a neural network (docs/how-to/neural-networks.md), process a program of yours (docs/how-to/use-python.md), dispatch a demand that generators share (docs/how-to/constraints.md)", Name = "loss", IsFlat = true, Words = "quadratic | dispatch | torch | process", Not = typeof(LearnerOptions))] RowsLoss? OfRows = null,
    [Key("", Name = "loss", Not = typeof(LearnerOptions))] string? Loss = null,
    [Key("the target column, by its name or its number from 1; default: y, or else the last. A list names several, for "
        + "multi-output-least-squares", Name = "target", Without = "loss: quadratic | loss: dispatch | loss: process")]
    IReadOnlyList<string>? Targets = null,
    [Key("the column of a single file with the number or name of each row's node or client", Without = "loss: dispatch | loss: process", Not = typeof(LearnerOptions))] string? ClientColumn = null,
    [Key("for softmax and torch: the number of classes, with labels from 0; default: a class per label in the data", Least = 2, Without = "loss: quadratic | loss: dispatch | loss: process", Not = typeof(LearnerOptions))] int? Classes = null,
    [Key("for losses with two classes: the label of the positive class; default: the larger, or the last in alphabetical order", Without = "loss: quadratic | loss: dispatch | loss: process")] string? Positive = null,
    [Key("the feature columns, default all: names, numbers from 1, ranges such as 2-5, patterns such as temp_*", Without = "loss: quadratic | loss: dispatch | loss: process")] IReadOnlyList<string>? Columns = null,
    [Key("columns to ignore, chosen in the same way", Without = "loss: quadratic | loss: dispatch | loss: process", Scope = KeyScope.Member)] IReadOnlyList<string>? Drop = null,
    [Key("text columns: each text becomes a feature, 0 or 1, unless there are too many (auto) or more than a number; none ignores these columns", Without = "loss: quadratic | loss: dispatch | loss: process")] string Categories = "auto",
    [Key("date columns: text | days (numbers of days since 1970-01-01)", Without = "loss: quadratic | loss: dispatch | loss: process")] DateColumns Dates = DateColumns.Text,
    [Key("missing values (an empty field, NA, ?, NaN, null): refuse | drop (these rows) | mean | median | indicator (the mean, and a feature that marks them)", Without = "loss: quadratic | loss: dispatch | loss: process")] MissingValues Missing = MissingValues.Refuse,
    [Key("whether the first line of a text file has the column names; default: detected", Without = "loss: process", Scope = KeyScope.Member)] bool? Header = null,
    [Key("the decimal mark of a text file: auto (detected) | point | comma", Without = "loss: process", Scope = KeyScope.Member)] DecimalMark Decimal = DecimalMark.Auto,
    [Key("the factor of |x|^2/2 in every node's objective; default 0, or as in problem.json", Least = 0, Without = "loss: quadratic | loss: dispatch | loss: process", Not = typeof(LearnerOptions))] double? L2 = null,
    [Key("how the rows of one file are split over the nodes", Word = "kind", Without = "loss: quadratic | loss: dispatch | loss: process | client-column")] SplitSettings? Split = null,
    [Key("test rows, held out from training: a file, or a fraction of the rows, such as 0.2. The run records their loss and accuracy",
        Name = "test", Without = "loss: dispatch | loss: process", Not = typeof(LearnerOptions))]
    string? HeldOut = null,
    [Key("divide all features by this first, such as 255 for pixels", Above = 0, Without = "loss: quadratic | loss: dispatch | loss: process")] double Scale = 1,
    [Key("scale features to mean 0 and standard deviation 1, over all nodes", Without = "loss: quadratic | loss: dispatch | loss: process")] bool Standardise = false,
    [Key("append a feature that is always 1; the layers of a network have their own", Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process")] bool Bias = false,
    [Key("rows per stochastic gradient, or full for exact gradients", Least = 1, None = "full", Without = "loss: dispatch | loss: process", Not = typeof(LearnerOptions))] int? Batch = null,
    [Key("for online learners: the losses, one per round (docs/how-to/online.md)", For = typeof(LearnerOptions))] StreamSettings? Stream = null,
    [Key("strong convexity; default: computed from the data", Above = 0, Without = "loss: dispatch", Not = typeof(LearnerOptions))] double? Mu = null,
    [Key("smoothness; default: computed from the data", Above = 0, Without = "loss: dispatch", Not = typeof(LearnerOptions))] double? L = null,
    [Key("of neural networks", IsFlat = true, Beside = "loss: torch")] NetworkSettings? Network = null,
    [Key("of a program that serves the objectives", IsFlat = true, Beside = "loss: process")] ProgramSettings? Program = null) : IChecked
{
    /// <summary>The penalty beside the mean of the objectives; null for none.</summary>
    [Key("a penalty on the coefficients, such as { l1: 0.01 }; the intercept stays free (docs/how-to/constraints.md)", Word = "kind")]
    public Regulariser? Regulariser { get; init; }

    /// <summary>The set that all nodes know; null for none.</summary>
    [Key("the set that the coefficients lie in, such as nonnegative or { box: [0, 1] }; the intercept stays free", Word = "kind")]
    public ConvexSet? Domain { get; init; }

    /// <summary>Whether l2 leaves the intercept alone; null for no.</summary>
    [Key("true leaves the intercept out of l2, as scikit-learn and glmnet do, and centres a numeric target, so that its zero does not matter")]
    public bool? FreeIntercept { get; init; }

    /// <summary>Whether the method runs in the coordinates that whiten the pooled columns; null for no.</summary>
    [Key("true runs dadao, async-fedavg or lbfgs on decorrelated columns, often many times faster; the model stays the same",
        Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process", Not = typeof(LearnerOptions))]
    public bool? Whiten { get; init; }

    /// <summary>Whether <see cref="Whiten"/> takes the whole Gram matrix of a table that is narrow enough; null for yes.</summary>
    [Key("false lets whiten only scale and centre the columns, which keeps the steps on a sparse table cheap", Beside = "whiten")]
    public bool? Decorrelate { get; init; }

    /// <summary>The column that is added to each prediction; null for none.</summary>
    [Key("for newton and lbfgs: a column that is added to each prediction with the coefficient 1, such as the logarithm of an exposure", Not = typeof(LearnerOptions))]
    public string? Offset { get; init; }

    /// <summary>The column with the weight of each row; null for ones.</summary>
    [Key("for newton and lbfgs: a column with the weight of each row, 0 or more, as weights in R's glm", Not = typeof(LearnerOptions))]
    public string? RowWeights { get; init; }

    /// <summary>The model in R's notation; null takes the columns as they are.</summary>
    [Key("the model in R's notation, such as \"died ~ sex * treated + log(crp) + site\". It sets target and bias, drops incomplete rows, and compares levels with the first (docs/how-to/formulas.md)", Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process")]
    public string? Formula { get; init; }

    /// <summary>The same as it was understood, with the other keys that concern it.</summary>
    internal ModelFormula? ParsedFormula { get; init; }

    /// <summary>The column with the time of each row's event or censoring; null for other losses than Cox's.</summary>
    [Key("for loss: cox: the column with the time until the event or the censoring; the target tells them apart", Not = typeof(LearnerOptions))]
    public string? Time { get; init; }

    /// <summary>The levels of text columns whose coefficient is 0; null fits all levels.</summary>
    [Key("for newton and lbfgs: the level of each text column whose coefficient is 0: first, or a list such as [ward=north]; other columns then take their first", Not = typeof(LearnerOptions))]
    public IReadOnlyList<string>? Reference { get; init; }

    /// <summary>Features that are made of the columns; null for none.</summary>
    [Key("further features, made of the columns", Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process", Not = typeof(LearnerOptions))]
    public FeatureSettings? Features { get; init; }

    /// <summary>What moves the inputs of rows; null for nothing.</summary>
    [Key("what moves the inputs of rows, such as an attack (docs/methods/papers.md)", Word = "kind", Without = "loss: quadratic | loss: dispatch | loss: process", Not = typeof(LearnerOptions))]
    public Perturbation? Perturbation { get; init; }

    /// <summary>What is subtracted from some features; null for nothing.</summary>
    [Key("instead of standardise: subtract these numbers from features, as { age: 60 } or a list from the first on. Public numbers keep rows private", Without = "loss: quadratic | loss: dispatch | loss: process", Not = typeof(LearnerOptions))]
    public IReadOnlyList<KeyValuePair<string?, double>>? Means { get; init; }

    /// <summary>What some features are divided by then; null for nothing.</summary>
    [Key("then divide features by these numbers, as { age: 15 }", Above = 0, Without = "loss: quadratic | loss: dispatch | loss: process", Not = typeof(LearnerOptions))]
    public IReadOnlyList<KeyValuePair<string?, double>>? Deviations { get; init; }

    /// <summary>The sheet of a workbook; null takes the first visible one.</summary>
    [Key("the sheet of a workbook, by its name or its number from 1; default: the first visible one", Without = "loss: process", Scope = KeyScope.Member)]
    public string? Sheet { get; init; }

    /// <summary>The encoding of text files; null takes UTF-8.</summary>
    [Key(
        "the encoding of text files, such as windows-1252 or shift_jis; default: UTF-8. A model does not keep it for new rows",
        Without = "loss: process",
        Scope = KeyScope.Member
    )]
    public string? Encoding { get; init; }

    /// <summary>Words that are categories in text columns, and no gaps; null leaves None and NA to <see cref="Missing"/>.</summary>
    [Key("words such as None or NA that are categories in text columns; default: None, and NA while missing is refuse", Without = "loss: quadratic | loss: dispatch | loss: process")]
    public IReadOnlyList<string>? NotMissing { get; init; }

    /// <summary>The columns whose fields are categories, even where they look like numbers; null for none.</summary>
    [Key("the names of columns whose fields are categories as they are spelt, even numbers such as 250.1 and 250.10", Without = "loss: quadratic | loss: dispatch | loss: process", Scope = KeyScope.Member)]
    public IReadOnlyList<string>? Codes { get; init; }

    /// <summary>Where the gradients of a linear loss are taken; null for the CPU. A network has its own key.</summary>
    [Key("every built-in linear loss takes these words too (docs/how-to/use-gpus.md)", Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process", Scope = KeyScope.Process)]
    public string? Device { get; init; }

    /// <summary>Whether GPUs take kernels whose bits repeat; null for yes.</summary>
    [Key("false lets GPUs take faster kernels, whose last bits may vary from run to run; default true", Beside = "device")]
    public bool? Deterministic { get; init; }

    /// <summary>The seconds that a gradient may take on a cluster; null for the usual ones. A program has its own key.</summary>
    [Key("for nodes and clients in real time: seconds that a gradient may take, before the process fails its liveness probe; default 300", Above = 0, Without = "loss: process", Scope = KeyScope.None)]
    public double? Timeout { get; init; }

    /// <summary>The seconds that a gradient may take, whoever computes it.</summary>
    internal double GradientTimeout => Timeout ?? (Program ?? Stream?.Program)?.Timeout ?? ProgramSettings.UsualTimeout;

    /// <summary>The precision of a linear loss; null for float64. A network has its own key.</summary>
    [Key("for built-in linear losses, the default is float64. float32 applies to all that a device holds and computes, and to messages on a graph", Name = "dtype", Words = "float32 | float64", Without = "loss: quadratic | loss: dispatch | loss: torch | loss: process")]
    public string? Type { get; init; }

    /// <summary>The purpose by which the rows may choose the columns and l2. That of a private run is <c>paper</c>.</summary>
    internal string Purpose { get; init; } = Purposes.Paper;

    /// <summary>Whether the set-up chooses l2. Whoever gives a regulariser has chosen the penalty.</summary>
    internal bool ChoosesL2 => this is { Purpose: Purposes.Predictions, L2: null, Regulariser: null, OfRows: not null };

    /// <summary>Whether l2 is above 0, be it given or chosen.</summary>
    internal bool HasL2 => L2 > 0 || ChoosesL2;

    /// <summary>Whether a linear loss asks for float32.</summary>
    internal bool IsSingle => Type == "float32";

    /// <summary>Whether free intercepts leave the loss without strong convexity, so that μ is only assumed.</summary>
    internal bool AssumesMu => this is { FreeIntercept: true, HasL2: true, OfRows.IsCurved: false };

    /// <summary>Whether the nodes look for a price.</summary>
    internal bool IsDispatch => Loss == "dispatch";

    /// <summary>Whether a line of the data describes a node, and no sample.</summary>
    internal bool IsOfNodes => Loss == "quadratic" || IsDispatch;

    /// <summary>The column to be predicted, or several; null takes a column called y, label or target, or else the last.</summary>
    public ColumnNames? Target => Targets is null ? null : new(Targets);

    /// <summary>How the columns of files are understood.</summary>
    public ColumnOptions Table => new()
    {
        Target = Target,
        ClientColumn = ClientColumn,
        Columns = Columns is null ? null : new(Columns),
        Drop = Drop is null ? null : new(Drop),
        Header = Header,
        Decimal = Decimal,
        Categories = Categories,
        Dates = Dates,
        Missing = Missing,
        Positive = Positive,
        Sheet = Sheet,
        Encoding = Encoding,
        NotMissing = NotMissing is null ? null : new(NotMissing),
        CodeNames = Codes ?? [],
        Formula = ParsedFormula,
        ChoosesColumns = Purpose != Purposes.Paper,
        IsForPredictions = Purpose == Purposes.Predictions,
    };

    /// <summary>The share of the rows that no node learns from, or null.</summary>
    public double? TestShare => double.TryParse(HeldOut, NumberStyles.Float, CultureInfo.InvariantCulture, out double share) ? share : null;

    /// <summary>A file with rows that no node learns from, or null.</summary>
    public string? Test => TestShare is null ? HeldOut : null;

    /// <inheritdoc/>
    public IEnumerable<Mistake> Mistakes()
    {
        if (TestShare is not (null or (> 0 and < 1))) yield return new("test", "a file, or a share of the rows above 0 and below 1; null holds out nothing");
        if ((Means ?? Deviations) is not null && (Standardise || Scale != 1)) yield return new(Standardise ? "standardise" : "scale", "null: problem.means and problem.deviations replace it");
        if (Perturbation is not null && Features?.Gates is not null) yield return new("features.gates", "null: problem.perturbation moves inputs, and gates would not follow");
        if (Device is not (null or "cpu") && (Perturbation is not null || Stream is { File: null } or { FeatureRotation: > 0 }))
            yield return new("device", $"cpu: {(Stream is { File: null } ? "this stream has no file of rows" : "these rows change at every gradient, and cannot stay on a device")}; see 'gossip doctor --help'");
        if (Targets is []) yield return new("target", "a column, or a list of columns");
        if (Columns is [] && !Bias) yield return new("columns", "a column, or a list of columns");
        if (Categories is not ("auto" or "none") && !(int.TryParse(Categories, NumberStyles.None, CultureInfo.InvariantCulture, out int most) && most > 0)) yield return new("categories", "auto, none or a number above 0");
        if (Positive is not null && (Stream is null ? Loss is not null && OfRows is not { Labels: Labels.Signs } : Stream.OfRows is not { Labels: Labels.Signs })) yield return new("positive", "no positive: it belongs to losses of two classes, such as logistic");
        if (OfRows is { Labels: not Labels.Classes } && Classes is not null) yield return new("classes", $"no classes: it belongs to softmax and {ProblemOptions.Network}");
        if (Network is { ReturnsLoss: true } && Classes is not null) yield return new("classes", "no classes: the module takes the targets as they are");
        if (Stream is not { File: null }) yield break;
        foreach ((string key, bool isGiven) in ((string, bool)[])
            [("target", Target is not null), ("columns", Columns is not null), ("drop", Drop is not null), ("categories", Categories != "auto"), ("dates", Dates != DateColumns.Text),
            ("missing", Missing != MissingValues.Refuse), ("header", Header is not null), ("decimal", Decimal != DecimalMark.Auto), ("positive", Positive is not null), ("split", Split is not null),
            ("sheet", Sheet is not null), ("encoding", Encoding is not null), ("not-missing", NotMissing is not null), ("codes", Codes is not null)])
            if (isGiven) yield return new(key, $"no {key}: it belongs to streams of a file's rows");
        foreach ((string key, bool isGiven) in ((string, bool)[])[("scale", Scale != 1), ("standardise", Standardise), ("bias", Bias)])
            if (isGiven && Stream.OfRows is null) yield return new(key, $"no {key}: it belongs to streams of rows");
    }
}
