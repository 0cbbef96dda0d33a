using Gossip.Runs.Config.Metrics;

namespace Gossip.Runs.Results;

/// <summary>The node that spends most time on exchanges.</summary>
/// <param name="Node">Its number.</param>
/// <param name="Load">B: the time of its exchanges in a unit of time, over the time of a gradient.</param>
internal sealed record BusiestNode(int Node, double Load)
{
    /// <summary>The first of the nodes with the largest load; rounding does not decide.</summary>
    public static BusiestNode Of(double[] loads)
    {
        double most = loads.Max();
        return new(Array.FindIndex(loads, load => load >= most * (1 - 1e-6)), most);
    }

    /// <summary>In words.</summary>
    public override string ToString() => Words($"{Node}");

    /// <summary>The same where the node has a name.</summary>
    public string Words(string name) => $"node {name} spends {NumberFormat.Number(Load)} times as long on exchanges as on gradients";
}
