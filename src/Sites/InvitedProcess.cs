using Gossip.Core;
using Gossip.Experiments;
using Gossip.Hosting;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Objectives;
using Gossip.Wire;

namespace Gossip.Sites;

/// <summary>What an invitation and its holder's options make of a process: its name, its address and its experiment.</summary>
/// <param name="invitation">The invitation.</param>
/// <param name="file">Its file, for messages.</param>
/// <param name="options">The holder's options.</param>
internal sealed class InvitedProcess(Invitation invitation, string file, GossipNodeOptions options)
{
    /// <summary>The full path of the site's table, or what stands for it; null for none.</summary>
    public string? Data =>
        options.Rows is [GivenRows rows, ..] ? rows.Name
        : options.Data is { } given ? Path.GetFullPath(UserPath.Combine("", given))
        : null;

    public MemberAddress Address() =>
        ProcessPlan.AddressOf(options, invitation.Seeds, (seeds, host, outer) => MemberAddress.Of(seeds, host, outer, options.Port));

    /// <summary>A site with its own certificate goes by a name that the certificate bears, so that no other site can pose as it.</summary>
    public string Name(ClusterCertificate? certificate, bool isRelay = false)
    {
        string place = options.Place("name");
        if (InvitedSecurity.ListedName(certificate, options.Name, place, isRelay) is { } listed)
            return listed;
        string[]? names = certificate is { IsShared: false } ? certificate.NamesOf(certificate.Own) : null;
        string usual = names?[0] ?? (isRelay ? "relay-" : "") + Environment.MachineName;
        string name = ProcessSettings.Name(options.Name ?? usual, place);
        return names is null || certificate!.Bears(name)
            ? name
            : throw InputException.At(place, $"'{name}'", $"a name that the certificate bears: {string.Join(", ", names)}");
    }

    /// <summary>Unpacks the invitation into a folder, and reads its experiment.</summary>
    public Experiment Open(string folder) => OwnParts.Into(Invitations.Open(invitation, folder, Data, options.Changes, file), options);

    /// <summary>The plan of a site, whose invitation is unpacked into a folder.</summary>
    public ProcessPlan Plan(string folder)
    {
        if (options.Nodes.Count > 0)
            throw InputException.At(options.Place("nodes"), "nodes beside an invitation", "none: the sites agree on their nodes");
        if (options.MinCount < 1)
            throw InputException.At(options.Place("min-count"), $"{options.MinCount}", "a number of rows, 1 or more");
        ClusterSecurity security = InvitedSecurity.Of(invitation, options.Security);
        string name = Name(security.Certificate);
        ProcessPlan plan = new(Open(folder), options, name, Address(), security) { Invitation = invitation.Id, Data = Data };
        return plan with { Gate = new SiteGate(plan) };
    }
}
