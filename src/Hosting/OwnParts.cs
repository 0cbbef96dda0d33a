using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Settings;
using Gossip.Runs.Building;
using Gossip.Runs.Config;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Support;

namespace Gossip.Hosting;

/// <summary>Puts into an experiment what only one process has: its device, and the rows, objectives and network of its caller.</summary>
internal static class OwnParts
{
    /// <exception cref="InputException">A part does not suit the experiment, or the nodes.</exception>
    public static Experiment Into(Experiment experiment, GossipNodeOptions options)
    {
        experiment = OnDevice(experiment, options);
        Refuse(experiment, options);
        if (options.Given.Module is { } module)
            experiment = ExperimentReader.PeersIfNeeded(experiment, _ => NetworkModels.HasTrainingMode(experiment, module));
        return OfNodes(experiment, options);
    }

    /// <summary>Puts in only the parts of the nodes.</summary>
    public static Experiment OfNodes(Experiment experiment, GossipNodeOptions options)
    {
        GivenParts given = options.Given with
        {
            Rows = ByNode(options.Rows, options, "rows", (rows, node, _) => (rows with { Node = node }).Copy()),
            Objectives = ByNode(options.Objectives, options, "objectives", (f, node, k) => new GivenObjective(f, PlaceOf(node, k))),
        };
        return experiment with { Given = given, EachModel = [.. experiment.EachModel.Select(model => model with { Given = given })] };

        string PlaceOf(int? node, int k) => options.ObjectiveOf is null ? $"Objectives[{k}]" : $"ObjectiveOf({node})";
    }

    private static Experiment OnDevice(Experiment experiment, GossipNodeOptions options)
    {
        if (options.Device is not { } device)
            return experiment;
        string? key = experiment.Problem switch
        {
            { Network: not null } => "problem.device",
            { Program: not null } => "problem.devices",
            { Stream.Program: not null } => "problem.stream.devices",
            { IsOfNodes: false, Stream: null or { File: not null } } => "problem.device",
            _ => null,
        };
        if (key is not null)
            return experiment.With(new Change(key, device, options.Place("device")));
        return device is "cpu" or "auto"
            ? experiment
            : throw InputException.At(
                options.Place("device"),
                $"'{device}'",
                "cpu, the only device for objectives without rows; see 'gossip doctor --help'"
            );
    }

    private static void Refuse(Experiment experiment, GossipNodeOptions options)
    {
        ProblemSettings problem = experiment.Problem;
        if ((options.Rows is not null || options.Objectives is not null) && NodeCount.Of(experiment) is null)
            throw experiment.Refusal("clients.count", "the number of all clients");
        if (options.Rows is not null && problem is not { IsOfNodes: false, Program: null, Stream: null })
            throw InputException.At("Rows", "arrays", "none, or an experiment whose problem has a loss of rows, such as logistic or torch");
        if (options.Rows is not null && (problem.ClientColumn is not null || options.Data is not null))
            throw InputException.At("Rows", $"arrays beside {(options.Data is null ? "problem.client-column" : "Data")}", "one of the two");
        if (options.Objectives is not null && problem is not ({ Program: not null } or { Loss: "quadratic" }))
            throw experiment.Refusal("problem", "{ loss: process, command: given }, since this node has Objectives of its own");
        if (options.Objectives is not null && experiment.Privacy is { IsOfRows: true })
            throw experiment.Refusal("privacy", "none: the Objectives of this node have no rows that could be clipped");
        if (options.Given.Module is not null && problem.Network?.Module is null)
            throw experiment.Refusal("problem", "{ loss: torch, module: given }, since this node has a Module of its own");
        if (Lacking(experiment, options) is var (key, option))
            throw experiment.Refusal(key, $"a file of that name, or the option {option} in a C# program");
        if (options.Given is { Module: null, Loss: not null })
            throw InputException.At("Loss", "a loss without a Module", "both");
        if (options.Given.Module is not null && problem.Network!.ReturnsLoss != options.Given.Loss is not null)
            throw experiment.Refusal(
                "problem.returns",
                options.Given.Loss is null ? "scores, or a Loss" : "loss, since this node has a Loss"
            );
    }

    /// <summary>A key that says <c>given</c>, and the option that should have taken its place.</summary>
    private static (string Key, string Option)? Lacking(Experiment experiment, GossipNodeOptions options) =>
        (experiment.Problem, options) switch
        {
            _ when Path.Exists(experiment.Locate("given")) => null,
            ({ Program.Command: ["given"] }, { Objectives: null }) => ("problem.command", "Objectives"),
            ({ Data: "given" }, { Rows: null, Objectives: null, Data: null }) => ("problem.data", "Rows"),
            ({ Network.Module: "given" }, { Given.Module: null }) => ("problem.module", "Module"),
            _ => null,
        };

    /// <summary>One part for each node, in the order of the nodes' numbers. A site has one part, and no number yet.</summary>
    private static TOut[]? ByNode<TIn, TOut>(
        IReadOnlyList<TIn>? parts,
        GossipNodeOptions options,
        string setting,
        Func<TIn, int?, int, TOut> own
    )
    {
        if (parts is null)
            return null;
        int?[] nodes = options is { Nodes.Count: 0, ObjectiveOf: null, RowsOf: null } ? [null] : [.. options.Nodes.Cast<int?>()];
        if (parts.Count(part => part is not null) is var found && (found != nodes.Length || found != parts.Count))
            throw InputException.At(options.Place(setting), $"{found}", $"{nodes.Length}, one for each node of this process");
        return [.. Enumerable.Range(0, nodes.Length).OrderBy(k => nodes[k]).Select(k => own(parts[k], nodes[k], k))];
    }
}
