using Gossip.Objectives.Contracts;

namespace Gossip.Objectives.Likelihoods;

/// <summary>The rows of a linear loss on a device, such as a GPU. Only the parameters go there, and only sums come back.</summary>
internal interface IRowsOnDevice : IGradientsOnDevice
{
    /// <summary>Writes the sums of a request without <see cref="Wanted.Scores"/>.</summary>
    void Sum(GlmFamily family, SumRequest request, RowTotals totals);
}
