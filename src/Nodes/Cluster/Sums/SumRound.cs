namespace Gossip.Nodes.Cluster.Sums;

/// <summary>
/// The sums of fixed members. Every member calls <see cref="Fold"/> equally often: contributions are added on their way up the tree, in a
/// fixed order, and the root's total travels down. So all members get the same bits. A round is over when the members change.
/// </summary>
internal sealed class SumRound : IDisposable
{
    private readonly CancellationTokenSource _over = new();
    private long _folds;

    public SumRound(IReadOnlyList<SumMember> members, int self, long attempt, Courier courier)
    {
        (Members, Self, Attempt, Courier) = (members, self, attempt, courier);
        Tree = MemberTree.Binary(members.Count);
        Over = _over.Token;
    }

    /// <summary>The members, in the order of their names.</summary>
    public IReadOnlyList<SumMember> Members { get; }

    /// <summary>This member's place among them.</summary>
    public int Self { get; }

    /// <summary>A number that all members of the round share, and that is higher than in every earlier round of any of them.</summary>
    public long Attempt { get; }

    /// <summary>The tree of the coming sums. All members must change it between the same two sums.</summary>
    public MemberTree Tree { get; set; }

    /// <summary>Cancelled when the round is over.</summary>
    public CancellationToken Over { get; }

    public Courier Courier { get; }

    /// <summary>How many totals this member has got.</summary>
    public long Totals { get; private set; }

    /// <summary>The total of all members' contributions.</summary>
    /// <param name="own">This member's contribution.</param>
    /// <param name="add">Adds the total of a subtree to what a member has so far.</param>
    /// <param name="finish">What the root makes of the total before it travels down; null for nothing.</param>
    /// <exception cref="OperationCanceledException">The round is over.</exception>
    public async Task<byte[]> Fold(byte[] own, Func<byte[], byte[], byte[]> add, Func<byte[], byte[]>? finish = null)
    {
        Over.ThrowIfCancellationRequested();
        long number = _folds++;
        // A child may still lack the last total. It cannot lack an earlier one, since it has contributed to the last.
        Courier.ForgetBefore(number - 1);
        int[] children = Tree.ChildrenOf(Self);
        byte[] total = own;
        foreach (int child in children)
            total = add(total, await Take(child, number));
        if (Self == MemberTree.Root)
        {
            total = finish?.Invoke(total) ?? total;
        }
        else
        {
            Courier.Send(Tree.ParentOf(Self), number, total);
            total = await Take(Tree.ParentOf(Self), number);
        }
        foreach (int child in children)
            Courier.Send(child, number, total);
        Totals++;
        return total;
    }

    /// <summary>Ends the round.</summary>
    public void Dispose()
    {
        _over.Cancel();
        _over.Dispose();
    }

    /// <summary>A member's message. A parent that sends the total has got this member's part, so neither needs to be kept.</summary>
    private async Task<byte[]> Take(int member, long number)
    {
        byte[] message = await Courier.From(member, number).WaitAsync(Over);
        Courier.Forget(member, number);
        return message;
    }
}
