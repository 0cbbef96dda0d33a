using System.ComponentModel;
using Gossip.Methods.Federated;

namespace Gossip.Experiments.Settings;

/// <summary>The constant of the earlier settings of servers. <see cref="ServerRule"/> has the settings.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ServerSettings
{
    public const string Plain = "plain";
}
