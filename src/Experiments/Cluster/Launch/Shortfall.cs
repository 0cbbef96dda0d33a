namespace Gossip.Experiments.Processes;

/// <summary>What a cluster has not done when its time is up.</summary>
/// <param name="Lost">Nodes that have died, while the others still count them as members.</param>
/// <param name="Gradients">Gradients taken.</param>
/// <param name="Planned">Gradients that the remaining nodes should have taken; 0 where that is not known.</param>
internal sealed record Shortfall(IReadOnlyList<int> Lost, long Gradients, double Planned)
{
    /// <summary>Fewer gradients may be missing by chance.</summary>
    private const int Few = 50;

    public static Shortfall None { get; } = new([], 0, 0);

    /// <summary>A sentence each.</summary>
    public IEnumerable<string> Notes(string node)
    {
        if (Lost.Count > 0) yield return $"the run ended before the others had adapted to the loss of {node}{(Lost.Count == 1 ? "" : "s")} {NodeList.Text(Lost)}: the result may be off; raise stop.time";
        if (Planned >= Few && Gradients < Planned / 2)
            yield return FormattableString.Invariant($"the nodes took only {Gradients} of about {Planned:0} gradients: the machine was too busy; raise cluster.min-time-scale, or use fewer processes");
    }
}
