using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Gossip.Core;
using Gossip.Experiments.Running;
using Gossip.Experiments.Settings;
using Gossip.Experiments.Support;
using Gossip.Methods;
using Gossip.Methods.Peers;
using Gossip.Objectives;

namespace Gossip.Experiments.Inspection;

/// <summary>An experiment file for somebody's data, with a comment on every line that they may want to change.</summary>
/// <param name="Data">A data file, or a folder with one for each node, as the experiment file names it.</param>
/// <param name="Target">The column to predict; null for the usual one.</param>
/// <param name="Network">A graph such as ring:8, or <c>server:8</c> for a server with 8 clients. Empty for an online learner that learns alone.</param>
/// <param name="Time">When the run stops at the latest.</param>
public sealed record FirstExperiment(string Data, string? Target, string Network, double Time)
{
    /// <summary>What a network with a server begins with.</summary>
    public const string Server = FirstMethod.Server;

    /// <summary>Whole numbers are classes up to so many different ones; beyond that they are amounts.</summary>
    private const int MostNumberedClasses = 10;

    private static readonly JsonSerializerOptions s_plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The name of a method of any family; null for the one that suits the data and the network.</summary>
    public string? Method { get; init; }

    /// <summary>The file, which is read and checked as a run does. Its folder is that of <paramref name="path"/>, where it will be written.</summary>
    public string Text(string path, ReadOptions reading)
    {
        DataSource source = DataSource.Find(UserPath.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, Data));
        ColumnOptions options = new() { Target = Target is null ? null : new(Target), Missing = MissingValues.Mean };
        FileFacts facts = FileFacts.Of(source, options, reading);
        string[] unfit = [.. facts.Columns.Where(column => column is { Role: "feature", IsUsable: false }).Select(column => column.Name)];
        if (unfit.Length == facts.Columns.Count(column => column.Role == "feature")) unfit = [];
        FileColumn target = facts.Columns.First(column => column.Role == "target");
        string[] classes = [.. ClassesOf(target)];
        // the method and l2 follow from the prepared rows, which do not depend on them
        FirstExperiment onNetwork = Network == "" ? this with { Network = FirstMethod.UsualNetwork(null, source.PerNode ? source.Files.Count : 2) } : this;
        Experiment draft = Experiment.Parse(onNetwork.Lines(path, source, facts, target, unfit, classes, FirstMethod.Draft(Network, Time)), path);
        MethodOptions? asked = FirstMethod.Find(Method);
        string text = Lines(path, source, facts, target, unfit, classes, FirstMethod.For(draft, DataInspection.Read(draft, reading), Network, Time, asked), asked);
        if (asked is not null) Setup.Of(Experiment.Parse(text, path), new() { Predicts = false }).Dispose();
        return text;
    }

    private string Lines(string path, DataSource source, FileFacts facts, FileColumn target, string[] unfit, string[] classes, FirstMethod method, MethodOptions? asked = null)
    {
        string loss = asked is PeerMethod ? "torch" : classes.Length > 2 ? "softmax" : classes.Length == 2 ? "logistic" : "least-squares";
        bool isStream = method.Passes is not null;
        bool hasGaps = facts.Columns.Any(column => column is { Role: "feature" or "target", Gaps: > 0 } && !unfit.Contains(column.Name));
        IEnumerable<string> flaws = facts.Columns.Where(column => unfit.Contains(column.Name)).Select(column => $"{Quoted(column.Name)} {column.Flaw}");
        List<(string Line, string Why)> lines =
        [
            ($"name: {Quoted(Path.GetFileNameWithoutExtension(path))}", "results go to runs/<name>"),
            ($"reading: {ReadingRules.Current}", "later releases will read the data by the same rules"),
            ("problem:", ""),
            isStream ? ($"  stream: {{ file: {Quoted(Data)}, loss: {loss}, order: random, passes: {method.Passes} }}", "one row in each round") : ($"  data: {Quoted(Data)}", source.PerNode ? "one file for each node" : "its rows are split over the nodes"),
            .. Target is null && target.Name == "labels" ? [] : ((string, string)[])[($"  target: {Quoted(target.Name)}", classes.Length > 0 ? $"classes: {WordList.Of(classes, 5)}" : target.Values)],
            .. isStream ? [] : ((string, string)[])[($"  loss: {loss}", "'gossip list losses' shows the others"), method.L2],
            DataFile.IsSparse(source.Files[0]) ? ("  # standardise: true", "would give every feature deviation 1, also the rarest") : ("  standardise: true", "gives every feature mean 0 and deviation 1"),
            .. asked is PeerMethod ? [] : ((string, string)[])[("  bias: true", "adds an intercept")],
            .. method.OfProblem,
            .. unfit.Length == 0 ? [] : ((string, string)[])[($"  drop: [{string.Join(", ", unfit.Select(Quoted))}]", string.Join("; ", flaws))],
            .. !hasGaps ? [] : ((string, string)[])[method.IsForInference ? ("  missing: drop", "only complete rows, as in R; mean, median or indicator fills gaps") : ("  missing: mean", "fills gaps; or median, indicator, drop")],
            .. source.PerNode || isStream ? [] : ((string, string)[])[("  # split: { kind: dirichlet, alpha: 0.5 }", "gives every node another mix of rows"),
                ("  # client-column: site", "or each node has the rows of one hospital or site, which this column names")],
            .. isStream ? [] : ((string, string)[])[(method.IsForInference ? "  # test: 0.2" : "  test: 0.2", "share of rows held out to test the model")],
            .. Network == "" ? [] : ((string, string)[])[Network.StartsWith(Server, StringComparison.Ordinal)
                ? method.HasUnevenClients ? ($"clients: {{ count: {Network[Server.Length..]}, weights: samples, round-times: F50 }}", "every row counts the same; the fastest client takes half the time of the slowest")
                    : ($"clients: {{ count: {Network[Server.Length..]}, weights: samples }}", "each trains on its own rows, and every row counts the same")
                : ($"graph: {Quoted(Network)}", method.OfGraph)],
            .. method.OfRun,
        ];
        int width = lines.Where(line => line.Line.Length <= 40).Max(line => line.Line.Length) + 2;
        StringBuilder text = new($"# Run it with: gossip run {path}\n");
        foreach ((string line, string why) in lines) text.Append(why == "" ? line : $"{line.PadRight(width - 2)}  # {why}").Append('\n');
        return text.ToString();
    }

    /// <summary>What the target's labels are called; nothing where they are amounts.</summary>
    private static IEnumerable<string> ClassesOf(FileColumn target) =>
        target.Labels is { } labels && (target.Kind == "text" || labels.Count is > 1 and <= MostNumberedClasses && labels.All(label => int.TryParse(label, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _))) ? labels : [];

    /// <summary>A word as YAML takes it: with quotes where it could be something else.</summary>
    private static string Quoted(string word) => word.Length > 0 && char.IsLetter(word[0]) && word.All(c => char.IsLetterOrDigit(c) || c is '_' or '-' or '.' or '/' or ':') && !word.EndsWith(':') && word is not ("true" or "false" or "null" or "yes" or "no" or "on" or "off")
        ? word : JsonSerializer.Serialize(word, s_plain);
}
