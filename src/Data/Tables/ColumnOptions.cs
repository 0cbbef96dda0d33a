using System.Text;
using Gossip.Core;
using Gossip.Core.Texts;
using Gossip.Data.Formulas;
using Gossip.Data.Tables;

namespace Gossip.Objectives;

/// <summary>How the columns of files are understood; what is left open follows from the files.</summary>
public sealed record ColumnOptions
{
    /// <summary>The most different texts of a column that becomes indicators by itself.</summary>
    internal const int MostTexts = 100;

    /// <summary>The target column, or several; null: a column called y, label or target, or else the last.</summary>
    public ColumnNames? Target { get; init; }

    /// <summary>The column that says which node a row belongs to; null where there is none.</summary>
    public string? ClientColumn { get; init; }

    /// <summary>The features: names, numbers, ranges such as 2-5, or patterns such as temp_*; null takes all.</summary>
    public ColumnNames? Columns { get; init; }

    /// <summary>What is no feature, likewise.</summary>
    public ColumnNames? Drop { get; init; }

    /// <summary>Whether the first line names the columns; null: as it looks.</summary>
    public bool? Header { get; init; }

    /// <summary>How fractions are written.</summary>
    public DecimalMark Decimal { get; init; }

    /// <summary>What dates are.</summary>
    public DateColumns Dates { get; init; }

    /// <summary>The most different texts that a column may have, to become indicators: <c>auto</c>, <c>none</c> or a number.</summary>
    public string Categories { get; init; } = "auto";

    /// <summary>What is done about gaps.</summary>
    public MissingValues Missing { get; init; }

    /// <summary>The label of the positive class, where a loss has two; null: the larger.</summary>
    public string? Positive { get; init; }

    /// <summary>The sheet of a workbook, by its name or its number from 1; null: the first visible sheet.</summary>
    public string? Sheet { get; init; }

    /// <summary>The encoding of text files, such as windows-1250; null: UTF-8.</summary>
    public string? Encoding { get; init; }

    /// <summary>The key that sets <see cref="Encoding"/>, for messages; null for a file that must be UTF-8.</summary>
    internal string? EncodingKey { get; init; } = "problem.encoding";

    /// <summary>The encoding in which a model of an earlier release reads new rows that are not UTF-8; null refuses them.</summary>
    internal string? StoredEncoding { get; init; }

    /// <summary>Words such as None that are categories in text columns, and no missing values.</summary>
    public ColumnNames? NotMissing { get; init; }

    /// <summary>
    /// Whether Gossip leaves out the columns that say nothing of other rows, and tells such routine choices without a note.
    /// </summary>
    internal bool ChoosesColumns { get; init; }

    /// <summary>Whether the features are for predictions of new rows. Indicators then stay 0 and 1, and gaps need no note.</summary>
    internal bool IsForPredictions { get; init; }

    /// <summary>The fewest rows of a text whose name and sums may leave this site.</summary>
    internal int LeastAtSite { get; init; } = 1;

    /// <summary>Whether ids and empty columns are left out. Whoever lists the columns, or drops none, has chosen already.</summary>
    internal bool DropsIds => ChoosesColumns && Columns is null && Formula is null && Drop is not { Names: [] };

    /// <summary>Whether a column may have any number of texts, of which the rare ones get no feature.</summary>
    internal bool PoolsRareTexts => IsForPredictions && Formula is null && TextLimit is null;

    /// <summary>Whether the target's numbers are labels, whose spelling may matter.</summary>
    internal bool HasClasses { get; init; }

    /// <summary>Whether the targets are amounts, even if a file stores them as texts.</summary>
    internal bool HasAmounts { get; init; }

    /// <summary>Whether a line without values is a row of gaps, as it is among new rows.</summary>
    internal bool KeepsEmptyRows { get; init; }

    /// <summary>With so many fields, a line of text may have more or fewer than its header; null where all lines must be alike.</summary>
    internal int? LeastFields { get; init; }

    /// <summary>The column that says which rows belong together. It is no feature, and only <see cref="RowKeys.Clusters"/> has it.</summary>
    internal string? Cluster { get; init; }

    /// <summary>The formula that names the columns, and makes features of them; null for none.</summary>
    internal ModelFormula? Formula { get; init; }

    /// <summary>The column with the weight of each row; null for none.</summary>
    internal string? RowWeights { get; init; }

    /// <summary>The columns of <c>problem.codes</c>, whose fields are categories even where they look like numbers.</summary>
    internal IReadOnlyList<string> CodeNames { get; init; } = [];

    /// <summary>The declared levels by column, where rows may decide none, not even labels; null takes them from the rows.</summary>
    internal IReadOnlyDictionary<string, IReadOnlyList<string>>? Levels { get; private init; }

    /// <summary>These options with <see cref="Levels"/>. Their columns are categories even where they look like numbers.</summary>
    internal ColumnOptions Declaring(IReadOnlyDictionary<string, IReadOnlyList<string>> levels) =>
        this with
        {
            Levels = levels.ToDictionary(each => each.Key, IReadOnlyList<string> (each) => [.. each.Value.Select(SameText.Normalise)]),
            CodeNames = [.. CodeNames.Union(levels.Keys)],
        };

