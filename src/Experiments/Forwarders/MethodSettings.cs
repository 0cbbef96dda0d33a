using System.ComponentModel;
using Gossip.Methods;

namespace Gossip.Experiments.Settings;

/// <summary>The constants of the earlier settings of methods. <see cref="MethodOptions"/> has the settings.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class MethodSettings
{
    public const string A2cid2 = "a2cid2";
    public const string AdPsgd = "ad-psgd";
    public const string Dadao = "dadao";
}
