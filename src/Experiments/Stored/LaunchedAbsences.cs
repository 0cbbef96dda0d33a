using Gossip.Core;
using Gossip.Experiments.Cluster.Members;
using Gossip.Experiments.Results;

namespace Gossip.Experiments.Stored;

/// <summary>Earlier releases of <c>gossip cluster</c> kept the absences of a run under the launcher's name. Now its members do.</summary>
internal static class LaunchedAbsences
{
    public static void MoveToMember(MemberCheckpoints launcher, string member)
    {
        string earlier = launcher.OwnFile(NodeCheckpoints.Absences);
        if (File.Exists(earlier))
            DiskFile.Move(earlier, Path.Combine(launcher.Folder, member + NodeCheckpoints.Absences));
    }
}
