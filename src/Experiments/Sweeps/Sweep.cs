using System.Globalization;
using System.Text.Json;
using Gossip.Core;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Support;
using YamlDotNet.RepresentationModel;

namespace Gossip.Experiments.Sweeps;

/// <summary>
/// A sweep: one experiment with every combination of some values, each with some seeds (docs/reference/sweep.yaml has every key).
/// A seed decides splits, graphs, clocks and starts alike in all combinations, so that cells of one seed can be compared in pairs.
/// </summary>
internal sealed class Sweep
{
    /// <summary>So many cells are run at most.</summary>
    private const int MostCells = 20_000;

    /// <summary>The middle share of the runs that a band of quantiles holds.</summary>
    internal const double MiddleShare = 0.8;

    /// <summary>The error where the optimum is known, the regret of a learner, the loss otherwise.</summary>
    internal const string Auto = "auto";

    private static readonly string[] s_keys = [.. Catalogue.Section(typeof(SweepSettings)).Keys.Select(key => key.Name)];
    private readonly Section _root;

    private Sweep(Document document, ExperimentSource source, IReadOnlyList<Axis> axes)
    {
        _root = document.Root;
        (Source, Axes) = (source, axes);
        Combinations = [.. Combine(axes)];
    }

    /// <summary>What cells can be compared by.</summary>
    internal static IReadOnlyList<Column> Measures => Catalogue.Derive<IReadOnlyList<Column>>(static () => [Column.Of("relative_squared_distance"), .. Column.All.Where(column => column.IsGoal && !column.IsCount), Column.Of("regret"), Column.Of("dynamic_regret")]);

    /// <summary>The sweep's name, and the name of its folder under <c>runs/</c>.</summary>
    public required string Name { get; init; }

    /// <summary>What is varied.</summary>
    internal ExperimentSource Source { get; }

    /// <summary>The file that it was read from.</summary>
    internal Document Document => _root.Document;

    /// <summary>What is swept: keys in the order of the file, then variants.</summary>
    internal IReadOnlyList<Axis> Axes { get; }

    /// <summary>Every combination of their values, the last axis running fastest.</summary>
    internal IReadOnlyList<IReadOnlyList<AxisValue>> Combinations { get; }

    /// <summary>Their experiments; null where a combination cannot be.</summary>
    internal IReadOnlyList<Experiment?> Experiments { get; private set; } = [];

    /// <summary>The seeds of every combination.</summary>
    internal IReadOnlyList<ulong> Seeds { get; private set; } = [];

    /// <summary>What cells are compared by; null leaves it to the run.</summary>
    internal Column? Measure { get; private set; }

    /// <summary>What it is to reach; null takes the experiment's stop.error.</summary>
    internal double? Target { get; private init; }

    /// <summary>Whether bands are t-intervals of means; else quantiles around medians.</summary>
    internal bool IsOfMeans { get; private init; }

    /// <summary>Of t-intervals.</summary>
    internal double Confidence { get; private init; }

    /// <summary>The axis and the value that others are compared with, seed by seed; null compares none.</summary>
    internal (int Axis, int Value)? Pair { get; private set; }

    /// <summary>The swept weight of a regulariser; null where there is none.</summary>
    internal PenaltyPath? Penalties { get; private init; }

    /// <summary>Whether some axis changes the graph or its rates.</summary>
    internal bool VariesNetwork => Axes.Any(axis => axis.Values.SelectMany(value => value.Changes).Any(IsOfNetwork));

    /// <summary>Whether a change is of the graph or its rates.</summary>
    internal static bool IsOfNetwork(Change change) => change.IsWithin("graph") || change.IsWithin("edge-rates");

    /// <summary>How many runs it is.</summary>
    public int Cells => Combinations.Count * Seeds.Count;

    /// <summary>What the seeds say of one number, with the band that the sweep asks for.</summary>
    internal Estimate EstimateOf(IEnumerable<double> values, bool ofLogarithms) => IsOfMeans ? Estimate.OfMean(values, Confidence, ofLogarithms) : Estimate.OfQuantiles(values, MiddleShare);

