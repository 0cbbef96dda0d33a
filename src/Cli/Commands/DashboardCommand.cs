using System.CommandLine;
using Gossip.Core;
using Gossip.Dashboard;
using Gossip.Dashboard.Feeds;
using Gossip.Dashboard.Views;
using Gossip.Hosting.Monitoring;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary><c>gossip dashboard</c>.</summary>
internal static class DashboardCommand
{
    private static readonly Argument<string?> Folder = new("DIR") { Description = "The folder of a run, finished or running.", Arity = ArgumentArity.ZeroOrOne };

    private static readonly NodeOption Seeds = new("seeds", "HOST:PORT,...",
        "Or processes of a running cluster, or peers, as in their own seeds; one that answers is enough.");

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    public static Command Create()
    {
        Command command = new("dashboard", "Show a run in the browser, and control it if it runs on a cluster.") { Folder, Seeds.Option };
        foreach (NodeOption option in (NodeOption[])[NodeOptions.Secret, NodeOptions.SecretFile, NodeOptions.Certificate, NodeOptions.CertificateKey, NodeOptions.CertificatePassword, NodeOptions.Authority, .. SiteSettings.All])
            command.Add(option.Option);
        command.SetAction(Run);
        return command;
    }

    private static int Run(ParseResult parsed)
    {
        string? folder = parsed.GetValue(Folder);
        Options.RefuseAsArgument(folder, parsed.CommandResult.Command);
        ProcessSettings.RefuseEarlier("seeds", "endpoints", "lanes");
        if (folder is not null && parsed.GetValue(Seeds.Option) is not null)
            throw InputException.At(Seeds.Option.Name, "seeds beside a folder", "one of them");
        if (folder is null && Seeds.Of(parsed) is null)
            throw InputException.At("dashboard", "neither a folder nor seeds", "the folder of a run, or --seeds of a running cluster");
        DashboardState board = new();
        IAsyncDisposable feed = folder is not null ? new FolderFeed(folder, board) : Live(parsed, board);
        try
        {
            using Signals signals = new();
            using TemporaryPageHost site = TemporaryPageHost.Start(SiteSettings.OrDefault(parsed), [new PageRoom(board)]);
            signals.First.GetAwaiter().GetResult();
        }
        finally
        {
            feed.DisposeAsync().AsTask().GetAwaiter().GetResult();
        }
        return ExitCode.Done;
    }

    /// <summary>The addresses of the processes that the seeds know; none where no process answers.</summary>
    private static async Task<PeerAddress[]> ProcessesAt(IReadOnlyList<PeerAddress> seeds, ClusterSecurity security)
    {
        try
        {
            string who = $"gossip dashboard {Environment.ProcessId}";
            await using ClusterInspector? visit = await ClusterInspector.Begin(who, seeds, security, Patience);
            IReadOnlyList<ProcessReport> reports = visit is null ? [] : await visit.Ask(Detail.Counts, CancellationToken.None);
            return [.. reports.Select(report => report.Lane).OfType<PeerAddress>()];
        }
        catch (RunFailedException failure)
        {
            Console.Error.WriteLine($"note: {failure.Message}");
            return [];
        }
    }

    private static ClusterSource Live(ParseResult parsed, DashboardState board)
    {
        IReadOnlyList<PeerAddress> seeds = PeerAddress.ParseAll(Seeds.Of(parsed)!, Seeds.Place(parsed));
        if (seeds.Count == 0) throw InputException.At(Seeds.Place(parsed), "nothing", "HOST:PORT,...");
        ClusterSecurity security = ClusterSecurity.Of(NodeOptions.Security(parsed));
        IReadOnlyList<PeerAddress> addresses = ProcessesAt(seeds, security).GetAwaiter().GetResult();
        if (addresses.Count == 0)
        {
            // The cluster may start later, or a tunnel may lead to a seed whose own address is out of reach.
            Console.Error.WriteLine($"note: the page keeps asking {string.Join(", ", seeds)}, which need the same secret or certificate");
            addresses = seeds;
        }
        ClusterClient client = PageClient.Of("dashboard", security.Secret, security.Certificate);
        client.Refused += line => board.Note("", line);
        return new(client, addresses, new(board, "gossip", $"seen from {string.Join(", ", addresses)}", isOutside: true));
    }
}
