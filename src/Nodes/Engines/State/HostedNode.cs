using System.ComponentModel;
using Gossip.Objectives;

namespace Gossip.Nodes.Live;

/// <summary>A node that a process owns.</summary>
/// <param name="Node">Its number.</param>
/// <param name="Objective">Its objective.</param>
/// <param name="Start">Its rows at the start, R rows of length d one after another.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HostedNode(int Node, IObjective Objective, double[] Start);