    /// <summary>Reads a sweep file. Throws <see cref="InputException"/> for the user's mistakes.</summary>
    /// <param name="path">The file.</param>
    /// <param name="changes">What <c>--set</c> was given, for keys of the sweep or of its experiment.</param>
    public static Sweep Read(string path, IEnumerable<string>? changes = null) => Parse(Gossip.Experiments.Experiment.TextOf(path, "a sweep file"), path, changes);

    /// <summary>Reads a sweep from its text, as if it stood in the file <paramref name="path"/>.</summary>
    public static Sweep Parse(string text, string path, IEnumerable<string>? changes = null) => Parse(text, path, changes, began: null);

    /// <summary>The same with the defaults of a sweep that has begun; null for none.</summary>
    private static Sweep Parse(string text, string path, IEnumerable<string>? changes, Sweep? began)
    {
        List<Change> own = [], experiments = [];
        foreach (Change change in (changes ?? []).Select(Change.OfOption))
        {
            string first = change.Path.Split('.')[0];
            if (first == "experiment" && change.Path != first) experiments.Add(change with { Path = change.Path[(first.Length + 1)..] });
            else (s_keys.Contains(first) ? own : experiments).Add(change);
        }
        Document document = Document.Parse(text, path, own);
        if (document.Given.Children.ContainsKey("problem") && !document.Given.Children.ContainsKey("experiment")) throw InputException.At(path, "an experiment", "a sweep with the key 'experiment: FILE'");
        Section root = document.Root;
        experiments.InsertRange(0, document.Plugins.Select(plugin => new Change(PluginKey.Name, JsonSerializer.Serialize(plugin.Path), root.Place(PluginKey.Name))));
        // its plug-ins may have measures that the sweep compares
        if (root.Word("experiment") is { } named && Path.Combine(Path.GetDirectoryName(path) ?? "", named) is var beside && File.Exists(beside))
            _ = Document.Parse(Gossip.Experiments.Experiment.TextOf(beside, "an experiment file"), beside, experiments);
        if (!root.Has("name")) root.Fill("name", Path.GetFileNameWithoutExtension(path));
        SweepSettings settings = root.Make<SweepSettings>();
        string name = settings.Name ?? Path.GetFileNameWithoutExtension(path);
        YamlNode? experiment = (YamlNode?)settings.Experiment;
        Section sweep = root.Child("sweep"), variants = root.Child("variants");
        List<Axis> axes = [.. AxisReader.Keys(document, sweep), .. AxisReader.VariantsOf(variants)];
        (IReadOnlyList<ulong>? seeds, int count) = SeedsOf(root, settings.Seeds ?? [1]);
        Section pair = root.Child("pair");
        IReadOnlyList<(string Key, YamlNode Value)> baseline = pair.Entries();

        if (name.AsSpan().IndexOfAny(Path.GetInvalidFileNameChars()) >= 0 || name is "" or "." or "..") root.Refuse("name", "a valid folder name, without slashes");
        if (experiment is null or YamlSequenceNode) root.Refuse("experiment", "an experiment file, or an experiment with its keys");
        if (axes.Count == 0 && !root.Has("seeds")) root.Refuse("sweep", "keys of the experiment with the values they take, such as { graph: [ring:16, grid:4x4] }");
        PenaltyPath? penalties = PenaltyPath.Of(axes, settings.WarmStart != false);
        if (penalties is null && settings.WarmStart is not null) root.Refuse("warm-start", "no warm-start: it needs a swept weight, such as problem.regulariser.l1");
        document.Check();
        double cells = axes.Aggregate(1.0, (all, axis) => all * axis.Values.Count) * (seeds?.Count ?? count);
        if (cells > MostCells) throw InputException.At(path, $"{cells:0} cells", $"at most {MostCells}");

        Sweep read = new(document, SourceOf(experiment!, text, path, own, experiments, root), axes)
        {
            Name = name,
            Measure = Measures.FirstOrDefault(m => m.Key == settings.Measure || m.Name == settings.Measure.Replace('-', '_')),
            Penalties = penalties,
            Target = settings.Target,
            IsOfMeans = settings.Band == "t",
            Confidence = settings.Confidence,
            Continuing = stored => Parse(text, path, changes, stored),
            Kept = began is null ? SweepDefaults.StoredIn(document) : SweepDefaults.Of(began),
        };
        RefuseClashes(read, root, sweep, variants, experiments);
        if (baseline.Count > 0) read.Pair = PairOf(read.Axes, pair, baseline);
        read.Experiments = SweepCheck.Of(read);
        // The live learner may lack a regret unless it is asked for, and all cells need one measure.
        if (read.Experiments.Any(e => e is { Record.ComparedWith: null } && LiveDefaults.WillLearnFile(e)))
            read.Measure ??= Column.Of("loss");
        read.Seeds = seeds ?? SeedsFrom(read.Experiments.First(e => e is not null)!.Seed, count);
        return read;
    }

