using Gossip.Core;
using Gossip.Hosting.Members;
using Gossip.Runs.Results;

namespace Gossip.Hosting.Stored;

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
