using Gossip.Hosting.Monitoring;
using Gossip.Nodes.Cluster.Reports;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>The commands that come to a cluster in a <see cref="World"/>. Simulated time passes until each has its answer.</summary>
internal sealed class Visitor(World world, ClusterInspector inspector)
{
    public ClusterInspector Inspector => inspector;

    public Task<IReadOnlyList<ProcessReport>> Ask() => world.Await(inspector.Ask(allRows: false));

    public Task<ClusterStatus> Status(double seconds = 2) => world.Await(inspector.LookPastCache(TimeSpan.FromSeconds(seconds), default));

    public async Task Order(OperatorCommand order) => (await world.Await(inspector.Tell(order))).ShouldBeTrue();

    /// <summary>Stops the cluster, and returns the processes that were not seen to end.</summary>
    public Task<IReadOnlyList<string>> Stop() => world.Await(inspector.Stop());

    /// <summary>Exports to a folder in the world's folder, after a status of its own unless it is given one.</summary>
    public async Task<ClusterStatus> Export(
        string folder,
        ClusterStatus? status = null,
        bool mustBeWhole = false,
        OutsideMeter? meter = null
    )
    {
        string path = Directory.CreateDirectory(Path.Combine(world.Folder, folder)).FullName;
        status ??= await Status(ClusterExport.Apart.TotalSeconds);
        return await world.Await(ClusterExport.Write(inspector, status, meter, new(path), mustBeWhole, default));
    }

    /// <summary>Asks again and again, until the reports show something.</summary>
    public async Task<IReadOnlyList<ProcessReport>> Until(Func<IReadOnlyList<ProcessReport>, bool> holds)
    {
        for (double end = world.Now + 300; ; await world.Run(0.25))
        {
            IReadOnlyList<ProcessReport> reports = await Ask();
            if (holds(reports))
                return reports;
            world.Now.ShouldBeLessThan(end, string.Join('\n', reports));
        }
    }

    /// <summary>Waits until exactly these nodes of the <see cref="Lab"/> take part, and are all near their exact optimum.</summary>
    public Task ShouldReachOptimum(IEnumerable<int> nodes, double distance = 1e-9) =>
        Until(reports =>
        {
            NodeReport[] all = [.. reports.Where(report => report.Epoch != 0).SelectMany(report => report.Nodes)];
            return all.Select(node => node.Node).Order().SequenceEqual(nodes)
                && Lab.Distance(all.Select(node => node.Rows), nodes) < distance;
        });
}
