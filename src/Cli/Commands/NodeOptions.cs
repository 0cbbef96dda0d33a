using System.CommandLine;
using System.Globalization;
using Gossip.Core;
using Gossip.Experiments;
using Gossip.Experiments.Processes;
using Gossip.Hosting.Node;
using Gossip.Nodes.Cluster.Membership;
using Gossip.Wire;

namespace Gossip.Cli.Commands;

/// <summary>The options of <c>gossip node</c>, each of which has an environment variable.</summary>
internal static class NodeOptions
{
    public static readonly NodeOption Nodes = new("nodes", "0-3,7|any",
        "The nodes of this process. With any, it joins a pool, which deals the nodes out among the processes that are there.");
    public static readonly NodeOption MostNodes = new("most-nodes", "N",
        "The most nodes that this process of a pool takes. Default: as many as fit.");
    public static readonly NodeOption Replica = new("replica", "N|NAME-N", "The number of this process, from 0 to --replicas - 1; it determines the nodes. Default: the machine's name.");
    public static readonly NodeOption Replicas = new("replicas", "M", "The number of processes, which divide the nodes evenly.");
    public static readonly NodeOption Seeds = new("seeds", "HOST:PORT,...", "Members that this process contacts to join, or names that resolve to several. Without seeds, it starts the cluster.");
    public static readonly NodeOption Name = new("name", "NAME",
        "A name that is unique in the cluster. Default: n and the nodes, or in a pool the machine and its address.");
    public static readonly NodeOption Host = new("host", "ADDRESS",
        "The address to listen on. Default: 127.0.0.1, or the machine's address in a pool with a secret or a certificate.");
    public static readonly NodeOption PublicHost = new("public-host", "NAME", "The name or address at which others reach this process. Default: --host.");
    public static readonly NodeOption Port = new("port", "PORT", "The one port of this process. Default: any free port.");
    public static readonly NodeOption Device = new("device", "DEVICE", "The device for gradients: cpu, auto, cuda:0, cuda:1, …, round-robin or mps.");
    public static readonly NodeOption Checkpoint = new("checkpoint", "DIR", "A folder for checkpoints, from which the next start continues.");
    public static readonly NodeOption Events = new("events", "FILE", "Record all gradients and exchanges with their times in this file.");
    public static readonly NodeOption Secret = new("secret", "TEXT", "The cluster's secret. Other users can read options; prefer GOSSIP_SECRET or a file.");
    public static readonly NodeOption SecretFile = new("secret-file", "FILE", "A file with the cluster's secret.");
    public static readonly NodeOption SecondSecret = new("second-secret", "TEXT", "Another secret to accept, while the cluster changes its secret; prefer GOSSIP_SECOND_SECRET.");
    public static readonly NodeOption Key = new("key", "FILE", "This site's key from 'gossip key', for an invitation that lists its members.");
    public static readonly NodeOption Certificate = new("certificate", "FILE", "This process's certificate: a .pfx file, or PEM with --certificate-key.");
    public static readonly NodeOption CertificateKey = new("certificate-key", "FILE", "The PEM file of the certificate's key.");
    public static readonly NodeOption CertificatePassword = new("certificate-password", "TEXT", "The password of the .pfx file; prefer GOSSIP_CERTIFICATE_PASSWORD.");
    public static readonly NodeOption Authority = new("authority", "FILE", "The authority's certificate, if the other files do not contain it.");

    public static readonly Option<bool> OutboundOnly = new("--outbound-only") { Description = "Listen on nothing; members that have a port relay. HTTPS_PROXY is honoured. Or GOSSIP_OUTBOUND_ONLY=true." };
    public static readonly Option<bool> Insecure = new("--insecure") { Description = "Listen beyond loopback without a secret or a certificate." };

    /// <summary>All of <c>gossip node</c> that have a variable.</summary>
    public static IReadOnlyList<NodeOption> All { get; } =
        [Nodes, MostNodes, Replica, Replicas, Seeds, Name, Host, PublicHost, Port, Device, Checkpoint, Events,
            Secret, SecretFile, SecondSecret, Certificate, CertificateKey, CertificatePassword, Authority, .. SiteSettings.All];

