using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Runs.Families.InCluster;
using Gossip.Runs.Running;

namespace Gossip.Hosting.Members;

/// <summary>Hashes of an experiment that need no data, so that processes can know each other before they have built their nodes.</summary>
internal static class MemberDigest
{
    /// <summary>The hash of all that the set-up depends on; 32 bytes.</summary>
    public static byte[] Of(Experiment experiment) => ClusterDigest.OfStudy(experiment, NodeCount.GraphOf(experiment));

    /// <summary>What marks the files of a run.</summary>
    public static string IdOf(byte[] digest, string? invitation) => Short($"{Convert.ToHexStringLower(digest)} {invitation}");

    /// <summary>A short hash of when a run ends and what it measures, and of further texts.</summary>
    public static string OfEnd(Experiment experiment, IEnumerable<string> further) =>
        Short(string.Join('\n', further.Prepend(IdentityParts.Text(experiment, KeyScope.End))));

    public static string Short(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);
}
