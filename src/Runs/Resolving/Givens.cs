using Gossip.Core;
using Gossip.Data.Formats;
using Gossip.Experiments;
using Gossip.Objectives;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Inputs;
using Gossip.Runs.Support;

namespace Gossip.Runs.Resolving;

/// <summary>What defaults follow from: the keys that a file gives, and facts of its rows. These are read only if somebody asks.</summary>
/// <param name="file">The file, without defaults.</param>
/// <param name="path">Where it stands.</param>
/// <param name="purpose">Its purpose.</param>
internal sealed class Givens(Document file, string path, Default purpose)
{
    private Lazy<TableFacts?>? _facts;
    private Experiment? _draft;

    public bool IsForEstimates => purpose.Value == Purposes.Estimates;

    public bool IsAsWritten => purpose.Value == Purposes.Paper;

    public bool IsPrivate => Has("privacy");

    public bool IsStream => Has("problem.stream");

    public bool IsLive => Has("problem.stream.input");

    public bool IsNetwork => Word("problem.loss") == ProblemOptions.Network;

    /// <summary>Whether each site brings its own table, so that none of them may decide a default.</summary>
    public bool IsOfSites => file.PlaceOf(DataKey).StartsWith(SiteNames.PlaceOfOwnTable, StringComparison.Ordinal);

    /// <summary>The section of the loss and its keys.</summary>
    public string Section => IsStream ? "problem.stream" : "problem";

    /// <summary>The given method, by its usual name; null for none.</summary>
    public string? Method => Word("method.name") is { } name ? MethodNames.Usual(name) : null;

    /// <summary>The defaults with which the rows are read.</summary>
    public Default[] OfColumns
    {
        get => field ??= Open(ProblemDefaults.OfColumns(this));
        set => (field, _facts, _draft) = (value, null, null);
    }

    public NetworkDefaults OfNetworks => new(file);

    /// <summary>Whether files or a column say whose each row is.</summary>
    public bool HasOwnNodes => Files is { PerNode: true } || Draft.Problem.ClientColumn is not null;

    /// <summary>Whether the nodes may have unequal numbers or kinds of rows.</summary>
    public bool MayDiffer => HasOwnNodes || IsOfSites || Word("problem.split") is not (null or "iid") || Has("problem.split.kind");

    /// <summary>The files of the training rows; null where they are not here.</summary>
    public DataSource? Files => IsOfSites || Word(DataKey) is null ? null : TryFind(Draft);

    /// <summary>The facts of the rows of all nodes; null where some are not here, or they are private.</summary>
    /// <exception cref="InputException">The rows cannot be read.</exception>
    public TableFacts? Facts =>
        !file.Survey.StandsForAll && Files is { PerNode: true } files && files.Files.Count < StatedNodes() ? null : OwnFacts;

    /// <summary>The same of the rows that are here, which may be those of some nodes.</summary>
    public TableFacts? OwnFacts => (_facts ??= new(() => IsPrivate || Has("models") || Files is not { } files ? null : Read(files))).Value;

    /// <summary>Whether the files leave out what is 0. A pipe is not opened for that.</summary>
    public bool IsSparse =>
        Files?.Files[0] is { } first && (LentTable.At(first) is not null || TableSize.LengthOf(first) > 0) && DataFile.IsSparse(first);

    /// <summary>The keys that decide how the rows are read, with a stand-in for an open loss.</summary>
    public Experiment Draft => _draft ??= Bind([.. OfColumns, .. Open(StandIns)]);

    private string DataKey => IsStream ? "problem.stream.file" : "problem.data";

    private Default[] StandIns => [new($"{Section}.loss", "least-squares", null), new("method.name", IsStream ? "sea-omd" : "lbfgs", null)];

    /// <summary>Whether a key has a value. A section of one word has only the key that this word stands for.</summary>
    public bool Has(string key) => Word(key) is not null || (file.Given.At(key) is { } node && !Config.Yaml.Section.IsBlank(node));

    public bool IsList(string key) => file.Root.IsList(key);

    public string PlaceOf(string key) => file.PlaceOf(key);

    public string? Word(string key) => file.ChoiceAt(key);

    /// <summary>Those of some defaults whose keys are open.</summary>
    public Default[] Open(IEnumerable<Default> defaults) => [.. defaults.Where(each => !Has(each.Key))];

    /// <summary>The file with its purpose and some defaults.</summary>
    public Document With(IEnumerable<Default> defaults) => file.WithDefaults([.. Open([purpose]), .. defaults]);

    /// <summary>Its keys, which have not been checked.</summary>
    public Experiment Bind(IEnumerable<Default> defaults) => SiteNames.WithImpliedClients(ExperimentReader.Bind(With(defaults), path));

    /// <summary>The refusal of rows that leave the loss open.</summary>
    public InputException Refusal(DataQuestion question)
    {
        file.Survey.OpenQuestion = question;
        Draft.Source.CheckNames();
        return question.Refusal(Word(DataKey)!, change => $"--set {change.Replace("problem.loss=", $"{Section}.loss=")}");
    }

    /// <summary>Refuses data that are not here.</summary>
    public void RequireFiles()
    {
        Draft.Source.CheckNames();
        _ = Draft.FindData(Word(DataKey)!);
    }

    private int? StatedNodes()
    {
        try
        {
            return Families.InCluster.NodeCount.Of(Draft);
        }
        catch (InputException)
        {
            // The set-up names the mistake of the graph.
            return null;
        }
    }

    private DataSource? TryFind(Experiment draft)
    {
        try
        {
            return draft.FindData(Word(DataKey)!);
        }
        catch (InputException)
        {
            // The process may have no rows, or get them from its program. Else the set-up names the mistake.
            return null;
        }
    }

    private TableFacts Read(DataSource files)
    {
        // A misspelt key, and not what follows from it, is the mistake to tell.
        Draft.Source.CheckNames();
        ColumnOptions options = IsStream ? Draft.ColumnKeys : Problems.Options(Draft, nodes: null).Table with { AdmitsNoFeatures = true };
        return file.Survey.FactsOf(files, options);
    }
}