    /// <summary>Those that mean the same for a site of an invitation.</summary>
    public static IReadOnlyList<NodeOption> OfSites { get; } =
        [PublicHost, Device, Checkpoint, Key, Certificate, CertificateKey, CertificatePassword, .. SiteSettings.All];

    public static SecuritySources Security(ParseResult parsed) => ProcessSettings.Security(name => All.Append(Key).Single(option => option.Option.Name == $"--{name}").Of(parsed));

    /// <summary>The options that both commands have. A command has its own options for the name, the host and the port.</summary>
    public static GossipNodeOptions Of(ParseResult parsed, NodeOption name, NodeOption host, NodeOption port)
    {
        ProcessSettings.RefuseEarlierPorts();
        bool isOutboundOnly = parsed.GetValue(OutboundOnly) || ProcessSettings.IsOn("outbound-only");
        return new()
        {
            Name = name.Of(parsed),
            OutboundOnly = isOutboundOnly,
            Host = Counts(host) ? host.Of(parsed) : null,
            PublicHost = Counts(PublicHost) ? PublicHost.Of(parsed) : null,
            Port = Counts(port) ? port.Port(parsed) : 0,
            Device = Device.Of(parsed),
            Checkpoint = Checkpoint.Of(parsed),
            Security = Security(parsed),
            Place = setting => All.Prepend(name).Prepend(host).Prepend(port).FirstOrDefault(option => option.Option.Name == $"--{setting}")?.Place(parsed) ?? (setting == "folder" ? "--out" : $"--{setting}"),
        };

        // a process that listens on nothing ignores the variables of those that do
        bool Counts(NodeOption listening) => !isOutboundOnly || parsed.GetValue(listening.Option) is not null;
    }

    /// <summary>The process's place among equal ones; null where its nodes were given instead.</summary>
    public static NodeAssignment? LayoutOf(ParseResult parsed)
    {
        string? nodes = Nodes.Of(parsed);
        if (Replicas.Of(parsed) is not { } text)
            return nodes is not null ? null
                : throw InputException.At("--nodes", "nothing", "the nodes of this process, such as 0-3,7 or any (or GOSSIP_NODES), "
                    + "or the number of processes (--replicas or GOSSIP_REPLICAS)");
        if (nodes is not null) throw InputException.At(Nodes.Place(parsed), $"'{nodes}' with {Replicas.Place(parsed)}", "one of the two");
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int replicas) || replicas < 1) throw InputException.At(Replicas.Place(parsed), $"'{text}'", "a whole number ≥ 1");
        (string name, string place) = Replica.Of(parsed) is { } given ? (given, Replica.Place(parsed)) : (Environment.MachineName, "the machine's name");
        return new(PodIdentity.Number(name, place), replicas, (uint)DateTimeOffset.UtcNow.ToUnixTimeSeconds());
    }

    /// <summary>The most nodes of a member of a pool; null where they are not given.</summary>
    public static int? MostNodesOf(ParseResult parsed) =>
        MostNodes.Of(parsed) is not { } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int most) ? most
        : throw InputException.At(MostNodes.Place(parsed), $"'{text}'", "a whole number ≥ 1");

    /// <summary>What a replica is called that was given no name: as the machine, where that has its number, or by its number.</summary>
    public static string ReplicaName(ParseResult parsed, NodeAssignment layout)
    {
        string given = Replica.Of(parsed) ?? Environment.MachineName;
        return given.Contains('-', StringComparison.Ordinal) ? given : $"p{layout.Replica}";
    }

    /// <summary>The seeds that follow from the process's own name among equal ones.</summary>
    public static IReadOnlyList<PeerAddress> ReplicasOf(ParseResult parsed, NodeAssignment? layout) =>
        layout is not null && PublicHost.Of(parsed) is { } own && Port.Port(parsed) is > 0 and var port ? PodIdentity.Peers(own, port, layout.Replicas) : [];
}
