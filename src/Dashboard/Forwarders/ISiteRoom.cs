using System.ComponentModel;

namespace Gossip.Dashboard.Serving;

/// <summary>The earlier name of <see cref="IEndpointModule"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface ISiteRoom : IEndpointModule;
