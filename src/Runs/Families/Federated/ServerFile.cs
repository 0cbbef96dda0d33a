using Gossip.Nodes.Engines.Federated;
using Gossip.Runs.Results;
using Gossip.Topology;

namespace Gossip.Runs.Families.Federated;

/// <summary>state.csv of a federated run: the server's model, or the models of all nodes.</summary>
internal static class ServerFile
{
    /// <summary>Writes <c>node,time,row,c1..cd</c> with the one row x of the node <c>server</c>, or a row x of each node; numbers round-trip.</summary>
    public static void Write(TextWriter text, FederationState state, Graph? graph)
    {
        int d = state.Server.Dimension;
        StateFile.WriteHead(text, d);
        for (int s = 0; s < state.States.Count; s++)
            StateFile.WriteRow(text, graph?.NameOf(s) ?? "server", state.Time, "x", state.States[s].Model[..d]);
    }
}
