namespace Gossip.Objectives.Losses;

/// <summary>f(x) = (1/m) Σᵣ φ(aᵣᵀx; bᵣ) + (l2/2)|x|² of any φ, where a prediction t says <paramref name="says"/>(t) of a target.</summary>
internal sealed class LinkModel<TLink>(Table data, double l2, TLink link, Func<double, double> says) : LinearModel<TLink>(data, l2, data.Width <= 64, link), IRegression
    where TLink : struct, IPointwiseLoss
{
    double IRegression.Target(int row, int output) => Target(row);

    double IRegression.Predict(int row, int output, ReadOnlySpan<double> x) => says(Predict(row, x));
}
