using Gossip.Core;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Node;

/// <summary>
/// One node's part in a mean of vectors over a spanning tree. Subtotals travel up, and the root's mean travels down, so all nodes get the
/// same bits. Each vector has a rank, and only those of the highest rank count. Messages may be lost, doubled and late.
/// A message is the rank, the number of vectors, and their sum or mean.
/// </summary>
/// <param name="parent">The node's parent; null at the root.</param>
/// <param name="children">The node's children.</param>
/// <param name="send">Sends a message to one of these nodes.</param>
/// <param name="wire">Rounds a message to what arrives.</param>
internal sealed class TreeMean(int? parent, int[] children, Action<EdgeMessageKind, int, double[]> send, IMessageSender wire)
{
    /// <summary>The numbers of a message before its vector.</summary>
    public const int Head = 2;

    private const int OfRank = 0,
        Count = 1;

    private readonly SortedDictionary<int, double[]> _below = [];
    private double[]? _own;
    private double[]? _subtotal;
    private double[]? _total;

    /// <summary>Whether this node has given its vector.</summary>
    public bool HasOwn { get; private set; }

    /// <summary>Whether the mean has arrived.</summary>
    public bool IsKnown => _total is not null;

    /// <summary>The child or the parent whose message is missing; null before the own vector is given, and once the mean is known.</summary>
    public int? Awaited => !HasOwn || IsKnown ? null : children.Except(_below.Keys).Cast<int?>().FirstOrDefault() ?? parent;

    /// <summary>The mean; empty where no node had a vector.</summary>
    public ReadOnlySpan<double> Mean => HeldMean.Span;

    /// <summary>The same for a caller that keeps it.</summary>
    public ReadOnlyMemory<double> HeldMean => _total.AsMemory(Head);

    /// <summary>How many vectors are in the mean.</summary>
    public int Vectors => (int)_total![Count];

    /// <summary>Their rank.</summary>
    public int Rank => (int)_total![OfRank];

    /// <summary>The largest number that a node has given by <see cref="GiveToMaximum"/>.</summary>
    public double Maximum => _total![OfRank];

    /// <summary>Gives a number of 0 or more in the place of a vector. It travels as a rank, of which the highest wins.</summary>
    public void GiveToMaximum(double number) => Take([number, 1]);

    /// <summary>Gives this node's vector, with a rank above 0. An empty vector, or one that is not finite, counts as none.</summary>
    public void Give(ReadOnlySpan<double> vector, int rank = 1) => Give(vector, [], rank);

    /// <summary>The same for a vector in two parts.</summary>
    public void Give(ReadOnlySpan<double> vector, ReadOnlySpan<double> rest, int rank = 1)
    {
        bool counts = !vector.IsEmpty && IsFinite(vector) && IsFinite(rest);
        Take(counts ? LongVectors.Joined([rank, 1], vector, rest) : [0, 0]);
    }

    /// <summary>Takes a message. An empty one is the parent's question for the subtotal.</summary>
    public void Receive(EdgeMessageKind kind, int from, ReadOnlySpan<double> message)
    {
        if (kind == EdgeMessageKind.Total && from == parent && _subtotal is not null && !IsKnown)
        {
            if (message.IsEmpty)
                Repeat();
            else if (message.Length >= Head)
                PassDown(LongVectors.Copy(message));
        }
        else if (kind == EdgeMessageKind.Subtotal && children.Contains(from) && message.Length >= Head)
        {
            if (_total is not null)
                send(EdgeMessageKind.Total, from, _total);
            else if (!_below.ContainsKey(from))
            {
                _below[from] = LongVectors.Copy(message);
                AddUp();
            }
        }
    }

    /// <summary>Sends the subtotal again, or asks the children whose subtotals are missing.</summary>
    public void Repeat()
    {
        if (!HasOwn || IsKnown)
            return;
        if (_subtotal is not null)
            send(EdgeMessageKind.Subtotal, parent!.Value, _subtotal);
        AskChildren();
    }

    /// <summary>Asks for the subtotals that are missing.</summary>
    public void AskChildren()
    {
        foreach (int child in children.Except(_below.Keys))
            send(EdgeMessageKind.Total, child, []);
    }

    /// <summary>
    /// The node's vector minus the mean, where all vectors have one rank. It is computed from what crosses each edge of the tree, which both
    /// ends know alike. So the deviations of all nodes sum to zero, however the wire rounds.
    /// </summary>
    /// <param name="length">How many of its first numbers are wanted; null for all.</param>
    public double[] Deviation(int? length = null)
    {
        double[] deviation = LongVectors.New(length ?? Mean.Length);
        if (parent is not null)
            AddExcess(+1, _subtotal!, deviation);
        foreach (double[] subtotal in _below.Values)
            AddExcess(-1, subtotal, deviation);
        return deviation;
    }

    /// <summary>Keeps only the mean, which a child may still ask for.</summary>
    public void Release()
    {
        _below.Clear();
        (_own, _subtotal) = (null, null);
    }

    /// <summary>Drops the mean too. All children must have it.</summary>
    public void Forget() => _total = _total?[..Head];

    /// <summary>Adds what a subtree has beyond its share of the mean.</summary>
    private void AddExcess(int sign, double[] subtotal, double[] to)
    {
        ReadOnlySpan<double> mean = Mean;
        for (int c = 0; c < Math.Min(to.Length, subtotal.Length - Head); c++)
            to[c] += sign * (subtotal[Head + c] - subtotal[Count] * mean[c]);
    }

    private void Take(double[] own)
    {
        _own = own;
        HasOwn = true;
        AddUp();
    }

    private void AddUp()
    {
        if (_own is null || _below.Count < children.Length)
            return;
        double[] sum = _below.Values.Aggregate(_own, Add);
        if (parent is null)
            for (int c = Head; c < sum.Length; c++)
                sum[c] /= sum[Count];
        wire.Round(sum);
        (_own, _subtotal) = (null, sum);
        if (parent is null)
            PassDown(sum);
        else
            Repeat();
    }

    private void PassDown(double[] total)
    {
        _total = total;
        foreach (int child in children)
            send(EdgeMessageKind.Total, child, total);
    }

    private static bool IsFinite(ReadOnlySpan<double> vector)
    {
        foreach (double number in vector)
            if (!double.IsFinite(number))
                return false;
        return true;
    }

    private static double[] Add(double[] sum, double[] part)
    {
        if (part[OfRank] > sum[OfRank])
            return LongVectors.Copy(part);
        if (part[OfRank] == sum[OfRank] && part.Length == sum.Length)
            for (int c = Count; c < sum.Length; c++)
                sum[c] += part[c];
        return sum;
    }
}
