using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Operation;
using Gossip.Dashboard.Serving;
using Gossip.Dashboard.Views;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Experiments.Settings;
using Gossip.Runs.Config.Yaml;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip cluster</c>.</summary>
internal static class ClusterCommand
{
    private static readonly Argument<string> File = new("FILE") { Description = "The experiment file." };

    private static readonly Option<string?> Processes = new("--processes")
    {
        Description = "The number of processes. Default: runtime.processes of the file.",
        HelpName = "N",
    };

    private static readonly Option<string?> Time = new("--time")
    {
        Description = "real: the real clock (default) | virtual: the same bits as the other runtimes.",
        HelpName = "real|virtual",
    };

    private static readonly Option<bool> Restart = new("--restart") { Description = "Restart processes that die. Without it, the others continue alone." };

    public static Command Create()
    {
        Command command = new("cluster", "Run an experiment on a cluster of processes on this machine.")
        {
            File, Processes, Time, Restart, NodeOptions.Checkpoint.Option, Execution.Out, Execution.Replace, Execution.Set, Execution.Json,
            NodeOptions.Secret.Option, NodeOptions.SecretFile.Option, NodeOptions.Certificate.Option, NodeOptions.CertificateKey.Option, NodeOptions.CertificatePassword.Option, NodeOptions.Authority.Option,
        };
        foreach (NodeOption option in SiteSettings.All) command.Add(option.Option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string file = parsed.GetValue(File)!;
        Options.RefuseAsArgument(file, parsed.CommandResult.Command);
        List<Change> changes = [.. (parsed.GetValue(Execution.Set) ?? []).Select(Change.OfOption), new("runtime.kind", RuntimeSettings.Cluster, "gossip cluster")];
        if (parsed.GetValue(Processes) is { } processes)
        {
            if (!int.TryParse(processes, NumberStyles.None, CultureInfo.InvariantCulture, out int count) || count < 1) throw InputException.At("--processes", $"'{processes}'", "a whole number ≥ 1");
            changes.Add(new("runtime.processes", processes, "--processes"));
        }
        if (parsed.GetValue(Time) is { } time) changes.Add(new("runtime.time", time, "--time"));
        Experiment experiment = Experiment.Read(file, changes);
        if (experiment.Runtime.IsVirtualCluster && SiteSettings.Of(parsed) is { } asked)
            throw InputException.At(asked.Place, "a run in virtual time", "a run in real time, or gossip dashboard DIR instead");
        DashboardState board = new();
        SiteOptions? page = SiteSettings.Of(parsed);
        using Telemetry? telemetry = page is null ? null : new(experiment.Name);
        ClusterFeed feed = new(board, experiment.Name, $"{experiment.Method.Name} on a cluster of processes") { Measured = telemetry is null ? null : telemetry.Cluster.Show };
        using TemporaryPageHost site = TemporaryPageHost.Start(page, telemetry is null ? [] : [new PageRoom(board), telemetry]);
        ClusterLaunch launch = new()
        {
            Command = Execution.OwnCommand(),
            Restart = parsed.GetValue(Restart),
            Checkpoint = NodeOptions.Checkpoint.Of(parsed),
            Security = NodeOptions.Security(parsed),
            Told = line => board.Note("", line),
            Seen = site.IsOpen ? feed.Take : null,
        };
        string folder = parsed.GetValue(Execution.Out) ?? Path.Combine("runs", experiment.Name);
        (bool json, bool verbose) = (parsed.GetValue(Execution.Json), parsed.GetValue(App.Verbose));
        bool replace = parsed.GetValue(Execution.Replace);
        return Execution.Run(experiment, folder, resume: false, json, verbose, launch, board: board, replace: replace);
    }
}
