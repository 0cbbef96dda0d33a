using Gossip.Nodes.Cluster.Reports;
using Gossip.Wire;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// What a process keeps for whoever holds the server: the newest state that it was given, and the greatest term that it has
/// promised. It takes no state of an earlier term.
/// </summary>
/// <param name="numbers">How many numbers a state is.</param>
/// <param name="dimension">The dimension of the model in it.</param>
/// <param name="mail">Takes its answers away.</param>
internal sealed class Replica(int numbers, int dimension, ServerMessageWriter mail)
{
    private readonly double[] _state = new double[numbers];

    /// <summary>Writes and applies the changes between versions.</summary>
    public StateChanges Changes { get; } = new(numbers, dimension);

    /// <summary>Which life of the process it is.</summary>
    public uint Incarnation { get; set; }

    /// <summary>Writes down what it keeps before a promise is given, so that the next life knows of it; false where that fails, and then nothing is promised.</summary>
    public Func<bool> Write { get; set; } = () => true;

    /// <summary>Whether the state kept may be told to others; it may be written down for that first.</summary>
    public Func<bool> IsSafe { get; set; } = () => true;

    /// <summary>The greatest term promised; 0 for none.</summary>
    public ulong Promised { get; private set; }

    /// <summary>The seat that it was promised to; −1 for none.</summary>
    public int PromisedTo { get; private set; } = -1;

    /// <summary>The term of the state kept; 0 where none is.</summary>
    public ulong Term { get; private set; }

    /// <summary>The version of the state kept.</summary>
    public long Version { get; private set; }

    /// <summary>The state kept.</summary>
    public double[] State => _state;

    /// <summary>Promises a term to a process; false where a later one has been promised, or one of that number to another.</summary>
    public bool Promise(ulong term, int to)
    {
        if (Terms.Number(term) <= Terms.Number(Promised)) return term == Promised && to == PromisedTo;
        (ulong Term, int To) before = (Promised, PromisedTo);
        (Promised, PromisedTo) = (term, to);
        if (Write()) return true;
        (Promised, PromisedTo) = before;
        return false;
    }

    /// <summary>Takes up what was promised in an earlier life.</summary>
    public void Recall(ulong promised, int to) => (Promised, PromisedTo) = (promised, to);

    /// <summary>Keeps a state, unless it has a newer one.</summary>
    public void Keep(ulong term, long version, ReadOnlySpan<double> state)
    {
        if (Terms.Number(term) > Terms.Number(Promised)) (Promised, PromisedTo) = (term, -1);
        if ((term, version).CompareTo((Term, Version)) <= 0) return;
        (Term, Version) = (term, version);
        state.CopyTo(_state);
    }

    /// <summary>Goes on from an earlier version of a term by a change; false where it keeps neither that version nor the new one.</summary>
    public bool TryAdvance(ulong term, long from, long version, ReadOnlySpan<double> change)
    {
        if (term != Term) return false;
        if (from == Version && Changes.TryApply(change, _state)) Version = version;
        return Version >= version;
    }

    /// <summary>The model of a version; empty where another version is kept.</summary>
    public ReadOnlySpan<double> ModelOf(ulong term, long version) => (term, version) == (Term, Version) ? ReplicatedServerState.Model(_state, dimension) : [];

    /// <summary>A state to be kept, or a candidate's question. The era of a state is the version that it is a change of; 0 for a whole state.</summary>
    public void Receive(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        bool isState = header.Kind == EdgeMessageKind.State;
        if (isState ? header.Epoch < Term || Terms.Number(header.Epoch) < Terms.Number(Promised) : !Promise(header.Epoch, header.From))
        {
            mail.Send(EdgeMessageKind.Deny, header.From, header.Epoch, Promised);
        }
        else if (!isState)
        {
            mail.Send(EdgeMessageKind.Promise, header.From, header.Epoch, Term, Version, Term == 0 ? [] : State);
        }
        else if (Take(header, vector) && IsSafe())
        {
            mail.Send(EdgeMessageKind.Stored, header.From, header.Epoch, Incarnation, Version);
        }
    }

    private bool Take(in EdgeHeader header, ReadOnlySpan<double> vector)
    {
        if (header.Era != 0) return TryAdvance(header.Epoch, (long)header.Era, header.Sequence, vector);
        if (vector.Length == numbers) Keep(header.Epoch, header.Sequence, vector);
        return vector.Length == numbers;
    }
}
