using Gossip.Experiments.Running;
using Gossip.Runs.Inputs;

namespace Gossip.Runs.Running;

/// <summary>What is computed beside a run may fail without ending it.</summary>
internal static class Aside
{
    /// <summary>What <paramref name="compute"/> returns, or what <paramref name="otherwise"/> makes of its failure.</summary>
    public static T Try<T>(Func<T> compute, Func<Exception, T> otherwise)
    {
        try
        {
            return compute();
        }
#pragma warning disable CA1031 // whatever went wrong, the run itself did not
        catch (Exception cause) when (cause is not OperationCanceledException)
#pragma warning restore CA1031
        {
            return otherwise(cause);
        }
    }

    /// <summary>Compares a run that has come to its end with another; null, and a note, where that fails or is interrupted.</summary>
    /// <param name="other">The other one, in words.</param>
    /// <param name="run">The run.</param>
    /// <param name="options">Who is told, and what interrupts.</param>
    /// <param name="cure">What the user can do for a comparison that is too costly; null where it is affordable.</param>
    /// <param name="compare">Given the name of this phase, and who is told of it.</param>
    public static T? Compare<T>(string other, Summary run, RunOptions options, string? cure, Func<string, SetupOptions, T?> compare) where T : class
    {
        if (run is not { StopReason: StopReason.Time or StopReason.Goal or StopReason.Budget, Gradients: > 0 }) return null;
        if (cure is not null) return Without($"it would take as long as the run; {cure}");
        try
        {
            return Try(() => compare($"done; comparing with {other} (Ctrl-C skips this)", new() { Told = options.Planning, Stop = options.Stop }), failure => Without(failure.Message));
        }
        catch (OperationCanceledException)
        {
            return Without("it was interrupted");
        }

        T? Without(string why)
        {
            options.Notice?.Invoke($"no comparison with {other}: {why}");
            return null;
        }
    }
}
