using Gossip.Experiments;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Runs a <see cref="GossipNode"/> as a hosted service.</summary>
public static class GossipNodeServices
{
    /// <summary>
    /// Adds a node that starts and stops with the host, logs under <c>Gossip.Experiments.GossipNode</c>, and is part of the health checks
    /// <c>gossip</c>, <c>gossip-ready</c> and <c>gossip-live</c>. The host goes on when the run ends; for a failure, see
    /// <see cref="GossipNodeOptions.StopHostOnFailure"/>. Ask the services for the <see cref="GossipNode"/> to read its model.
    /// </summary>
    /// <param name="services">The program's services.</param>
    /// <param name="experiment">The experiment of all members.</param>
    /// <param name="options">What is this member's own.</param>
    public static IServiceCollection AddGossipNode(this IServiceCollection services, Experiment experiment, GossipNodeOptions options) =>
        services.AddGossipNode(_ => new GossipNode(experiment, options));

    /// <summary>The same for a node that needs other services, or an invitation. Each call adds one more node.</summary>
    /// <param name="services">The program's services.</param>
    /// <param name="make">Makes the node, once.</param>
    public static IServiceCollection AddGossipNode(this IServiceCollection services, Func<IServiceProvider, GossipNode> make)
    {
        if (!services.Any(service => service.ServiceType == typeof(GossipNodeHealth)))
            services
                .AddLogging()
                .AddSingleton<GossipNodeHealth>()
                .AddHealthChecks()
                .AddCheck<GossipNodeHealth>("gossip")
                .AddCheck<GossipNodeHealth>("gossip-ready", tags: [GossipNodeHealth.Ready])
                .AddCheck<GossipNodeHealth>("gossip-live", tags: [GossipNodeHealth.Live]);
        object key = new();
        services.AddKeyedSingleton(key, (all, _) => make(all));
        services.AddSingleton(all => all.GetRequiredKeyedService<GossipNode>(key));
        return services.AddSingleton<IHostedService>(all => new GossipNodeService(
            all.GetRequiredKeyedService<GossipNode>(key),
            all.GetRequiredService<ILogger<GossipNode>>(),
            all.GetService<IHostApplicationLifetime>()
        ));
    }
}
