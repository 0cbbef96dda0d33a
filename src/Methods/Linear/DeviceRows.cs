using Gossip.Methods.Messages;
using Gossip.Objectives;
using Gossip.Objectives.Losses;

namespace Gossip.Methods.Linear;

/// <summary>Decides whether a node's rows live on the device of its objective (docs/reference/gpus.md).</summary>
internal static class DeviceRows
{
    /// <summary>A store of zeros on the objective's device; null where the rows stay on the host.</summary>
    public static IRowStore? Of(IObjective objective, LinearMethod method) =>
        PlaceOf(objective, method) is ({ CanKeep: true } device, var mean) ? device.Keep(method.Rows.Length, mean) : null;

    /// <summary>Whether <see cref="Of"/> gives a store.</summary>
    public static bool AreUsed(IObjective objective, LinearMethod method) => PlaceOf(objective, method)?.Device.CanKeep == true;

    /// <inheritdoc cref="IKeepsRows.Note"/>
    public static string? NoteOf(IObjective objective, LinearMethod method) => PlaceOf(objective, method)?.Device.Note;

    /// <summary>Null for an objective that a feature wraps, such as privacy or a penalty, for lies and clipping, and for plug-ins' coders.</summary>
    private static (IKeepsRows Device, WeightedMean Mean)? PlaceOf(IObjective objective, LinearMethod method)
    {
        if (method is not { Distrust: null, Compression: null or { Coder: RotatedCoder } })
            return null;
        Minibatch? batches = objective as Minibatch;
        IObjective whole = batches?.Full ?? objective;
        WeightedRows? weighted = whole as WeightedRows;
        IObjective plain = weighted?.Plain ?? whole;
        object data = plain is DeviceObjective linear ? linear.Device : plain;
        return data is IKeepsRows device
            ? (device, new((IFiniteSum)plain, weighted?.Weight ?? 1, batches) { Free = FreeIntercepts.Of(whole) })
            : null;
    }
}

/// <summary>Data on a device, which can keep a node's rows beside them. The project Torch implements it.</summary>
internal interface IKeepsRows
{
    bool CanKeep { get; }

    /// <summary>Tells the user why the rows stay on the host, where a device of this kind usually keeps them; else null.</summary>
    string? Note { get; }

    /// <summary>A store with so many rows of zeros.</summary>
    IRowStore Keep(int rows, WeightedMean objective);
}

/// <summary>An objective whose gradient is weight·(the mean of ∇φᵣ(x) over a batch) + l2·x.</summary>
/// <param name="Sum">Has d, l2 and the number of all rows of data.</param>
/// <param name="Weight">The weight of the node's loss.</param>
/// <param name="Batches">Draws the batches; null takes all rows.</param>
internal sealed record WeightedMean(IFiniteSum Sum, double Weight, Minibatch? Batches)
{
    /// <summary>The intercepts that l2·x leaves out.</summary>
    public FreeIntercepts Free { get; init; }

    /// <summary>The factor of Σ∇φᵣ(x).</summary>
    public double Scale => Weight / (Batches?.Batch ?? Sum.Rows);

    /// <summary>The rows of a draw's batch; empty for all rows.</summary>
    public int[] BatchOf(long draw) => Batches is null ? [] : [.. Enumerable.Range(0, Batches.Batch).Select(k => Batches.Row(draw, k))];
}