    /// <summary>The columns of codes, and the factors of the formula.</summary>
    internal string[] Factors => [.. CodeNames, .. Formula?.Factors ?? []];

    /// <summary>Whether the rows are for a fit, which takes columns of any size.</summary>
    internal bool IsOfFit { get; init; }

    /// <summary>Whether a site may have no complete row, since a study's other models may still use its table.</summary>
    internal bool AdmitsNoRows => IsOfFit && Formula is not null;

    /// <summary>Whether a table may have no feature, since the model has an intercept.</summary>
    internal bool AdmitsNoFeatures { get; init; }

    /// <summary>Whether a target of two classes may be the share of the positive one.</summary>
    internal bool AdmitsProportions { get; init; }

    /// <summary>Whether texts and names stay as they are written, as a model needs that hashes them.</summary>
    internal bool KeepsSpelling { get; init; }

    /// <summary>The same, and an apostrophe before = stays, and numbers in quotes or with a typeset minus are texts.</summary>
    internal bool TakesTextsAsWritten { get; init; }

    /// <summary>Whether numbers among the texts of a column are compared by value, so that 038 is the level 38.</summary>
    internal bool TakesCodesByValue { get; init; }

    /// <summary>Whether new rows are only predicted, and not measured.</summary>
    internal bool IgnoresTargets { get; init; }

    /// <summary>Whether the file is read for its test rows, which an archive keeps in arrays of their own.</summary>
    internal bool IsOfTest { get; init; }

    /// <summary>The column of lists or the array for which a file gets a stand-in; see <see cref="Data.Formats.EmbeddingFiles"/>.</summary>
    internal string? ListsInFile { get; init; }

    /// <summary>The columns whose fields are texts even where they look like numbers; see <see cref="Data.Formats.Codes"/>.</summary>
    internal int[] Codes { get; init; } = [];

    /// <summary>The index of the first feature of files that leave out what is 0; null: the least in the file.</summary>
    internal int? FirstIndex { get; init; }

    /// <summary>The shape of all sites' sparse files; null where all files are here.</summary>
    internal SparseShape? Shape { get; init; }

    /// <summary>The names of the feature columns, in the order in which every file's are taken; null: the order of the first file.</summary>
    internal IReadOnlyList<string>? Order { get; init; }

    /// <summary>The only columns that are made of lists, such as a model's features; null: those that the other options select.</summary>
    internal IReadOnlyList<string>? Needed { get; init; }

    /// <summary>The tables that a program has given as arrays, in the order of their nodes; null where all are files.</summary>
    internal IReadOnlyList<GivenRows>? Given { get; init; }

    /// <summary>The arrays that a path stands for; null for a file.</summary>
    internal GivenRows? GivenAs(string path) => Given?.FirstOrDefault(rows => rows.Name == path);

    /// <summary>What files of new rows are read by.</summary>
    internal ColumnOptions ForNewRows(int? firstIndex) =>
        new()
        {
            Header = Header,
            Decimal = Decimal,
            Categories = Categories,
            Missing = Missing == MissingValues.Drop ? MissingValues.Drop : MissingValues.Refuse,
            FirstIndex = firstIndex,
        };

    /// <summary>What is known of the rows of all nodes, where these files are those of some; null where it is all in them.</summary>
    internal TableSums? All { get; init; }

    /// <summary>Whether others have to be known before anything can be said of a column's texts.</summary>
    internal bool IsPart { get; init; }

    /// <summary>The limit of <see cref="Categories"/>; 0 for none, null for the usual one.</summary>
    internal int? TextLimit => Categories switch
    {
        "auto" => null,
        "none" => 0,
        _ => int.TryParse(Categories, out int limit) && limit > 0 ? limit : throw InputException.At("categories", $"'{Categories}'", "auto, none or a number above 0"),
    };

    /// <summary>Files of sums store the text of these options, so later options appear in it only where they are set.</summary>
    private bool PrintMembers(StringBuilder text)
    {
        text.Append($"Target = {Target}, ClientColumn = {ClientColumn}, Columns = {Columns}, Drop = {Drop}, Header = {Header}, Decimal = {Decimal}, ");
        text.Append($"Dates = {Dates}, Categories = {Categories}, Missing = {Missing}, Positive = {Positive}");
        if (Sheet is not null) text.Append($", Sheet = {Sheet}");
        if (Encoding is not null) text.Append($", Encoding = {Encoding}");
        if (NotMissing is not null) text.Append($", NotMissing = {NotMissing}");
        if (CodeNames.Count > 0) text.Append($", Codes = {string.Join(", ", CodeNames)}");
        if (ChoosesColumns) text.Append($", IsForPredictions = {IsForPredictions}");
        if (Formula is not null) text.Append($", Formula = {Formula}");
        return true;
    }
}