    /// <summary>Reads the sweep again, with the defaults of one that has begun.</summary>
    internal Func<Sweep, Sweep> Continuing { get; private init; } = null!;

    /// <summary>The stored defaults of combinations, by their labels.</summary>
    private Dictionary<string, Dictionary<string, string>> Kept { get; init; } = [];

    /// <summary>All cells in the order of results.csv.</summary>
    internal IEnumerable<SweepCell> AllCells() => Combinations.SelectMany((values, group) =>
        Seeds.Select((seed, k) => new SweepCell(group * Seeds.Count + k, group, values, seed)));

    /// <summary>The labels of a combination's values, by the names of their axes.</summary>
    internal Dictionary<string, string> ByAxis(IReadOnlyList<AxisValue> values) =>
        Axes.Zip(values).ToDictionary(p => p.First.Name, p => p.Second.Label);

    /// <summary>The experiment of a combination.</summary>
    internal Experiment Experiment(IReadOnlyList<AxisValue> values) =>
        Source.Read(values.SelectMany(v => v.Changes), Kept.GetValueOrDefault(SweepDefaults.LabelOf(values)));

    /// <summary>The experiment of a cell, on one thread.</summary>
    internal Experiment Experiment(SweepCell cell)
    {
        Experiment read = Source.Read(
        [
            .. cell.Values.SelectMany(v => v.Changes),
            new("seed", cell.Seed.ToString(CultureInfo.InvariantCulture), "seeds"),
            new("runtime", Settings.RuntimeSettings.Sequential, "runtime"),
        ], Kept.GetValueOrDefault(SweepDefaults.LabelOf(cell.Values)));
        return Measure is null ? read : read with { Record = read.Record with { Asked = [.. read.Record.Measures, Measure.Key] } };
    }

    /// <summary>The file as it was understood, to stand in another folder.</summary>
    public string ResolvedFor(string folder)
    {
        SweepDefaults.Store(this, Source.GivenFor(folder), _root);
        if (Document.Plugins.Count > 0) _root.Fill(PluginKey.Name, new YamlSequenceNode(Document.Plugins.Select(plugin => new YamlScalarNode(plugin.Path))));
        _root.Fill("seeds", new YamlSequenceNode(Seeds.Select(seed => new YamlScalarNode($"{seed}"))) { Style = YamlDotNet.Core.Events.SequenceStyle.Flow });
        return Document.ResolvedFor(folder);
    }

    private static IEnumerable<IReadOnlyList<AxisValue>> Combine(IReadOnlyList<Axis> axes)
    {
        IEnumerable<IReadOnlyList<AxisValue>> all = [[]];
        foreach (Axis axis in axes) all = all.SelectMany(values => axis.Values.Select(value => (IReadOnlyList<AxisValue>)[.. values, value]));
        return all;
    }

