using Gossip.Core;
using Gossip.Experiments.Processes;

namespace Gossip.Experiments.Cluster.Sites;

/// <summary>What lets the holder of an invitation in: its secret, or an own certificate of its authority.</summary>
internal static class InvitedSecurity
{
    public static ClusterSecurity Of(Invitation invitation, SecuritySources given)
    {
        if (invitation.Authority is null)
            return new(invitation.Secret, null);
        if (given.Certificate is null)
            throw InputException.At(
                "--certificate",
                "nothing",
                "this site's certificate: the invitation admits the members of an authority"
            );
        string authority = Path.GetTempFileName();
        try
        {
            File.WriteAllText(authority, invitation.Authority);
            return ClusterSecurity.Of(given with { Secret = null, SecretFile = null, Authority = authority });
        }
        finally
        {
            File.Delete(authority);
        }
    }
}
