using System.Runtime.InteropServices;
using System.Text;
using Gossip.Core;
using Gossip.Methods.Federated;
using Gossip.Nodes.Engines.Federated;

namespace Gossip.Nodes.Cluster.Server;

/// <summary>
/// All that the next holder of the server needs: the server's state, and for each client which local round it was given last and
/// whether that is settled. As numbers it is what processes keep for each other.
/// </summary>
internal sealed class ReplicatedServerState : IDisposable
{
    private const int NumbersEach = 3;
    private readonly int _linesAt;

    /// <summary>Takes the part of the server's state that follows its three vectors.</summary>
    private readonly byte[] _bytes;

    /// <summary>The book before the first round; <paramref name="time"/> gives the time of the run.</summary>
    public ReplicatedServerState(LiveFederation all, Func<double> time)
    {
        Federation f = all.Federation;
        State = new(f.Clients, f.Dimension, all.Start);
        Func<long, bool> isAveraged = all.IsMeasured && f.Averaged is { } share ? _ => time() >= share.From : f.IsAveraged;
        bool hasCredits = all.IsMeasured && f.Method is { Weights: EstimatedWeights, Trigger: not CohortTrigger };
        Server = new(f.Method, f.Importance, f.Weights[0], f.Seed, isAveraged, State) { Credits = hasCredits ? new(f.Method.Trigger, State.Gap) : null };
        State.Latest?.BearsPauses = true;
        Lines = new ClientEntry[f.Clients];
        Array.Fill(Lines, new(-1, ClientPhase.Idle, double.NaN));
        _linesAt = LinesAt(f);
        _bytes = new byte[sizeof(double) * (_linesAt - State.AllVectors.Length)];
        Control = ServerControl.IsIn(f) ? new(f) : null;
    }

    /// <summary>What the method's server knows.</summary>
    public ServerState State { get; }

    /// <summary>The method's server.</summary>
    public FederatedServer Server { get; }

    /// <summary>Where each client stands.</summary>
    public ClientEntry[] Lines { get; }

    /// <summary>The control of SCAFFOLD, which follows the clients' lines; null for other methods.</summary>
    public ServerControl? Control { get; }

    /// <summary>The counts of staleness, which end the book.</summary>
    private Span<double> Tally => State.Staleness?.Numbers;

    /// <summary>How many numbers a book is.</summary>
    public static int Size(Federation f) => 3 * Padding.Of(f.Dimension) + 5 + (6 + NumbersEach) * f.Clients + f.Method.KeptNumbers(f.Clients, f.Dimension) + (f.Method.Term is null ? 0 : 1) + OfRule(f) + ServerControl.Size(f) + StalenessTally.Size(f.Method, f.Clients);

    /// <summary>What the server's rule keeps from round to round.</summary>
    private static int OfRule(Federation f)
    {
        using IServerStep step = f.Method.Server.Start(f.Method.ServerRate, new double[Padding.Of(f.Dimension)], f.Dimension);
        using MemoryStream bytes = new();
        using (BinaryWriter to = new(bytes, Encoding.UTF8, leaveOpen: true)) step.Save(to);
        return checked((int)(bytes.Length / sizeof(double)));
    }

    /// <summary>The model in a book that is written down, length d.</summary>
    public static ReadOnlySpan<double> Model(ReadOnlySpan<double> book, int dimension) => book[..dimension];

    /// <summary>Rounds and updates in a book that is written down.</summary>
    public static (long Rounds, long Updates) Counts(ReadOnlySpan<double> book, int dimension)
    {
        int at = 3 * Padding.Of(dimension);
        return (BitConverter.DoubleToInt64Bits(book[at]), BitConverter.DoubleToInt64Bits(book[at + 4]));
    }

    /// <summary>The time at which a book that is written down has last handed out a model; 0 before the first.</summary>
    public static double TimeIn(double[] book, Federation f)
    {
        int first = LinesAt(f) + 2;
        return Enumerable.Range(0, f.Clients).Select(client => book[first + NumbersEach * client]).Append(0).Max();
    }

    private static int LinesAt(Federation f) =>
        Size(f) - NumbersEach * f.Clients - ServerControl.Size(f) - StalenessTally.Size(f.Method, f.Clients);

    /// <summary>Writes it down.</summary>
    public void Write(Span<double> to)
    {
        using (BinaryWriter bytes = new(new MemoryStream(_bytes), Encoding.UTF8)) State.SaveRest(bytes);
        State.AllVectors.CopyTo(to);
        MemoryMarshal.Cast<byte, double>(_bytes).CopyTo(to[State.AllVectors.Length..]);
        int at = _linesAt;
        foreach (ClientEntry line in Lines)
        {
            (to[at], to[at + 1], to[at + 2]) = (line.Assigned, (double)line.Phase, line.Handed);
            at += NumbersEach;
        }
        Control?.Numbers.CopyTo(to[at..]);
        Tally.CopyTo(to[^Tally.Length..]);
    }

    /// <summary>Reads what was written down.</summary>
    public void Read(ReadOnlySpan<double> from)
    {
        FederationState.ReadServer(State, from);
        State.Latest?.Refill(State.Model);
        for (int i = 0; i < Lines.Length; i++) Lines[i] = LineIn(from, i);
        if (Control is not null) ControlIn(from).CopyTo(Control.Numbers);
        from[^Tally.Length..].CopyTo(Tally);
    }

    /// <summary>The numbers of the control in a book that is written down.</summary>
    public ReadOnlySpan<double> ControlIn(ReadOnlySpan<double> book) => book[..^Tally.Length][^Control!.Numbers.Length..];

    /// <summary>What a book that is written down says of a client.</summary>
    public ClientEntry LineIn(ReadOnlySpan<double> book, int client)
    {
        int at = _linesAt + NumbersEach * client;
        return new((long)book[at], (ClientPhase)book[at + 1], book[at + 2]);
    }

    public void Dispose() => State.Dispose();
}