    private static ExperimentSource SourceOf(YamlNode experiment, string text, string path, List<Change> own, List<Change> sets, Section root)
    {
        // an experiment that --set gave stands in no file: it is taken from there
        if (experiment is YamlMappingNode && own.FindLast(change => change.Path == "experiment") is { Value: { } given }) return new(given, path, null, sets);
        if (experiment is YamlMappingNode) return new(text, path, "experiment", sets);
        string file = Path.Combine(Path.GetDirectoryName(path) ?? "", ((YamlScalarNode)experiment).Value!);
        if (!File.Exists(file)) throw InputException.At(root.Place("experiment"), $"'{((YamlScalarNode)experiment).Value}', which is not a file in {Path.GetDirectoryName(Path.GetFullPath(path))}", "an experiment file, or an experiment with its keys");
        return new(Gossip.Experiments.Experiment.TextOf(file, "an experiment file"), file, null, sets);
    }

    /// <summary>A list of seeds, or how many there are.</summary>
    private static (IReadOnlyList<ulong>? Seeds, int Count) SeedsOf(Section root, IReadOnlyList<ulong> said)
    {
        if (said.Count == 0) root.Refuse("seeds", "a number of seeds, or a list of whole numbers from 0 to 2^64 - 1");
        else if (!root.IsList("seeds") && said[0] == 0) root.Refuse("seeds", "a whole number ≥ 1");
        else if (said.GroupBy(seed => seed).FirstOrDefault(same => same.Count() > 1) is { } twice) throw InputException.At(root.Place("seeds"), $"{twice.Key} twice", "different seeds");
        return root.IsList("seeds") ? (said, said.Count) : (null, said is [var many, ..] ? (int)Math.Min(many, int.MaxValue) : 0);
    }

    private static List<ulong> SeedsFrom(ulong first, int count) => [.. Enumerable.Range(0, count).Select(k => first + (ulong)k)];

    private static void RefuseClashes(Sweep read, Section root, Section sweep, Section variants, List<Change> sets)
    {
        foreach (Axis axis in read.Axes)
        {
            if (read.Axes.Count(a => a.Name == axis.Name) > 1) throw InputException.At(variants.Place(axis.Name), $"'{axis.Name}', which is swept too", "another name");
            if (ResultColumns.Names.Contains(axis.Name)) throw InputException.At(variants.Place(axis.Name), $"'{axis.Name}', which is a column of results.csv", "another name");
        }
        // one for each key of an axis: what its values are does not matter
        List<(Axis Axis, Change Change)> swept = [.. read.Axes.SelectMany(axis => axis.Values.SelectMany(value => value.Changes).DistinctBy(change => change.Path).Select(change => (axis, change)))];
        foreach (Change set in sets)
            if (swept.Exists(pair => set.IsWithin(pair.Change.Path)))
                throw InputException.At(set.Place, "a key that is swept", "another key; or change sweep itself: --set sweep={graph: [ring:8]}");
        foreach ((int k, (Axis axis, Change change)) in swept.Index())
            if (swept.Take(k).FirstOrDefault(other => other.Axis != axis && change.Path == other.Change.Path) is { Axis: { } first })
                throw InputException.At(change.Place, $"'{change.Path}', which {first.Name} changes too", "each key in one place");
    }

    private static (int, int) PairOf(IReadOnlyList<Axis> axes, Section pair, IReadOnlyList<(string Key, YamlNode Value)> baseline)
    {
        (string key, YamlNode node) = baseline[0];
        if (baseline.Count > 1) throw InputException.At(pair.Place(baseline[1].Key), "a second key", "one key, with the value to compare with");
        int axis = axes.ToList().FindIndex(a => a.Name == key);
        string[] names = [.. axes.Select(a => a.Name)];
        if (axis < 0) throw InputException.At(pair.Place(key), $"'{key}'", $"a swept key: {string.Join(", ", names)}{Nearest.Hint(key, names)}");
        string[] labels = [.. axes[axis].Values.Select(v => v.Label)];
        string wanted = (node as YamlScalarNode)?.Value ?? YamlText.Flow(node);
        int value = Array.IndexOf(labels, wanted);
        return value >= 0 ? (axis, value) : throw InputException.At(pair.Place(key), $"'{wanted}'", $"one of {string.Join(", ", labels)}{Nearest.Hint(wanted, labels)}");
    }
}
