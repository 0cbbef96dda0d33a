using Gossip.Nodes.Cluster.Membership;
using Gossip.Nodes.Cluster.OnGraph;
using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Tests;

[Collection("cluster")]
public class A_cluster_in_one_process
{
    [Fact]
    public async Task Takes_up_the_time_of_a_resumed_run_once_and_jumps_after_nobody_later()
    {
        await using Hosts hosts = new("path:2");
        LiveHost host = await hosts.Start("one", [0, 1]);
        await hosts.Reach(1e-3, [0, 1]);
        host.TakeUp(1e6);
        host.TakeUp(3e6);
        (await host.Report(false)).Time.ShouldBeInRange(1e6, 1.5e6);
        await hosts.Reach(1e-5, [0, 1]);
    }

    private static readonly int[] All = [0, 1, 2, 3, 4, 5, 6, 7];

    [LongFact]
    public async Task Comes_together_again_after_all_have_left_it_at_once()
    {
        await using Hosts hosts = new("ring:8");
        int[] ports = [.. Enumerable.Range(0, 4).Select(_ => Ports.Reserve()).OrderDescending()];
        // the one that begins has the highest address, so it is not the one to begin again
        for (int p = 0; p < 4; p++)
        {
            int port = ports[p];
            await hosts.Start($"p{p}", [2 * p, 2 * p + 1], change: o => o with { Port = port });
        }
        await hosts.Reach(1e-2, All);
        await hosts.Crash("p2");
        foreach (LiveHost host in hosts.Running.Values) host.Rejoin("everybody is gone");
        await hosts.Reach(1e-9, [0, 1, 2, 3, 6, 7]);
    }

    [LongFact]
    public async Task The_first_seed_begins_and_joins_what_it_has_begun_when_it_was_killed()
    {
        await using Hosts hosts = new("ring:8");
        PeerAddress[] seeds = [.. Enumerable.Range(0, 3).Select(_ => new PeerAddress("127.0.0.1", Ports.Reserve()))];
        await Start(1);
        await Start(2);
        await Start(0);
        await Start(3);
        await hosts.Reach(1e-2, All);
        await hosts.Crash("p0");
        await Start(0);
        await hosts.Reach(1e-9, All);
        // At the first start, a seed and p3 may both begin, and then merge.
        hosts.Notices.SkipWhile(line => !line.EndsWith("p0: crashes")).ShouldNotContain(line => line.Contains("joining the larger part of the cluster"), hosts.Story);

        Task Start(int p) => hosts.Start($"p{p}", [2 * p, 2 * p + 1], seeds, o => p < 3 ? o with { Port = seeds[p].Port } : o);
    }

    [LongFact]
    public async Task Another_seed_begins_where_the_first_does_not_come()
    {
        await using Hosts hosts = new("path:2");
        PeerAddress[] seeds = [.. Enumerable.Range(0, 3).Select(_ => new PeerAddress("127.0.0.1", Ports.Reserve()))];
        await hosts.Start("p2", [1], seeds, o => o with { Port = seeds[2].Port });
        await hosts.Start("p1", [0], seeds, o => o with { Port = seeds[1].Port });
        await hosts.Reach(1e-9, [0, 1]);
        hosts.Story.ShouldNotContain("joining the larger part of the cluster");
    }

    [LongFact]
    public async Task Two_islands_become_one()
    {
        await using Hosts hosts = new("path:2");
        (int port, int own) = (Ports.Reserve(), Ports.Reserve());
        // "one" is told of a seed that is not there yet, so it begins a cluster; so does "two", which is told of nobody
        await hosts.Start("one", [0], [new("127.0.0.1", port)], o => o with { Port = own, Seeds = [new("127.0.0.1", own), .. o.Seeds] });
        await hosts.Tell("one: waiting for node 1");
        await hosts.Start("two", [1], [], o => o with { Port = port });
        await hosts.Reach(1e-9, [0, 1]);
        hosts.Story.ShouldContain("joining the larger part of the cluster");
    }

    [Fact]
    public async Task Without_the_secret_nobody_joins_or_reads()
    {
        await using Hosts hosts = new("path:2");
        await hosts.Start("one", [0]);
        LiveHost stranger = await hosts.Start("stranger", [1], change: o => o with { Secret = "another" });
        HostExit end = await stranger.Ended.WaitAsync(Effort.Patience(20), TestContext.Current.CancellationToken);
        end.Code.ShouldBe(2);
        end.Line.ShouldContain("another secret or certificate");
        LiveHost open = await hosts.Start("open", [1], change: o => o with { Secret = null });
        // one that finds nobody says so and goes on looking
        await hosts.Tell("open: no answer from the seeds");
        open.Ended.IsCompleted.ShouldBeFalse();
        ProcessReport report = await hosts.Running["one"].Report(false);
        report.Others.ShouldBeEmpty();
        report.Members.ShouldBe(0);
    }
}
