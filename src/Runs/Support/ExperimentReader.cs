using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Measures;
using Gossip.Experiments.Settings;
using Gossip.Methods.Federated;
using Gossip.Methods.Federated.Servers;
using Gossip.Methods.Linear;
using Gossip.Methods.Messages;
using Gossip.Methods.Peers;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Metrics;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families;
using Gossip.Runs.Inputs;
using Gossip.Runs.Resolving;
using Gossip.Runs.Stored;
using Gossip.Runs.Support.Contracts;

namespace Gossip.Runs.Support;

/// <summary>From a document to an experiment: binds the keys, fills in the defaults that depend on other keys, and asks the <see cref="SupportTable"/>.</summary>
internal static class ExperimentReader
{
    /// <summary>The time by which a method must have reached its own goal, where the user gives none.</summary>
    public const double LimitOfOwnGoal = 20_000;

    /// <summary>Whether the method has a goal that it can reach by itself.</summary>
    public static bool HasOwnGoal(Experiment experiment) =>
        experiment.Purpose != Purposes.Paper && (experiment.Profile.IsFit || experiment.Stop.Asks(Columns.ExcessLoss));

    /// <summary>The experiment of a document, as if it stood in the file <paramref name="path"/>.</summary>
    /// <exception cref="InputException">A key is wrong, or a rule is broken.</exception>
    public static Experiment Read(Document document, string path)
    {
        if (Purpose.OfStoredRun(document) is { } purpose)
            return Read(document.With([purpose]), path);
        if (new NetworkDefaults(document).Changes() is not [_, ..] defaults)
            return Resolver.Read(document, path, resolved => ReadResolved(resolved, path));
        Experiment filled = Read(document.With(defaults), path) with { Defaults = defaults, BeforeDefaults = document };
        return PeersIfNeeded(filled, module => TorchScriptCode.HasTrainingMode(filled.Locate(module)));
    }

    /// <summary>The experiment of a document that has the defaults of its purpose.</summary>
    private static Experiment ReadResolved(Document document, string path)
    {
        if (FamilyList.Read(document, path) is { } several)
            return several;
        Experiment experiment = Bind(document, path);
        if (AsynchronousDefaults.Of(experiment).Concat(LiveDefaults.Of(experiment)).ToArray() is [_, ..] dependent)
            return ReadResolved(document.WithDefaults(dependent.Select(each => new Default(each.Path, each.Value, Why: null))), path);
        if (OpenKeys.FirstChanged(experiment, StoredDefaults.Of(document, experiment)) is { } kept)
            return Read(document.With([kept]), path);
        NoteMistakes(experiment);
        foreach (Objection objection in SupportTable.Objections(experiment, Moment.Keys))
            document.Refuse(objection.Key, objection.Expected);
        IdleKeys.Refuse(experiment);
        if (StoredDefaults.WithoutIgnoredKey(document) is { } migrated)
            return Read(migrated, path);
        document.Check();
        experiment = SiteNames.WithOrderedLists(SiteNames.WithImpliedClients(experiment));
        return SupportTable.Objections(experiment, Moment.File).FirstOrDefault() is { } first ? throw first.For(experiment) : experiment;
    }

    /// <summary>
    /// Makes <c>peers</c> the default method of a module with a training mode. The experiment stays as it is if it has a server, a step
    /// size, which would be one of SGD, or a key that peers refuse. So it does if nodes have their own rows, which peers cannot weigh.
    /// </summary>
    /// <param name="experiment">The experiment, with the defaults of other networks.</param>
    /// <param name="hasTrainingMode">Tells that of the value of <c>problem.module</c>.</param>
    public static Experiment PeersIfNeeded(Experiment experiment, Func<string, bool> hasTrainingMode)
    {
        if (experiment is not { BeforeDefaults: { } open, Method: GossipSgd { StepSize: null }, Problem.Network.Module: { } module })
            return experiment;
        if (experiment.Defaults is not [{ Path: NetworkDefaults.MethodKey }, ..] || !hasTrainingMode(module))
            return experiment;
        if (new Givens(open, open.Name, Purpose.Of(open)) is { IsAsWritten: false, MayDiffer: true })
            return experiment;
        try
        {
            Change method = open.Default(NetworkDefaults.MethodKey, PeerMethod.Word);
            Experiment peers = Read(open.With([method]), open.Name);
            bool isRefused = SupportTable.Objections(peers, Moment.Start).Any();
            return isRefused ? experiment : peers with { Defaults = [method, .. peers.Defaults], BeforeDefaults = open };
        }
        catch (InputException)
        {
            return experiment;
        }
    }

    /// <summary>Takes <see cref="PeersIfNeeded"/> back for good, where peers cannot do what the experiment is needed for.</summary>
    public static Experiment WithoutDefaultPeers(Experiment experiment)
    {
        if (experiment is not { BeforeDefaults: { } open, Defaults: [{ Path: NetworkDefaults.MethodKey }, ..], Method: PeerMethod })
            return experiment;
        return Read(open.With(new NetworkDefaults(open).Changes()), open.Name);
    }

