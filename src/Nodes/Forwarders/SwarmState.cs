using System.ComponentModel;
using Gossip.Methods.Kernels;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes;

/// <summary>The earlier name of <see cref="NodeStates"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class SwarmState : NodeRows
{
    private readonly NodeStates _present;

    private SwarmState(NodeStates present)
        : base(present) => _present = present;

    public LinearKernel Kernel => _present.Kernel;

    public static SwarmState Start(
        LinearMethod method,
        IReadOnlyList<IObjective> objectives,
        IReadOnlyList<double[]>? points = null,
        bool warm = false
    ) => NodeStates.Start(method, objectives, points, warm);

    public SwarmState At(double time) => _present.At(time);

    public SwarmState Copy() => _present.Copy();

    public static implicit operator NodeStates(SwarmState earlier) => earlier._present;

    public static implicit operator StateVectors(SwarmState earlier) => earlier._present;

    public static implicit operator SwarmState(NodeStates present) => new(present);

    public static explicit operator SwarmState(StateVectors present) => new((NodeStates)present);
}
