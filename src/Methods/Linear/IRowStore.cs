using System.Collections.Immutable;
using Gossip.Core;
using Gossip.Core.Messages;
using Gossip.Methods.Kernels;
using Gossip.Methods.Messages;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Linear;

/// <summary>
/// The memory of one node of a <see cref="LinearMethod"/>, on the host or on the device that computes its gradients. It holds vectors of
/// length d: the method's rows, by their numbers, and the four of <see cref="WorkVector"/>. Each event is a small matrix times these.
/// One thread calls it, except that another may be computing a gradient.
/// </summary>
internal interface IRowStore : IDisposable
{
    /// <summary>Whether its numbers are float32.</summary>
    bool IsSingle { get; }

    /// <summary>Lends the buffers that it reads and writes fastest.</summary>
    MessagePool Messages { get; }

    /// <summary>Copies the d numbers of a vector to the host.</summary>
    void Read(int vector, Span<double> to);

    /// <summary>Sets a vector to d numbers, or to zero if none are given.</summary>
    void Write(int vector, ReadOnlySpan<double> from);

    /// <summary>The Euclidean norm of a row.</summary>
    double Length(int row);

    /// <summary>rows ← rows + weights ⊗ v, where v is a work vector.</summary>
    void Add(ImmutableArray<double> weights, int vector);

    /// <summary>Sets the point of the next gradient to the estimate aᵀF·rows.</summary>
    void Aim(Lapse lapse);

    /// <summary>Copies the d numbers of that estimate to the host.</summary>
    void ReadEstimate(Lapse lapse, Span<double> to);

    /// <summary>The same into a buffer from <see cref="Messages"/>, of the store's own type.</summary>
    void ReadEstimate(Lapse lapse, MessageBuffer to);

    /// <summary>Cuts that estimate into blocks as long as <paramref name="sums"/>, and adds these up there, each times its sign.</summary>
    void Sketch(Lapse lapse, double[] signs, double[] sums);

    /// <summary>Sets the gradient to that of the node's pooled objective at the point, with the batch of a draw. Returns when that is done.</summary>
    void Differentiate(long draw, Pooling pooling);

    /// <summary>
    /// The same for a method with an <see cref="Adaptation"/>. It preconditions the gradient, and returns the secant from the last one.
    /// Where the point <paramref name="mayOverflow"/>, an error of the user's code gives NaN.
    /// </summary>
    Secant Differentiate(long draw, Pooling pooling, Whitening? whitening, bool mayOverflow);

    /// <summary>Copies that gradient as it was before its preconditioning.</summary>
    void ReadPlainGradient(Span<double> to);

    /// <summary>rows ← G·F·rows + g ⊗ gradient, as a step that is <paramref name="weight"/> times as long, and the proximal step of a term.</summary>
    void Step(Lapse lapse, double time, double weight, IProximal? term);

    /// <summary>rows ← F·rows and m = cᵀ·rows.</summary>
    void WriteMessage(Lapse lapse, MessageBuffer m);

    /// <summary>
    /// Sets the difference to w = own − theirs, where own is the last message written, and returns |w|. If one message is float32, both
    /// count as rounded to that type. So both ends start from the same bits. The buffers must stay until the jump.
    /// </summary>
    double Subtract(MessageBuffer own, MessageBuffer theirs);

    /// <summary>rows ← E·rows + e ⊗ w.</summary>
    void Jump(LinearKernel kernel);

    /// <summary>See <see cref="LinearKernel.EndStage"/>.</summary>
    void EndStage(LinearKernel whole, int stage, double time);

    /// <summary>The node's end of one more edge with compression.</summary>
    ICodedEdge NewEdge(Coder coder);
}

/// <summary>The numbers of the vectors that an <see cref="IRowStore"/> has beside the rows.</summary>
internal static class WorkVector
{
    /// <summary>Where the next gradient is taken. While that is under way, nothing else touches this vector or the gradient.</summary>
    public const int Point = -1;

    public const int Gradient = -2;

    /// <summary>The w of an exchange.</summary>
    public const int Difference = -3;

    /// <summary>For a vector on its way from the host.</summary>
    public const int Spare = -4;
}

/// <summary>The flow F of a method over the units of time from a node's last event to its next one.</summary>
internal readonly record struct Lapse(LinearKernel Kernel, double Span);

/// <summary>
/// One end of an edge with a <see cref="Compression"/>: the reference r, and the steps of a <see cref="CodedExchange"/> on a store's rows.
/// Codes lie in buffers of float64, of which only the bits matter.
/// </summary>
internal interface ICodedEdge : IDisposable
{
    /// <summary>r ← share·x, or zero if x is empty.</summary>
    void Reset(double share, ReadOnlySpan<double> x);

    /// <summary>At the lower end: the rows flow, and their message is offered.</summary>
    void Offer(Lapse lapse, CodedExchange exchange, MessageBuffer offer);

    /// <summary>At the higher end: the rows flow, and the offer is answered. Sets the store's difference, and returns its norm.</summary>
    double Answer(Lapse lapse, CodedExchange exchange, MessageBuffer offer, MessageBuffer answer);

    /// <summary>At the lower end: sets the store's difference from the answer, and returns its norm.</summary>
    double TakeAnswer(CodedExchange exchange, MessageBuffer answer);
}
