using System.Collections.Immutable;
using Gossip.Nodes.Live;

namespace Gossip.Nodes.Federated.Live;

/// <summary>Make a difference of the model in a client's slot. What the client keeps follows the padded model there.</summary>
internal sealed record RoundTask(int Client, long Round, double Time, double[] Slot);

/// <summary>It is made.</summary>
internal sealed record RoundDone(int Client, double Seconds);

/// <summary>Say where the process's clients are, and the server, if it is held here.</summary>
internal sealed record LookAtAll(TaskCompletionSource<FederatedLook> Answer, Detail Detail);

/// <summary>Where they are.</summary>
internal sealed record FederatedLook(ulong Term, ImmutableArray<NodeReport> Nodes, ServerReport? Server);