    /// <summary>The keys of a document with their defaults. Nothing has been checked yet, and wrong values have stand-ins.</summary>
    public static Experiment Bind(Document document, string path)
    {
        Section root = document.Root;
        string name = Path.GetFileNameWithoutExtension(path);
        if (!root.Has("name"))
            root.Fill("name", name);
        if (root.IsList("method"))
            throw InputException.At(root.Place("method"), "a list", CureOfList(document));
        Experiment read = root.Make<Experiment>();
        if (
            read.Method is ServerOptions
            {
                ServerRate: null,
                Server: { SlowsWhenStale: false } and not SeaServer { Diameter: not null } and var rule
            }
        )
            root.Child("method").Fill<double>("server-step-size", rule.UsualRate);
        if (read.Profile.IsFit && read.Problem.Program is null)
            root.Child("clients").Fill("weights", ClientSettings.Samples);
        Experiment experiment = read with
        {
            Name = read.Name ?? name,
            Folder = Path.GetFullPath(UserPath.Combine(Path.GetDirectoryName(Path.GetFullPath(path))!, read.Folder)),
            Problem = FormulaKeys.Apply(read.Problem, root.Child("problem")) with
            {
                Purpose = read.Privacy is null ? read.Purpose : Purposes.Paper,
            },
            Start = read.Start.Settled(root.Child("start"), root.IsWord("start")),
            Messages = SendsFloat32(read) ? new SinglePrecision() : read.Messages,
            Stop = WithEnd(read, root.Child("stop")),
            Record = WithUsualOutput(read, root.Child("record")),
            Source = document,
            Choices = document.Notes,
        };
        if (experiment is { Problem: { IsSingle: true, Device: null or "cpu" } } && !SendsFloat32(read))
            document.Notes.Add(
                "problem.dtype: float32 changes no step here: the CPU computes in float64, and the messages keep their form"
            );
        if (experiment.Stop.AtOnce && !experiment.Stop.Asks(Columns.ExcessLoss))
            document.Notes.Add("stop.at-once has no effect without stop.excess-loss");
        experiment = AutoConstants.Chosen(experiment);
        if (experiment.Start.FarLevels && !AdaptiveRules.HeedsSeparation(experiment))
            document.Notes.Add(
                "start.far-levels has no effect: it serves adaptive dadao with stop.excess-loss, on classes or counts, with bias and no l2"
            );
        bool estimatesExcess = AdaptiveRules.MayApply(experiment) || experiment is { Profile.IsFit: true, Problem.Program: not null };
        if (!estimatesExcess && AutoConstants.WithoutGoal(experiment.Stop) is var (stop, note))
        {
            experiment = experiment with { Stop = stop };
            document.Notes.Add(note);
        }
        return experiment;
    }

    /// <summary>Whether another key than <c>messages</c> asks for messages in float32.</summary>
    private static bool SendsFloat32(Experiment read) =>
        read is { Problem.IsSingle: true, Profile.IsOnGraph: true, Messages: null, Exchange.Bits: null }
        && !read.Profile.Is(Methods.Traits.SendsDifferences);

    private static string NoGraph(Document document) =>
        "a generator such as ring:16, a graph file, or { schedule: [...], every: ... }"
        + (document.ChoiceAt("problem.data") == SiteNames.OwnTable ? "; or the number of sites in --sites" : "");

    private static string CureOfList(Document document) =>
        document.IsGiven("problem.stream.input")
            ? "one method: only 'gossip run' compares learners on a live stream"
            : $"one method; to compare several, use 'gossip sweep' with sweep: {{ method: {YamlText.Flow(document.Given.Children["method"])} }}";

    /// <summary>The section <c>stop</c>, with an end for a run that would have none.</summary>
    private static StopSettings WithEnd(Experiment experiment, Section section)
    {
        StopSettings stop = experiment.Stop;
        if (experiment.Profile.IsOnline)
            return stop;
        Goals? goals = stop.Goals is { Count: 0 } ? null : stop.Goals;
        if (experiment.Profile.HasServer && stop.Rounds is { } rounds)
            (goals ??= [])["rounds"] = rounds;
        // A count is reached some day. Other numbers may never be.
        bool isSure = experiment.Clocks is not null || goals?.Keys.Any(name => Column.Of(name).IsCount) == true;
        bool isOpen = !isSure && stop is { Error: null, Time: null };
        double? error = stop.Error
            ?? (isOpen && goals is null && experiment.Privacy is null && !experiment.Profile.IsFit ? StopSettings.Default.Error : null);
        if (isOpen && HasOwnGoal(experiment))
            return new(Error: null, LimitOfOwnGoal, Rounds: null, goals) { AtOnce = stop.AtOnce };
        double? time = stop.Time ?? (isOpen || (!isSure && goals is not null) ? StopSettings.Default.Time : null);
        return new(section.Fill("error", error), section.Fill("time", time), null, goals) { AtOnce = stop.AtOnce };
    }

    /// <summary>The section <c>record</c>, with the defaults of the method's family.</summary>
    private static RecordSettings WithUsualOutput(Experiment experiment, Section section)
    {
        (RecordSettings record, MethodProfile method) = (experiment.Record, experiment.Profile);
        string optimum = record.Optimum ?? (method.HasServer ? RecordSettings.Auto : RecordSettings.Always);
        return record with
        {
            State = section.Fill<bool>("state", record.State ?? (method.HasServer || method.IsOnline)),
            Optimum = method.IsOnline || method.IsFit ? null : section.Fill("optimum", optimum),
        };
    }

    /// <summary>Notes values that are wrong, or missing, in the light of other keys.</summary>
    public static void NoteMistakes(Experiment experiment)
    {
        Document document = experiment.Source;
        RecordLimit.Refuse(experiment);
        if (experiment.Name.AsSpan().IndexOfAny(Path.GetInvalidFileNameChars()) >= 0 || experiment.Name is "" or "." or "..")
            document.Refuse("name", "a valid folder name, without slashes");
        foreach (Mistake mistake in experiment.Profile.Scheduled?.Mistakes(experiment.Stop.Time) ?? [])
            document.Refuse($"{(experiment.Profile.HasServer ? "method.local" : "method")}.{mistake.Key}", mistake.Expected);
        if ((experiment.Profile.IsOnGraph || experiment.Profile.IsFit) && experiment.Graph.Specs.Count == 0)
            document.Refuse("graph.spec", NoGraph(document));
    }
}
