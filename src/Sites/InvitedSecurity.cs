using Gossip.Core;
using Gossip.Experiments.Processes;
using Gossip.Hosting.Node;
using Gossip.Wire;

namespace Gossip.Sites;

/// <summary>What lets the holder of an invitation in: a key that it lists, its secret, or an own certificate of its authority.</summary>
internal static class InvitedSecurity
{
    public static ClusterSecurity Of(Invitation invitation, SecuritySources given)
    {
        if (invitation.Members is not null)
            return ListedKey(invitation, given.Key) is { } key
                ? new(null, key)
                : throw InputException.At("--key", "nothing", "the file that 'gossip key' wrote here: the invitation lists its members");
        // The chart names a key's file whether there is one or not.
        if (File.Exists(given.Key))
            throw InputException.At(
                given.Key,
                "a key, but an invitation that lists none",
                "one from 'gossip invite --members', or no --key"
            );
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
            DiskFile.Delete(authority);
        }
    }

    /// <summary>The key in a file, among the members of an invitation; null without a file or a list.</summary>
    /// <exception cref="InputException">The file has no key, or one that is not listed.</exception>
    public static ClusterCertificate? ListedKey(Invitation invitation, string? file) =>
        invitation.Members is { } members && file is not null ? ClusterCertificate.OfListedKey(UserPath.Combine("", file), members) : null;

    /// <summary>The name under which an invitation lists this process's key; null where it lists no keys.</summary>
    /// <param name="certificate">The process's certificate.</param>
    /// <param name="name">The name that the process was given; null for none.</param>
    /// <param name="place">Where that name was given.</param>
    /// <param name="isRelay">Whether the process was started as a relay.</param>
    /// <exception cref="InputException">The key is listed with another name or role.</exception>
    public static string? ListedName(ClusterCertificate? certificate, string? name, string place, bool isRelay)
    {
        if (certificate?.EntryOf(certificate.Own) is not { } own)
            return null;
        if (name is not null && !certificate.Bears(ProcessSettings.Name(name, place)))
            throw InputException.At(place, $"'{name}' with the key of '{own.Name}'", "the name and the key of one member");
        if (own.IsRelay != isRelay)
            throw own.IsRelay
                ? InputException.At("--key", $"the key of the relay '{own.Name}'", "a site's key, or --relay")
                : InputException.At("--key", $"the key of the site '{own.Name}'", "a relay's key; a site relays too, without --relay");
        return own.Name;
    }
}
