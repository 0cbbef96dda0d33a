using Gossip.Wire;

namespace Gossip.Nodes.Cluster;

/// <summary>
/// How long the processes of a cluster wait for each other, for their folders and for their own work before they give up.
/// The deadlines of a single connection are its <see cref="TransportOptions"/>.
/// </summary>
internal static class Timeouts
{
    // Finding the others

    /// <summary>A member that is alone looks for the others so long, before it says that they are missing.</summary>
    public static TimeSpan FirstContact => TimeSpan.FromSeconds(4);

    /// <summary>A process looks for its own pool so long, before that of a stranger can turn it away.</summary>
    public static TimeSpan OwnPool => TimeSpan.FromSeconds(2);

    /// <summary>The time in which a connection of the membership must stand. Through a relay, that takes ten round trips.</summary>
    public static TimeSpan MembershipConnection => TimeSpan.FromSeconds(5);

    /// <summary>Refused connections are tried again so long. A process closes its port while it switches to other nodes.</summary>
    public static TimeSpan RefusedConnections => TimeSpan.FromSeconds(10);

    /// <summary>Nodes begin without some, if they are more than half and nobody has come for so long.</summary>
    public static TimeSpan MoreNodes => TimeSpan.FromSeconds(10);

    /// <summary>After so long, a process has surely heard of a new member.</summary>
    public static TimeSpan NewsOfMembers => TimeSpan.FromSeconds(15);

    /// <summary>The wait for processes on the same machine, and the least wait of a finished member for a latecomer.</summary>
    public static TimeSpan ShortWait => TimeSpan.FromSeconds(60);

    /// <summary>The default of <c>cluster.wait-to-start</c>.</summary>
    public static TimeSpan UsualWaitToStart => TimeSpan.FromSeconds(3600);

    /// <summary>The default of <c>cluster.wait-for-return</c>, which is long enough for a reboot.</summary>
    public static TimeSpan UsualWaitForReturn => TimeSpan.FromSeconds(600);

    /// <summary>The usual wait of a finished member for the others, who may have ended long ago.</summary>
    public static TimeSpan UsualWaitToCompare => TimeSpan.FromSeconds(10);

    /// <summary>An earlier process that has lost its parent may still write to the folder so long.</summary>
    public static TimeSpan EarlierProcess => TimeSpan.FromSeconds(20);

    // Silence

    /// <summary>A neighbour's process is suspected after so long without a byte. A living one sends one at least once a second.</summary>
    public static TimeSpan SilentNeighbour => TimeSpan.FromSeconds(3);

    /// <summary>A gradient hangs when it has taken this long, and many times as long as usual.</summary>
    public static TimeSpan HungGradient => TimeSpan.FromSeconds(3);

    /// <summary>A member of up to three must stay unreachable so long before it is expelled.</summary>
    public static TimeSpan LeastUnreachable => TimeSpan.FromSeconds(5);

    /// <summary>A process that listens, but answers none of a member's questions, is mute after this at the earliest.</summary>
    public static TimeSpan LeastMute => TimeSpan.FromSeconds(15);

    /// <summary>A server names a client that is silent so long. A shorter silence may be a pause of the machine.</summary>
    public static TimeSpan SilentClient => TimeSpan.FromSeconds(10);

    /// <summary>In virtual time, a process gives up on another that is silent so long.</summary>
    public static TimeSpan SilentVirtualProcess => TimeSpan.FromSeconds(10);

    // Training

    /// <summary>While a sum waits anyway, nobody waits longer for a part that is still being computed.</summary>
    public static TimeSpan LateAddend => TimeSpan.FromSeconds(1.5);

    /// <summary>The first choice of rates waits so long for all links to be measured.</summary>
    public static TimeSpan FirstPlan => TimeSpan.FromSeconds(3);

    /// <summary>A candidate for server that has a majority waits so long for the other votes.</summary>
    public static TimeSpan Election => TimeSpan.FromSeconds(1);

    // Leaving

    /// <summary>A site whose table does not fit tries so long to tell the others.</summary>
    public static TimeSpan Withdrawal => TimeSpan.FromSeconds(20);

    /// <summary>The last total of a run is given so long to reach the other members.</summary>
    public static TimeSpan LastTotal => TimeSpan.FromSeconds(1.5);

    /// <summary>A host of nodes is given so long to stop, beside the time of saving.</summary>
    public static TimeSpan HostEnd => TimeSpan.FromSeconds(10);

    /// <summary>A replica is given so long to hand its nodes over, beside the time of saving.</summary>
    public static TimeSpan HostMove => TimeSpan.FromSeconds(60);

    /// <summary>A process waits so long for the cluster to confirm that it leaves.</summary>
    public static TimeSpan Leave => TimeSpan.FromSeconds(8);

    /// <summary>The actor system is given so long to end.</summary>
    public static TimeSpan ActorSystemEnd => TimeSpan.FromSeconds(0.5);

    /// <summary>One host's listener is given so long to make room for that of the next.</summary>
    public static TimeSpan ListenerHandover => TimeSpan.FromSeconds(8);

    // Visitors

    /// <summary>A visitor waits so long for the report of a process.</summary>
    public static TimeSpan Answer => TimeSpan.FromSeconds(5);

    /// <summary>A visitor that asks again and again waits so long for each answer.</summary>
    public static TimeSpan QuickAnswer => TimeSpan.FromSeconds(2);

    /// <summary>A visitor waits so long for a process to confirm an order.</summary>
    public static TimeSpan Order => TimeSpan.FromSeconds(15);

