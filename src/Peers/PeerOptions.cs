using System.Globalization;
using System.Text.Json.Serialization;
using Gossip.Core;
using Gossip.Hosting.Node;

namespace Gossip.Experiments;

/// <summary>How a training loop joins its peers. A property that is null is read from the variable that it names.</summary>
public sealed record PeerOptions
{
    /// <summary>The peers to contact first, as <c>host:port,host:port</c>; <c>GOSSIP_SEEDS</c>.</summary>
    public string? Seeds { get; init; }

    /// <summary>
    /// The shared folder of a pool; <c>GOSSIP_FOLDER</c>. Its peers find each other there, and keep their snapshots and the final weights
    /// there. <see cref="Peer.Steps"/> then counts the steps of all peers together, and <see cref="Lead"/> has no default.
    /// </summary>
    public string? Folder { get; init; }

    /// <summary>The port to listen on, for a peer that a seed names; <c>GOSSIP_PORT</c>. Default: any free port.</summary>
    public int? Port { get; init; }

    /// <summary>Whether this peer listens on nothing, and is called through the peers that do; <c>GOSSIP_OUTBOUND_ONLY</c>. Default: false.</summary>
    public bool? OutboundOnly { get; init; }

    /// <summary>How many peers, with this one, have to be there before training begins; <c>GOSSIP_PEERS</c>. Default: 1. More may come later.</summary>
    public int? Peers { get; init; }

    /// <summary>H, the steps in which a peer exchanges its whole model once; <c>GOSSIP_EVERY</c>. Default: 6. Slow links make it larger.</summary>
    public double? Every { get; init; }

    /// <summary>The most steps by which this loop leads the others; <c>GOSSIP_LEAD</c>. Default: 8. With infinity, it never waits.</summary>
    [JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
    public double? Lead { get; init; }

    /// <summary>The steps behind a model that was saved, from which the common clock goes on; <c>GOSSIP_STEPS</c>. Default: 0.</summary>
    public long? Steps { get; init; }

    /// <summary>A file of <c>gossip invite</c>, which stands for the seeds and the secret; <c>GOSSIP_INVITATION</c>.</summary>
    public string? Invitation { get; init; }

    /// <summary>The secret of all peers, from <c>gossip secret</c>; <c>GOSSIP_SECRET</c> or <c>GOSSIP_SECRET_FILE</c>. Peers on one machine need none.</summary>
    public string? Secret { get; init; }

    /// <summary>This peer's name in notices, unique among the peers; <c>GOSSIP_NAME</c>. Default: the machine's name and the process's id.</summary>
    public string? Name { get; init; }

    /// <summary>Receives notices, such as whose data have left. Default: standard error.</summary>
    [JsonIgnore]
    public Action<string>? Notice { get; init; }

    /// <summary>The same options, with the variables' values where nothing is given.</summary>
    /// <exception cref="InputException">A number is out of range, or the name is no name.</exception>
    internal PeerOptions Completed() =>
        this with
        {
            Seeds = Seeds ?? ProcessSettings.ValueOf("seeds"),
            Folder = Folder is "" ? throw InputException.At("folder", "''", "a path") : Folder ?? ProcessSettings.ValueOf("folder"),
            Port = (int?)Number(Port, "port", 0, 65535, isWhole: true),
            OutboundOnly = OutboundOnly ?? ProcessSettings.IsOn("outbound-only"),
            Peers = (int?)Number(Peers, "peers", 1, 1000, isWhole: true),
            Every = Number(Every, "every", 1, 1e9, isWhole: false),
            Lead =
                Lead is double.PositiveInfinity || (Lead is null && ProcessSettings.ValueOf("lead") == "inf")
                    ? double.PositiveInfinity
                    : Number(Lead, "lead", 1, 1e9, isWhole: true),
            Steps = (long?)Number(Steps, "steps", 0, 1e15, isWhole: true),
            Invitation = Invitation ?? ProcessSettings.ValueOf("invitation"),
            Secret = Secret ?? ProcessSettings.ValueOf("secret"),
            Name = ProcessSettings.Name(
                Name ?? ProcessSettings.ValueOf("name") ?? UsualName(Folder ?? ProcessSettings.ValueOf("folder")),
                "name"
            ),
        };

    /// <summary>The machines of a pool may come from one image, with one host name and the same ids of processes.</summary>
    private static string UsualName(string? folder) =>
        folder is null
            ? $"{Environment.MachineName}-{Environment.ProcessId}"
            : $"{string.Concat(Environment.MachineName.Take(56))}-{Guid.NewGuid().ToString()[..6]}";

    private static double? Number(double? given, string name, double least, double most, bool isWhole)
    {
        if ((given?.ToString(CultureInfo.InvariantCulture) ?? ProcessSettings.ValueOf(name)) is not { } text)
            return null;
        return
            double.TryParse(text, CultureInfo.InvariantCulture, out double number)
            && number >= least
            && number <= most
            && (!isWhole || double.IsInteger(number))
            ? number
            : throw InputException.At(
                given is null ? ProcessSettings.VariableOf(name) : name,
                $"'{text}'",
                $"a {(isWhole ? "whole " : "")}number from {least} to {most:0}"
            );
    }
}
