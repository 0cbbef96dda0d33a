namespace Gossip.Data.Tables;

/// <summary>Holds a copy of a node's rows, on the host or on a device.</summary>
internal interface IFreesRows
{
    /// <summary>Frees the copy, since the process gives the node up. Work that has begun goes on, and nobody waits for it.</summary>
    void FreeRows();
}
