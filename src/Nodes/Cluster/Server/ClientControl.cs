using Gossip.Core;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>A client's part of SCAFFOLD in real time; <see cref="ServerControl"/> tells the protocol.</summary>
/// <param name="slot">The client's padded model, followed by its <see cref="ControlVariates"/>.</param>
/// <param name="dimension">d.</param>
internal sealed class ClientControl(double[] slot, int dimension)
{
    private readonly double[] _update = new double[2 * dimension + 2];
    private double _era = double.NaN;
    private double _lastChange;
    private double _changeBefore;

    private Span<double> Memory => slot.AsSpan(Padding.Of(dimension));

    private Span<double> Message => new ControlVariates(Memory, Padding.Of(dimension)).Message[..dimension];

    /// <summary>Takes what follows the model of a local round.</summary>
    public void Begin(long round, ReadOnlySpan<double> numbers)
    {
        if (numbers[dimension] != _era)
        {
            Memory.Clear();
            (_era, _lastChange) = (numbers[dimension], ServerControl.Never);
        }
        numbers[..dimension].CopyTo(Message);
        (_changeBefore, _lastChange) = (_lastChange, round);
    }

    /// <summary>Gives cᵢ up, after a local round that may have changed half of it.</summary>
    public void Forget() => _era = double.NaN;

    /// <summary>The update of the finished local round, with all that follows it.</summary>
    public ReadOnlySpan<double> Update()
    {
        slot.AsSpan(0, dimension).CopyTo(_update);
        Message.CopyTo(_update.AsSpan(dimension));
        (_update[^2], _update[^1]) = (_era, _changeBefore);
        return _update;
    }
}
