using Akka.Actor;
using Akka.Cluster;
using Gossip.Nodes.Cluster.Membership;

namespace Gossip.Nodes.Cluster.Process;

/// <summary>
/// Spreads a value that merges, as a line. A process that has news tells every member once, and whoever comes later when it comes.
/// The leader tells all again and again, and is told by all, so a line that is lost comes later.
/// </summary>
/// <param name="cluster">The members.</param>
/// <param name="clock">The process's clock.</param>
/// <param name="empty">The line of a process that knows nothing. It asks for what was told before that process listened.</param>
/// <param name="own">The line of this process's value.</param>
internal sealed class Broadcast(ICluster cluster, TimeProvider clock, string empty, Func<string> own)
{
    private static readonly TimeSpan s_again = TimeSpan.FromSeconds(3);

    private readonly HashSet<UniqueAddress> _told = [];
    private string _news = "";
    private bool _hasAsked;
    private long _toldAt = clock.GetTimestamp();

    /// <summary>To be called several times a second.</summary>
    public void Beat()
    {
        string line = own();
        if (line == empty)
        {
            Ask();
            return;
        }
        if (line != _news)
            _told.Clear();
        _news = line;
        bool isAgain = clock.GetElapsedTime(_toldAt) > s_again;
        if (isAgain)
            _toldAt = clock.GetTimestamp();
        Address? leader = MemberRoles.Leader(cluster);
        foreach (Member member in cluster.State.Members.Where(member => member.UniqueAddress != cluster.SelfUniqueAddress))
        {
            bool isNews = member.Status == MemberStatus.Up && _told.Add(member.UniqueAddress);
            if (isNews || (isAgain && (leader == cluster.SelfAddress || leader == member.Address)))
                NodeLine.Send(cluster, member.Address, line);
        }
    }

    /// <summary>Answers a line of another process, if that is a question.</summary>
    public void Answer(string line, Address sender)
    {
        if (line == empty && own() != empty)
            NodeLine.Send(cluster, sender, own());
    }

    private void Ask()
    {
        if (_hasAsked || cluster.SelfMember.Status != MemberStatus.Up)
            return;
        _hasAsked = true;
        foreach (Member oldest in MemberRoles.Present(cluster).Where(member => member.UniqueAddress != cluster.SelfUniqueAddress).Take(2))
            NodeLine.Send(cluster, oldest.Address, empty);
    }
}
