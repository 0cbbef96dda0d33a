using System.Net;
using System.Security.Cryptography;
using System.Text;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Hosting.Members;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Sites;
using Gossip.Wire;

namespace Gossip.Peers;

/// <summary>From the options of a training loop, in whatever language, to its running node.</summary>
internal static class PeerStart
{
    /// <summary>Starts the node.</summary>
    /// <param name="given">The user's options.</param>
    /// <param name="fragments">The parts of the model.</param>
    /// <param name="model">What all peers must agree on: the names and shapes of the model's tensors, and a hash of its frozen weights.</param>
    /// <param name="driver">The training loop.</param>
    /// <param name="stop">Ends the waiting for a folder.</param>
    /// <exception cref="InputException">An option is wrong, the port is taken, or the folder belongs to another model.</exception>
    public static Task<LoopHost> Host(PeerOptions given, Fragments fragments, string model, IStoredLoop driver, CancellationToken stop)
    {
        if (fragments.Mixed == 0)
            throw InputException.At("model", "no trainable weights", "a parameter that requires gradients");
        PeerOptions options = given.Completed();
        PeerSettings settings = new(options.Name!, Platform.Real.GetUtcNow().ToUnixTimeMilliseconds())
        {
            Peers = options.Peers ?? 1,
            Every = options.Every ?? PeerSettings.UsualEvery,
            Lead = options.Lead ?? (options.Folder is null ? PeerSettings.UsualLead : null),
            Steps = options.Steps ?? 0,
        };
        byte[] digest = SHA256.HashData(Encoding.UTF8.GetBytes($"gossip peer 2\n{model}"));
        HostOptions host = HostOptionsOf(options) with { Notice = driver.Notice };
        if (options.Folder is not null)
        {
            // A pool expects lost machines, and its peers name them. The cluster's words would only repeat that.
            host = host with { NoticeOfKind = (kind, line) => (kind == NoticeKind.General ? driver : null)?.Notice(line) };
        }
        return LoopHost.Start(host, settings, fragments, digest, options.Folder, driver, stop);
    }

    /// <summary>What the loop hears of a node that has ended early.</summary>
    public static Exception FailureOf(HostExit exit) =>
        exit.Code == 2 ? new InputException(exit.Line) : new RunFailedException(exit.Line, exit.Cause);

    private static HostOptions HostOptionsOf(PeerOptions options)
    {
        ProcessSettings.RefuseEarlierPorts();
        Invitation? invitation = options.Invitation is { } file ? Invitation.Read(file) : null;
        SecuritySources sources = ProcessSettings.Security(ProcessSettings.ValueOf) with { Secret = options.Secret };
        ClusterSecurity security = invitation is null ? ClusterSecurity.Of(sources) : InvitedSecurity.Of(invitation, sources);
        _ = InvitedSecurity.ListedName(security.Certificate, options.Name, "name", isRelay: false);
        IReadOnlyList<PeerAddress> seeds = options.Seeds is { } text ? PeerAddress.ParseAll(text, "seeds") : invitation?.Seeds ?? [];
        MemberAddress address = AddressOf(options, seeds, isSecured: security is not { Secret: null, Certificate: null });
        bool isLocal =
            IPAddress.TryParse(address.IsOutboundOnly ? address.Seeds[0].Host : address.Host, out IPAddress? host)
            && IPAddress.IsLoopback(host);
        if (!isLocal && security is { Secret: null, Certificate: null })
            throw InputException.At(
                "secret",
                "nothing",
                "the same secret at all peers, such as in GOSSIP_SECRET; 'gossip secret' makes one"
            );
        return address.OptionsOf(options.Name!, security) with { StableAfter = ClusterConfig.StableAfter(options.Peers ?? 1) };
    }

    private static MemberAddress AddressOf(PeerOptions options, IReadOnlyList<PeerAddress> seeds, bool isSecured)
    {
        (string? host, string? publicHost) = (ProcessSettings.ValueOf("host"), ProcessSettings.ValueOf("public-host"));
        // Numbered pods know each other by name: a name may resolve only later, and to another address after each restart.
        if (
            seeds.Count > 0
            && host is not null
            && publicHost is not null
            && PodIdentity.Peers(publicHost, options.Port ?? 0, seeds.Count).SequenceEqual(seeds)
        )
            return new(seeds, host, publicHost, options.Port ?? 0);
        if (options.OutboundOnly == true)
            return MemberAddress.OutboundOnly(seeds, options.Port > 0 ? "port" : null);
        // The seeds of a pool need not exist yet.
        if (options.Folder is not null)
            return new(seeds, host ?? (isSecured ? MemberAddress.OfThisMachine(seeds) : "127.0.0.1"), publicHost, options.Port ?? 0);
        if (seeds.Count > 0)
            return MemberAddress.Of(seeds, host, publicHost, options.Port ?? 0, "seeds");
        return options.Peers > 1
            ? throw InputException.At(
                "seeds",
                "nothing",
                "the host:port of one peer, the same at all; 'gossip launch' sets it for local copies"
            )
            : new([], host ?? "127.0.0.1", publicHost, options.Port ?? 0);
    }
}
