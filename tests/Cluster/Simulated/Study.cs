using Gossip.Experiments;

namespace Gossip.Cluster.Tests.Simulated;

/// <summary>Three sites in a <see cref="World"/>. Commands that compute on many threads must run before its time begins.</summary>
internal sealed class Study(World world) : SiteFolders(world.Folder)
{
    protected override string Seed => $"{world.AddressOf(Names[0])}";

    /// <summary>Starts a site as <c>gossip join</c> does, with the folder <c>out</c>.</summary>
    public Process Join(string name, GossipNodeOptions? options = null) =>
        world.Join(this[$"{name}/study.gossip"], (options ?? new()) with { Name = name, Data = Data, Folder = "out" });

    public Process[] JoinAll(GossipNodeOptions? options = null) => [.. Names.Select(name => Join(name, options))];
}
