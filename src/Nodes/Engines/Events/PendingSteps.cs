using Gossip.Methods.Federated.Optimizers;
using Gossip.Methods.Linear;
using Gossip.Objectives;

namespace Gossip.Nodes.Engines.Events;

/// <summary>
/// A node's gradient events since anybody last looked at its model. Its device takes them all at once, before the node's next exchange.
/// The model comes back in the device's precision, so looking more often changes no bit.
/// </summary>
internal sealed class PendingSteps(DeviceSteps device)
{
    /// <summary>More steps are not left to a later slice, which would then take long.</summary>
    private const int MostKept = 32;

    private readonly List<double> _rates = [];
    private long _firstDraw;

    public bool IsEmpty => _rates.Count == 0;

    /// <summary>Whether there are steps, and so few that they can wait beyond the end of a slice.</summary>
    public bool CanWait => _rates.Count is > 0 and < MostKept;

    /// <summary>One for each of some nodes; null unless all of them take steps on devices.</summary>
    public static PendingSteps[]? Of(int[] nodes, IObjective[] objectives, LinearMethod method)
    {
        PendingSteps[] all = new PendingSteps[nodes.Length];
        for (int k = 0; k < all.Length; k++)
        {
            if (DeviceSteps.Of(objectives[nodes[k]], method) is not { } steps)
                return null;
            all[k] = new(steps);
        }
        return all;
    }

    public void Add(long draw, double rate)
    {
        if (IsEmpty)
            _firstDraw = draw;
        _rates.Add(rate);
    }

    /// <summary>Takes the steps from a padded model.</summary>
    public void Take(Span<double> x)
    {
        if (IsEmpty)
            return;
        device.Take(new(new Sgd(), _firstDraw, _rates), x);
        _rates.Clear();
    }
}
