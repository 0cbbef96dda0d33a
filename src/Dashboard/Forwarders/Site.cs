using System.ComponentModel;
using System.Diagnostics.CodeAnalysis;

namespace Gossip.Dashboard.Serving;

/// <summary>The earlier name of <see cref="PageHost"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Site : IAsyncDisposable
{
    private readonly PageHost _present;

    private Site(PageHost present) => _present = present;

    public Uri Address => _present.Address;

    public ValueTask DisposeAsync() => _present.DisposeAsync();

    public static async Task<Site> Start(SiteOptions options, IEnumerable<IEndpointModule> rooms) => await PageHost.Start(options, rooms);

    [return: NotNullIfNotNull(nameof(earlier))]
    public static implicit operator PageHost?(Site? earlier) => earlier?._present;

    [return: NotNullIfNotNull(nameof(present))]
    public static implicit operator Site?(PageHost? present) => present is null ? null : new(present);
}
