using System.CommandLine;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting;
using Gossip.Hosting.Launch;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Runs.Config.Yaml;
using Gossip.Runs.Results;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip node</c>.</summary>
internal static class NodeCommand
{
    private static readonly Argument<string> File =
        new("FILE") { Description = "The experiment file or table, the same for all processes." };

    private static readonly Option<string> Out = new("--out") { Description = "Obey stop, and write the model, the summary and the report to this folder. Default: run until stopped.", HelpName = "DIR" };

    private static readonly Option<bool> WithParent = new("--with-parent") { Description = "Exit when standard input closes, and ignore Ctrl-C." };

    private static readonly Option<bool> Measure = new("--measure") { Description = "Measure the error against the optimum, for this process's page and metrics; reads the data of all nodes." };

    public static Command Create()
    {
        Command command = new("node", "Run one process of a cluster; it hosts one or more nodes of the experiment.") { File, Out };
        foreach (NodeOption option in NodeOptions.All) command.Add(option.Option);
        command.Add(NodeOptions.OutboundOnly);
        command.Add(NodeOptions.Insecure);
        command.Add(TableArgument.Target);
        command.Add(Measure);
        command.Add(WithParent);
        command.Add(Execution.Set);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        ClusterProcess.PrepareThreads();
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        NodeAssignment? layout = NodeOptions.LayoutOf(parsed);
        bool isOfPool = NodeOptions.Nodes.Of(parsed) == "any";
        if (!isOfPool && parsed.GetValue(Out) is { } output) RunFiles.KeepPool(output);
        // A pool's other members may have written its result already.
        if (!isOfPool) ResultFiles.Withdraw(parsed.GetValue(Out), isReplica: layout is not null);
        IEnumerable<Change> changes = (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption);
        Experiment experiment = TableArgument.Read(parsed, file, [.. changes, ProcessPlan.ToCluster("gossip node")]);
        bool isVirtual = experiment.Runtime.IsVirtualCluster;
        if (layout is not null && isVirtual) throw InputException.At(NodeOptions.Replicas.Place(parsed), "a number of processes", "--nodes, as required in virtual time");
        string? events = NodeOptions.Events.Of(parsed), folder = parsed.GetValue(Out);
        if (isVirtual && events is not null) throw InputException.At(NodeOptions.Events.Place(parsed), "a file", "none: in virtual time, the seed fixes all events");
        if (events is not null) OutputFile.Of(parsed, NodeOptions.Events.Place(parsed), events, FileMark.Events);
        if (isVirtual && folder is not null) throw InputException.At(Out.Name, "a folder", "none: in virtual time, 'gossip cluster' writes the results");
        bool hasPage = SiteSettings.Of(parsed) is not null;
        bool withParent = parsed.GetValue(WithParent), measuresPage = parsed.GetValue(Measure) && !withParent;
        if (measuresPage && !hasPage) throw InputException.At("--measure", "no page", "--http as well");
        if (measuresPage && isVirtual) throw InputException.At("--measure", "a run in virtual time", "a run in real time");
        using GossipNode node = new(experiment, NodeOptions.Of(parsed, NodeOptions.Name, NodeOptions.Host, NodeOptions.Port) with
        {
            Name = NodeOptions.Name.Of(parsed) ?? (layout is null ? null : NodeOptions.ReplicaName(parsed, layout)),
            NodeText = NodeOptions.Nodes.Of(parsed) ?? "",
            AnyNodes = isOfPool,
            Job = ProcessSettings.ValueOf("job"),
            MostNodes = NodeOptions.MostNodesOf(parsed),
            Layout = layout,
            Seeds = NodeOptions.Seeds.Of(parsed),
            Replicas = NodeOptions.ReplicasOf(parsed, layout),
            Folder = folder,
            IsEndless = folder is null,
            Checkpoint = NodeOptions.Checkpoint.Of(parsed) ?? UsualCheckpoints(experiment, folder),
            Events = events,
            IsInsecure = parsed.GetValue(NodeOptions.Insecure),
            WithParent = withParent,
            ReadsAllRows = withParent && parsed.GetValue(Measure),
            // in virtual time rates must be the very bits of whoever drives the run, who left its plan beside the file
            Plans = isVirtual ? new(Path.GetDirectoryName(Path.GetFullPath(file))!) : null,
        });
        bool hasClocks = experiment is { Profile.EndsByItself: false, Serves: false };
        Action<MemberSight>? tellParent = withParent && hasClocks ? TellParent : null;
        return new ClusterProcess(parsed, node) { MeasuresError = measuresPage, Measured = tellParent }.Run();

        static void TellParent(MemberSight sight) => Console.Out.WriteLine(LaunchedRecord.LineOf(sight.Row!));
    }

    /// <summary>A service saves even where nobody has named a folder. The processes of one machine can share this one.</summary>
    private static string? UsualCheckpoints(Experiment experiment, string? folder) =>
        experiment is { Serves: true, Cluster.Checkpoint: null } && folder is null ? Path.Combine("runs", experiment.Name, RunFolder.Checkpoints) : null;
}
