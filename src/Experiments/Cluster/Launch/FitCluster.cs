using Gossip.Core;
using Gossip.Experiments.Fits;
using Gossip.Experiments.Running;

namespace Gossip.Experiments.Processes;

/// <summary>Runs a fit on processes of this machine. They fit as sites do, and the first that has the agreed result hands it over.</summary>
internal static class FitCluster
{
    private static readonly TimeSpan s_glance = TimeSpan.FromMilliseconds(50);

    public static RunResult Run(Experiment experiment, RunOptions options)
    {
        ClusterLaunch launch = options.Cluster
            ?? throw new ArgumentException("an experiment on a cluster needs to know how processes are started");
        if ((launch.Checkpoint ?? experiment.Cluster.Checkpoint) is { } kept)
            throw InputException.At("--checkpoint", $"'{kept}'", $"none: {experiment.Method.Name} takes a few passes, and begins anew");
        ClusterSecurity security = ClusterSecurity.OrRandom(experiment, launch.Security);
        using FitSetup setup = Interruptible.Run(
            () => FitSetup.Of(experiment, new() { Told = options.Planning, Stop = options.Stop }),
            options.Stop
        );
        int processes = ClusterRunner.Processes(experiment, setup.Nodes);
        if (experiment.Exchange.Secure == true && processes < 3)
            throw experiment.Refusal("exchange.secure", "false, or --processes 3 or more: each of two could subtract its own share");
        RunFolder folder = new(options.Folder);
        RunOutput.Prepare(setup, folder, options, isNew: true);
        using SiteResults results = new(folder, "fit");
        ProcessSupervisor supervisor = results.Writers(launch, security, setup.Nodes, processes);
        Outcome outcome = Follow(setup, supervisor, results, processes, options).GetAwaiter().GetResult();
        folder.Write(RunFolder.Metrics, text => text.WriteLine(string.Join('\n', setup.Columns.Lines(outcome.Points))));
        return new(RunOutput.Conclude(setup, outcome, folder, options), outcome.Points);
    }

    private static async Task<Outcome> Follow(
        FitSetup setup,
        ProcessSupervisor supervisor,
        SiteResults results,
        int processes,
        RunOptions options
    )
    {
        await using (supervisor.ConfigureAwait(false))
        {
            options.Planning?.Invoke($"starting {processes} processes");
            await supervisor.Start(options.Stop).ConfigureAwait(false);
            options.Planning?.Invoke($"fitting on {processes} processes");
            byte[]? result;
            while ((result = results.First()) is null)
            {
                supervisor.Look();
                RequireEnough(setup, supervisor);
                await Task.Delay(s_glance, options.Stop).ConfigureAwait(false);
            }
            Outcome outcome = setup.OutcomeOf(FitResult.Parse(result));
            return setup.Experiment.Runtime.IsVirtualCluster
                ? outcome
                : outcome with
                {
                    Cluster = SiteResults.Facts(supervisor, processes),
                };
        }
    }

    private static void RequireEnough(FitSetup setup, ProcessSupervisor supervisor)
    {
        int left = supervisor.Expected.Count();
        string? why =
            left == setup.Nodes ? null
            : setup.Experiment.Runtime.IsVirtualCluster ? "a run in virtual time cannot continue without them"
            : setup.Experiment.Exchange.Secure == true ? "exchange.secure needs all nodes; --restart brings them back"
            : 2 * left <= setup.Nodes ? "a fit needs more than half of the nodes; --restart brings them back"
            : null;
        if (why is not null)
            throw new RunFailedException($"{supervisor.FirstEnd}; {why}");
    }
}
