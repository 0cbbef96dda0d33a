namespace Gossip.Methods.Federated;

/// <summary>What the rounds really minimise: Σ q̃ᵢ fᵢ with q̃ the normalised sums of what each client's updates counted.</summary>
internal static class Surrogate
{
    /// <summary>q̃ᵢ = qᵢ/Σq; all zero where nothing has counted yet.</summary>
    public static double[] Normalised(IReadOnlyList<double> q)
    {
        double sum = q.Sum();
        return [.. q.Select(each => sum > 0 ? each / sum : 0)];
    }

    /// <summary>max |q̃ᵢ − pᵢ|: how far off the clients' importances the weights are.</summary>
    public static double Bias(IReadOnlyList<double> surrogate, IReadOnlyList<double> importance) =>
        surrogate.Zip(importance, (q, p) => Math.Abs(q - p)).Max();
}
