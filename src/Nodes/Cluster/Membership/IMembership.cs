namespace Gossip.Nodes.Cluster.Membership;

/// <summary>A process's place in a cluster, as its <see cref="Admission"/> sees and changes it.</summary>
internal interface IMembership
{
    /// <summary>Whether it is a member.</summary>
    bool IsMember { get; }

    /// <summary>Whether it is among the members but none of them yet: for that all of them have to be reached.</summary>
    bool IsJoining { get; }

    /// <summary>How many members there are.</summary>
    int Members { get; }

    /// <summary>The address of the first of them; empty where there is none.</summary>
    string Leader { get; }

    /// <summary>How many lives of the process in a row have ended because others listened and did not answer.</summary>
    int UnansweredLives { get; set; }

    /// <summary>Whether somebody at that address is among them.</summary>
    bool Knows(string address);

    /// <summary>Whether that one can be reached, too.</summary>
    bool Reaches(string address);

    /// <summary>Begins a cluster.</summary>
    void Begin();

    /// <summary>Asks a member to let it in, again and again.</summary>
    void Join(string address);

    /// <summary>Gives its place up, to come in anew.</summary>
    void Rejoin(string why);
}
