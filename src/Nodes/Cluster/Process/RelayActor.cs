namespace Gossip.Nodes.Live;

/// <summary>Finds a <see cref="RelayHost"/> its way into the cluster, and says who is there.</summary>
internal sealed class RelayActor(RelayHost host) : EntranceActor(host)
{
    private string _present = "";

    protected override void Look()
    {
        Akka.Cluster.Member[] others = [.. MemberRoles.Present(Cluster).Where(member => member.UniqueAddress != Cluster.SelfUniqueAddress)];
        foreach (Akka.Cluster.Member member in others)
            host.Remember(member.Address);
        IEnumerable<string?> names = others.Select(member => MemberRoles.Of(member)?.Process).Order(StringComparer.Ordinal);
        string present = Core.ControlCharacters.Show(string.Join(", ", names));
        if (present != _present)
            host.Notice(present.Length == 0 ? "nobody else is here" : $"here: {present}");
        _present = present;
    }
}
