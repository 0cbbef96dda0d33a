using Gossip.Experiments.Running;

namespace Gossip.Cli;

/// <summary>What the process tells its caller.</summary>
internal static class ExitCode
{
    public const int Done = 0;
    public const int Failed = 1;
    public const int BadInput = 2;

    /// <summary>No member of a pool can train. Only <see cref="PoolRetries"/> gives it, where a scheduler asks for that.</summary>
    public const int PoolFailed = 3;

    public const int Interrupted = 130;

    /// <summary>The code of a run that has ended, wherever it ran.</summary>
    public static int Of(Summary summary) => summary.StopReason switch
    {
        StopReason.Diverged or StopReason.LostQuorum => Failed,
        StopReason.Interrupted => Interrupted,
        _ => summary.MissedGoal || summary.Privacy?.Audit is { Holds: false } ? Failed : Done,
    };
}
