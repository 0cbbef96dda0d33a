namespace Gossip.Experiments.Doctor;

/// <summary>The outcome of one check of <c>gossip doctor</c>.</summary>
/// <param name="Check">What was checked, such as libraries, gradients or memory. docs/reference/gpus.md lists all checks.</param>
/// <param name="Found">What came out, in words.</param>
/// <param name="Cure">What to do about a failure; null where the check has passed.</param>
internal sealed record Finding(string Check, string Found, string? Cure = null)
{
    public bool Passed => Cure is null;

    /// <summary>The measured number: a relative difference, an error, a share or bytes. Null where there is none, or it is not finite.</summary>
    public double? Value
    {
        get;
        init => field = value is { } number && double.IsFinite(number) ? number : null;
    }
}
