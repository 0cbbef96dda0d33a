using Gossip.Experiments.Running;
using Gossip.Experiments.Studies;

namespace Gossip.Experiments.Processes;

/// <summary>The folder in which the processes of <c>gossip cluster</c> hand over the result that they have agreed on as sites.</summary>
internal sealed class SiteResults : IDisposable
{
    private readonly RunFolder _run;

    /// <summary>Makes an empty folder among the checkpoints of a run.</summary>
    public SiteResults(RunFolder run, string name)
    {
        _run = run;
        Folder = Path.Combine(run[RunFolder.Checkpoints], name);
        Remove();
        Directory.CreateDirectory(Folder);
    }

    public string Folder { get; }

    /// <summary>The bytes of the first result; null while there is none.</summary>
    public byte[]? First() =>
        Directory.EnumerateFiles(Folder, SiteRequest.ResultFile, SearchOption.AllDirectories).Select(File.ReadAllBytes).FirstOrDefault();

    /// <summary>The processes that write here, which have yet to be started.</summary>
    public ProcessSupervisor Writers(ClusterLaunch launch, ClusterSecurity security, int nodes, int processes) =>
        new(
            launch,
            _run[RunFolder.Experiment],
            Folder,
            null,
            ClusterRunner.Variables(security, launch),
            ClusterRunner.Shares(nodes, processes)
        );

    public static ClusterFacts Facts(ProcessSupervisor supervisor, int processes) =>
        new()
        {
            Processes = processes,
            ProcessesAlive = supervisor.Alive,
            NodesAlive = supervisor.Expected.Count(),
            Deaths = supervisor.Deaths,
            Left = supervisor.Left,
            Restarts = supervisor.Restarts,
            ErrorOfAll = double.NaN,
            Unit = double.NaN,
            Margin = double.NaN,
            Resends = 0,
        };

    public void Dispose()
    {
        Remove();
        NodeCheckpoints.Remove(_run[RunFolder.Checkpoints]);
    }

    private void Remove()
    {
        if (Directory.Exists(Folder))
            Directory.Delete(Folder, recursive: true);
    }
}