    /// <summary>A visitor waits so long for a cluster to stop, or to take up new rates.</summary>
    public static TimeSpan Obedience => TimeSpan.FromSeconds(60);

    /// <summary>A visitor gives up on a cluster that it stops, if no process answers so long.</summary>
    public static TimeSpan SilentStop => TimeSpan.FromSeconds(10);

    /// <summary>A process that rejoins waits up to 13 s for its turn to begin a cluster, and then 10 s for missing nodes.</summary>
    public static TimeSpan Rejoin => TimeSpan.FromSeconds(30);

    /// <summary>A process frees a long report that no visitor has asked about so long.</summary>
    public static TimeSpan AbandonedReport => TimeSpan.FromSeconds(40);

    /// <summary>A process keeps a request and its answer so long after the visitor's last packet.</summary>
    public static TimeSpan AbandonedRequest => TimeSpan.FromSeconds(60);

    // The launcher

    /// <summary>A process that starts may tell no progress so long.</summary>
    public static TimeSpan ChildStart => TimeSpan.FromSeconds(180);

    /// <summary>A process is given so long to leave before it is killed, beside the time of saving.</summary>
    public static TimeSpan ChildEnd => TimeSpan.FromSeconds(12);

    /// <summary>A gradient may outlast its timeout and the wait for its node so long.</summary>
    public static TimeSpan OverdueGradient => TimeSpan.FromSeconds(90);

    // Pools

    /// <summary>A pool's member gives its host so long to stop.</summary>
    public static TimeSpan PoolHostEnd => TimeSpan.FromSeconds(9);

    /// <summary>A member with the result waits so long for the others to fetch it, and for a gradient of its own that hangs.</summary>
    public static TimeSpan ResultOffer => TimeSpan.FromSeconds(60);

    /// <summary>Nodes wait so long for their latest checkpoints. Without these, they get the model from the other nodes.</summary>
    public static TimeSpan NodeHandover => TimeSpan.FromSeconds(2);

    /// <summary>A member waits so long for nodes that still load, since it needs some to write the result.</summary>
    public static TimeSpan SlowLoading => TimeSpan.FromSeconds(600);

    /// <summary>A member that starts waits so long for one look at a shared folder.</summary>
    public static TimeSpan FolderAtStart => TimeSpan.FromSeconds(10);

    /// <summary>A member warns of a folder that takes so long for one step.</summary>
    public static TimeSpan SilentFolder => TimeSpan.FromSeconds(30);

    /// <summary>A member gives up on another that it asks for a snapshot or the result, if that is silent so long.</summary>
    public static TimeSpan SilentMember => TimeSpan.FromSeconds(5);

    /// <summary>An answer waits so long for the member to save the nodes that it gives up.</summary>
    public static TimeSpan NodesSaving => TimeSpan.FromSeconds(1);

    /// <summary>
    /// A mount may upload a file some seconds after it is closed. So a snapshot replaces older ones only after this time.
    /// </summary>
    public static TimeSpan Upload => TimeSpan.FromSeconds(20);

    /// <summary>Each member may try so long to store the result, before the next younger one does.</summary>
    public static TimeSpan TurnToStore => TimeSpan.FromSeconds(30);

    // Peers

    /// <summary>An exchange with a peer that is still present counts as lost after this.</summary>
    public static TimeSpan PeerExchange => TimeSpan.FromSeconds(60);

    /// <summary>Requests are repeated after so much quiet. The pause then doubles.</summary>
    public static TimeSpan PeerRequest => TimeSpan.FromSeconds(10);

    /// <summary>After so long without a step, the others in a pool go on, and may end, without a loop of short steps.</summary>
    public static TimeSpan StalledLoop => TimeSpan.FromSeconds(60);

    /// <summary>A peer that has come too late for the final mean waits so long for the others' result.</summary>
    public static TimeSpan LatePeer => TimeSpan.FromSeconds(30);

    /// <summary>A member waits so long for an older one that answers, but has no result yet.</summary>
    public static TimeSpan Scoring => TimeSpan.FromSeconds(600);

    /// <summary>A member's loops may go on so long after others have stored the result.</summary>
    public static TimeSpan HungLoop => TimeSpan.FromSeconds(60);

    /// <summary>A member that leaves waits so long for its last snapshot, and then for its host and its folders.</summary>
    public static TimeSpan LastSnapshot => TimeSpan.FromSeconds(3);

    /// <summary>A user's loop that leaves waits so long for the pool's folders.</summary>
    public static TimeSpan LoopEnd => TimeSpan.FromSeconds(5);

    /// <summary>A step that has begun may keep its model so long from being freed.</summary>
    public static TimeSpan OpenStep => TimeSpan.FromSeconds(1);

    // Services

    /// <summary>A node that is silent so long is away.</summary>
    public static TimeSpan SilentService => TimeSpan.FromSeconds(4);

    /// <summary>A node that is away is expected back with its ids so long.</summary>
    public static TimeSpan AbsentService => TimeSpan.FromSeconds(60);

    /// <summary>A node that starts looks for the others so long.</summary>
    public static TimeSpan ServiceAlone => TimeSpan.FromSeconds(15);

    /// <summary>The same for a replica. The name of a new pod may take 30 s to be known.</summary>
    public static TimeSpan ReplicaAlone => TimeSpan.FromSeconds(45);

    /// <summary>A node that leaves waits so long for the others to take what it has.</summary>
    public static TimeSpan ServiceLeave => TimeSpan.FromSeconds(8);
}
