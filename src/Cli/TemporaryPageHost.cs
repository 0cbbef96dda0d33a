using Gossip.Dashboard.Serving;

namespace Gossip.Cli;

/// <summary>A site for as long as a command runs; none where none was asked for.</summary>
internal sealed class TemporaryPageHost : IDisposable
{
    private readonly PageHost? _site;

    private TemporaryPageHost(PageHost? site) => _site = site;

    public static TemporaryPageHost Start(SiteOptions? options, IReadOnlyList<IEndpointModule> rooms)
    {
        if (options is null) return new(null);
        PageHost site = PageHost.Start(options, rooms).GetAwaiter().GetResult();
        Console.Error.WriteLine($"page: {site.Address}");
        return new(site);
    }

    /// <summary>Whether there is one.</summary>
    public bool IsOpen => _site is not null;

    /// <inheritdoc cref="PageHost.Drain"/>
    public Task Drain(TimeSpan duration) => _site?.Drain(duration) ?? Task.CompletedTask;

    public void Dispose() => _site?.DisposeAsync().AsTask().GetAwaiter().GetResult();
}
