using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Gossip.Experiments;

/// <summary>Runs a node for as long as its host does. A failure is logged with its stack, and shows in the health checks.</summary>
internal sealed partial class GossipNodeService(GossipNode node, ILogger<GossipNode> logger, IHostApplicationLifetime? host)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        node.Log = line => Say(line.StartsWith("warning:", StringComparison.Ordinal) ? LogLevel.Warning : LogLevel.Information, line);
        Task<TrainingResult> run = node.RunAsync(stoppingToken);
        await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (run.Exception?.InnerException is { } failure)
            Fail(failure);
        else
            Say(LogLevel.Information, run.IsCanceled ? "left before the end of the run" : $"finished: {run.Result.Summary.Outcome}");
    }

    private void Fail(Exception failure)
    {
        Write(logger, LogLevel.Error, node.Name, failure.Message, failure);
        if (!node.Plan.Options.StopHostOnFailure)
            return;
        Environment.ExitCode = 1;
        host?.StopApplication();
    }

    private void Say(LogLevel level, string line) => Write(logger, level, node.Name, line, null);

    [LoggerMessage(Message = "{Node}: {Line}")]
    private static partial void Write(ILogger logger, LogLevel level, string node, string line, Exception? failure);
}

/// <summary>
/// The health of all nodes of a program. A node is healthy while it trains and after it has finished, degraded while it starts or waits for
/// others, and unhealthy when it has failed, has left or no longer answers. Two further checks differ while a node waits: it is then
/// alive, and a service is not ready.
/// </summary>
internal sealed class GossipNodeHealth(IEnumerable<GossipNode> nodes) : IHealthCheck
{
    public const string Ready = "ready";
    public const string Live = "live";

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        (string Name, (HealthStatus Status, string Why) Found)[] all =
        [
            .. nodes.Select(node => (node.Name, Of(node, context.Registration.Tags))),
        ];
        string description = string.Join("; ", all.Select(each => $"{each.Name}: {each.Found.Why}"));
        return Task.FromResult(new HealthCheckResult(all.Min(each => each.Found.Status), description));
    }

    private static (HealthStatus Status, string Why) Of(GossipNode node, ISet<string> tags)
    {
        if (node.Completion.IsCompletedSuccessfully)
            return (HealthStatus.Healthy, "it has finished");
        if (node.Completion.IsCompleted)
            return (HealthStatus.Unhealthy, node.Completion.Exception?.InnerException?.Message ?? "it has left");
        if (node.Health.Live() is { IsOk: false } dead)
            return (HealthStatus.Unhealthy, string.Join(", ", dead.Why));
        if (tags.Contains(Live))
            return (HealthStatus.Healthy, "it is alive");
        HealthStatus unready = tags.Contains(Ready) && node.Plan.Experiment.Serves ? HealthStatus.Unhealthy : HealthStatus.Degraded;
        return node.Health.Ready() is { IsOk: false } waiting
            ? (unready, string.Join(", ", waiting.Why))
            : (HealthStatus.Healthy, "it trains");
    }
}
