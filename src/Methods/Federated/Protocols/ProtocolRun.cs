using System.Runtime.InteropServices;
using Gossip.Objectives;

namespace Gossip.Methods.Federated;

/// <summary>
/// A <see cref="Protocol"/> at work. <see cref="Gradient"/> runs on the clients' threads, and may change only what belongs to its client.
/// All else runs on the server's. Vectors are padded.
/// </summary>
/// <param name="facts">The run.</param>
public abstract class ProtocolRun(ProtocolFacts facts)
{
    private readonly List<double[]> _kept = [];
    private IObjective[]? _objectives;

    /// <summary>The open round, from 0 on.</summary>
    public long Round { get; internal set; }

    /// <summary>Gradients so far beyond one for each local step. The server's side counts them.</summary>
    public long FurtherGradients { get; protected set; }

    /// <summary>Numbers sent so far beyond models and updates, both ways. The server's side counts them.</summary>
    public long FurtherNumbers { get; protected set; }

    /// <summary>The rows of a client's next gradient, where the protocol chooses them.</summary>
    public virtual double Batch => double.NaN;

    /// <summary>The run.</summary>
    protected ProtocolFacts Facts => facts;

    /// <summary>A round begins at x. <paramref name="times"/> says how often each client takes part; see <see cref="Protocol.ChoosesClients"/>. One has to remain.</summary>
    public virtual void Open(ReadOnlySpan<double> x, Span<int> times)
    {
    }

    /// <summary>Writes what a client takes as its gradient. Step k of its r-th local round has the draw rK + k.</summary>
    public virtual void Gradient(int client, ReadOnlySpan<double> x, long draw, Span<double> gradient) => facts.Objectives[client].Gradient(x, draw, gradient);

    /// <summary>A client's update has come, and would count ω. Returns what it counts.</summary>
    public virtual double Receive(int client, double ω) => ω;

    /// <summary>The round that began at x ends. It may change D = Σ ωᵢδᵢ, which the server's rule then takes into the model.</summary>
    public virtual void Close(ReadOnlySpan<double> x, Span<double> displacement)
    {
    }

    /// <summary>A client's objective with the gradients of <see cref="Gradient"/>.</summary>
    public IObjective ObjectiveOf(int client) => (_objectives ??= [.. facts.Objectives.Select((f, i) => new Steered(this, i, f))])[client];

    /// <summary>Writes its counts, and all that <see cref="Keep"/> has made.</summary>
    public void Save(BinaryWriter to)
    {
        foreach (long count in (long[])[Round, FurtherGradients, FurtherNumbers]) to.Write(count);
        foreach (double[] numbers in _kept) to.Write(MemoryMarshal.AsBytes<double>(numbers));
    }

    /// <summary>Reads what <see cref="Save"/> wrote.</summary>
    public void Load(BinaryReader from)
    {
        (Round, FurtherGradients, FurtherNumbers) = (from.ReadInt64(), from.ReadInt64(), from.ReadInt64());
        foreach (double[] numbers in _kept) from.BaseStream.ReadExactly(MemoryMarshal.AsBytes(numbers.AsSpan()));
    }

    /// <summary>So many zeros that are part of checkpoints. Call it in the constructor, for all that lasts longer than a call or a local round.</summary>
    protected double[] Keep(int length)
    {
        _kept.Add(new double[length]);
        return _kept[^1];
    }

    private sealed class Steered(ProtocolRun run, int client, IObjective f) : IObjective
    {
        public int Dimension => f.Dimension;

        public double Mu => f.Mu;

        public double L => f.L;

        public double Value(ReadOnlySpan<double> x) => f.Value(x);

        public void Gradient(ReadOnlySpan<double> x, long draw, Span<double> gradient) => run.Gradient(client, x, draw, gradient);
    }
}
